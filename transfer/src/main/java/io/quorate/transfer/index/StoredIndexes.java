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
import io.quorate.transfer.collection.ClusterReads;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Reads the indexes of a cluster or a backup from the keys that hold them. The results are by stored database. */
public final class StoredIndexes {
    private StoredIndexes() {}

    /**
     * Returns the indexes that can have keys with the prefix, or none after a warning.
     *
     * @param port lists them for a user who may read only a part of a database, and so not their key
     */
    public static SortedMap<Integer, IndexCatalog> read(
            ClusterReads reads, Optional<PayloadPipeline.Connector> port, Bytes prefix, Consumer<String> warnings)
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
            try (RespClient worker =
                    port.orElseThrow(() -> new IOException("none is used here")).connect()) {
                worker.select(database);
                WholeKey listed = toKey(database, ServerIndexes.read(worker, warnings));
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
    public static SortedMap<Integer, IndexCatalog> of(
            List<KeyedRecord> records, Bytes prefix, Consumer<String> warnings) {
        SortedMap<Integer, IndexCatalog> catalogs = new TreeMap<>();
        for (KeyedRecord each : records) {
            int database = Databases.of(each.key());
            IndexCatalog catalog = IndexCatalog.decode(each.record().value()).orElse(null);
            if (catalog == null) {
                warnings.accept(Printable.of("Warning: the search indexes in " + each.key()
                        + " are left out, because it is damaged or belongs to a newer release."));
                continue;
            }
            catalog.definitions().values().removeIf(create -> !covers(database, create, prefix));
            catalog.aliases().values().retainAll(catalog.definitions().keySet());
            if (!catalog.definitions().isEmpty()) {
                catalogs.put(database, catalog);
            }
        }
        return catalogs;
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

    /** Returns the key that stands for the indexes of a database in an export or import. */
    public static WholeKey toKey(int database, IndexCatalog catalog) {
        return WholeKey.of(Databases.stored(database, ReservedKeys.INDEXES), Bytes.EMPTY, Record.NEVER)
                .with(catalog.encode());
    }

    /** Whether {@link #toKey} has made this key. */
    public static boolean isCatalog(WholeKey whole) {
        return whole.record().value().contentType().equals(IndexCatalog.CONTENT_TYPE)
                && Databases.clientKey(Databases.of(whole.key()), whole.key()).equals(ReservedKeys.INDEXES);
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
