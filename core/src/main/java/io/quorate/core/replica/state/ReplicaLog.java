package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.table.ChunkPool;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.wire.EntryCodecV1;
import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory suffix of a replica's log, and its durable index.
 *
 * <p>Entries up to {@link #base} have been applied and trimmed. Later applied entries are retained for lagging peers
 * and watches, packed into chunks. The newest entries, which are still being replicated, are not packed.
 */
public final class ReplicaLog {

    private static final int MAX_TERM_ENDS = 8;

    private LogPosition base;
    private long baseOffset;
    private long durableIndex;

    /** The older entries, all of them applied. */
    private final List<PackedEntries> packed = new ArrayList<>();

    private ChunkPool pool = new ChunkPool();

    private final List<Slot> slots = new ArrayList<>();
    private LogPosition beforeSlots;
    private long offsetBeforeSlots;

    /** The position and offset of the last entry. Every message needs them, and the slots are rarely in the CPU's cache. */
    private LogPosition last = LogPosition.START;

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

    /** Shares the worker's arrays from now on. */
    void use(ChunkPool shared) {
        pool = shared;
    }

    private void endsAt(LogPosition position, long offset) {
        last = position;

        lastOffset = offset;
    }

    public LogPosition base() {
        return base;
    }

    public LogPosition last() {
        return last;
    }

    /** The last index up to which everything is on this disk. */
    public long durableIndex() {
        return durableIndex;
    }

    /** The last index up to which everything is durable, or in the shared log's records up to that one. */
    long indexUpTo(long sequence) {
        long index = last.index();
        while (index > durableIndex && sequence(index) > sequence) {
            index--;
        }
        return index;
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
        if (index >= last.index()) {
            return lastOffset;
        }
        return isPacked(index) ? chunk(index).offset(index) : slot(index).offset();
    }

    /** Whether the entry at this index is in memory. */
    public boolean holds(long index) {
        return index > base.index() && index <= last.index();
    }

    /** The term of the entry at an index from {@link #base} to the last; -1 for any other. */
    public long termAt(long index) {
        if (index == base.index()) {
            return base.term();
        }
        if (!holds(index)) {
            return -1;
        }
        if (index == last.index()) {
            return last.term();
        }
        return isPacked(index) ? chunk(index).term : slot(index).entry().term();
    }

    /** Returns the last entry of each term but the last, from {@code first} on; at most {@link #MAX_TERM_ENDS}. */
    public List<LogPosition> termEnds(long first) {
        List<LogPosition> ends = new ArrayList<>();
        for (long index = Math.max(first, base.index());
                index < last.index() && termAt(index) < last.term() && ends.size() < MAX_TERM_ENDS;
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
        if (first == last.index()) {
            return List.of(entryAt(first));
        }
        List<Entry> entries = new ArrayList<>();
        long before = offset(first - 1);
        for (long index = first; index <= last.index(); index++) {
            if (!entries.isEmpty() && offset(index) - before > maxBytes) {
                break;
            }
            entries.add(entryAt(index));
        }
        return List.copyOf(entries);
    }

    public void append(Entry entry, long sequence) {
        Invariants.check(entry.index() == last.index() + 1, "an entry leaves a gap in the log");
        Invariants.check(entry.previousTerm() == last.term(), "an entry's previous term does not match the log");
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
        if (index <= last.index()) {
            slots.subList(slotPosition(index), slots.size()).clear();
            if (slots.isEmpty()) {
                endsAt(beforeSlots, offsetBeforeSlots);
            } else {
                endsAt(slots.getLast().entry().position(), slots.getLast().offset());
            }
        }
        durableIndex = Math.min(durableIndex, index - 1);
    }

    /** Discards applied entries, oldest first, down to {@code retainedBytes}. */
    public void trim(long appliedIndex, long retainedBytes) {
        while (!packed.isEmpty() && bytes() > retainedBytes && base.index() < appliedIndex) {
            PackedEntries first = packed.getFirst();
            base = new LogPosition(first.term, base.index() + 1);
            baseOffset = first.offset(base.index());
            if (base.index() == first.lastIndex()) {
                packed.removeFirst().release(pool);
            }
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

    /** Packs the entries up to an applied one. */
    void pack(long appliedIndex) {
        int count = Math.clamp(appliedIndex - beforeSlots.index(), 0, slots.size());
        for (int position = 0; position < count; position++) {
            Slot slot = slots.get(position);
            Bytes encoding = EntryCodecV1.encode(slot.entry());
            beforeSlots = slot.entry().position();
            offsetBeforeSlots = slot.offset();
            if (packed.isEmpty() || !packed.getLast().accepts(beforeSlots.term(), encoding)) {
                packed.add(new PackedEntries(beforeSlots, encoding, bytes(), pool));
            }
            packed.getLast().add(encoding, slot.sequence(), slot.offset());
        }
        slots.subList(0, count).clear();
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
        int low = 0;
        for (int high = packed.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (packed.get(middle).firstIndex <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return packed.get(low);
    }

    private Slot slot(long index) {
        return slots.get(slotPosition(index));
    }

    private int slotPosition(long index) {
        return (int) (index - beforeSlots.index() - 1);
    }

    public List<Entry> lastEntries(int limit) {
        return from(Math.max(base.index(), last.index() - limit) + 1, Long.MAX_VALUE);
    }
}
