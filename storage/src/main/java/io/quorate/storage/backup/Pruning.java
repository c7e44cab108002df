package io.quorate.storage.backup;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds and deletes the obsolete part of a backup: the oldest catalog pages and their files, up to the first page that
 * a retained restore point needs. The backup may keep running meanwhile.
 */
public final class Pruning {
    /**
     * A file that is not in the catalog may be about to be added, unless it is this much older than every retained
     * restore point.
     */
    private static final Duration ORPHAN_AGE = Duration.ofDays(1);

    private static final Pattern DATED = Pattern.compile("[a-z]+/(\\d{13})-[0-9a-f]{16}[.\\w]*");

    private final Catalog catalog;
    private final List<String> pages = new ArrayList<>();
    private final Map<String, BackupFile> files = new HashMap<>();
    private final Set<String> orphans = new HashSet<>();

    /** For each partition, the oldest full backup on which a retained restore point depends. */
    private final Map<Integer, FullBackup> oldest = new HashMap<>();

    /** @param retained the first restore point to retain; all later ones in the catalog are retained too */
    public Pruning(Catalog catalog, RestorePoints.Restorable retained) {
        this.catalog = catalog;
        catalog.pages()
                .dropWhile(page -> !page.name().equals(retained.location().page()))
                .flatMap(page -> page.content().restorePoints().stream())
                .skip(retained.location().number())
                .filter(catalog.coverage()::reaches)
                .forEach(this::retain);
        oldest.values().forEach(copy -> catalog.archive.records(copy).forEach(_ -> {}));
        catalog.pages()
                .takeWhile(page -> !page.name().equals(retained.location().page())
                        && page.content().files().stream().noneMatch(this::isNeeded))
                .forEach(page -> {
                    pages.add(page.name());
                    page.content().files().forEach(file -> files.put(file.name(), withoutRanges(file)));
                });
        findOrphans(retained.time().minus(ORPHAN_AGE));
        catalog.pages()
                .skip(pages.size())
                .flatMap(page -> page.content().files().stream())
                .forEach(file -> {
                    files.remove(file.name());
                    file.fileNames().forEach(orphans::remove);
                });
    }

    private static BackupFile withoutRanges(BackupFile file) {
        return file instanceof Increment ? new Increment(file.name(), file.bytes(), List.of()) : file;
    }

    private void retain(RestorePoint point) {
        for (int partition = 0; partition < point.positions().size(); partition++) {
            FullBackup copy = catalog.coverage()
                    .chainTo(partition, point.positions().get(partition))
                    .orElseThrow()
                    .base();
            oldest.merge(partition, copy, BinaryOperator.minBy(Comparator.comparing(FullBackup::position)));
        }
    }

    private boolean isNeeded(BackupFile file) {
        return switch (file) {
            case FullBackup copy ->
                copy.equals(oldest.get(copy.partition())) || isAfterOldest(copy.partition(), copy.position());
            case Increment increment ->
                increment.ranges().stream().anyMatch(range -> isAfterOldest(range.partition(), range.last()));
        };
    }

    private boolean isAfterOldest(int partition, LogPosition position) {
        FullBackup copy = oldest.get(partition);
        return copy == null || position.compareTo(copy.position()) > 0;
    }

    /** Finds the files left behind by interrupted full backups and interrupted pruning. */
    private void findOrphans(Instant before) {
        Stream.of(Archive.FULL_BACKUPS, Archive.INCREMENTS)
                .flatMap(directory -> catalog.archive.storage.list(directory).stream())
                .map(DATED::matcher)
                .filter(name -> name.matches() && Long.parseLong(name.group(1)) < before.toEpochMilli())
                .forEach(name -> orphans.add(name.group()));
    }

    private Stream<String> names() {
        return Stream.concat(files.values().stream().flatMap(file -> file.fileNames().stream()), orphans.stream())
                .distinct();
    }

    public long fileCount() {
        return pages.size() + names().count();
    }

    /** Returns the total size of the catalogued files to delete. */
    public long bytes() {
        return files.values().stream().mapToLong(BackupFile::bytes).sum();
    }

    /** Deletes pages first, oldest first, so that the catalog stays consistent if this is interrupted. */
    public void delete() {
        pages.forEach(catalog.archive.storage::delete);
        Archive.mapConcurrently(names(), name -> {
                    catalog.archive.storage.delete(name);
                    return name;
                })
                .forEach(_ -> {});
    }
}
