package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An immutable memtable that is flushed to the store and then serves as a read cache. Thread-safe. */
public final class FrozenTable {
    private final MemTable memTable;

    FrozenTable(MemTable memTable) {
        this.memTable = memTable;
    }

    public static FrozenTable empty() {
        return new FrozenTable(new MemTable(0));
    }

    /** The client keys that the store must remove before it writes the changes. */
    public KeyRanges cleared() {
        return memTable.cleared();
    }

    /** The changes, sorted by space and key, each key once. The pages of a dropped collection are left out. */
    public List<StoredChange> sorted() {
        List<StoredChange> changes = new ArrayList<>();
        for (Space space : Space.values()) {
            int from = changes.size();
            memTable.forEach(
                    space, _ -> true, (key, state) -> changes.add(new StoredChange(space, key, record(state))));
            changes.subList(from, changes.size()).sort(Comparator.comparing(StoredChange::key));
        }
        return withoutDroppedPages(changes);
    }

    private static List<StoredChange> withoutDroppedPages(List<StoredChange> sorted) {
        List<StoredChange> kept = new ArrayList<>(sorted.size());
        Bytes dropped = null;
        for (StoredChange change : sorted) {
            if (dropped == null || !change.key().startsWith(dropped)) {
                kept.add(change);
                dropped = change.dropsCollection() ? change.key() : null;
            }
        }
        return kept;
    }

    private static Optional<Record> record(Lookup state) {
        return switch (state) {
            case Lookup.Found found -> Optional.of(found.record());
            case Lookup.Absent _, Lookup.NotInMemory _ -> Optional.empty();
        };
    }

    MemTable memTable() {
        return memTable;
    }

    long bytes() {
        return memTable.bytes();
    }
}
