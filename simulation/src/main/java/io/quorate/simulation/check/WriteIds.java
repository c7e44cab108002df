package io.quorate.simulation.check;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.SystemKeys;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Derives a unique ID for an idempotent write from its idempotency key or its session and sequence number. */
public final class WriteIds {
    private WriteIds() {}

    public static Optional<Bytes> of(WriteRequest request) {
        return request.name().map(name -> switch (name) {
            case IdempotencyKey key -> key.id();
            case SessionSequence sessionWriteId ->
                sessionWriteId(SystemKeys.of(sessionWriteId), sessionWriteId.sequence());
        });
    }

    static Bytes sessionWriteId(Bytes session, long sequence) {
        return Bytes.wrap(ByteBuffer.allocate(session.length() + Long.BYTES)
                .put(session.asBuffer())
                .putLong(sequence)
                .array());
    }
}
