package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import java.util.Optional;

/** Finds the definitions of search indexes in a store, with two seeks for each database, and without filling its caches. */
final class StoredCatalogs {
    /** Deleted records, and keys of the sharded database with a similar name, take further steps. */
    private static final int MAX_STEPS = 4 * Databases.COUNT;

    private StoredCatalogs() {}

    /** Errs toward true, which costs one update that finds nothing. */
    static boolean mayExist(KeyValueStore store, int partition) {
        Optional<Bytes> from = Optional.of(Databases.COMMON_PREFIX);
        for (int step = 0; step < MAX_STEPS && from.isPresent(); step++) {
            RecordChunk chunk = store.scan(partition, Databases.COMMON_PREFIX, from.get(), 1);
            int database = chunk.records().isEmpty()
                    ? 0
                    : Databases.of(chunk.records().getFirst().key());
            Bytes catalog = Databases.stored(database, ReservedKeys.INDEXES);
            if (database > 0
                    && !store.scan(partition, catalog, catalog, 1).records().isEmpty()) {
                return true;
            }
            from = database > 0 ? Optional.of(Databases.end(database)) : chunk.next();
        }
        return from.isPresent();
    }
}
