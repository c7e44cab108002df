package io.quorate.transfer.load;

import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of Redis that a start has found.
 *
 * @param paths the snapshot, the directory of append-only files and the single append-only file, as far as they exist
 */
public record FoundFiles(RedisFiles config, List<Path> paths) {
    private static final Logger LOG = LoggerFactory.getLogger(FoundFiles.class);

    /** Begins the append-only files that a node writes, possibly as a comment. */
    public static final String GUARD = "Quorate has the data";

    /** Begins the name of the copy of the snapshot that such a manifest lists after a shutdown. */
    public static final String GUARD_BASE = "quorate-snapshot.";

    /** A copy of a directory gives its files new times, in any order. */
    private static final Duration COPY_TIME = Duration.ofSeconds(5);

    /**
     * A load that has completed.
     *
     * @param digest see {@link Load#digest}
     */
    public record Loaded(long digest, Instant time) {}

    public FoundFiles {
        paths = List.copyOf(paths);
    }

    /** @param withSnapshot false to leave out the snapshot, because the node has written it */
    public static FoundFiles find(RedisFiles config, boolean withSnapshot) throws IOException {
        List<Path> paths = new ArrayList<>();
        Path dump = config.snapshot();
        if (withSnapshot && Dataset.exists(dump)) {
            paths.add(dump);
        }
        if (config.appendOnly().orElse(true) || !isShared(config)) {
            Path directory = config.directory().resolve(config.appendDirname());
            if (Dataset.exists(config.manifest())
                    || (Files.isDirectory(directory) && !hasOtherManifest(config) && Dataset.hasData(directory))) {
                paths.add(directory);
            }
            Path single = config.directory().resolve(config.appendFilename());
            if (Dataset.exists(single)) {
                paths.add(single);
            }
        }
        return new FoundFiles(config, paths);
    }

    /** Whether the file only keeps a Redis from starting without the node's data. */
    public static boolean isGuard(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(GUARD.length() + 2), StandardCharsets.ISO_8859_1).contains(GUARD);
        }
    }

    /** Whether another server may use the directory. Append-only files that this one does not use are then that server's. */
    public static boolean isShared(RedisFiles config) throws IOException {
        return !config.dbFilename().equals("dump.rdb")
                || names(config.directory()).stream().anyMatch(name -> name.matches("quorate-.*"));
    }

    private static boolean hasOtherManifest(RedisFiles config) throws IOException {
        return names(config.directory().resolve(config.appendDirname())).stream()
                .anyMatch(name -> name.endsWith(".manifest") && !isOwn(config, name));
    }

    /** Whether a file in the directory of append-only files belongs to this configuration. */
    private static boolean isOwn(RedisFiles config, String name) {
        return name.matches("(temp-)?" + Pattern.quote(config.appendFilename())
                        + "(\\.manifest|\\.\\d+\\.(base|incr)\\.\\w+)?")
                || config.guardBase().endsWith(name);
    }

    private static List<String> names(Path directory) throws IOException {
        return Files.isReadable(directory) ? DurableFiles.names(directory) : List.of();
    }

    public boolean isEmpty() {
        return paths.isEmpty();
    }

    public boolean isOnlySnapshot() {
        return paths.equals(List.of(config.snapshot()));
    }

    /**
     * Returns what to load. Without Redis's configuration, append-only files may be left from a time when they were in use.
     * If they still were, a snapshot that was begun after their last write has the same data.
     */
    Dataset dataset(Consumer<String> warnings) throws IOException {
        Dataset configured = configured(warnings);
        Path dump = config.snapshot();
        if (config.appendOnly().isPresent() || !configured.isAppendOnly() || !paths.contains(dump)) {
            return configured;
        }
        long writtenMillis = configured.files().getLast().toFile().lastModified();
        Instant written = Instant.ofEpochMilli(writtenMillis).plus(COPY_TIME);
        return writtenMillis > 0
                        && Dataset.begun(dump).filter(written::isBefore).isPresent()
                ? Dataset.ofSnapshot(config, warnings)
                : configured;
    }

    /** Throws if the snapshot that would be loaded has no known header. Changes nothing. */
    void checkHeader() throws IOException {
        Dataset dataset = dataset(_ -> {});
        Path first = dataset.files().getFirst();
        if (Files.size(first) > 0 && (!dataset.isAppendOnly() || ReplayPlan.hasPreamble(first))) {
            try (InputStream in = Files.newInputStream(first)) {
                var _ = new RdbReader(in);
            } catch (IOException failure) {
                throw ReplayPlan.corruptSnapshot(first, failure);
            }
        }
    }

    /** Returns what Redis would load, or the other kind of file if only that is there. */
    private Dataset configured(Consumer<String> warnings) throws IOException {
        Path dump = config.snapshot();
        return isOnlySnapshot() || (paths.contains(dump) && !config.appendOnly().orElse(true))
                ? Dataset.ofSnapshot(config, warnings)
                : Dataset.ofAppendOnlyFiles(config, warnings);
    }

    /**
     * Whether the node has loaded these very files. They are then still there because it has crashed before it moved them,
     * because they cannot be moved, or because it ran release 0.6.0.
     */
    public boolean are(Loaded load) {
        return loaded(load).isPresent();
    }

    private Optional<Dataset> loaded(Loaded load) {
        try {
            Dataset configured = configured(_ -> {});
            Dataset dataset = configured.digest() == load.digest() ? configured : dataset(_ -> {});
            List<Path> others =
                    paths.stream().filter(path -> !dataset.isIn(path)).toList();
            boolean isSame =
                    !new FoundFiles(config, others).changedAfter(load.time()) && dataset.digest() == load.digest();
            return isSame ? Optional.of(dataset) : Optional.empty();
        } catch (IOException unusable) {
            LOG.debug("The files are unusable, so they have changed", unusable);
            return Optional.empty();
        }
    }

    /** Whether any has been put there or changed after this time. */
    public boolean changedAfter(Instant time) throws IOException {
        for (Path path : paths) {
            if (Files.getLastModifiedTime(path).toInstant().isAfter(time.plus(COPY_TIME))) {
                return true;
            }
        }
        return false;
    }

    /** Returns a name for what is kept aside now. */
    public static String timestamped(String prefix) {
        return prefix
                + DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'")
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.now());
    }

    /**
     * Moves files that the node no longer needs to a new directory beside them, durably. Those that it has loaded move last,
     * so that {@link #are} holds for the rest after a crash. It also holds for files that cannot be moved.
     *
     * @return false if they cannot be moved
     */
    public boolean moveAside(Optional<Loaded> load) throws IOException {
        Path aside = config.directory().resolve(timestamped("redis-files-"));
        Optional<Dataset> loaded = load.flatMap(this::loaded);
        try {
            for (Path path : paths.stream()
                    .sorted(Comparator.comparing(
                            each -> loaded.filter(dataset -> dataset.isIn(each)).isPresent()))
                    .toList()) {
                move(path, Directories.createPrivate(aside));
            }
        } catch (FileSystemException immovable) {
            LOG.warn("Redis's files are outdated from now on, but cannot be moved: {}", immovable.getMessage());
            var _ = aside.toFile().delete();
            return false;
        }
        LOG.info("Redis's files are now in {}. Delete that directory when you no longer need it.", aside);
        return true;
    }

    /** The files of another server stay. Without their manifest, the rest of this one's pass for that server's. */
    private void move(Path path, Path aside) throws IOException {
        Path target = aside.resolve(path.getFileName());
        if (Files.isDirectory(path) && hasOtherManifest(config)) {
            for (String name : names(path).stream()
                    .filter(each -> isOwn(config, each))
                    .sorted(Comparator.comparing(each -> !each.endsWith(".manifest")))
                    .toList()) {
                move(path.resolve(name), Directories.createPrivate(target));
            }
        } else {
            DurableFiles.moveDurably(path, target);
        }
    }

    @Override
    public String toString() {
        return String.join(" and ", paths.stream().map(Path::toString).toList());
    }
}
