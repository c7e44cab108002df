package io.quorate.node.snapshot;

import io.quorate.api.Bytes;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 *
 * @param directory the node's locked data directory
 */
public record SnapshotFile(RedisFiles files, DataDirectory directory, NodeState state) {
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

    /** @param digest see {@link RedisFiles#digest} */
    private record Written(long digest, FileStamp stamp) {
        static Written parse(String text) {
            String[] words = text.split(" ", -1);
            return new Written(Long.parseLong(words[0], 16), new FileStamp(words[1], words[2], words[3], words[4]));
        }

        String encode() {
            return String.join(
                    " ", Long.toHexString(digest), stamp.identity(), stamp.modified(), stamp.changed(), stamp.access());
        }
    }

    public Path path() {
        return files.snapshot();
    }

    /** Returns Redis's files, except a snapshot that the node has written. */
    public FoundFiles foreignFiles() throws IOException {
        return FoundFiles.find(files, origin() != Origin.NODE);
    }

    public synchronized Origin origin() throws IOException {
        Optional<FileStamp> found = FileStamp.of(path());
        if (found.isEmpty()) {
            return Origin.ABSENT;
        }
        long digest = files.digest(path());
        Origin origin = Origin.OTHER;
        for (Written written : recorded()) {
            if (written.digest() == digest && origin != Origin.NODE) {
                origin = compare(written.stamp(), found.get());
            }
        }
        return origin;
    }

    private Origin compare(FileStamp written, FileStamp found) throws IOException {
        // After a graceful shutdown, a copy of the snapshot has nothing to restore.
        if (isStopped() || !field("home").equals(home())) {
            return Origin.NODE;
        }
        if (!written.identity().equals(found.identity()) || !written.modified().equals(found.modified())) {
            return Origin.OTHER;
        }
        boolean isExplained = written.changed().equals(found.changed())
                || written.changed().equals(UNKNOWN)
                || !written.access().equals(found.access())
                || !field("lock").equals(lockChanged());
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
                files.digest(temporary), new FileStamp(stamp.identity(), stamp.modified(), UNKNOWN, stamp.access())));
        record(both, false);
        DurableFiles.moveDurably(temporary, path());
        record(inPlace(), false);
    }

    /** Appends {@code .outdated} to the name of the snapshot, durably, unless somebody else has put it there. */
    public synchronized void retire() throws IOException {
        if (origin() == Origin.NODE) {
            DurableFiles.moveDurably(path(), path().resolveSibling(files.dbFilename() + ".outdated"));
            record(List.of(), false);
        }
    }

    /** Records the command of a start. A graceful shutdown remains the last event, because the start may fail. */
    public synchronized void recordStart() throws IOException {
        if (isStopped()) {
            record(recorded(), true);
        } else {
            record(false);
        }
    }

    /** Records that the node serves, or a graceful shutdown after which the snapshot is current or absent. */
    public synchronized void record(boolean isStopped) throws IOException {
        record(origin() == Origin.NODE ? inPlace() : List.of(), isStopped);
    }

    /** Whether the node has shut down gracefully, and left a snapshot with all its data. */
    public synchronized boolean wasCurrent() {
        return isStopped() && !recorded().isEmpty();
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
        long digest = files.digest(files.guardBase());
        boolean isOwn = isStopped() && recorded().stream().anyMatch(written -> written.digest() == digest);
        boolean yields = origin() == Origin.OTHER && (isNew || files.digest(path()) == digest);
        if (!isOwn && !yields) {
            DurableFiles.replace(files.manifest(), Bytes.utf8(files.guardBaseLine()));
        }
    }

    /** Whether an earlier copy of the data directory has been written over it, so that it has files of both. */
    public synchronized boolean isOverwritten() throws IOException {
        return state.get(Section.SNAPSHOT).isPresent() && lastGeneration() > Long.parseLong(field("generation"));
    }

    /** Returns the {@link RedisFiles#owner} of a node's last start. */
    public static Optional<String> owner(NodeState state) {
        return state.get(Section.SNAPSHOT).map(fields -> fields.get("owner"));
    }

    private String field(String name) {
        return state.get(Section.SNAPSHOT).orElse(Map.of()).getOrDefault(name, "");
    }

    /** Whether the node has shut down gracefully since its last start. */
    private boolean isStopped() {
        return Boolean.parseBoolean(field("stopped"));
    }

    /** Returns the file that the node has written; two while one replaces the other. */
    private List<Written> recorded() {
        return Stream.of(field("files").split(","))
                .filter(text -> !text.isEmpty())
                .map(Written::parse)
                .toList();
    }

    private List<Written> inPlace() throws IOException {
        Optional<FileStamp> stamp = FileStamp.of(path());
        return stamp.isEmpty() ? List.of() : List.of(new Written(files.digest(path()), stamp.get()));
    }

    private void record(List<Written> snapshots, boolean isStopped) throws IOException {
        List<String> earlier = generations();
        long generation = lastGeneration() + 1;
        state.put(
                Section.SNAPSHOT,
                Map.of(
                        "generation", generation,
                        "stopped", isStopped,
                        "owner", files.owner(),
                        "home", home(),
                        "lock", lockChanged(),
                        "files", snapshots.stream().map(Written::encode).collect(Collectors.joining(","))));
        Files.createFile(stateDirectory().resolve(DataDirectory.GENERATION + generation));
        for (String name : earlier) {
            Files.delete(stateDirectory().resolve(name));
        }
        Directories.sync(stateDirectory());
    }

    private Path stateDirectory() {
        return directory.lockFile().resolveSibling("");
    }

    private List<String> generations() throws IOException {
        return DurableFiles.names(stateDirectory()).stream()
                .filter(name -> name.matches(DataDirectory.GENERATION + "\\d{1,18}"))
                .toList();
    }

    private long lastGeneration() throws IOException {
        return generations().stream()
                .mapToLong(name -> Long.parseLong(name.substring(DataDirectory.GENERATION.length())))
                .max()
                .orElse(0);
    }

    /** Without birth times, the JDK reports the modification time instead, which a directory does not keep. */
    private String home() throws IOException {
        FileStamp stamp =
                FileStamp.of(stateDirectory()).orElseThrow(() -> new IOException(stateDirectory() + " is missing"));
        return stamp.identity().replace("/" + stamp.modified(), "");
    }

    /** Changes with a recursive {@code chown} or {@code chmod} of the data directory. */
    private String lockChanged() throws IOException {
        return FileStamp.of(directory.lockFile()).map(FileStamp::changed).orElse(UNKNOWN);
    }
}
