package io.quorate.node.metadata.disk;

import io.quorate.api.Bytes;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.disk.SnapshotFormatV1.Snapshot;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;

/**
 * A controller's snapshot files.
 *
 * <p>A snapshot is written under a temporary name, synced and then renamed, because a file with its final name may be
 * sent to another controller at any time.
 */
public final class SnapshotFiles {
    private static final String UNFINISHED = ".unfinished";

    public final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

    /** Deletes partial snapshots left by a crash and creates missing digest files. */
    public void open(RaftStorage raftStorage) throws IOException {
        Path directory = raftStorage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(directory);
        for (Path file : DurableFiles.list(directory)) {
            String name = file.getFileName().toString();
            if (name.endsWith(UNFINISHED)) {
                Files.delete(file);
            } else if (SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(name).matches()) {
                digest(file.toFile());
            }
        }
        storage.init(raftStorage);
    }

    /** Returns the snapshots among these files, by the index in their names. */
    public static NavigableMap<Long, Path> byIndex(List<Path> files) {
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        for (Path file : files) {
            Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                snapshots.put(Long.parseLong(name.group(2)), file);
            }
        }
        return snapshots;
    }

    /**
     * Returns the latest snapshot, verified and synced. Fails if it is corrupt: the log that follows an older snapshot
     * has been purged.
     */
    public Optional<Snapshot> newest() throws IOException {
        SingleFileSnapshotInfo info = storage.loadLatestSnapshot();
        if (info == null) {
            return Optional.empty();
        }
        Path file = info.getFile().getPath();
        Snapshot snapshot = read(file);
        if (snapshot.index() != info.getIndex() || snapshot.epoch() != info.getTerm()) {
            throw new IOException("Snapshot " + file + " has a different term or index than its file name");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Directories.sync(file.resolveSibling("."));
        return Optional.of(snapshot);
    }

    public static Snapshot read(Path file) throws IOException {
        if (Files.size(file) > MetadataLogLimits.MAX_SNAPSHOT_BYTES + 1_024L) {
            throw new IOException("Snapshot " + file + " exceeds the maximum snapshot size");
        }
        return SnapshotFormatV1.decode(file, Files.readAllBytes(file));
    }

    public void write(Snapshot snapshot) throws IOException {
        Path file = storage.getSnapshotFile(snapshot.epoch(), snapshot.index()).toPath();
        Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        DurableFiles.write(unfinished, Bytes.wrap(SnapshotFormatV1.encode(snapshot)));
        DurableFiles.move(unfinished, file);
        FileInfo published = new FileInfo(file, digest(file.toFile()));
        Directories.sync(file.resolveSibling("."));
        storage.updateLatestSnapshot(
                new SingleFileSnapshotInfo(published, TermIndex.valueOf(snapshot.epoch(), snapshot.index())));
    }

    /** Reads or creates the MD5 file that Ratis needs to send the snapshot to other controllers. */
    private static MD5Hash digest(File file) throws IOException {
        MD5Hash stored = MD5FileUtil.readStoredMd5ForFile(file);
        return stored == null ? MD5FileUtil.computeAndSaveMd5ForFile(file) : stored;
    }
}
