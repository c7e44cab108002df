package io.quorate.server.store;

import io.quorate.api.Bytes;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The record that tells the format of a whole store: version (1 byte) and CRC32C (4). */
public final class StoreFormat {
    /** The format that this release writes. */
    public static final int CURRENT = 1;

    /** The current format, with some of the replicas in another store beside it; the newest that this release reads. */
    public static final int MIGRATING = 2;

    private static final int SIZE_BYTES = 5;

    private StoreFormat() {}

    public static Bytes encode(int version) {
        ByteWriter writer = new ByteWriter(SIZE_BYTES, SIZE_BYTES);
        writer.u8(version);
        return Checksum.append(writer);
    }

    /** Lets formats up to {@link #MIGRATING} pass; refuses newer ones first, whose record may look different. */
    public static void check(Bytes encoded, Path directory) throws StoreOpenException {
        if (!encoded.isEmpty() && Byte.toUnsignedInt(encoded.at(0)) > MIGRATING) {
            throw newer(directory, "format " + Byte.toUnsignedInt(encoded.at(0)));
        }
        try {
            Checksum.check(encoded);
        } catch (MalformedException e) {
            throw damaged(directory, "its format record", e);
        }
        if (encoded.length() != SIZE_BYTES || encoded.at(0) == 0) {
            throw damaged(directory, "its format record", null);
        }
    }

    public static StoreOpenException newer(Path directory, String what) {
        return new StoreOpenException(
                "the store in " + directory + " has " + what + ", this release reads up to format " + MIGRATING
                        + "; nothing was changed: start a release that knows it, or choose another DATA_DIR");
    }

    public static StoreDamagedException damaged(Path directory, String what, @Nullable Exception cause) {
        return new StoreDamagedException(
                "the store in " + directory + " is damaged: " + what
                        + (cause == null ? "" : " (" + cause.getMessage() + ")"),
                cause);
    }
}
