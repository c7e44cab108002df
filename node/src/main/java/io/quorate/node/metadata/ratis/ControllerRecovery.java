package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.disk.PeersFile;
import io.quorate.node.metadata.disk.PeersFile.Membership;
import io.quorate.node.metadata.disk.SnapshotFiles;
import io.quorate.node.metadata.disk.SnapshotFormatV1;
import io.quorate.node.metadata.disk.SnapshotFormatV1.Snapshot;
import io.quorate.node.metadata.disk.TornTail;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.ProtoUtils;

/**
 * Offline recovery from permanent quorum loss: turns a stopped controller's directory into a new single-member group,
 * like etcd's {@code --force-new-cluster}. The caller holds the directory lock.
 *
 * <p>Every log entry is applied, committed or not, as it would be if this controller had won an election.
 */
public final class ControllerRecovery {
    private static final String LOG = "current";
    private static final String SNAPSHOTS = "sm";
    private static final String CONFIGURATION = "raft-meta.conf";

    /** The name prefix of an empty marker file; the suffix is the recovery time. */
    private static final String MARKER_PREFIX = "survived-";

    private final Path directory;
    private final Membership membership;
    private List<RaftPeerProto> loggedPeers = List.of();
    private long epoch;
    private long index = -1;

    private ControllerRecovery(Path directory, Membership membership) {
        this.directory = directory;
        this.membership = membership;
    }

    /**
     * Replays the latest snapshot and all later commands into the listener, without changing any file.
     *
     * @throws MetadataLogException if the directory does not belong to a group member
     * @throws IOException if it is corrupt
     */
    public static ControllerRecovery read(Path directory, MetadataLog.Listener listener)
            throws IOException, MetadataLogException {
        Optional<Membership> membership = PeersFile.read(directory);
        if (membership.isEmpty() || Files.exists(directory.resolve(MetadataDirectory.REMOVED))) {
            throw new MetadataLogException("Directory " + directory
                    + " does not belong to a member of the controller group. Use another controller's" + " directory.");
        }
        ControllerRecovery recovery = new ControllerRecovery(directory, membership.get());
        recovery.readSnapshot(listener);
        recovery.readLog(listener);
        return recovery;
    }

    /** Returns the wall-clock time of the last recovery, if there was one. */
    static Optional<Long> lastRecoveryMillis(Path storage) throws IOException {
        return DurableFiles.list(storage).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.matches(MARKER_PREFIX + "\\d{1,18}"))
                .map(name -> Long.valueOf(name.substring(MARKER_PREFIX.length())))
                .max(Long::compare);
    }

    private Path in(String storage, String part) {
        UUID group = GroupMember.groupOf(membership.groupName(), List.of())
                .getGroupId()
                .getUuid();
        return directory.resolve(storage).resolve(group.toString()).resolve(part);
    }

    private void readSnapshot(MetadataLog.Listener listener) throws IOException {
        Map.Entry<Long, Path> newest = SnapshotFiles.byIndex(
                        DurableFiles.list(in(MetadataDirectory.STORAGE, SNAPSHOTS)))
                .lastEntry();
        if (newest != null) {
            Snapshot snapshot = SnapshotFiles.read(newest.getValue());
            epoch = snapshot.epoch();
            index = snapshot.index();
            listener.restored(index, snapshot.state());
        }
    }

    private void readLog(MetadataLog.Listener listener) throws IOException {
        TreeMap<Long, LogEntryProto> entries = new TreeMap<>();
        for (Path file : DurableFiles.list(in(MetadataDirectory.STORAGE, LOG))) {
            if (file.endsWith(CONFIGURATION)) {
                loggedPeers = LogEntryProto.parseFrom(Files.readAllBytes(file))
                        .getConfigurationEntry()
                        .getPeersList();
            } else if (String.valueOf(file.getFileName()).startsWith("log_")) {
                for (byte[] written : TornTail.entries(file)) {
                    LogEntryProto entry = LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(written));
                    entries.put(entry.getIndex(), entry);
                }
            }
        }
        for (LogEntryProto entry : entries.tailMap(index, false).values()) {
            if (entry.getIndex() != ++index) {
                throw new IOException("log entry " + index + " is missing");
            }
            epoch = entry.getTerm();
            Bytes command =
                    Bytes.wrap(entry.getStateMachineLogEntry().getLogData().toByteArray());
            if (entry.hasConfigurationEntry()) {
                loggedPeers = entry.getConfigurationEntry().getPeersList();
            } else if (!command.isEmpty()) {
                listener.applied(index, epoch, command);
            }
        }
    }

    public String id() {
        return membership.controllerId();
    }

    /** The epoch of the last entry. Logs are compared by epoch, then by index, to find the most recent one. */
    public long epoch() {
        return epoch;
    }

    /** The index of the last entry. */
    public long index() {
        return index;
    }

    /** The last membership known to this controller. */
    public List<ControllerPeer> members() {
        return membership.isReconfigured()
                ? ProtoUtils.toRaftPeers(loggedPeers).stream()
                        .map(ControllerPeer::of)
                        .toList()
                : membership.peers();
    }

    /**
     * Makes this controller a single-member group with the given state. After a crash at any
     * point, the directory opens with either the old log or the new one.
     *
     * @return the directory to which the old log was moved
     */
    public Path forceNewGroup(Bytes state, long nowMillis) throws IOException {
        long last = Math.max(index, 0);
        prepare(new Snapshot(Era.next(epoch), last + 1, state), nowMillis);
        // Quarantine directories have the prefix "aside" on disk.
        Path quarantine = Directories.create(directory.resolveSibling("aside-metadata-" + last));
        if (!Files.exists(PeersFile.in(quarantine))) {
            PeersFile.write(quarantine, membership);
        }
        Directories.sync(quarantine.resolve(".."));
        Files.deleteIfExists(directory.resolve(MetadataDirectory.NO_VOTE));
        PeersFile.write(directory, membership.reconfigured());
        Files.move(directory.resolve(MetadataDirectory.STORAGE), quarantine.resolve(MetadataDirectory.STORAGE));
        Directories.sync(quarantine);
        MetadataDirectory.finishRecovery(directory);
        return quarantine;
    }

    /** Writes the files that Ratis would have after installing this snapshot. */
    private void prepare(Snapshot snapshot, long nowMillis) throws IOException {
        // A node without a vote has logged no address. Its settings supply one when it starts.
        ControllerPeer self = members().stream()
                .filter(peer -> peer.id().equals(id()))
                .findFirst()
                .orElseGet(() -> new ControllerPeer(id(), "localhost", 1));
        LogEntryProto configuration = LogEntryProto.newBuilder()
                .setTerm(snapshot.epoch())
                .setIndex(snapshot.index())
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(self.toRaftPeer().getRaftPeerProto()))
                .build();
        Path log = Directories.create(in(MetadataDirectory.NEXT_STORAGE, LOG));
        Path snapshots = Directories.create(in(MetadataDirectory.NEXT_STORAGE, SNAPSHOTS));
        for (Path leftover : DurableFiles.list(snapshots)) {
            Files.delete(leftover);
        }
        DurableFiles.write(log.resolve("raft-meta"), Bytes.utf8("term=" + snapshot.epoch() + "\nvotedFor=\n"));
        DurableFiles.write(log.resolve(CONFIGURATION), Bytes.wrap(configuration.toByteArray()));
        DurableFiles.write(
                snapshots.resolve(SimpleStateMachineStorage.getSnapshotFileName(snapshot.epoch(), snapshot.index())),
                Bytes.wrap(SnapshotFormatV1.encode(snapshot)));
        Files.write(directory.resolve(MetadataDirectory.NEXT_STORAGE).resolve(MARKER_PREFIX + nowMillis), new byte[0]);
        for (Path created :
                List.of(log, snapshots, log.resolve(".."), directory.resolve(MetadataDirectory.NEXT_STORAGE))) {
            Directories.sync(created);
        }
    }
}
