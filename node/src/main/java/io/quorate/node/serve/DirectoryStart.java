package io.quorate.node.serve;

import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A locked data directory that has been brought from its {@link DirectoryState} to one on which the node can start.
 *
 * @param load what the node must load before it serves anybody
 */
record DirectoryStart(NodeFile file, SnapshotFile snapshot, Optional<Load> load) {
    static DirectoryStart of(ServePlan plan) throws IOException, StartupException {
        Path directory = plan.directory();
        SnapshotFile snapshot = new SnapshotFile(plan.redisFiles(), directory);
        Replacement.undo(directory);
        return switch (inspect(plan, snapshot)) {
            case DirectoryState.Conflict(String message) -> throw new StartupException(message);
            case DirectoryState.Unused(FoundFiles files) -> first(plan, snapshot, files, true);
            case DirectoryState.Unfinished(FoundFiles files) -> {
                Replacement.discard(directory);
                yield first(plan, snapshot, files, false);
            }
            case DirectoryState.Current(FoundFiles outdated) -> {
                NodeFile file = Founding.identify(plan);
                if (!outdated.isEmpty() && Load.runningServer(plan.redisFiles()).isEmpty()) {
                    outdated.moveAside(directory);
                }
                if (SnapshotFile.owner(directory).equals(Optional.of("serve"))
                        && plan.redisFiles().appendOnly().isPresent()) {
                    // A limit that the configuration of Redis lacks has not been removed from it.
                    Files.deleteIfExists(directory.resolve(ClusterParameters.FILE));
                }
                snapshot.recordStart();
                yield new DirectoryStart(file, snapshot, Optional.empty());
            }
            case DirectoryState.Restored(FoundFiles files) -> {
                checkLoadable(plan, files);
                Founding.identify(plan);
                Replacement.begin(plan);
                yield loading(plan, NodeFile.read(directory).orElseThrow(), snapshot, files);
            }
        };
    }

    private static DirectoryState inspect(ServePlan plan, SnapshotFile snapshot) throws StartupException {
        try {
            snapshot.revealRestoredBase(!DirectoryOwner.hasServed(plan.directory()));
            return DirectoryState.of(plan, snapshot);
        } catch (IOException unreadable) {
            throw Load.stopped(unreadable, plan.redisFiles());
        }
    }

    /** @param isUnused false if an unfinished first start has just been discarded */
    private static DirectoryStart first(ServePlan plan, SnapshotFile snapshot, FoundFiles files, boolean isUnused)
            throws IOException, StartupException {
        Path directory = plan.directory();
        // They describe what an earlier cluster was given, and would keep the same settings from this one.
        Files.deleteIfExists(directory.resolve(ClusterParameters.FILE));
        Files.deleteIfExists(directory.resolve("users"));
        Load.forget(directory);
        NodeFile file = Founding.identify(plan);
        if (file.isFounder()
                && files.isEmpty()
                && isUnused
                && plan.redisFiles().appendOnly().orElse(true)
                && plan.redisFiles().hasGuard()) {
            // The next start must not take this one for a first start that has written the manifest itself.
            Replacement.discard(directory);
            throw new StartupException(Advice.loneGuard(plan));
        }
        if (!file.isFounder()
                && !FoundFiles.find(plan.redisFiles(), snapshot.origin() != SnapshotFile.Origin.NODE)
                        .isEmpty()) {
            throw new StartupException(Advice.member(plan, files));
        }
        snapshot.record(false);
        if (files.isEmpty() || !file.isFounder()) {
            Files.deleteIfExists(directory.resolve(Replacement.SIGNAL));
            return new DirectoryStart(file, snapshot, Optional.empty());
        }
        checkLoadable(plan, files);
        return loading(plan, file, snapshot, files);
    }

    private static DirectoryStart loading(ServePlan plan, NodeFile file, SnapshotFile snapshot, FoundFiles files)
            throws StartupException {
        Load load = Load.prepare(files, plan.directory(), () -> {
            if (!files.paths().contains(snapshot.path())) {
                // It has the data that append-only files have replaced.
                snapshot.retire();
            }
            Replacement.commit(plan.directory());
            snapshot.record(false);
        });
        return new DirectoryStart(file, snapshot, Optional.of(load));
    }

    private static void checkLoadable(ServePlan plan, FoundFiles files) throws StartupException {
        Optional<String> process = Load.runningServer(plan.redisFiles());
        if (process.isPresent()) {
            throw new StartupException(
                    "Redis is still running in " + plan.redisFiles().directory() + ", as process " + process.get()
                            + ", and its later writes would be lost. Stop it first. Its files are unchanged.");
        }
        try {
            files.checkHeader();
        } catch (IOException unusable) {
            throw Load.stopped(unusable, plan.redisFiles());
        }
    }
}
