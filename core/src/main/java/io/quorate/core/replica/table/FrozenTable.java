package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An immutable memtable that is flushed to the store and then serves as a read cache. Thread-safe. */
public final class FrozenTable {
    private record Cell(Space space, long handle) {}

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

    /**
     * The changes, sorted by space and key, each key once. The pages of a dropped collection are left out. A change is
     * decoded on access, because all of them together would live long enough to prolong garbage collections.
     */
    public List<StoredChange> sorted() {
        List<Cell> cells = new ArrayList<>();
        for (Space space : Space.values()) {
            Bytes dropped = null;
            for (long handle : memTable.of(space).sorted()) {
                Bytes key = memTable.dropsCollection() ? memTable.of(space).key(handle) : null;
                if (key == null || dropped == null || !key.startsWith(dropped)) {
                    cells.add(new Cell(space, handle));
                    dropped = key != null && PageKeys.isId(space, key) ? key : null;
                }
            }
        }
        return new AbstractList<>() {
            @Override
            public StoredChange get(int index) {
                Cell cell = cells.get(index);
                ArenaHashTable table = memTable.of(cell.space());
                Bytes key = table.key(cell.handle());
                return new StoredChange(cell.space(), key, record(memTable.lookup(key, table.state(cell.handle()))));
            }

            @Override
            public int size() {
                return cells.size();
            }
        };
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
