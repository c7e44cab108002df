package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.RecordChunk;
import java.util.Optional;

/** Finds the definitions of search indexes in a store, with two seeks for each database, and without filling its caches. */
final class StoredCatalogs {
    /** Deleted records, and keys of the sharded database with a similar name, take further steps. */
    private static final int MAX_STEPS = 4 * Database.COUNT;

    private StoredCatalogs() {}

    /** Errs toward true, which costs one update that finds nothing. */
    static boolean mayExist(KeyValueStore store, int partition) {
        Optional<Bytes> from = Optional.of(Database.COMMON_PREFIX);
        for (int step = 0; step < MAX_STEPS && from.isPresent(); step++) {
            RecordChunk chunk = store.scan(partition, Database.COMMON_PREFIX, from.get(), 1);
            Database database = chunk.records().isEmpty()
                    ? Database.SHARDED
                    : Database.of(chunk.records().getFirst().key());
            Bytes catalog = InternalRecord.INDEXES.in(database);
            if (!database.isSharded()
                    && !store.scan(partition, catalog, catalog, 1).records().isEmpty()) {
                return true;
            }
            from = database.isSharded() ? chunk.next() : Optional.of(database.end());
        }
        return from.isPresent();
    }
}
