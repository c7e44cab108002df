package io.quorate.core.backup;

import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.cluster.LogPosition;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * Tracks which partition states can be restored from the files of a backup. Files may arrive in any order, overlap and
 * leave gaps.
 *
 * <p>A log position identifies one entry permanently, and each entry refers to its predecessor. Chains are therefore
 * built backwards, and never include entries that a recovery discarded. Not thread-safe.
 */
public final class Coverage {
    /** A full backup, and the entry ranges (by term) that lead from it to a position. */
    public record Chain(FullBackup base, Map<Long, EntryRange> ranges) {
        public boolean contains(LogPosition position) {
            EntryRange own = ranges.get(position.term());
            return own != null && own.contains(position);
        }

        public boolean overlaps(EntryRange range) {
            EntryRange own = ranges.get(range.last().term());
            return own != null && (own.contains(range.first()) || range.contains(own.first()));
        }
    }

    /** @param ranges by first entry; adjacent or overlapping ranges of a term are merged */
    private record Partition(
            NavigableMap<LogPosition, FullBackup> fullBackups, NavigableMap<LogPosition, EntryRange> ranges) {}

    private final Map<Integer, Partition> partitions = new TreeMap<>();

    private Partition of(int partition) {
        return partitions.computeIfAbsent(partition, _ -> new Partition(new TreeMap<>(), new TreeMap<>()));
    }

    public void add(BackupFile file) {
        switch (file) {
            case FullBackup backup ->
                of(backup.partition())
                        .fullBackups()
                        .merge(
                                backup.position(),
                                backup,
                                BinaryOperator.maxBy(Comparator.comparingLong(FullBackup::takenMillis)));
            case Increment increment -> increment.ranges().forEach(this::merge);
        }
    }

    private void merge(EntryRange range) {
        NavigableMap<LogPosition, EntryRange> ranges = of(range.partition()).ranges();
        EntryRange merged = containing(ranges, range.after())
                .filter(before -> before.last().term() == range.last().term())
                .map(before -> before.upTo(range.last()))
                .orElse(range);
        LogPosition next = new LogPosition(range.last().term(), range.last().index() + 1);
        NavigableMap<LogPosition, EntryRange> overlapping = ranges.subMap(merged.first(), true, next, true);
        if (!overlapping.isEmpty() && overlapping.lastEntry().getValue().contains(next)) {
            merged = merged.upTo(overlapping.lastEntry().getValue().last());
        }
        overlapping.clear();
        ranges.put(merged.first(), merged);
    }

    private static Optional<EntryRange> containing(NavigableMap<LogPosition, EntryRange> ranges, LogPosition position) {
        return Optional.ofNullable(ranges.floorEntry(position))
                .map(Map.Entry::getValue)
                .filter(range -> range.contains(position));
    }

    /** Returns the shortest chain to the state after {@code end}, or empty if there is a gap before it. */
    public Optional<Chain> chainTo(int partition, LogPosition end) {
        Partition files = of(partition);
        Map<Long, EntryRange> ranges = new TreeMap<>();
        LogPosition at = end;
        while (!files.fullBackups().containsKey(at)) {
            Optional<EntryRange> range = containing(files.ranges(), at);
            if (range.isEmpty()) {
                return Optional.empty();
            }
            LogPosition base = files.fullBackups().floorKey(at);
            LogPosition from = base != null && range.get().contains(base)
                    ? base
                    : range.get().after();
            ranges.put(at.term(), new EntryRange(partition, from, at));
            at = from;
        }
        return Optional.of(new Chain(files.fullBackups().get(at), ranges));
    }

    /** Whether every partition can be restored to the restore point. */
    public boolean reaches(RestorePoint point) {
        return IntStream.range(0, point.positions().size())
                .allMatch(partition ->
                        chainTo(partition, point.positions().get(partition)).isPresent());
    }

    /** Discards the full backups and ranges that precede the given full backup. */
    public void discardBefore(FullBackup backup) {
        Partition files = of(backup.partition());
        files.fullBackups().headMap(backup.position()).clear();
        files.ranges().values().removeIf(range -> range.last().compareTo(backup.position()) < 0);
    }

    public Optional<FullBackup> newestFullBackup(int partition) {
        return Optional.ofNullable(of(partition).fullBackups().lastEntry()).map(Map.Entry::getValue);
    }
}
