package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.Codecs;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;

/**
 * A replica's stored key counts. They name the state that they describe, because a release before 0.5.0
 * writes the store without updating them. Version 2, from level 8, has the same layout, but its bytes are compact sizes.
 * <pre>
 * record = version:u8 keyGeneration term index count (database keys expiring bytes isMarked:flag)* crc32c:fixed32
 * </pre>
 */
public final class KeyCountsV1 {
    private static final int VERSION = 1;
    private static final int COMPACT_VERSION = 2;

    private KeyCountsV1() {}

    public static Bytes encode(ReplicaState state, boolean isCompact, List<KeyCounts> counts) {
        ByteWriter writer = new ByteWriter();
        writer.u8(isCompact ? COMPACT_VERSION : VERSION);
        writer.nonNegative(state.keyGeneration());
        writer.nonNegative(state.meta().applied().term());
        writer.nonNegative(state.meta().applied().index());
        Codecs.KEY_COUNTS.write(writer, counts);
        return Checksum.append(writer);
    }

    /** Whether a record that {@link #decode} accepts has compact sizes. */
    public static boolean isCompact(Bytes encoded) {
        return encoded.at(0) == COMPACT_VERSION;
    }

    /** Returns empty if the record describes another state; throws {@link MalformedException}. */
    public static Optional<List<KeyCounts>> decode(ReplicaState state, Bytes encoded) {
        ByteReader reader = new ByteReader(encoded);
        reader.version("the key counts", VERSION, COMPACT_VERSION);
        Checksum.check(encoded);
        boolean isCurrent = reader.nonNegative() == state.keyGeneration()
                && reader.nonNegative() == state.meta().applied().term()
                && reader.nonNegative() == state.meta().applied().index();
        return isCurrent ? Optional.of(Codecs.KEY_COUNTS.read(reader)) : Optional.empty();
    }
}
