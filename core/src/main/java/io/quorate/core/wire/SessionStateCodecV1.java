package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.SessionSequence;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.SessionState;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes a {@link SessionState}: {@code version:u8 lowest count ((sequence - lowest) outcome:bytes)...}, in ascending
 * sequence order. {@link IdempotencyRecordCodecV1} encodes each outcome.
 */
public final class SessionStateCodecV1 {
    static final int VERSION = 1;

    private static final int MIN_WRITE_BYTES = 2;

    private SessionStateCodecV1() {}

    public static Bytes encode(SessionState state) {
        ByteWriter writer = new ByteWriter();
        writer.u8(VERSION);
        writer.nonNegative(state.lowest());
        writer.count(state.outcomes().size(), SessionSequence.MAX_OPEN);
        state.outcomes().forEach((sequence, outcome) -> {
            writer.nonNegative(sequence - state.lowest());
            writer.bytes(IdempotencyRecordCodecV1.encode(outcome), WireLimits.MAX_VALUE_BYTES);
        });
        return writer.toBytes();
    }

    public static SessionState decode(Bytes encoded) {
        ByteReader reader = new ByteReader(encoded);
        reader.version("a session state", VERSION);
        long lowest = reader.nonNegative();
        int count = reader.count(SessionSequence.MAX_OPEN, MIN_WRITE_BYTES);
        SortedMap<Long, IdempotencyRecord> outcomes = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            long sequence = lowest + reader.nonNegative();
            if (sequence < lowest || (!outcomes.isEmpty() && sequence <= outcomes.lastKey())) {
                throw reader.malformed("session writes out of order");
            }
            outcomes.put(sequence, IdempotencyRecordCodecV1.decode(reader.bytes(WireLimits.MAX_VALUE_BYTES)));
        }
        reader.end();
        return new SessionState(lowest, outcomes);
    }
}
