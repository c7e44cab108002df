package io.quorate.node.serve;

import io.quorate.core.cluster.LoopId;
import io.quorate.node.wiring.DataDirectory;
import io.quorate.node.wiring.controller.Predecessor;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.SnapshotFile;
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

    /** Only the operator knows which data is wanted. */
    record Conflict(String message) implements DirectoryState {}

    /** Changes nothing. */
    static DirectoryState of(ServePlan plan, SnapshotFile snapshot) throws IOException, StartupException {
        Path directory = plan.directory();
        Optional<NodeFile> node = NodeFile.read(directory);
        FoundFiles all = FoundFiles.find(plan.redisFiles(), true);
        if (node.isEmpty()) {
            return Files.exists(plan.controllerDirectory()) || Files.exists(plan.workerDirectory())
                    ? new Conflict(Advice.missingNodeFile(directory))
                    : new Unused(all);
        }
        boolean isOverwritten = snapshot.isOverwritten();
        if (!isOverwritten && Load.isUnfinished(directory)) {
            return all.isEmpty() ? new Conflict(Advice.unfinishedLoad(plan)) : new Unfinished(all);
        }
        if (!isOverwritten && !WorkerDisk.hasBeenUsed(plan.workerDirectory())) {
            if (!node.get().isFounder()) {
                return new Unused(all);
            } else if (node.get().isAlone() && workers(plan).orElse(Set.of()).isEmpty()) {
                return new Unfinished(all);
            }
        }
        FoundFiles foreign = FoundFiles.find(plan.redisFiles(), snapshot.origin() != SnapshotFile.Origin.NODE);
        boolean isRequested = Files.exists(directory.resolve(Replacement.SIGNAL));
        if (!isOverwritten && !isRequested && (foreign.isEmpty() || isOutdated(plan, node.get(), foreign))) {
            return new Current(foreign);
        }
        if (hasOtherNodes(plan, node.get())) {
            return new Conflict(isOverwritten ? Advice.overwrittenMember(directory) : Advice.member(plan, foreign));
        }
        if (isOverwritten) {
            // Unless Redis would have restored only the snapshot, the archive's other files may have later writes.
            boolean isClear =
                    snapshot.wasCurrent() || !plan.redisFiles().appendOnly().orElse(true);
            return !all.isEmpty() && (isRequested || isClear)
                    ? new Restored(all)
                    : new Conflict(Advice.overwritten(directory, all));
        }
        if (isRequested) {
            FoundFiles files = foreign.isEmpty() ? all : foreign;
            return files.isEmpty() ? new Conflict(Advice.nothingToRestore(plan)) : new Restored(files);
        }
        // Whoever has replaced a snapshot with all data has replaced the data, as in Redis.
        return snapshot.wasCurrent() && foreign.isOnlySnapshot()
                ? new Restored(foreign)
                : new Conflict(Advice.foreign(directory, foreign));
    }

    /** Release 0.6.0 left the files in place, also those of a node that joined a cluster instead of loading them. */
    private static boolean isOutdated(ServePlan plan, NodeFile node, FoundFiles files) throws IOException {
        Path identity = DataDirectory.internal(plan.workerDirectory(), "identity");
        return files.wereLoaded(plan.directory())
                || (!node.isFounder()
                        && SnapshotFile.owner(plan.directory()).isEmpty()
                        && Files.exists(identity)
                        && !files.changedAfter(
                                Files.getLastModifiedTime(identity).toInstant()));
    }

    private static boolean hasOtherNodes(ServePlan plan, NodeFile node) {
        return workers(plan)
                .map(workers -> workers.stream().anyMatch(id -> !LoopId.shareProcess(id, node.id())))
                .orElse(!node.isAlone());
    }

    /** Returns empty if the node's controller knows no cluster. */
    private static Optional<Set<String>> workers(ServePlan plan) {
        return Predecessor.stateOf(plan.controllerDirectory())
                .map(state -> state.workers().keySet());
    }
}
