package io.quorate.node.startup;

import io.quorate.core.cluster.LoopId;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.LegacyLayout;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.Occupant;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.node.wiring.controller.Predecessor;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** What a start finds in the data directory and among Redis's files (ADR 127). */
sealed interface DirectoryState {
    /** No client has written here, so the files, if there are any, are the newest data. */
    record Unused(FoundFiles files) implements DirectoryState {}

    /** A first start has failed or was killed before it served anybody. What it has created can be discarded. */
    record Unfinished(FoundFiles files) implements DirectoryState {}

    /** The node has the newest data. Any files are outdated. */
    record Current(FoundFiles outdated) implements DirectoryState {}

    /** The files replace the node's data. */
    record Restored(FoundFiles files) implements DirectoryState {}

    /** One of the above in the {@link LegacyLayout}, which no rollback needs any longer. */
    record Legacy(DirectoryState state) implements DirectoryState {}

    /** Only the operator knows which data is wanted. */
    record Conflict(String message) implements DirectoryState {}

    /** Changes nothing. */
    static DirectoryState of(NodeHome home, DataDirectory directory, NodeState state, SnapshotFile snapshot)
            throws IOException, StartupException {
        Path root = directory.root();
        if (!directory.isLegacy() && LegacyLayout.isPresent(root)) {
            return new Conflict(Advice.twoLayouts(root));
        }
        DirectoryState found = ofData(home, directory, state, snapshot);
        if (!directory.isLegacy() || found instanceof Conflict) {
            return found;
        }
        boolean isMovable = LegacyLayout.isMovable(root);
        if (found instanceof Current) {
            return isMovable && WorkerDisk.excludesPreviousRelease(directory) ? new Legacy(found) : found;
        }
        // Nothing is left to roll back to: the node has no data, or gets a new cluster.
        return isMovable ? new Legacy(found) : new Conflict(Advice.immovable(root));
    }

    private static DirectoryState ofData(NodeHome home, DataDirectory directory, NodeState state, SnapshotFile snapshot)
            throws IOException, StartupException {
        Optional<NodeIdentity> stored = NodeIdentity.of(state);
        FoundFiles all = FoundFiles.find(home.files(), true);
        if (stored.isEmpty()) {
            DataDirectory old = LegacyLayout.paths(directory.root());
            return Files.exists(old.controller()) || Files.exists(old.worker())
                    ? new Conflict(Occupant.missingState(directory.root(), "node"))
                    : new Unused(all);
        }
        NodeIdentity node = stored.get();
        boolean isOverwritten = snapshot.isOverwritten();
        if (!isOverwritten && LoadRecord.isUnfinished(state)) {
            return all.isEmpty() ? new Conflict(Advice.unfinishedLoad(home)) : new Unfinished(all);
        }
        if (!isOverwritten && !WorkerDisk.hasBeenUsed(directory)) {
            if (!node.isFounder()) {
                return new Unused(all);
            } else if (node.isAlone() && workers(directory).orElse(Set.of()).isEmpty()) {
                return new Unfinished(all);
            }
        }
        FoundFiles foreign = snapshot.foreignFiles();
        boolean isRequested = Files.exists(home.restoreSignal());
        if (!isOverwritten && !isRequested && (foreign.isEmpty() || isOutdated(directory, state, node, foreign))) {
            return new Current(foreign);
        }
        if (hasOtherNodes(directory, node)) {
            return new Conflict(isOverwritten ? Advice.overwrittenMember(home) : Advice.member(home, foreign));
        }
        if (isOverwritten) {
            // Unless Redis would have restored only the snapshot, the archive's other files may have later writes.
            boolean isClear =
                    snapshot.wasCurrent() || !home.files().appendOnly().orElse(true);
            return !all.isEmpty() && (isRequested || isClear)
                    ? restored(all)
                    : new Conflict(Advice.overwritten(home, all));
        }
        if (isRequested) {
            FoundFiles files = foreign.isEmpty() ? all : foreign;
            return files.isEmpty() ? new Conflict(Advice.nothingToRestore(home)) : restored(files);
        }
        // Whoever has replaced a snapshot with all data has replaced the data, as in Redis.
        return snapshot.wasCurrent() && foreign.isOnlySnapshot()
                ? restored(foreign)
                : new Conflict(Advice.foreign(home, foreign));
    }

    private static Restored restored(FoundFiles files) throws StartupException {
        Load.check(files);
        return new Restored(files);
    }

    /** Release 0.6.0 left the files in place, also those of a node that joined a cluster instead of loading them. */
    private static boolean isOutdated(DataDirectory directory, NodeState state, NodeIdentity node, FoundFiles files)
            throws IOException {
        return LoadRecord.completed(state).filter(files::are).isPresent()
                || (!node.isFounder()
                        && SnapshotFile.owner(state).isEmpty()
                        && Files.exists(directory.identity())
                        && !files.changedAfter(
                                Files.getLastModifiedTime(directory.identity()).toInstant()));
    }

    private static boolean hasOtherNodes(DataDirectory directory, NodeIdentity node) {
        return workers(directory)
                .map(workers -> workers.stream().anyMatch(id -> !LoopId.shareProcess(id, node.id())))
                .orElse(!node.isAlone());
    }

    /** Returns empty if the node's controller knows no cluster. */
    private static Optional<Set<String>> workers(DataDirectory directory) {
        return Predecessor.stateOf(directory).map(state -> state.workers().keySet());
    }
}
