package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.table.EntrySizes;
import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory suffix of a replica's log, and its durable index.
 *
 * <p>Entries up to {@link #base} have been applied and trimmed. Later applied entries are retained for lagging peers
 * and watches, packed into chunks. The newest entries, which are still being replicated, are not packed.
 */
public final class ReplicaLog {
    static final int CHUNK_ENTRIES = 8;

    /** A chunk ends early at this size. */
    private static final long CHUNK_BYTES = 64 << 10;

    private static final int MAX_TERM_ENDS = 8;

    private LogPosition base;
    private long baseOffset;
    private long durableIndex;

    /** The older entries, all of them applied. */
    private final ChunkRing packed = new ChunkRing();

    private final List<Slot> slots = new ArrayList<>();
    private LogPosition beforeSlots;
    private long offsetBeforeSlots;

    /** The position and offset of the last entry. Every message needs them, and the slots are rarely in the CPU's cache. */
    private long lastTerm;

    private long lastIndex;
    private long lastOffset;

    /**
     * An unpacked entry. Its offset is the cumulative size of the log up to and including it, from an arbitrary origin.
     */
    record Slot(Entry entry, long sequence, long offset) {}

    public ReplicaLog(LogPosition base) {
        this.base = base;
        this.beforeSlots = base;
        this.durableIndex = base.index();
        endsAt(base, 0);
    }

    private void endsAt(LogPosition position, long offset) {
        lastTerm = position.term();
        lastIndex = position.index();
        lastOffset = offset;
    }

    public LogPosition base() {
        return base;
    }

    public LogPosition last() {
        return new LogPosition(lastTerm, lastIndex);
    }

    /** The last index up to which everything is on this disk. */
    public long durableIndex() {
        return durableIndex;
    }

    public LogPosition durable() {
        return new LogPosition(termAt(durableIndex), durableIndex);
    }

    /** Estimate of the bytes of the entries in memory. */
    public long bytes() {
        return lastOffset - baseOffset;
    }

    /** Returns the estimated size of the retained entries after {@code index}. */
    public long bytesAfter(long index) {
        return lastOffset - offset(index);
    }

    private long offset(long index) {
        if (index <= base.index()) {
            return baseOffset;
        }
        if (index >= lastIndex) {
            return lastOffset;
        }
        return isPacked(index) ? chunk(index).offset(index) : slot(index).offset();
    }

    /** Whether the entry at this index is in memory. */
    public boolean holds(long index) {
        return index > base.index() && index <= lastIndex;
    }

    /** The term of the entry at an index from {@link #base} to the last; -1 for any other. */
    public long termAt(long index) {
        if (index == base.index()) {
            return base.term();
        }
        if (!holds(index)) {
            return -1;
        }
        if (index == lastIndex) {
            return lastTerm;
        }
        return isPacked(index)
                ? chunk(index).last().term()
                : slot(index).entry().term();
    }

    /** Returns the last entry of each term but the last, from {@code first} on; at most {@link #MAX_TERM_ENDS}. */
    public List<LogPosition> termEnds(long first) {
        List<LogPosition> ends = new ArrayList<>();
        for (long index = Math.max(first, base.index());
                index < lastIndex && termAt(index) < lastTerm && ends.size() < MAX_TERM_ENDS;
                index++) {
            if (termAt(index) < termAt(index + 1)) {
                ends.add(new LogPosition(termAt(index), index));
            }
        }
        return ends;
    }

    public boolean matches(LogPosition position) {
        return termAt(position.index()) == position.term();
    }

    public Entry entryAt(long index) {
        return isPacked(index) ? chunk(index).entryAt(index) : slot(index).entry();
    }

    /** The sequence number of the first entry after {@code index}; {@link Long#MAX_VALUE} if there is none. */
    long sequenceAfter(long index) {
        return holds(index + 1) ? sequence(index + 1) : Long.MAX_VALUE;
    }

    private long sequence(long index) {
        return isPacked(index) ? chunk(index).sequence(index) : slot(index).sequence();
    }

    /** The entries from {@code first} on, up to {@code maxBytes}, but at least one if there is one. */
    public List<Entry> from(long first, long maxBytes) {
        List<Entry> entries = new ArrayList<>();
        long before = offset(first - 1);
        for (long index = first; index <= lastIndex; index++) {
            if (!entries.isEmpty() && offset(index) - before > maxBytes) {
                break;
            }
            entries.add(entryAt(index));
        }
        return entries;
    }

    public void append(Entry entry, long sequence) {
        Invariants.check(entry.index() == lastIndex + 1, "an entry leaves a gap in the log");
        Invariants.check(entry.previousTerm() == lastTerm, "an entry's previous term does not match the log");
        endsAt(entry.position(), lastOffset + EntrySizes.of(entry));
        slots.add(new Slot(entry, sequence, lastOffset));
    }

    /** Records the new sequence number of a rewritten entry. */
    void rewritten(long index, long sequence) {
        if (isPacked(index)) {
            chunk(index).rewritten(index, sequence);
        } else {
            Slot before = slot(index);
            slots.set(slotPosition(index), new Slot(before.entry(), sequence, before.offset()));
        }
    }

    /** Removes the entries from {@code index} on. */
    public void truncateFrom(long index) {
        Invariants.check(index > beforeSlots.index(), "an applied entry would be truncated");
        if (index <= lastIndex) {
            slots.subList(slotPosition(index), slots.size()).clear();
            if (slots.isEmpty()) {
                endsAt(beforeSlots, offsetBeforeSlots);
            } else {
                endsAt(slots.getLast().entry().position(), slots.getLast().offset());
            }
        }
        durableIndex = Math.min(durableIndex, index - 1);
    }

    /** Discards applied entries, oldest first and in whole chunks, down to {@code retainedBytes}. */
    public void trim(long appliedIndex, long retainedBytes) {
        while (!packed.isEmpty()
                && lastOffset - packed.firstEndOffset() >= retainedBytes
                && packed.first().last().index() <= appliedIndex) {
            baseOffset = packed.firstEndOffset();
            base = packed.first().last();
            packed.removeFirst();
        }
        while (packed.isEmpty() && !slots.isEmpty() && lastOffset - baseOffset > retainedBytes) {
            Slot oldest = slots.getFirst();
            if (oldest.entry().index() > appliedIndex) {
                break;
            }
            baseOffset = oldest.offset();
            base = oldest.entry().position();
            beforeSlots = base;
            offsetBeforeSlots = baseOffset;
            slots.removeFirst();
        }
        durableIndex = Math.max(durableIndex, base.index());
    }

    /** Packs applied entries once there are enough for a chunk. */
    void pack(long appliedIndex) {
        int begin = 0;
        while (slots.size() - begin >= CHUNK_ENTRIES
                && slots.get(begin + CHUNK_ENTRIES - 1).entry().index() <= appliedIndex) {
            int end = endOfChunk(begin);
            packed.add(slots.subList(begin, end));
            Slot last = slots.get(end - 1);
            beforeSlots = last.entry().position();
            offsetBeforeSlots = last.offset();
            begin = end;
        }
        slots.subList(0, begin).clear();
    }

    private int endOfChunk(int begin) {
        long term = slots.get(begin).entry().term();
        int end = begin + 1;
        while (end < begin + CHUNK_ENTRIES
                && slots.get(end).entry().term() == term
                && !PackedEntries.isLarge(slots.get(begin).entry())
                && !PackedEntries.isLarge(slots.get(end).entry())
                && slots.get(end).offset() - offsetBeforeSlots <= CHUNK_BYTES) {
            end++;
        }
        return end;
    }

    /** Marks records up to {@code sequence} as durable; returns whether the durable index advanced. */
    public boolean durableUpTo(long sequence) {
        long before = durableIndex;
        while (holds(durableIndex + 1) && sequence(durableIndex + 1) <= sequence) {
            durableIndex++;
        }
        return durableIndex != before;
    }

    /** Empties the log after a snapshot. */
    void reset(LogPosition newBase) {
        packed.clear();
        slots.clear();
        baseOffset = 0;
        offsetBeforeSlots = 0;
        base = newBase;
        beforeSlots = newBase;
        durableIndex = newBase.index();
        endsAt(newBase, 0);
    }

    /** The entry must be in memory. */
    private boolean isPacked(long index) {
        return index <= beforeSlots.index();
    }

    private PackedEntries chunk(long index) {
        return packed.containing(index);
    }

    private Slot slot(long index) {
        return slots.get(slotPosition(index));
    }

    private int slotPosition(long index) {
        return (int) (index - beforeSlots.index() - 1);
    }

    public List<Entry> lastEntries(int limit) {
        return from(Math.max(base.index(), lastIndex - limit) + 1, Long.MAX_VALUE);
    }
}
