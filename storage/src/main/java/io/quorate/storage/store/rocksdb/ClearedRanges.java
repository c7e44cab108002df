package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayList;
import java.util.List;

/**
 * Merges the ranges of a clear. A flush of the sharded database spares all others in its partition, of which few hold anything.
 * Each range would cost a tombstone and a compaction.
 */
final class ClearedRanges {
    private static final Bytes END = PageKeys.end(Database.COMMON_PREFIX);

    private ClearedRanges() {}

    /** Returns ranges that delete the same stored records. Requires a database permit and the partition lock. */
    static KeyRanges merged(RocksDatabase database, ReplicaState state, KeyRanges cleared) {
        if (!cleared.contains(Database.COMMON_PREFIX)) {
            return cleared;
        }
        List<Bytes> empty = new ArrayList<>();
        Bytes next = Bytes.EMPTY;
        for (KeyRanges.Range gap : cleared.complement().ranges()) {
            Bytes end = gap.end().orElse(END);
            if (gap.start().startsWith(Database.COMMON_PREFIX) && end.compareTo(END) < 0) {
                next = next.compareTo(gap.start()) < 0 ? firstKey(database, state, gap.start()) : next;
                empty.addAll(next.compareTo(end) >= 0 ? List.of(gap.start(), end) : List.of());
            }
        }
        return cleared.union(new KeyRanges(empty));
    }

    /** Returns the least key or page from this one on, or {@link #END}. */
    private static Bytes firstKey(RocksDatabase database, ReplicaState state, Bytes from) {
        int partition = state.meta().partition();
        Bytes first = END;
        for (Space space : CountChange.COUNTED_SPACES) {
            int generation = DataKeys.generation(space, state.keyGeneration());
            byte[] start = DataKeys.of(partition, generation, from);
            try (var cursor = database.cursor(RocksFamily.DATA, start, DataKeys.of(partition, generation, END), null)) {
                Bytes key = cursor.valid() ? DataKeys.recordKey(cursor.key()) : END;
                first = key.compareTo(first) < 0 ? key : first;
            }
        }
        return first;
    }
}
