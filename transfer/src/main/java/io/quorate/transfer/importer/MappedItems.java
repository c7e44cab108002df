package io.quorate.transfer.importer;

import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Moves the items of an input to the databases that receive them, and omits the others. Not thread-safe. */
final class MappedItems {
    /** The omitted databases that are named. */
    private static final int MAX_OMITTED = 256;

    final Numbering destination;
    private final DatabaseMapping mapping;
    private final Set<Integer> used = new TreeSet<>();

    MappedItems(DatabaseMapping mapping, Numbering destination) {
        this.mapping = mapping;
        this.destination = destination;
    }

    /** Returns empty if the item is omitted. */
    Optional<Item> move(Item item) {
        return switch (item) {
            case Item.Key(int database, WholeKey whole)
            when database == Item.UNNUMBERED ->
                StoredItems.read(whole, this::number).flatMap(this::move);
            case Item.Key(int database, WholeKey whole) -> use(database).map(to -> new Item.Key(to, whole));
            case Item.Indexes(int database, IndexCatalog catalog, List<String> losses) ->
                target(database).map(to -> new Item.Indexes(to, catalog, losses));
            case Item.Rejected rejected
            when rejected.database() != Item.UNNUMBERED ->
                use(rejected.database()).map(_ -> item);
            case Item.Rejected _, Item.Libraries _ -> Optional.of(item);
        };
    }

    private int number(Database stored) {
        return stored.isSharded() ? mapping.unnumbered().orElse(destination.sharded()) : destination.number(stored);
    }

    private Optional<Integer> use(int database) {
        if (database < Database.COUNT || used.size() < Database.COUNT + MAX_OMITTED) {
            used.add(database);
        }
        return target(database);
    }

    private Optional<Integer> target(int database) {
        return mapping.target(database).map(to -> to == Item.UNNUMBERED ? destination.sharded() : to);
    }

    /** @param isFromRedis whether the applications of the keys may need a database that is not sharded */
    void report(boolean isFromRedis, Warnings warnings) {
        mapping.reportOmitted(List.copyOf(used), warnings);
        if (isFromRedis && destination.sharded() == 0) {
            mapping.suggestion(List.copyOf(used)).ifPresent(warnings::note);
        }
    }
}
