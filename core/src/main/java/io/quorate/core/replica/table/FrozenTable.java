package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.LongStream;

/** An immutable memtable that is flushed to the store and then serves as a read cache. Thread-safe. */
public final class FrozenTable {
    private static final List<Space> SPACES = List.of(Space.values());

    final MemTable memTable;

    /** Whether a scan may read it at any time, so that its arrays cannot be reused. Confined to the event loop. */
    private boolean isShared;

    FrozenTable(MemTable memTable) {
        this.memTable = memTable;
    }

    public static FrozenTable empty() {
        return new FrozenTable(new MemTable(0, new ChunkPool()));
    }

    /** The client keys that the store must remove before it writes the changes. */
    public KeyRanges cleared() {
        return memTable.cleared();
    }

    /**
     * The changes, sorted by space and key, each key once. The pages of a dropped collection are left out. They are
     * valid until the flush has been reported.
     */
    public List<StoredChange> sorted() {
        List<long[]> handles = SPACES.stream().map(this::handles).toList();
        int size = handles.stream().mapToInt(ofSpace -> ofSpace.length).sum();
        return new AbstractList<>() {
            @Override
            public StoredChange get(int index) {
                int space = 0;
                int rest = index;
                while (rest >= handles.get(space).length) {
                    rest -= handles.get(space++).length;
                }
                return memTable.change(SPACES.get(space), handles.get(space)[rest]);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private long[] handles(Space space) {
        ArenaHashTable table = memTable.of(space);
        if (space != Space.PAGES || !memTable.dropsCollection()) {
            return table.sorted();
        }
        LongStream.Builder kept = LongStream.builder();
        Bytes dropped = null;
        for (long handle : table.sorted()) {
            Bytes key = table.key(handle);
            if (dropped == null || !key.startsWith(dropped)) {
                kept.add(handle);
                dropped = PageKeys.isId(space, key) ? key : null;
            }
        }
        return kept.build().toArray();
    }

    MemTable share() {
        isShared = true;
        return memTable;
    }

    /** Frees a table that has been flushed; returns its size. */
    long release() {
        if (!isShared) {
            memTable.release();
        }
        return bytes();
    }

    long bytes() {
        return memTable.bytes();
    }
}
