package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.replica.state.OpenTransactions;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.storage.backup.ChangeSorter.Item;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the keys and pages of some partitions at a restore point by applying later changes to each partition's full
 * backup. Incremental backups mix partitions, so all required ones are read once, up front. Transactions and large
 * writes that are open at the restore point are resolved, as a new leader would. Keys are returned with wall-clock times. Not thread-safe.
 */
public final class Replay implements AutoCloseable {
    private static final int SORT_BYTES = 16 << 20;

    /** An expiry time that has passed by any clock. */
    private static final long ALREADY_EXPIRED_MILLIS = 1;

    /** The last change to each key of one space, by partition and key. */
    private static final class Changes {
        final Space space;
        final ChangeSorter sorter;
        Optional<Item> next = Optional.empty();
        private Supplier<Optional<Item>> sorted = Optional::empty;

        Changes(Space space, Path scratch) {
            this.space = space;
            this.sorter = new ChangeSorter(scratch, SORT_BYTES);
        }

        void sort() {
            sorted = sorter.sorted();
            advance();
        }

        void advance() {
            next = sorted.get();
        }
    }

    private static final class Partition {
        final Coverage.Chain chain;
        long logTimeMillis;

        /** The clock offset at the restore point. */
        ClockOffset offset;
        /** For each set of keys that was cleared, the last entry that did so. */
        final Map<KeyRanges, Long> clears = new HashMap<>();
        /** The entries read so far, by distance from the full backup. */
        final BitSet read = new BitSet();

        final SystemRecords system = new SystemRecords();

        /** Whether any key that has been merged owns pages. */
        boolean hasPages;

        Partition(Coverage.Chain chain) {
            this.chain = chain;
            this.logTimeMillis = chain.base().logTimeMillis();
            this.offset = chain.base().clockOffset();
        }

        void add(Entry entry) {
            int distance =
                    Math.toIntExact(entry.index() - chain.base().position().index());
            if (distance >= read.length()) {
                offset = entry.clockOffset();
            }
            read.set(distance);
            system.add(entry);
            logTimeMillis = Math.max(logTimeMillis, entry.logTimeMillis());
            for (Change change : entry.changes()) {
                if (change instanceof Change.Clear(KeyRanges cleared)) {
                    clears.merge(cleared, entry.index(), Math::max);
                }
            }
        }

        boolean isExpired(Record record) {
            return record.expiredAt(logTimeMillis);
        }

        Record restored(Record record) {
            return isExpired(record) ? record.withTimes(0, ALREADY_EXPIRED_MILLIS) : offset.toWallTime(record);
        }

        /** Whether a clear has removed what the key held at that index. */
        boolean isCleared(Bytes key, long index) {
            return !clears.isEmpty()
                    && clears.entrySet().stream()
                            .anyMatch(clear ->
                                    clear.getValue() > index && clear.getKey().contains(key));
        }
    }

    private final Archive archive;
    private final KeyPrefix scope;
    private final Map<Database, Bytes> indexes = new TreeMap<>();
    private final SortedMap<Integer, Partition> partitions = new TreeMap<>();
    private final Partitioning partitioning;
    private final Changes keys;
    private final Changes pages;
    private final PageFile pageFile;
    private final OpenTransactions transactions = new OpenTransactions();
    private int partitionInFile = -1;
    private Optional<Bytes> libraries = Optional.empty();

    /** @param scratch a directory with space for the changes since the full backups, and for one partition's pages */
    public Replay(Catalog catalog, RestorePoint point, Collection<Integer> selected, KeyPrefix scope, Path scratch) {
        this.archive = catalog.archive;
        this.scope = scope;
        this.partitioning = point.partitioning();
        this.keys = new Changes(Space.KEYS, scratch);
        this.pages = new Changes(Space.PAGES, scratch);
        this.pageFile = new PageFile(scratch);
        try {
            partitions.putAll(read(catalog, point, selected, this::apply));
            List<Integer> coordinators = selected.stream()
                    .flatMap(transactions::coordinators)
                    .distinct()
                    .filter(coordinator -> !partitions.containsKey(coordinator))
                    .toList();
            read(catalog, point, coordinators, (_, _) -> {});
            for (int number : selected) {
                long afterEnd = point.positions().get(number).index() + 1;
                transactions.unapplied(number).forEach(change -> apply(number, afterEnd, change));
                resolveStagedWrite(catalog, number, afterEnd);
            }
            keys.sort();
            pages.sort();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Replays all partitions, sorting in the system's temporary directory. */
    public static Replay ofAll(Catalog catalog, RestorePoint point, KeyPrefix scope) {
        return new Replay(
                catalog,
                point,
                IntStream.range(0, point.positions().size()).boxed().toList(),
                scope,
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    private static BackupException gap(Catalog catalog, int partition) {
        return new BackupException("partition " + partition + " cannot be restored to that restore point"
                + catalog.lost().stream()
                        .findFirst()
                        .map(why -> " (" + why + ")")
                        .orElse("") + ": 'quorate backup verify' lists the usable restore points");
    }

    /** Reads the entries from the partitions' full backups to the restore point, and their open transactions. */
    private Map<Integer, Partition> read(
            Catalog catalog, RestorePoint point, Collection<Integer> numbers, BiConsumer<Integer, Entry> each) {
        Map<Integer, Partition> found = new TreeMap<>();
        for (int number : numbers) {
            Coverage.Chain chain = catalog.coverage()
                    .chainTo(number, point.positions().get(number))
                    .orElseThrow(() -> gap(catalog, number));
            Partition partition = new Partition(chain);
            found.put(number, partition);
            archive.records(chain.base(), Space.SYSTEM, SystemRecords.FIRST_ID, SystemRecords.LAST_ID)
                    .forEach(row -> {
                        transactions.add(number, row.key(), row.record());
                        partition.system.add(row);
                    });
        }
        Predicate<EntryRange> isNeeded = range -> found.containsKey(range.partition())
                && found.get(range.partition()).chain.overlaps(range);
        archive.entries(catalog.increments(isNeeded), (number, entry) -> {
            Partition partition = found.get(number);
            if (partition != null && partition.chain.contains(entry.position())) {
                partition.add(entry);
                transactions.add(number, entry);
                each.accept(number, entry);
            }
        });
        found.forEach((number, partition) -> {
            // A catalog page may have been deleted since the chain was found.
            if (partition.chain.base().position().index() + partition.read.cardinality()
                    != point.positions().get(number).index()) {
                throw gap(catalog, number);
            }
        });
        return found;
    }

    /** Applies the remaining parts of a large write that is decided, or drops the new pages of one that is not. */
    private void resolveStagedWrite(Catalog catalog, int number, long afterEnd) {
        Partition partition = partition(number);
        StagedParts staged = partition.system.staged();
        staged.freshIds().forEach(id -> apply(number, afterEnd, new Change.DeletePage(id)));
        if (!staged.isDecided()) {
            return;
        }
        Map<Bytes, Integer> remaining = new HashMap<>();
        IntStream.range(staged.first(), staged.end()).forEach(part -> remaining.put(SystemKeys.ofPart(part), part));
        readParts(catalog, number, staged, (id, stored) -> {
            Integer part = remaining.remove(id);
            if (part != null) {
                EntryCodecV1.decodeChanges(stored.value().bytes())
                        .forEach(change -> apply(number, afterEnd + part, change));
            }
        });
        if (!remaining.isEmpty()) {
            throw gap(catalog, number);
        }
    }

    /** Reads the files with the staged parts again. Each write reuses their IDs, so only the last versions count. */
    private void readParts(Catalog catalog, int number, StagedParts staged, BiConsumer<Bytes, Record> each) {
        Partition partition = partition(number);
        Bytes first = SystemKeys.ofPart(staged.first());
        Bytes last = SystemKeys.ofPart(staged.end() - 1);
        long firstIndex = partition.system.indexOf(first);
        long lastIndex = partition.system.indexOf(last);
        if (firstIndex == SystemRecords.IN_FULL_BACKUP) {
            archive.records(partition.chain.base(), Space.SYSTEM, first, last)
                    .forEach(row -> each.accept(row.key(), row.record()));
        }
        Predicate<EntryRange> hasParts = range -> range.partition() == number
                && partition.chain.overlaps(range)
                && range.last().index() >= firstIndex
                && range.first().index() <= lastIndex;
        archive.entries(catalog.increments(hasParts), (of, entry) -> {
            for (Change change : entry.changes()) {
                if (change instanceof Change.PutSystem(Bytes id, Record part)
                        && of == number
                        && partition.chain.contains(entry.position())
                        && entry.index() == partition.system.indexOf(id)) {
                    each.accept(id, part);
                }
            }
        });
    }

    private void apply(int number, Entry entry) {
        entry.changes().forEach(change -> apply(number, entry.index(), change));
    }

    private void apply(int number, long index, Change change) {
        switch (change) {
            case Change.PutPage put ->
                pages.sorter.add(new Item(number, put.key(), index, RecordCodecV1.encode(put.record())));
            case Change.DeletePage(Bytes key) -> pages.sorter.add(new Item(number, key, index, Bytes.EMPTY));
            default ->
                change.clientKey()
                        .filter(key -> scope.covers(key) || InternalRecord.INDEXES.is(key))
                        .ifPresent(key -> keys.sorter.add(new Item(
                                number,
                                key,
                                index,
                                change instanceof Change.Put put ? RecordCodecV1.encode(put.record()) : Bytes.EMPTY)));
        }
    }

    /**
     * Returns the records of one partition in snapshot order: the keys, its settings, then the pages. Partitions must
     * be requested in ascending order.
     *
     * <p>An expired key that owns pages is included, so that the restored cluster removes both. So is garbage.
     */
    public Iterator<KeyRecord> snapshot(int number) {
        Partition partition = partition(number);
        Stream<KeyRecord> kept = untilEmpty(new Merge(number, keys)::next)
                .filter(each -> !partition.isExpired(each.record()) || ownsPages(each.record()))
                .map(each -> new KeyRecord(Space.KEYS, each.key(), partition.restored(each.record())));
        Merge owned = new Merge(number, pages);
        Stream<KeyRecord> keptPages = untilEmpty(() -> partition.hasPages ? owned.next() : Optional.empty())
                .map(each -> PageKeys.isGarbage(each.key())
                        ? new KeyRecord(Space.PAGES, each.key(), each.record().withTimes(0, ALREADY_EXPIRED_MILLIS))
                        : each);
        return Stream.concat(Stream.concat(kept, partition.system.settings()), keptPages)
                .iterator();
    }

    /** Returns all unexpired keys, ordered by partition and key. Pass those of collections to {@link #open}. */
    public Iterator<KeyedRecord> records() {
        // The iterator of a flattened stream would buffer a whole partition.
        Deque<Integer> left = new ArrayDeque<>(partitions.keySet());
        return new Iterator<>() {
            private Iterator<KeyedRecord> current = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!current.hasNext() && !left.isEmpty()) {
                    current = records(left.removeFirst());
                }
                return current.hasNext();
            }

            @Override
            public KeyedRecord next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return current.next();
            }
        };
    }

    private Iterator<KeyedRecord> records(int number) {
        Partition partition = partition(number);
        return untilEmpty(new Merge(number, keys)::next)
                .filter(each -> !partition.isExpired(each.record()) && select(each))
                .map(each -> new KeyedRecord(each.key(), partition.restored(each.record())))
                .iterator();
    }

    /** Whether a record is a client's key of the scope. Remembers the definitions. */
    private boolean select(KeyRecord each) {
        Bytes key = each.key();
        Value value = each.record().value();
        if (InternalRecord.INDEXES.is(key)
                && (scope.spansDatabases() || scope.database().equals(Database.of(key)))) {
            indexes.put(Database.of(key), value.bytes());
        } else if (InternalRecord.FUNCTIONS.is(key) && scope.spansDatabases()) {
            libraries = Optional.of(value.bytes());
        }
        // Release 0.6.0 let clients store a value in the place of a marker. That is the empty key.
        return InternalRecord.MARKER.is(key)
                ? scope.covers(key) && !InternalRecord.isMarker(key, value)
                : scope.contains(key);
    }

    public KeyPrefix scope() {
        return scope;
    }

    /** Returns the dump of the libraries of functions, if the scope has all databases. Valid once {@link #records} has ended. */
    public Optional<Bytes> libraries() {
        return libraries;
    }

    /** Returns the encoded definitions of search indexes in the databases of the scope. Valid once {@link #records} has ended. */
    public Map<Database, Bytes> indexes() {
        return indexes;
    }

    /**
     * Opens a collection that {@link #records} has returned. It can be read until a later one is opened; an earlier one
     * can no longer be opened. It keeps the pages that it has read, so open a large one again for each part.
     */
    public StoredCollection open(KeyedRecord collection) {
        int number = partitioning.of(collection.key());
        if (number != partitionInFile && ownsPages(collection.record())) {
            pageFile.fill(untilEmpty(new Merge(number, pages)::next).iterator());
            partitionInFile = number;
        }
        return StoredCollection.open(collection.record().value(), pageFile);
    }

    private static boolean ownsPages(Record record) {
        return !StoredCollection.idOf(record.value()).isEmpty();
    }

    private Partition partition(int number) {
        return Objects.requireNonNull(partitions.get(number));
    }

    private static Stream<KeyRecord> untilEmpty(Supplier<Optional<KeyRecord>> next) {
        return Stream.generate(next).takeWhile(Optional::isPresent).map(Optional::get);
    }

    /** Merges one space of a partition's full backup with its sorted changes. */
    private final class Merge {
        private final int number;
        private final Partition partition;
        private final Changes changes;
        private final Iterator<KeyRecord> copy;
        private @Nullable KeyRecord copied;

        /** The last ID that was dropped. Its pages follow it directly, and no later entry writes any. */
        private @Nullable Bytes dropped;

        Merge(int number, Changes changes) {
            this.number = number;
            this.partition = partition(number);
            this.changes = changes;
            this.copy = partition.clears.containsKey(KeyRanges.ALL)
                    ? Collections.emptyIterator()
                    : archive.records(partition.chain.base(), changes.space).iterator();
            while (changes.next.isPresent() && changes.next.get().partition() < number) {
                changes.advance();
            }
        }

        Optional<KeyRecord> next() {
            while (copied != null || copy.hasNext() || ownChange().isPresent()) {
                Optional<KeyRecord> found = step();
                if (found.isPresent() && (dropped == null || !found.get().key().startsWith(dropped))) {
                    partition.hasPages |= ownsPages(found.get().record());
                    return found;
                }
            }
            return Optional.empty();
        }

        private Optional<Item> ownChange() {
            return changes.next.filter(item -> item.partition() == number);
        }

        /** Consumes the smallest remaining key. Returns empty if that key was removed. */
        private Optional<KeyRecord> step() {
            KeyRecord old = copied == null && copy.hasNext() ? copy.next() : copied;
            Optional<Item> own = ownChange();
            int order = old == null
                    ? 1
                    : own.map(item -> old.key().compareTo(item.key())).orElse(-1);
            copied = order > 0 ? old : null;
            if (order < 0) {
                return Optional.ofNullable(old)
                        .filter(each -> !partition.isCleared(
                                each.key(), partition.chain.base().position().index()));
            }
            changes.advance();
            dropped = own.map(Item::key)
                    .filter(key -> PageKeys.isId(changes.space, key))
                    .orElse(dropped);
            return own.filter(item -> !partition.isCleared(item.key(), item.index())
                            && !item.record().isEmpty())
                    .map(item -> new KeyRecord(changes.space, item.key(), RecordCodecV1.decode(item.record())));
        }
    }

    @Override
    public void close() {
        keys.sorter.close();
        pages.sorter.close();
        pageFile.close();
    }
}
