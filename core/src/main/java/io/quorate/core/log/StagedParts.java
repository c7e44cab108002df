package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a write that is too large for one entry (ADR 53), stored under {@link SystemKeys#STAGED} until it
 * is finished or discarded. Version 2 is used only if there are fresh IDs.
 * <pre>
 * progress = version:u8 isDecided:u8 first:u32 end:u32 (length:u8 freshId)...
 * </pre>
 *
 * <p>Each part is a system record of its own, whose value is encoded as an {@link Entry}.
 *
 * @param isDecided whether some of the changes to keys may be in the log, so that the others must follow
 * @param first the number of the first part that is stored
 * @param end the number after the last one
 * @param freshIds the collections that an undecided write has created. Their pages are stored, but no key owns them.
 */
public record StagedParts(boolean isDecided, int first, int end, List<Bytes> freshIds) {

    public static final StagedParts NONE = new StagedParts(false, 0, 0);

    /** Keeps the record small. The pages of further new collections are staged. */
    public static final int MAX_FRESH_IDS = 256;

    private static final byte VERSION = 1;
    private static final byte VERSION_WITH_IDS = 2;
    private static final int FIXED_BYTES = 2 + 2 * Integer.BYTES;

    public StagedParts(boolean isDecided, int first, int end) {
        this(isDecided, first, end, List.of());
    }

    public boolean isEmpty() {
        return first == end && freshIds.isEmpty();
    }

    /** Whether the keys and pages have some of the write's changes, but not all. */
    public boolean isPartlyApplied() {
        return !isEmpty() && (isDecided || !freshIds.isEmpty());
    }

    public Bytes encode() {
        ByteBuffer to = ByteBuffer.allocate(FIXED_BYTES
                        + freshIds.stream().mapToInt(id -> 1 + id.length()).sum())
                .put(freshIds.isEmpty() ? VERSION : VERSION_WITH_IDS)
                .put((byte) (isDecided ? 1 : 0))
                .putInt(first)
                .putInt(end);
        freshIds.forEach(id -> to.put((byte) id.length()).put(id.asBuffer()));
        return Bytes.wrap(to.array());
    }

    public static StagedParts of(Optional<Record> stored) {
        if (stored.isEmpty()) {
            return NONE;
        }
        ByteBuffer from = stored.get().value().bytes().asBuffer();
        int version = from.get();
        if (version != VERSION && version != VERSION_WITH_IDS) {
            throw new IllegalStateException("staged changes have the unknown format version " + version);
        }
        boolean isDecided = from.get() != 0;
        int first = from.getInt();
        int end = from.getInt();
        List<Bytes> freshIds = new ArrayList<>();
        while (from.hasRemaining()) {
            byte[] id = new byte[Byte.toUnsignedInt(from.get())];
            from.get(id);
            freshIds.add(Bytes.wrap(id));
        }
        return new StagedParts(isDecided, first, end, List.copyOf(freshIds));
    }
}
