package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.load.SnapshotStateV1.Written;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code dump.rdb} of a node, and the record by which the node tells the snapshot that it wrote from one that
 * somebody has put there (ADR 127). Thread-safe.
 *
 * <p>The content does not suffice, because a restore may put back a copy of the last snapshot. Nor does the {@link
 * FileStamp}, which also changes when the whole directory is copied or gets another owner. So the record has the stamps of
 * the data directory and of its lock file too, and a change counts only if they have not shared it.
 *
 * <p>Each version of the record is accompanied by an empty file with its number in the name. An archive that is unpacked
 * over the directory brings an old record back, but cannot remove the newer of those files.
 */
public final class SnapshotFile {
    private static final String GENERATION = "generation-";

    /** The change time of a file that is about to be renamed. */
    private static final String UNKNOWN = "-";

    /** Who has put the file there. */
    public enum Origin {
        ABSENT,
        NODE,
        /** Only the change time differs: a copy was written over it with {@code cp -p}, or it was linked and unlinked. */
        TOUCHED,
        OTHER
    }

    private final RedisFiles files;
    private final Path directory;

    /** @param directory the node's locked data directory */
    public SnapshotFile(RedisFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    public Path path() {
        return files.directory().resolve(files.dbFilename());
    }

    public synchronized Origin origin() throws IOException {
        Optional<FileStamp> found = FileStamp.of(path());
        Optional<SnapshotStateV1> state = SnapshotStateV1.read(directory);
        if (found.isEmpty() || state.isEmpty()) {
            return found.isEmpty() ? Origin.ABSENT : Origin.OTHER;
        }
        long digest = digest(path());
        Origin origin = Origin.OTHER;
        for (Written written : state.get().snapshots()) {
            if (written.digest() == digest && origin != Origin.NODE) {
                origin = compare(state.get(), written.stamp(), found.get());
            }
        }
        return origin;
    }

    private Origin compare(SnapshotStateV1 state, FileStamp written, FileStamp found) throws IOException {
        // After a graceful shutdown, a copy of the snapshot has nothing to restore.
        if (state.isStopped() || !state.home().equals(home())) {
            return Origin.NODE;
        }
        if (!written.identity().equals(found.identity()) || !written.modified().equals(found.modified())) {
            return Origin.OTHER;
        }
        boolean isExplained = written.changed().equals(found.changed())
                || written.changed().equals(UNKNOWN)
                || !written.access().equals(found.access())
                || !state.lockChanged().equals(lockChanged());
        return isExplained ? Origin.NODE : Origin.TOUCHED;
    }

    /**
     * Throws if a save would replace a file that somebody has put there.
     *
     * @param isRequested whether a client asks for the save. It may then replace a file that is only {@link Origin#TOUCHED}.
     */
    public synchronized void checkReplaceable(boolean isRequested) throws IOException {
        Origin origin = origin();
        if (origin == Origin.OTHER || (origin == Origin.TOUCHED && !isRequested)) {
            throw new IOException(path() + " was not written by this node, and is left as it is. To restore it, restart"
                    + " the node. To save again, move it away");
        }
    }

    /**
     * Makes a complete and synced file the snapshot, atomically and durably. It fails like {@link #checkReplaceable}.
     *
     * @param temporary a file in the directory of {@link #path}
     */
    public synchronized void install(Path temporary, boolean isRequested) throws IOException {
        checkReplaceable(isRequested);
        FileStamp stamp = FileStamp.of(temporary).orElseThrow(() -> new IOException(temporary + " is missing"));
        List<Written> both = new ArrayList<>(inPlace());
        both.add(new Written(
                digest(temporary), new FileStamp(stamp.identity(), stamp.modified(), UNKNOWN, stamp.access())));
        record(both, false);
        DurableFiles.move(temporary, path());
        Directories.sync(files.directory());
        record(inPlace(), false);
    }

    /** Appends {@code .outdated} to the name of the snapshot, durably, unless somebody else has put it there. */
    public synchronized void retire() throws IOException {
        if (origin() == Origin.NODE) {
            DurableFiles.move(path(), path().resolveSibling(files.dbFilename() + ".outdated"));
            Directories.sync(files.directory());
            record(List.of(), false);
        }
    }

    /** Records the command of a start. A graceful shutdown remains the last event, because the start may fail. */
    public synchronized void recordStart() throws IOException {
        Optional<SnapshotStateV1> stopped = SnapshotStateV1.read(directory).filter(SnapshotStateV1::isStopped);
        if (stopped.isPresent()) {
            record(stopped.get().snapshots(), true);
        } else {
            record(false);
        }
    }

    /** Records that the node serves, or a graceful shutdown after which the snapshot is current or absent. */
    public synchronized void record(boolean isStopped) throws IOException {
        record(origin() == Origin.NODE ? inPlace() : List.of(), isStopped);
    }

    /** Whether the node has shut down gracefully, and left a snapshot with all its data. */
    public synchronized boolean wasCurrent() throws IOException {
        return SnapshotStateV1.read(directory)
                .filter(state -> state.isStopped() && !state.snapshots().isEmpty())
                .isPresent();
    }

    /**
     * A shutdown leaves append-only files that are a copy of the snapshot, and that the next start overlooks. At any other
     * time, somebody has put them back, so this removes the comment that marks them. A snapshot that has come with them, or
     * that a new node finds, takes precedence.
     *
     * @param isNew whether the node has never served
     */
    public synchronized void revealRestoredBase(boolean isNew) throws IOException {
        if (!files.hasGuardBase() || (!files.appendOnly().orElse(true) && FoundFiles.isShared(files))) {
            return;
        }
        long digest = digest(files.guardBase());
        Optional<SnapshotStateV1> state = SnapshotStateV1.read(directory);
        boolean isOwn = state.filter(SnapshotStateV1::isStopped).stream()
                .flatMap(stopped -> stopped.snapshots().stream())
                .anyMatch(written -> written.digest() == digest);
        boolean yields = origin() == Origin.OTHER && (isNew || digest(path()) == digest);
        if (!isOwn && !yields) {
            DurableFiles.replace(files.manifest(), Bytes.utf8(files.guardBaseLine()));
        }
    }

    /** Whether an earlier copy of the data directory has been written over it, so that it has files of both. */
    public synchronized boolean isOverwritten() throws IOException {
        Optional<SnapshotStateV1> state = SnapshotStateV1.read(directory);
        return state.isPresent() && lastGeneration() > state.get().generation();
    }

    /** Returns the {@link RedisFiles#owner} of the last start in a data directory. */
    public static Optional<String> owner(Path directory) throws IOException {
        return SnapshotStateV1.read(directory).map(SnapshotStateV1::owner);
    }

    private List<Written> inPlace() throws IOException {
        Optional<FileStamp> stamp = FileStamp.of(path());
        return stamp.isEmpty() ? List.of() : List.of(new Written(digest(path()), stamp.get()));
    }

    private void record(List<Written> snapshots, boolean isStopped) throws IOException {
        List<Path> earlier = generations();
        long generation = lastGeneration() + 1;
        new SnapshotStateV1(generation, isStopped, files.owner(), home(), lockChanged(), snapshots).write(directory);
        Files.createFile(directory.resolve(GENERATION + generation));
        for (Path file : earlier) {
            Files.delete(file);
        }
        Directories.sync(directory);
    }

    private List<Path> generations() throws IOException {
        return DurableFiles.list(directory).stream()
                .filter(file -> String.valueOf(file.getFileName()).matches(GENERATION + "\\d{1,18}"))
                .toList();
    }

    private long lastGeneration() throws IOException {
        return generations().stream()
                .mapToLong(file ->
                        Long.parseLong(String.valueOf(file.getFileName()).substring(GENERATION.length())))
                .max()
                .orElse(0);
    }

    /** Without birth times, the JDK reports the modification time instead, which a directory does not keep. */
    private String home() throws IOException {
        FileStamp stamp = FileStamp.of(directory).orElseThrow(() -> new IOException(directory + " is missing"));
        return stamp.identity().replace("/" + stamp.modified(), "");
    }

    private String lockChanged() throws IOException {
        return FileStamp.of(directory.resolve("node.lock"))
                .map(FileStamp::changed)
                .orElse(UNKNOWN);
    }

    private long digest(Path file) throws IOException {
        return Dataset.digest(List.of(file), _ -> files.dbFilename());
    }
}
