package io.quorate.storage.backup;

import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of a backup, excluding lost (missing or corrupt) files. Catalog pages are reread for each query, so
 * memory use does not grow with their number. Not thread-safe.
 */
public final class Catalog {
    /** The maximum number of lost files that one read works around. */
    private static final int MAX_RETRIES = 64;

    /** How thoroughly each file is verified before it is considered usable. */
    public enum Check {
        NONE,
        EXISTS,
        CHECKSUMS
    }

    record Page(String name, CatalogPage content) {}

    final Archive archive;
    private final List<String> pages;
    private final Map<String, String> lost = new ConcurrentSkipListMap<>();
    private Coverage coverage = new Coverage();
    private long files;
    private long bytes;

    public Catalog(Archive archive, Check check) {
        this.archive = archive;
        this.pages = archive.names(Archive.CATALOG);
        if (archive.names(Archive.LABELS).isEmpty() && !pages.isEmpty()) {
            lost.put(Archive.LABELS, "the backup's label file, which holds the users and roles, is missing");
        } else {
            readUnlessLost(archive::label);
        }
        for (int i = 1; i < pages.size(); i++) {
            if (number(pages.get(i)) > number(pages.get(i - 1)) + 1) {
                lost.put("before " + pages.get(i), "the catalog page before " + pages.get(i) + " is missing");
            }
        }
        rebuildCoverage(
                switch (check) {
                    case NONE -> files();
                    case EXISTS -> checked(listed());
                    case CHECKSUMS -> checked(Set.of());
                });
    }

    static long number(String page) {
        return Long.parseLong(page.substring(Archive.CATALOG.length() + 1, page.indexOf('-')));
    }

    private Set<String> listed() {
        return Stream.of(Archive.FULL_BACKUPS, Archive.INCREMENTS)
                .flatMap(directory -> archive.names(directory).stream())
                .collect(Collectors.toSet());
    }

    private Stream<BackupFile> checked(Set<String> trusted) {
        return Archive.mapConcurrently(
                        files(),
                        file -> trusted.containsAll(file.fileNames())
                                ? Optional.of(file)
                                : readUnlessLost(() -> readBack(file)))
                .flatMap(Optional::stream);
    }

    private BackupFile readBack(BackupFile file) {
        switch (file) {
            case FullBackup copy -> archive.records(copy).forEach(_ -> {});
            case Increment increment -> archive.entries(Stream.of(increment), (_, _) -> {});
        }
        return file;
    }

    private void rebuildCoverage(Stream<BackupFile> usable) {
        coverage = new Coverage();
        files = 0;
        bytes = 0;
        usable.forEach(file -> {
            coverage.add(file);
            files += file.fileNames().size();
            bytes += file.bytes();
        });
    }

    private <T> Optional<T> readUnlessLost(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (BackupException.LostFile file) {
            lost.put(file.name, String.valueOf(file.getMessage()));
            return Optional.empty();
        }
    }

    /** Retries a read without each file that turns out to be lost, since an older full backup may serve instead. */
    public <T> T retryingWithoutLostFiles(Supplier<T> reading) {
        for (int attempt = 0; attempt < MAX_RETRIES; attempt++) {
            Optional<T> read = readUnlessLost(reading);
            if (read.isPresent()) {
                return read.get();
            }
            rebuildCoverage(files());
        }
        return reading.get();
    }

    Stream<Page> pages() {
        return Archive.mapConcurrently(
                pages.stream(),
                name -> new Page(name, readUnlessLost(() -> archive.page(name)).orElse(CatalogPage.EMPTY)));
    }

    Stream<BackupFile> files() {
        return pages().flatMap(page -> page.content().files().stream())
                .filter(file -> file.fileNames().stream().noneMatch(lost::containsKey));
    }

    /** Returns the incremental backups that contain a matching range. */
    Stream<Increment> increments(Predicate<EntryRange> matches) {
        return files().filter(Increment.class::isInstance)
                .map(Increment.class::cast)
                .filter(increment -> increment.ranges().stream().anyMatch(matches));
    }

    Coverage coverage() {
        return coverage;
    }

    /** Returns the latest users and roles. */
    public AccessRules access() {
        return archive.label().access();
    }

    /** See {@link Archive#redisConfig}. */
    public Optional<RedisConfig> latestRedisConfig() {
        return archive.redisConfig();
    }

    /** Returns the numbers of the databases. An earlier release did not always record them in a restore point. */
    public Numbering numbering(RestorePoint point) {
        return point.redis()
                .filter(then -> then.database() != 0)
                .or(this::latestRedisConfig)
                .orElse(RedisConfig.NONE)
                .numbering();
    }

    /** Returns one message for each file found corrupt or missing. */
    public List<String> lost() {
        return List.copyOf(lost.values());
    }

    public long fileCount() {
        return files;
    }

    public long bytes() {
        return bytes;
    }
}
