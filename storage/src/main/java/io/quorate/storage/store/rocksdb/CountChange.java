package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.cache.CachedReplica;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a batch that has not been written yet changes in a replica's key counts. It subtracts the records that the batch
 * replaces, and counts again what a clear leaves of a database, which is at most a marker or the functions.
 *
 * <p>Requires a database permit and the partition lock.
 */
final class CountChange {
    static final List<Space> COUNTED_SPACES = List.of(Space.KEYS, Space.PAGES);

    private final RocksDatabase database;
    private final ReplicaState state;
    private final CachedReplica cached;
    private final KeyRanges cleared;

    /** The databases whose earlier counts are void. */
    final Set<Database> clearedDatabases = new TreeSet<>();

    private final boolean isCompact;
    private final KeyTally difference;

    /** The IDs of the dropped collections, whose pages {@link #applyTo} does not subtract. */
    final List<Bytes> dropped = new ArrayList<>();

    CountChange(
            RocksDatabase database,
            ReplicaState state,
            boolean isCompact,
            KeyRanges cleared,
            Stream<StoredChange> changes) {
        this.isCompact = isCompact;
        this.difference = new KeyTally(List.of(), isCompact);
        this.database = database;
        this.state = state;
        this.cached = database.cached(state.meta().partition(), state.keyGeneration());
        this.cleared = cleared;
        if (!cleared.isEmpty()) {
            countSurvivors();
        }
        // Not multiGetAsList, which reports an unreadable record as absent.
        KeyReadAhead stored = new KeyReadAhead(database, null, key -> database.value(RocksFamily.DATA, key));
        changes.filter(change -> change.space().isClientData()).forEachOrdered(change -> add(change, stored));
    }

    private void countSurvivors() {
        Database.UNSHARDED.stream()
                .filter(each -> cleared.overlaps(each.prefix()))
                .forEach(clearedDatabases::add);
        KeyRanges prefixed = prefixes(clearedDatabases.stream());
        KeyRanges untouched = prefixed.complement();
        if (!prefixed.union(cleared).equals(prefixed)) {
            clearedDatabases.add(Database.SHARDED);
            untouched = prefixes(Database.UNSHARDED.stream().filter(each -> !clearedDatabases.contains(each)));
        }
        KeyRanges survivors = untouched.union(cleared).complement();
        try (CountWalk walk = new CountWalk(database, state, isCompact, COUNTED_SPACES, survivors, 1)) {
            difference.add(walk.finish());
        }
    }

    private static KeyRanges prefixes(Stream<Database> databases) {
        return KeyRanges.withPrefixes(databases.map(Database::prefix).toList());
    }

    private void add(StoredChange change, KeyReadAhead stored) {
        Bytes key = change.key();
        if (!change.isDeletion()) {
            difference.add(change.space(), key, change.encodedRecord(), 1);
        }
        if (cleared.contains(key)) {
            return;
        }
        if (change.dropsCollection()) {
            dropped.add(key);
            return;
        }
        int generation = DataKeys.generation(change.space(), state.keyGeneration());
        cached.subtract(
                difference, change.space(), key, () -> stored.value(state.meta().partition(), generation, key));
    }

    void applyTo(KeyTally counts) {
        counts.reset(clearedDatabases);
        counts.add(difference);
    }
}
