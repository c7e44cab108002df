package io.quorate.transfer.importer;

import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Moves the items of an input to the databases that receive them, and omits the others. Not thread-safe. */
final class MappedSource implements KeySource {
    /** The omitted databases that are named. */
    private static final int MAX_OMITTED = 256;

    private final KeySource source;
    private final DatabaseMapping mapping;
    private final Numbering destination;
    private final Warnings warnings;
    private final Set<Integer> used = new TreeSet<>();

    MappedSource(KeySource source, DatabaseMapping mapping, Numbering destination, Warnings warnings) {
        this.source = source;
        this.mapping = mapping;
        this.destination = destination;
        this.warnings = warnings;
    }

    static boolean isRdbFile(KeySource source) {
        return source instanceof MappedSource mapped && mapped.source instanceof RdbReader;
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        try {
            source.copyTo(new KeyTarget() {
                @Override
                public void write(Item item) throws IOException, CommandFailedException {
                    copy(location(item), item, target);
                }

                @Override
                public void write(String location, Item item) throws IOException, CommandFailedException {
                    copy(location, item, target);
                }
            });
        } finally {
            List<Integer> databases = List.copyOf(used);
            mapping.warnings(databases).forEach(warnings::lose);
            mapping.advice(databases).forEach(warnings::note);
            if (destination.sharded() == 0 && (source instanceof RdbReader || source instanceof RedisScan)) {
                mapping.suggestion(databases).ifPresent(warnings::note);
            }
        }
    }

    private static String location(Item item) {
        return switch (item) {
            case Item.Key(int database, WholeKey whole) -> "key " + whole.key() + " in database " + database;
            case Item.Rejected rejected ->
                (rejected.key().isEmpty() ? "" : "key " + rejected.key() + " in ") + "database " + rejected.database();
            case Item.Indexes _, Item.Libraries _ -> "a function library or search index";
        };
    }

    private void copy(String location, Item item, KeyTarget target) throws IOException, CommandFailedException {
        Optional<Item> numbered = item instanceof Item.Key(int database, WholeKey whole) && database == Item.UNNUMBERED
                ? StoredItems.read(whole, this::number)
                : Optional.of(item);
        Optional<Item> moved = numbered.flatMap(this::moved);
        if (moved.isPresent()) {
            target.write(location, moved.get());
        } else {
            item.discard();
        }
    }

    private int number(Database stored) {
        return stored.isSharded() ? mapping.unnumbered().orElse(destination.sharded()) : destination.number(stored);
    }

    private Optional<Item> moved(Item item) {
        return switch (item) {
            case Item.Key(int database, WholeKey whole) -> target(database).map(to -> new Item.Key(to, whole));
            case Item.Indexes(int database, IndexCatalog catalog, List<String> losses) ->
                mapping.target(database).stream()
                        .<Item>mapToObj(to -> new Item.Indexes(to, catalog, losses))
                        .findFirst();
            case Item.Rejected rejected
            when rejected.database() != Item.UNNUMBERED ->
                target(rejected.database()).map(_ -> item);
            case Item.Rejected _, Item.Libraries _ -> Optional.of(item);
        };
    }

    private Optional<Integer> target(int database) {
        if (database < Database.COUNT || used.size() < Database.COUNT + MAX_OMITTED) {
            used.add(database);
        }
        return mapping.target(database).stream().boxed().findFirst();
    }
}
