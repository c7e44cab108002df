package io.quorate.transfer.index;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Reads the indexes of a cluster or a backup from the records that hold them. */
public final class StoredIndexes {
    private StoredIndexes() {}

    /**
     * Returns the indexes that can have keys of the scope, or none after a warning.
     *
     * @param port lists them for a user who may read only a part of a database
     */
    public static List<Item.Indexes> read(
            ClusterReads reads, Cluster.RedisPort port, KeyPrefix scope, Consumer<String> warnings)
            throws RequestFailedException {
        Map<Database, Bytes> found = Map.of();
        try {
            if (scope.spansDatabases() || !scope.database().isSharded()) {
                found = reads.indexes(scope);
            }
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.FORBIDDEN) || scope.spansDatabases()) {
                throw failure;
            }
            try (RespClient worker = port.connect()) {
                worker.select(scope.database());
                found = Map.of(
                        scope.database(),
                        ServerIndexes.read(worker, warnings).encode().bytes());
            } catch (IOException | CommandFailedException unusable) {
                warnings.accept(
                        Printable.of("Warning: any search indexes are left out, because the user may not read the whole"
                                + " database, and no Redis port lists them: "
                                + Sentence.terminated(String.valueOf(unusable.getMessage()))));
            }
        }
        return of(found, scope.name(), reads.numbering()::number, warnings);
    }

    /** Decodes definitions, and keeps the indexes that can have keys whose names have the prefix. */
    public static List<Item.Indexes> of(
            Map<Database, Bytes> encoded, Bytes prefix, ToIntFunction<Database> numbers, Consumer<String> warnings) {
        List<Item.Indexes> found = new ArrayList<>();
        encoded.forEach((database, bytes) -> {
            Item.Indexes indexes = Item.Indexes.of(numbers.applyAsInt(database), bytes);
            indexes.warnings().forEach(warnings);
            IndexCatalog catalog = indexes.catalog();
            catalog.definitions().values().removeIf(create -> !covers(create, prefix));
            catalog.aliases().values().retainAll(catalog.definitions().keySet());
            if (!catalog.definitions().isEmpty()) {
                found.add(indexes);
            }
        });
        return found;
    }

    private static boolean covers(Arguments create, Bytes prefix) {
        try {
            return IndexDefinition.parse(create).prefixes().stream()
                    .anyMatch(own -> own.startsWith(prefix) || prefix.startsWith(own));
        } catch (CommandException refused) {
            // It is named when it is created.
            return true;
        }
    }

    /** Lists the names of indexes for a message. */
    public static String names(IndexCatalog catalog) {
        return catalog.definitions().isEmpty()
                ? "none"
                : Printable.of(catalog.definitions().keySet().stream()
                        .map(Errors::abbreviate)
                        .collect(Collectors.joining("', '", "'", "'")));
    }
}
