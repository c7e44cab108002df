package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The progress of a write that is too large for one entry (ADR 53), stored under {@link SystemKeys#STAGED} while it has
 * staged parts. From feature level 5.
 * <pre>
 * progress = version:u8 isDecided:u8 first:u32 end:u32
 * </pre>
 *
 * <p>Each part is a system record of its own, whose value is encoded as an {@link Entry}.
 *
 * @param isDecided whether some of the changes are in the log, so that the others must follow
 * @param first the number of the first part that is stored
 * @param end the number after the last one
 */
public record StagedParts(boolean isDecided, int first, int end) {

    public static final StagedParts NONE = new StagedParts(false, 0, 0);

    private static final byte VERSION = 1;
    private static final int BYTES = 2 + 2 * Integer.BYTES;

    public boolean isEmpty() {
        return first == end;
    }

    public Bytes encode() {
        return Bytes.wrap(ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .put((byte) (isDecided ? 1 : 0))
                .putInt(first)
                .putInt(end)
                .array());
    }

    public static StagedParts of(Optional<Record> stored) {
        if (stored.isEmpty()) {
            return NONE;
        }
        ByteBuffer from = stored.get().value().bytes().asBuffer();
        int version = from.get();
        if (version != VERSION) {
            throw new IllegalStateException("staged changes have the unknown format version " + version);
        }
        return new StagedParts(from.get() != 0, from.getInt(), from.getInt());
    }
}
