package io.quorate.server.backup;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.wire.RecordCodecV1;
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
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the keys of some partitions at a restore point by applying later changes to each partition's full
 * backup. Incremental backups mix partitions, so all required ones are read once, up front. Records are returned with
 * wall-clock times. Not thread-safe.
 */
public final class Replay implements AutoCloseable {
    private static final long SORT_BYTES = 16 << 20;

    private static final class Partition {
        final Coverage.Chain chain;
        long logTimeMillis;

        /** The clock offset at the restore point. */
        ClockOffset offset;
        /** For each set of keys that was cleared, the last entry that did so. */
        final Map<KeyRanges, Long> clears = new HashMap<>();
        /** The entries read so far, by distance from the full backup. */
        final BitSet read = new BitSet();

        Partition(Coverage.Chain chain) {
            this.chain = chain;
            this.logTimeMillis = chain.copy().logTimeMillis();
            this.offset = chain.copy().clockOffset();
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
    private final Bytes prefix;
    private final SortedMap<Integer, Partition> partitions = new TreeMap<>();
    private final ChangeSorter changes;
    private final Supplier<Optional<ChangeSorter.Item>> sorted;
    private Optional<ChangeSorter.Item> change;

    /** @param scratch a directory with space for the changes since the full backups */
    public Replay(Catalog catalog, RestorePoint point, Collection<Integer> selected, Bytes prefix, Path scratch) {
        this.archive = catalog.archive;
        this.prefix = prefix;
        this.changes = new ChangeSorter(scratch, SORT_BYTES);
        for (int number : selected) {
            partitions.put(
                    number,
                    new Partition(catalog.coverage()
                            .chainTo(number, point.positions().get(number))
                            .orElseThrow(() -> gap(catalog, number))));
        }
        try {
            archive.entries(catalog.increments(this::needs), this::apply);
            partitions.forEach((number, partition) -> {
                // A catalog page may have been deleted since the chain was found.
                if (partition.chain.copy().position().index() + partition.read.cardinality()
                        != point.positions().get(number).index()) {
                    throw gap(catalog, number);
                }
            });
            this.sorted = changes.sorted();
            this.change = sorted.get();
        } catch (RuntimeException e) {
            changes.close();
            throw e;
        }
    }

    /** Replays all partitions, sorting in the system's temporary directory. */
    public static Replay ofAll(Catalog catalog, RestorePoint point, Bytes prefix) {
        return new Replay(
                catalog,
                point,
                IntStream.range(0, point.positions().size()).boxed().toList(),
                prefix,
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    private static BackupException gap(Catalog catalog, int partition) {
        return new BackupException("partition " + partition + " cannot be restored to that restore point"
                + catalog.lost().stream()
                        .findFirst()
                        .map(why -> " (" + why + ")")
                        .orElse("") + ": 'quorate backup verify' lists the usable restore points");
    }

    private boolean needs(EntryRange range) {
        Partition partition = partitions.get(range.partition());
        return partition != null && partition.chain.overlaps(range);
    }

    private void apply(int number, Entry entry) {
        Partition partition = partitions.get(number);
        if (partition == null || !partition.chain.contains(entry.position())) {
            return;
        }
        int offset = Math.toIntExact(
                entry.index() - partition.chain.copy().position().index());
        if (offset >= partition.read.length()) {
            partition.offset = entry.clockOffset();
        }
        partition.read.set(offset);
        partition.logTimeMillis = Math.max(partition.logTimeMillis, entry.logTimeMillis());
        for (Change each : entry.changes()) {
            if (each instanceof Change.Clear(KeyRanges keys)) {
                partition.clears.merge(keys, entry.index(), Math::max);
            }
            each.clientKey()
                    .filter(key -> key.startsWith(prefix))
                    .ifPresent(key -> changes.add(new ChangeSorter.Item(
                            number,
                            key,
                            entry.index(),
                            each instanceof Change.Put put ? RecordCodecV1.encode(put.record()) : Bytes.EMPTY)));
        }
    }

    /** Returns the records of one partition in key order. Partitions must be requested in ascending order. */
    public Iterator<KeyedRecord> records(int partition) {
        return records(List.of(partition));
    }

    /** Returns all records, ordered by partition and key. */
    public Iterator<KeyedRecord> records() {
        return records(partitions.keySet());
    }

    private Iterator<KeyedRecord> records(Collection<Integer> numbers) {
        Deque<Merge> left = new ArrayDeque<>(numbers.stream().map(Merge::new).toList());
        Supplier<Optional<KeyedRecord>> next = () -> {
            while (!left.isEmpty()) {
                Optional<KeyedRecord> record = left.getFirst().next();
                if (record.isPresent()) {
                    return record;
                }
                left.removeFirst();
            }
            return Optional.empty();
        };
        return Stream.generate(next)
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .iterator();
    }

    /** Merges a partition's full backup with its sorted changes. */
    private final class Merge {
        private final int number;
        private final Partition partition;
        private final Iterator<KeyedRecord> copy;
        private @Nullable KeyedRecord copied;

        Merge(int number) {
            this.number = number;
            this.partition = Objects.requireNonNull(partitions.get(number));
            this.copy = partition.clears.containsKey(KeyRanges.ALL)
                    ? Collections.emptyIterator()
                    : archive.records(partition.chain.copy());
        }

        Optional<KeyedRecord> next() {
            while (change.isPresent() && change.get().partition() < number) {
                change = sorted.get();
            }
            while (copied != null || copy.hasNext() || ownChange().isPresent()) {
                Optional<KeyedRecord> found = step().filter(each ->
                        each.key().startsWith(prefix) && !each.record().expiredAt(partition.logTimeMillis));
                if (found.isPresent()) {
                    return found.map(partition.offset::toWallTime);
                }
            }
            return Optional.empty();
        }

        private Optional<ChangeSorter.Item> ownChange() {
            return change.filter(item -> item.partition() == number);
        }

        /** Consumes the smallest remaining key. Returns empty if that key was removed. */
        private Optional<KeyedRecord> step() {
            KeyedRecord old = copied == null && copy.hasNext() ? copy.next() : copied;
            Optional<ChangeSorter.Item> own = ownChange();
            int order = old == null
                    ? 1
                    : own.map(item -> old.key().compareTo(item.key())).orElse(-1);
            copied = order > 0 ? old : null;
            if (order < 0) {
                return Optional.ofNullable(old)
                        .filter(each -> !partition.isCleared(
                                each.key(), partition.chain.copy().position().index()));
            }
            change = sorted.get();
            return own.filter(item -> !partition.isCleared(item.key(), item.index())
                            && !item.record().isEmpty())
                    .map(item -> new KeyedRecord(item.key(), RecordCodecV1.decode(item.record())));
        }
    }

    @Override
    public void close() {
        changes.close();
    }
}
