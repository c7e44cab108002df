package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and deletes the indexes of one partition as its catalogs say, and updates them. Thread-safe. */
final class PartitionIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionIndexes.class);

    /** Part of the name of each directory. A release that maps keys to other documents raises it, and so builds new indexes. */
    private static final int LAYOUT_VERSION = 2;

    private static final int NAME_BYTES = 12;

    /** How long an update continues repairs. Queries on other indexes wait for it. */
    private static final long REPAIR_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private static final List<Bytes> CATALOG_KEYS =
            Database.UNSHARDED.stream().map(InternalRecord.INDEXES::in).toList();

    private final Path directory;
    private final LuceneSearch.Settings settings;
    private final Cursors cursors;
    private final Semaphore caches;

    /** The indexes of each database, by their names and aliases. */
    private final Map<Database, Map<Bytes, DerivedIndex>> names = new TreeMap<>();

    private volatile List<DerivedIndex> indexes = List.of();
    private KeyRanges covered = KeyRanges.NONE;
    private volatile boolean isDropped;
    private volatile LuceneSearch.Usage usage = LuceneSearch.Usage.NONE;
    private boolean isClosed;

    PartitionIndexes(Path directory, LuceneSearch.Settings settings, Cursors cursors, Semaphore caches) {
        this.directory = directory;
        this.settings = settings;
        this.cursors = cursors;
        this.caches = caches;
    }

    synchronized SearchEngine.View update(Snapshot snapshot, SearchEngine.Changes changes, Executor closer) {
        deleteIfDropped();
        List<Database> redefined = CATALOG_KEYS.stream()
                .filter(key -> changes.isIncomplete() || changes.keys().contains(key))
                .map(Database::of)
                .toList();
        if (!redefined.isEmpty() && !isClosed) {
            redefined.forEach(database -> readCatalog(database, snapshot));
            adopt();
        }
        long deadlineNanos = System.nanoTime() + REPAIR_NANOS;
        Map<DerivedIndex, DerivedIndex.State> states = new HashMap<>();
        IndexView view = new IndexView(Map.copyOf(names), states, covered, cursors, settings, closer);
        try {
            indexes.forEach(index -> states.put(index, index.update(snapshot, changes, deadlineNanos)));
        } catch (CorruptionException unreadable) {
            view.close();
            throw unreadable;
        }
        usage = states.values().stream()
                .map(LuceneSearch.Usage::of)
                .reduce(LuceneSearch.Usage.NONE, LuceneSearch.Usage::plus);
        return view;
    }

    private void readCatalog(Database database, Snapshot snapshot) {
        IndexCatalog catalog = snapshot.key(InternalRecord.INDEXES.in(database))
                .flatMap(record -> IndexCatalog.decode(record.value()))
                .orElseGet(IndexCatalog::empty);
        Map<Bytes, DerivedIndex> before = names.getOrDefault(database, Map.of());
        Map<Bytes, DerivedIndex> after = new HashMap<>();
        catalog.definitions().forEach((name, create) -> {
            Path path = directory.resolve(nameOf(database, create));
            DerivedIndex known = before.get(name);
            try {
                after.put(
                        name,
                        known != null && known.path.equals(path)
                                ? known
                                : new DerivedIndex(database, IndexDefinition.parse(create), path, settings, caches));
            } catch (CommandException invalid) {
                LOG.error("The definition of the search index {} is invalid: {}", name, invalid.getMessage());
            }
        });
        catalog.aliases()
                .forEach((alias, name) ->
                        Optional.ofNullable(after.get(name)).ifPresent(index -> after.put(alias, index)));
        names.compute(database, (_, _) -> after.isEmpty() ? null : after);
    }

    /** Indexes with the same definition have the same content, so the definition names the directory. */
    private static String nameOf(Database database, Arguments create) {
        BytePacker packed = new BytePacker(Long.SIZE).varint(LAYOUT_VERSION);
        create.argv().forEach(packed::string);
        return database.code() + "-" + HexFormat.of().formatHex(Checksums.sha256(packed.toBytes()), 0, NAME_BYTES);
    }

    /** Closes the indexes that no catalog has any longer, and deletes all directories but those of the others. */
    private void adopt() {
        Set<DerivedIndex> defined = new LinkedHashSet<>();
        names.values().forEach(ofDatabase -> defined.addAll(ofDatabase.values()));
        indexes.stream().filter(index -> !defined.contains(index)).forEach(index -> {
            cursors.closeAll(index);
            index.close();
        });
        indexes = List.copyOf(defined);
        covered = KeyRanges.withPrefixes(indexes.stream()
                .flatMap(index -> index.prefixes.stream().map(index.database::storedPrefix))
                .toList());
        if (!Files.isDirectory(directory)) {
            return;
        }
        Set<Path> used = indexes.stream().map(index -> index.path).collect(Collectors.toSet());
        try (Stream<Path> all = Files.list(directory)) {
            IOUtils.rm(
                    used.isEmpty()
                            ? new Path[] {directory}
                            : all.filter(path -> !used.contains(path)).toArray(Path[]::new));
        } catch (IOException e) {
            LOG.warn("Failed to delete an unused search index in {}: {}", directory, e.toString());
        }
    }

    /** Has the next update, or {@link #deleteIfDropped}, delete everything. Returns at once. */
    void drop() {
        isDropped = true;
    }

    synchronized void deleteIfDropped() {
        if (isDropped && !isClosed) {
            isDropped = false;
            names.clear();
            adopt();
            usage = LuceneSearch.Usage.NONE;
        }
    }

    LuceneSearch.Usage usage() {
        return usage;
    }

    void commit() {
        indexes.forEach(DerivedIndex::commit);
    }

    synchronized void close() {
        isClosed = true;
        commit();
        indexes.forEach(DerivedIndex::close);
        indexes = List.of();
        names.clear();
    }
}
