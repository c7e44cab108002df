package io.quorate.server.backup;

import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullCopy;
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
 * Finds what a backup can do without: the catalog's first pages with their files, up to the first page that a kept
 * moment needs. The backup may run meanwhile.
 */
public final class Pruning {
    /** A file outside the catalog may be on its way there, unless it is this much older than every mark that stays. */
    private static final Duration ORPHAN_AGE = Duration.ofDays(1);

    private static final Pattern DATED = Pattern.compile("[a-z]+/(\\d{13})-[0-9a-f]{16}[.\\w]*");

    private final Catalog catalog;
    private final List<String> pages = new ArrayList<>();
    private final Map<String, BackupFile> files = new HashMap<>();
    private final Set<String> orphans = new HashSet<>();

    /** For each partition, the oldest full copy that a kept moment stands on. */
    private final Map<Integer, FullCopy> oldest = new HashMap<>();

    /** @param retained the first moment that has to stay restorable; so do all that follow it in the catalog */
    public Pruning(Catalog catalog, RestorePoints.Restorable retained) {
        this.catalog = catalog;
        catalog.pages()
                .dropWhile(page -> !page.name().equals(retained.location().page()))
                .flatMap(page -> page.content().restorePoints().stream())
                .skip(retained.location().number())
                .filter(catalog.coverage()::reaches)
                .forEach(this::retain);
        oldest.values().forEach(copy -> catalog.archive.records(copy).forEachRemaining(_ -> {}));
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
        for (int partition = 0; partition < point.ends().size(); partition++) {
            FullCopy copy = catalog.coverage()
                    .chainTo(partition, point.ends().get(partition))
                    .orElseThrow()
                    .copy();
            oldest.merge(partition, copy, BinaryOperator.minBy(Comparator.comparing(FullCopy::position)));
        }
    }

    private boolean isNeeded(BackupFile file) {
        return switch (file) {
            case FullCopy copy ->
                copy.equals(oldest.get(copy.partition())) || isAfterOldest(copy.partition(), copy.position());
            case Increment increment ->
                increment.ranges().stream().anyMatch(range -> isAfterOldest(range.partition(), range.last()));
        };
    }

    private boolean isAfterOldest(int partition, LogPosition position) {
        FullCopy copy = oldest.get(partition);
        return copy == null || position.compareTo(copy.position()) > 0;
    }

    /** What is left of copies that were broken off, and of a pruning that was. */
    private void findOrphans(Instant before) {
        Stream.of(Archive.COPIES, Archive.INCREMENTS)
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

    /** The bytes of the files that the catalog knows. */
    public long bytes() {
        return files.values().stream().mapToLong(BackupFile::bytes).sum();
    }

    /** Pages go first, oldest first, so that the catalog is whole wherever this is broken off. */
    public void delete() {
        pages.forEach(catalog.archive.storage::delete);
        Archive.mapConcurrently(names(), name -> {
                    catalog.archive.storage.delete(name);
                    return name;
                })
                .forEach(_ -> {});
    }
}
