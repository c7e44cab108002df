package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Moves the items of an RDB file or of a Redis server to the databases that receive them, and omits the others. */
final class MappedSource implements KeySource {
    /** The omitted databases that are named. */
    private static final int MAX_OMITTED = 256;

    private final KeySource source;
    private final DatabaseMapping mapping;
    private final Warnings warnings;
    private final Set<Integer> used = new TreeSet<>();

    /** The first key that goes to database 0, by the database whose prefix it has. */
    private final Map<Integer, Bytes> prefixed = new TreeMap<>();

    MappedSource(KeySource source, DatabaseMapping mapping, Warnings warnings) {
        this.source = source;
        this.mapping = mapping;
        this.warnings = warnings;
    }

    static boolean isRdbFile(KeySource source) {
        return source instanceof MappedSource mapped && mapped.source instanceof RdbReader;
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        try {
            source.copyTo(item -> {
                switch (item) {
                    case Item.Key(int database, WholeKey whole) -> copy(item, database, whole.key(), target);
                    case Item.Rejected rejected -> copy(item, rejected.database(), rejected.key(), target);
                    case Item.Libraries _ -> target.write("a function library", item);
                    case Item.Indexes(int database, IndexCatalog catalog, List<String> losses) -> {
                        for (int to : mapping.target(database).stream().toArray()) {
                            target.write(new Item.Indexes(to, catalog, losses));
                        }
                    }
                }
            });
        } finally {
            report();
        }
    }

    private void copy(Item item, int database, Bytes key, KeyTarget target) throws IOException, CommandFailedException {
        if (database < Databases.COUNT || used.size() < Databases.COUNT + MAX_OMITTED) {
            used.add(database);
        }
        int to = mapping.target(database).orElse(-1);
        boolean isMarker = item instanceof Item.Key(int _, WholeKey whole)
                && whole.record().value().equals(Databases.MARKER);
        if (to < 0 || (to == 0 && isMarker)) {
            item.discard();
            return;
        }
        if (to == 0) {
            prefixed.putIfAbsent(Databases.of(key), key);
        }
        Bytes stored = Databases.stored(to, key);
        String location = key.isEmpty() ? "database " + database : "key " + stored;
        if (ReservedKeys.matches(stored)) {
            item.discard();
            target.write(location, Item.unsupported("the key is reserved"));
        } else {
            target.write(location, item instanceof Item.Key(int _, WholeKey whole) ? new Item.Key(to, whole) : item);
        }
    }

    private void report() {
        List<Integer> databases = List.copyOf(used);
        mapping.warnings(databases).forEach(warnings::lose);
        prefixed.forEach((to, key) -> {
            if (to > 0 && databases.stream().map(mapping::target).anyMatch(OptionalInt.of(to)::equals)) {
                warnings.warn("Warning: the keys with the prefix " + Databases.prefix(to) + " become keys of database "
                        + to + ". The first of these keys: " + key + ".");
            }
        });
        mapping.advice(databases, !prefixed.isEmpty()).forEach(warnings::note);
    }
}
