package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The search engine of one process. A database has at most one index, with one prefix, and every query returns all its
 * hashes. Once an index is built, it reads only the keys that it is told about and those that expire, so that a change
 * which the core does not report stays visible.
 */
public final class SimulatedSearch implements SearchEngine {
    /** So few that a build takes several updates. */
    private static final int BUILT_KEYS = 2;

    /** How often the files of a partition's indexes are there at a start. After a restore, for example, they are not. */
    private static final double KEEPS_FILES = 0.7;

    /** @param expiresMillis when the key or one of its fields expires */
    public record Hash(String text, long expiresMillis) {
        /** Returns empty unless the record is a hash with a field that has not expired by that time. */
        public static Optional<Hash> read(
                Bytes key, Record record, Function<Bytes, Optional<Record>> pages, long timeMillis) {
            if (record.expiredAt(timeMillis) || !Content.isOfType(record.value(), false)) {
                return Optional.empty();
            }
            Map<Bytes, Bytes> fields = new TreeMap<>();
            try {
                var hash = new StoredHash(
                        StoredCollection.open(
                                record.value(),
                                (_, page) -> pages.apply(page)
                                        .map(found -> found.value().bytes())
                                        .orElse(null)),
                        timeMillis);
                hash.read(0, hash.stored().length(), fields::put);
                long expiresMillis = fields.keySet().stream()
                        .mapToLong(hash::expiresMillis)
                        .reduce(record.expiresMillis(), Math::min);
                return fields.isEmpty() ? Optional.empty() : Optional.of(new Hash(key + " " + fields, expiresMillis));
            } catch (PageUnavailable | IndexOutOfBoundsException partlyWritten) {
                return Optional.of(new Hash(key + " is partly written", Record.NEVER));
            }
        }

        static Optional<Hash> read(Bytes key, Snapshot snapshot) {
            return snapshot.key(key).flatMap(record -> read(key, record, snapshot::page, snapshot.timeMillis()));
        }
    }

    /** @param buildFrom the key at which the build continues; empty once it is complete */
    private record Index(Bytes prefix, Map<Bytes, Hash> hashes, Optional<Bytes> buildFrom) {
        Index update(Snapshot snapshot, Set<Bytes> changed) {
            List<Bytes> keys = new ArrayList<>(changed);
            keys.removeIf(key -> !key.startsWith(prefix));
            hashes.entrySet().stream()
                    .filter(each -> each.getValue().expiresMillis() <= snapshot.timeMillis())
                    .map(Map.Entry::getKey)
                    .forEach(keys::add);
            Optional<Bytes> next = buildFrom.flatMap(from -> {
                var page = snapshot.list(prefix, from);
                page.keys().stream().limit(BUILT_KEYS).forEach(keys::add);
                return page.keys().stream().skip(BUILT_KEYS).findFirst().or(page::next);
            });
            Map<Bytes, Hash> updated = new TreeMap<>(hashes);
            keys.forEach(key ->
                    updated.compute(key, (_, _) -> Hash.read(key, snapshot).orElse(null)));
            return new Index(prefix, updated, next);
        }
    }

    /** By partition and database. */
    private final Map<Integer, Map<Database, Index>> indexes = new TreeMap<>();

    private final Set<View> openViews = new HashSet<>();

    /** Returns the engine of the next process, which knows at most which partitions had indexes. */
    SimulatedSearch restart(Timeline time) {
        SimulatedSearch next = new SimulatedSearch();
        indexes.keySet().stream()
                .filter(_ -> time.chance(KEEPS_FILES))
                .forEach(partition -> next.indexes.put(partition, Map.of()));
        return next;
    }

    /** Returns the stored prefix of the index that a catalog defines. */
    public static Bytes prefixOf(Database database, Record catalog) {
        try {
            var create = IndexCatalog.decode(catalog.value())
                    .orElseThrow()
                    .commands()
                    .getFirst();
            return database.storedPrefix(
                    IndexDefinition.parse(create).prefixes().getFirst());
        } catch (CommandException invalid) {
            throw new IllegalStateException(invalid);
        }
    }

    /** The partitions that had indexes before a restart. */
    List<Integer> partitions() {
        return List.copyOf(indexes.keySet());
    }

    @Override
    public View update(int partition, Snapshot snapshot, Changes changes) {
        Map<Database, Index> updated = new TreeMap<>(indexes.getOrDefault(partition, Map.of()));
        for (Database database : Database.UNSHARDED) {
            Bytes catalog = InternalRecord.INDEXES.in(database);
            if (changes.isIncomplete() || changes.keys().contains(catalog)) {
                updated.compute(
                        database,
                        (_, _) -> snapshot.key(catalog)
                                .map(record -> prefixOf(database, record))
                                .map(prefix -> new Index(prefix, Map.of(), Optional.of(prefix)))
                                .orElse(null));
            }
        }
        updated.replaceAll((_, index) -> index.update(snapshot, changes.keys()));
        indexes.compute(partition, (_, _) -> updated.isEmpty() ? null : updated);
        View view = new IndexView(updated);
        openViews.add(view);
        return view;
    }

    @Override
    public void drop(int partition) {
        indexes.remove(partition);
    }

    boolean hasOpenViews() {
        return !openViews.isEmpty();
    }

    private final class IndexView implements View {
        private final Map<Database, Index> byDatabase;

        IndexView(Map<Database, Index> byDatabase) {
            this.byDatabase = byDatabase;
        }

        @Override
        public KeyRanges covered() {
            return KeyRanges.withPrefixes(
                    byDatabase.values().stream().map(Index::prefix).toList());
        }

        @Override
        public long expiresMillis() {
            return byDatabase.values().stream()
                    .flatMap(index -> index.hashes().values().stream())
                    .mapToLong(Hash::expiresMillis)
                    .reduce(Record.NEVER, Math::min);
        }

        @Override
        public Work work() {
            return byDatabase.values().stream()
                            .anyMatch(index -> index.buildFrom().isPresent())
                    ? Work.NOW
                    : Work.NONE;
        }

        @Override
        public Session open(Snapshot snapshot, Budget.Allowance allowance) {
            Set<Bytes> written = new LinkedHashSet<>();
            return (query, keys) -> {
                written.addAll(keys);
                return query(query, snapshot, written);
            };
        }

        private Optional<Reply> query(Query query, Snapshot snapshot, Set<Bytes> written) {
            requireOpen(openViews.contains(this));
            Index index = byDatabase.get(query.database());
            if (index == null) {
                return Optional.of(IndexCatalog.missing(query.command()).reply());
            }
            if (index.buildFrom().isPresent()) {
                return Optional.empty();
            }
            if (query.command().keyword(0).equals(MEMBERS)) {
                return Optional.of(Reply.array(
                        index.hashes().keySet(),
                        key -> new Reply.Bulk(query.database().name(key))));
            }
            List<Reply> found = new ArrayList<>();
            Map<Bytes, Hash> hashes = new TreeMap<>(index.hashes());
            written.stream()
                    .filter(key -> key.startsWith(index.prefix()))
                    .forEach(key -> hashes.compute(
                            key, (_, _) -> Hash.read(key, snapshot).orElse(null)));
            hashes.forEach((key, hash) -> {
                // A real engine takes the content of its results from the snapshot.
                Optional<String> stored = Hash.read(key, snapshot).map(Hash::text);
                found.add(new Reply.Bulk(Bytes.utf8(
                        stored.equals(Optional.of(hash.text()))
                                ? hash.text()
                                : hash.text() + " but stored as " + stored)));
            });
            return Optional.of(new Reply.Array(found));
        }

        @Override
        public void close() {
            requireOpen(openViews.remove(this));
        }

        private static void requireOpen(boolean isOpen) {
            if (!isOpen) {
                throw new Violation(Invariant.CORE_CHECK, "a view of the search indexes is used after it was closed");
            }
        }
    }
}
