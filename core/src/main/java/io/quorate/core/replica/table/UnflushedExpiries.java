package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The expiry times in a leader's active memtable, which a search of the store cannot find. It remembers the keys that
 * expire soon. Of the others it knows only the earliest time, at which the table has to be flushed.
 */
public final class UnflushedExpiries {
    /** A key that lives longer is usually flushed before it expires. */
    private static final long HORIZON_MILLIS = 60_000;

    private static final int MAX_KEYS = 4_096;

    private final KeyTable table;
    private final NavigableSet<Due> soon = new TreeSet<>();
    private int soonWeight;
    private long freezes;
    private long othersMillis = Long.MIN_VALUE;

    /** The earliest time that has left with a frozen table since the last search began. */
    private long frozenMillis = Record.NEVER;

    /** What the table already has is unknown, so the first search needs a flush. */
    public UnflushedExpiries(KeyTable table) {
        this.table = table;
        this.freezes = table.freezes();
    }

    /** Adds a record that has been applied. */
    public void add(Space space, Bytes key, long dueMillis) {
        forgetFrozen();
        if (soonWeight < MAX_KEYS && dueMillis - HORIZON_MILLIS <= table.logTimeMillis()) {
            soonWeight += soon.add(new Due(space, key.compact(), dueMillis)) ? LongKeys.weight(key) : 0;
        } else {
            othersMillis = Math.min(othersMillis, dueMillis);
        }
    }

    /** Makes the next search need a flush, unless there is one before. */
    public void loseTrack() {
        forgetFrozen();
        othersMillis = Long.MIN_VALUE;
    }

    /** Returns whether the table must be flushed before a search of the store at this time. */
    public boolean needsFlush(long logTimeMillis) {
        forgetFrozen();
        return othersMillis <= logTimeMillis;
    }

    /** Notes that a search of the store has been queued, after all flushes so far. */
    public void searchQueued() {
        forgetFrozen();
        frozenMillis = Record.NEVER;
    }

    /** Removes the keys that are due, up to a limit on their weight, and returns those whose record in memory still has that time. */
    public List<Due> take(long logTimeMillis, int limit) {
        List<Due> due = new ArrayList<>();
        int weight = 0;
        while (weight < limit && !soon.isEmpty() && soon.getFirst().expiresMillis() <= logTimeMillis) {
            Due first = soon.removeFirst();
            soonWeight -= LongKeys.weight(first.key());
            if (table.lookup(first.space(), first.key(), false) instanceof Lookup.Found(Record record)
                    && FieldTimes.dueMillis(record) == first.expiresMillis()) {
                due.add(Due.of(first.space(), first.key(), record));
                weight += LongKeys.weight(first.key());
            }
        }
        return due;
    }

    /** Returns the earliest time that the last search of the store cannot have seen. */
    public long nextMillis() {
        long unnamed = Math.min(frozenMillis, othersMillis);
        return soon.isEmpty() ? unnamed : Math.min(unnamed, soon.getFirst().expiresMillis());
    }

    private void forgetFrozen() {
        if (freezes != table.freezes()) {
            freezes = table.freezes();
            frozenMillis = nextMillis();
            soon.clear();
            soonWeight = 0;
            othersMillis = Record.NEVER;
        }
    }
}
