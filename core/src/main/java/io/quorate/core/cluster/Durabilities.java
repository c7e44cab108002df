package io.quorate.core.cluster;

import io.quorate.core.key.Database;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The durability of every database. The component names are JSON member names.
 *
 * @param byDefault that of each database that is in neither list
 * @param durable in order, the databases that are durable whatever the default is
 * @param relaxed likewise
 */
public record Durabilities(Durability byDefault, List<Database> durable, List<Database> relaxed) {
    public static final Durabilities NONE = new Durabilities(Durability.DURABLE, List.of(), List.of());

    public Durabilities {
        durable = List.copyOf(durable);
        relaxed = List.copyOf(relaxed);
    }

    /** Allocates nothing. */
    public Durability of(Database database) {
        return switch (byDefault) {
            case DURABLE -> relaxed.contains(database) ? Durability.RELAXED : byDefault;
            case RELAXED -> durable.contains(database) ? Durability.DURABLE : byDefault;
        };
    }

    public boolean hasOwn(Database database) {
        return durable.contains(database) || relaxed.contains(database);
    }

    Durabilities with(Database database, Optional<Durability> own) {
        return new Durabilities(
                byDefault,
                with(durable, database, own.equals(Optional.of(Durability.DURABLE))),
                with(relaxed, database, own.equals(Optional.of(Durability.RELAXED))));
    }

    private static List<Database> with(List<Database> list, Database database, boolean isMember) {
        return Stream.concat(list.stream(), Stream.of(database))
                .filter(each -> isMember || !each.equals(database))
                .distinct()
                .sorted()
                .toList();
    }
}
