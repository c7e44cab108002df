package io.quorate.core.controller.state;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.WireLimits;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Commands and whole states in the metadata log: version byte, kind byte, the members that appear, the content, and the
 * CRC32C of all that.
 *
 * <p>Version 1 is that of the first release. Version 2 has further records, and the cluster's {@link FeatureLevel} at the end of
 * a state. Version 3 has rules of access, version 4 salvages, version 5 watermarks.
 * Each is written only for what the one before cannot say, which nobody decides
 * before every process reads it.
 *
 * <p>Equal contents give equal bytes. Reading throws {@link MalformedException} for anything else than what was written
 * here.
 */
public final class MetadataCodec {
    private static final int FIRST_VERSION = 1;

    /** The most records of a command. */
    static final int MAX_RECORDS = 1 << 16;

    private static final int COMMAND = 1;
    private static final int STATE = 2;
    private static final int CHECKSUM_BYTES = 4;

    private MetadataCodec() {}

    /** The bytes of a command. */
    public static Bytes encode(MetadataCommand command) {
        return frame(version(command.level()), COMMAND, chunks -> {
            chunks.out.nonNegative(command.epoch());
            RecordWriter records = new RecordWriter(chunks);
            chunks.out.list(command.records(), MAX_RECORDS, (to, record) -> records.record(record));
        });
    }

    /** The command that the bytes are of. */
    public static MetadataCommand decodeCommand(Bytes bytes) {
        return unframe(bytes, COMMAND, "a controller's command", (version, chunks) -> {
            long epoch = chunks.in.nonNegative();
            RecordReader records = new RecordReader(chunks);
            List<MetadataRecord> all = chunks.in.list(MAX_RECORDS, 1, from -> records.record());
            return new MetadataCommand(epoch, all);
        });
    }

    /** The bytes of a state. */
    public static Bytes encode(ClusterState state) {
        return frame(version(state.level()), STATE, chunks -> chunks.state(state.contents()));
    }

    /** The state that the bytes are of. */
    public static ClusterState decodeState(Bytes bytes) {
        return unframe(
                bytes,
                STATE,
                "a controller's state",
                (version, chunks) -> new ClusterState(chunks.state(version > FIRST_VERSION)));
    }

    private static int version(int level) {
        return FIRST_VERSION + level;
    }

    private static Bytes frame(int version, int kind, Consumer<StateWriter> content) {
        MemberTable members = new MemberTable();
        StateWriter chunks = new StateWriter(members, new ByteWriter());
        content.accept(chunks);
        ByteWriter whole = new ByteWriter(chunks.out.size(), WireLimits.MAX_ENCODED_BYTES);
        whole.u8(version);
        whole.u8(kind);
        members.write(whole);
        whole.raw(chunks.out.toBytes());
        whole.fixed32(checksum(whole.toBytes(), whole.size()));
        return whole.toBytes();
    }

    private static <T> T unframe(Bytes bytes, int kind, String what, BiFunction<Integer, StateReader, T> content) {
        int covered = bytes.length() - CHECKSUM_BYTES;
        if (covered < 2) {
            throw new MalformedException(what + " is cut off after " + bytes.length() + " bytes");
        }
        ByteReader in = new ByteReader(bytes.slice(0, covered));
        int version = in.version(what, FIRST_VERSION, version(FeatureLevel.CURRENT));
        if (checksum(bytes, covered) != new ByteReader(bytes.slice(covered, bytes.length())).fixed32()) {
            throw new MalformedException(what + " is damaged: its checksum differs");
        }
        int found = in.u8();
        if (found != kind) {
            throw in.unknown("kind", found);
        }
        try {
            T read = content.apply(version, new StateReader(MemberTable.read(in), in));
            in.end();
            return read;
        } catch (IllegalArgumentException e) {
            throw in.malformed(String.valueOf(e.getMessage()));
        }
    }

    private static int checksum(Bytes bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.asBuffer().limit(length));
        return (int) crc.getValue();
    }
}
