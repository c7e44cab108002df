package io.quorate.transfer.index;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Reads the indexes of a cluster or a backup from the keys that hold them.  */
public final class StoredIndexes {
    private StoredIndexes() {}

    /**
     * Returns the indexes that can have keys with the prefix, or none after a warning.
     *
     * @param port lists them for a user who may read only a part of a database, and so not their key
     */
    public static List<Item.Indexes> read(
            ClusterReads reads, Cluster.RedisPort port, Bytes prefix, Consumer<String> warnings)
            throws RequestFailedException {
        List<Bytes> keys = IntStream.range(1, Databases.COUNT)
                .filter(database -> overlap(Databases.prefix(database), prefix))
                .mapToObj(database -> Databases.stored(database, ReservedKeys.INDEXES))
                .toList();
        List<KeyedRecord> found = new ArrayList<>();
        try {
            for (List<Bytes> batch : keys.stream()
                    .gather(Gatherers.windowFixed(WriteRequest.MAX_COMMANDS))
                    .toList()) {
                Iterator<Optional<Record>> records = reads.read(batch).iterator();
                batch.forEach(key -> records.next().ifPresent(record -> found.add(new KeyedRecord(key, record))));
            }
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.FORBIDDEN)) {
                throw failure;
            }
            int database = Databases.of(keys.getFirst());
            try (RespClient worker = port.connect()) {
                worker.select(database);
                WholeKey listed = new Item.Indexes(database, ServerIndexes.read(worker, warnings), List.of()).stored();
                found.add(new KeyedRecord(listed.key(), listed.record()));
            } catch (IOException | CommandFailedException unusable) {
                warnings.accept(
                        Printable.of("Warning: any search indexes are left out, because the user may not read the key "
                                + keys.getFirst() + ", and no Redis port lists them: "
                                + Sentence.terminated(String.valueOf(unusable.getMessage()))));
            }
        }
        return of(found, prefix, warnings);
    }

    /** Decodes such keys, and keeps the indexes that can have keys with the prefix. */
    public static List<Item.Indexes> of(List<KeyedRecord> records, Bytes prefix, Consumer<String> warnings) {
        List<Item.Indexes> found = new ArrayList<>();
        for (KeyedRecord each : records) {
            Item.Indexes indexes = Item.Indexes.of(each.key(), each.record().value());
            indexes.warnings().forEach(warnings);
            IndexCatalog catalog = indexes.catalog();
            catalog.definitions().values().removeIf(create -> !covers(indexes.database(), create, prefix));
            catalog.aliases().values().retainAll(catalog.definitions().keySet());
            if (!catalog.definitions().isEmpty()) {
                found.add(indexes);
            }
        }
        return found;
    }

    private static boolean covers(int database, Arguments create, Bytes prefix) {
        try {
            return IndexDefinition.parse(create).prefixes().stream()
                    .anyMatch(own -> overlap(Databases.stored(database, own), prefix));
        } catch (CommandException refused) {
            // It is named when it is created.
            return true;
        }
    }

    private static boolean overlap(Bytes one, Bytes other) {
        return one.startsWith(other) || other.startsWith(one);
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
