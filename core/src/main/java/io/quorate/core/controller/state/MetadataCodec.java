package io.quorate.core.controller.state;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.Codec;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MemberTable;
import io.quorate.core.wire.WireLimits;
import java.util.function.IntFunction;

/**
 * Encodes the commands and snapshots of the metadata log. {@link MetadataLayouts} describes the payloads.
 *
 * <pre>
 * version:u8 kind:u8 memberTable payload crc32c:fixed32
 * </pre>
 *
 * <p>The version is one more than the {@link FeatureLevel} that the payload needs, so that the previous release reads
 * all that it can. Every earlier version is still read. Equal values have equal encodings.
 * Decoding throws {@link MalformedException}.
 */
public final class MetadataCodec {
    private static final int FIRST_VERSION = 1;
    private static final int COMMAND = 1;
    private static final int STATE = 2;
    private static final int CHECKSUM_BYTES = 4;

    private MetadataCodec() {}

    public static Bytes encode(MetadataCommand command) {
        return frame(command.level(), COMMAND, MetadataLayouts.COMMAND, command);
    }

    public static MetadataCommand decodeCommand(Bytes bytes) {
        return unframe(bytes, COMMAND, "a metadata command", _ -> MetadataLayouts.COMMAND);
    }

    public static Bytes encode(ClusterState state) {
        return frame(state.level(), STATE, MetadataLayouts.state(state.level() > FeatureLevel.FIRST), state);
    }

    public static ClusterState decodeState(Bytes bytes) {
        return unframe(bytes, STATE, "a metadata snapshot", version -> MetadataLayouts.state(version > FIRST_VERSION));
    }

    private static <T> Bytes frame(int level, int kind, Codec<T> layout, T value) {
        MemberTable members = new MemberTable();
        ByteWriter payload = new ByteWriter();
        layout.write(payload, value, members);

        ByteWriter frame = new ByteWriter(payload.size(), WireLimits.MAX_ENCODED_BYTES);
        frame.u8(FIRST_VERSION + level);
        frame.u8(kind);
        members.writeTable(frame);
        frame.raw(payload.finish());
        frame.fixed32(Checksums.crc32c(frame.asBuffer()));
        return frame.toBytes();
    }

    private static <T> T unframe(Bytes bytes, int kind, String what, IntFunction<Codec<T>> layoutOfVersion) {
        int covered = bytes.length() - CHECKSUM_BYTES;
        if (covered < 2) {
            throw new MalformedException(what + " is truncated after " + bytes.length() + " bytes");
        }
        ByteReader in = new ByteReader(bytes.slice(0, covered));
        int version = in.version(what, FIRST_VERSION, FIRST_VERSION + FeatureLevel.CURRENT);
        if (Checksums.crc32c(bytes.asBuffer().limit(covered))
                != bytes.asBuffer().getInt(covered)) {
            throw new MalformedException(what + " is corrupt: checksum mismatch");
        }
        int found = in.u8();
        if (found != kind) {
            throw in.unknown("kind", found);
        }
        T value = layoutOfVersion.apply(version).read(in, MemberTable.readTable(in));
        in.end();
        return value;
    }
}
