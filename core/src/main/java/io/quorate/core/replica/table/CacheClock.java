package io.quorate.core.replica.table;

import org.jspecify.annotations.Nullable;

/**
 * Limits the {@link ReadCache}s of a worker with the CLOCK algorithm. Their entries form a ring, and a hand evicts those
 * that have not been read since it last passed them.
 *
 * <p>Caches that are large or full decline some of the keys that miss, for each entry that they have lost. A frequent key
 * soon has its turn, while the others create little long-lived garbage.
 */
public final class CacheClock {
    private static final long INITIAL_LIMIT_BYTES = 1 << 20;

    /** Each young collection copies the new entries, which is most of its pause under an ordinary load (ADR 76). */
    private static final int DECLINED_PER_REMOVAL = 63;

    private static final int MAX_DECLINED = 256;

    private static final long LARGE_BYTES = 4 << 20;

    /** How far the hand moves for one admission. */
    private static final int MAX_STEPS = 256;

    /** An entry of a cache. */
    abstract static class Slot {
        final int bytes;
        boolean isReferenced;
        private Slot previous = this;
        private Slot next = this;

        Slot(int bytes) {
            this.bytes = bytes;
        }

        /** Removes the entry from its cache, which must call {@link CacheClock#remove}. */
        abstract void evict();
    }

    private @Nullable Slot hand;
    private long limitBytes = INITIAL_LIMIT_BYTES;
    private long usedBytes;
    private int toDecline;

    void limit(long bytes) {
        limitBytes = bytes;
    }

    /** Returns whether there is room for an entry, and may evict others for it. */
    boolean admits(long bytes) {
        if (usedBytes + bytes > Math.min(LARGE_BYTES, limitBytes) && toDecline > 0) {
            toDecline--;
            return false;
        }
        shrink(limitBytes - bytes, MAX_STEPS);
        return usedBytes + bytes <= limitBytes;
    }

    /** Frees at least this much, or everything. */
    public void evict(long bytes) {
        shrink(usedBytes - bytes, Integer.MAX_VALUE);
    }

    private void shrink(long targetBytes, int maxSteps) {
        for (int step = 0; step < maxSteps && usedBytes > targetBytes && hand != null; step++) {
            if (hand.isReferenced) {
                hand.isReferenced = false;
                hand = hand.next;
            } else {
                hand.evict();
            }
        }
    }

    /** Inserts an entry where the hand arrives last. */
    void add(Slot slot) {
        usedBytes += slot.bytes;
        if (hand == null) {
            hand = slot;
        } else {
            slot.next = hand;
            slot.previous = hand.previous;
            slot.previous.next = slot;
            hand.previous = slot;
        }
    }

    void remove(Slot slot) {
        usedBytes -= slot.bytes;
        toDecline = Math.min(MAX_DECLINED, toDecline + DECLINED_PER_REMOVAL);
        if (slot.equals(hand)) {
            hand = slot.next.equals(slot) ? null : slot.next;
        }
        slot.previous.next = slot.next;
        slot.next.previous = slot.previous;
        // A dead entry in the old generation must not keep younger ones alive.
        slot.previous = slot;
        slot.next = slot;
    }
}
