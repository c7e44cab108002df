package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A store's format record: version (1 byte), CRC32C (4 bytes). */
public final class StoreFormat {
    /** The format that this release writes. */
    public static final int CURRENT = 1;

    /** The current format while replicas migrate to a second database. The newest version that this release reads. */
    public static final int MIGRATING = 2;

    private static final int SIZE_BYTES = 5;

    private StoreFormat() {}

    public static Bytes encode(int version) {
        ByteWriter writer = new ByteWriter(SIZE_BYTES, SIZE_BYTES);
        writer.u8(version);
        return Checksum.append(writer);
    }

    /** Accepts versions up to {@link #MIGRATING}. The version is checked first: newer records may differ in layout. */
    public static void check(Bytes encoded, Path directory) throws StoreOpenException {
        if (!encoded.isEmpty() && Byte.toUnsignedInt(encoded.at(0)) > MIGRATING) {
            throw newer(directory, "format " + Byte.toUnsignedInt(encoded.at(0)));
        }
        try {
            Checksum.check(encoded);
        } catch (MalformedException e) {
            throw corrupted(directory, "invalid format record", e);
        }
        if (encoded.length() != SIZE_BYTES || encoded.at(0) == 0) {
            throw corrupted(directory, "invalid format record", null);
        }
    }

    public static StoreOpenException newer(Path directory, String what) {
        return new StoreOpenException(
                "The store in " + directory + " has " + what + ", but this release reads up to format " + MIGRATING
                        + ". Nothing was changed. Start a newer release, or use a different DATA_DIR.");
    }

    public static CorruptStoreException corrupted(Path directory, String what, @Nullable Exception cause) {
        return new CorruptStoreException(
                "The store in " + directory + " is corrupt: " + what
                        + (cause == null ? "" : " (" + cause.getMessage() + ")") + ".",
                cause);
    }
}
