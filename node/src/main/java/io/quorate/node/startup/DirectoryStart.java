package io.quorate.node.startup;

import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.LegacyLayout;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.LockFile;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.RedisFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Holds the lock of a data directory, and brings that from its {@link DirectoryState} to one on which the node can start. */
public final class DirectoryStart implements Closeable {
    /** Returns who the node is, and decides and stores that if it belongs to no cluster yet. */
    public interface Founder {
        NodeIdentity identify(DataDirectory directory, NodeState state) throws IOException, StartupException;
    }

    /** @param load what the node must load before it serves anybody */
    public record Prepared(
            DataDirectory directory,
            NodeState state,
            NodeIdentity identity,
            SnapshotFile snapshot,
            Optional<Load> load) {}

    /** {@code redis-cli shutdown} returns before the previous process has exited. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);

    private final Map<Path, LockFile> locks = new HashMap<>();
    private final Path root;
    private NodeHome home;

    private DirectoryStart(NodeHome home) {
        this.root = home.directory();
        this.home = home;
    }

    /** Fails without a change if the directory belongs to another command, or to a running process. */
    public static DirectoryStart lock(NodeHome home) throws IOException, StartupException {
        DirectoryOwner.check(home);
        DirectoryStart start = new DirectoryStart(home);
        start.lock(DataDirectory.ofNode(home.directory()));
        return start;
    }

    private void lock(DataDirectory directory) throws StartupException {
        if (!locks.containsKey(directory.lockFile())) {
            locks.put(directory.lockFile(), directory.lock(LOCK_WAIT));
        }
    }

    /** Completes or takes back what a crash has interrupted, and then acts on what the directory has. */
    public Prepared prepare(Founder founder) throws IOException, StartupException {
        // The process for which this one has waited may have changed the layout.
        lock(DataDirectory.ofNode(root));
        if (LegacyLayout.isMigrating(root)) {
            migrate();
        }
        Replacement.undo(root);
        home = DirectoryOwner.claim(home);
        Opened opened = open();
        if (home.files().isServe() && Files.exists(home.serveSignal())) {
            for (Section ofRedisServer : List.of(Section.USERS, Section.PARAMETERS, Section.SNAPSHOT)) {
                opened.state().remove(ofRedisServer);
            }
            Files.delete(home.serveSignal());
        }
        return actOn(inspect(opened), opened, founder);
    }

    private record Opened(DataDirectory directory, NodeState state, SnapshotFile snapshot) {
        Prepared with(NodeIdentity identity, Optional<Load> load) {
            return new Prepared(directory, state, identity, snapshot, load);
        }
    }

    private Opened open() throws IOException, StartupException {
        DataDirectory directory = DataDirectory.ofNode(root);
        NodeState state = NodeState.read(directory);
        return new Opened(directory, state, new SnapshotFile(home.files(), directory, state));
    }

    private DirectoryState inspect(Opened opened) throws StartupException {
        try {
            opened.snapshot().revealRestoredBase(!DirectoryOwner.hasServed(root));
            return DirectoryState.of(home, opened.directory(), opened.state(), opened.snapshot());
        } catch (IOException unreadable) {
            throw Load.stopped(unreadable, home.files());
        }
    }

    private Prepared actOn(DirectoryState found, Opened opened, Founder founder) throws IOException, StartupException {
        return switch (found) {
            case DirectoryState.Conflict(String message) -> throw new StartupException(message);
            case DirectoryState.Legacy(DirectoryState state) -> {
                migrate();
                yield actOn(state, open(), founder);
            }
            case DirectoryState.Unused(FoundFiles files) -> first(opened, founder, files, true);
            case DirectoryState.Unfinished(FoundFiles files) -> {
                Replacement.discard(opened.directory());
                yield first(open(), founder, files, false);
            }
            case DirectoryState.Current(FoundFiles outdated) -> current(opened, founder, outdated);
            case DirectoryState.Restored(FoundFiles files) -> {
                NodeIdentity former = founder.identify(opened.directory(), opened.state());
                yield loading(opened, Replacement.begin(opened.directory(), opened.state(), former), files);
            }
        };
    }

    private void migrate() throws IOException, StartupException {
        lock(DataDirectory.of(root, Role.NODE));
        LegacyLayout.migrate(root, () -> {});
        LoggerFactory.getLogger(DirectoryStart.class)
                .info("The node's files are now in {}", root.resolve(DataDirectory.INTERNAL));
    }

    private Prepared current(Opened opened, Founder founder, FoundFiles outdated) throws IOException, StartupException {
        NodeState state = opened.state();
        NodeIdentity identity = founder.identify(opened.directory(), state);
        Directories.ensurePrivate(opened.directory().controller());
        Directories.ensurePrivate(opened.directory().worker());
        if (!outdated.isEmpty() && Load.runningServer(home.files()).isEmpty()) {
            LoadRecord.moveAside(outdated, state);
        }
        if (SnapshotFile.owner(state).equals(Optional.of(RedisFiles.SERVE))
                && !home.files().isServe()) {
            // A limit that the configuration of Redis lacks has not been removed from it.
            state.remove(Section.PARAMETERS);
        }
        opened.snapshot().recordStart();
        return opened.with(identity, Optional.empty());
    }

    /** @param isUnused false if an unfinished first start has just been discarded */
    private Prepared first(Opened opened, Founder founder, FoundFiles files, boolean isUnused)
            throws IOException, StartupException {
        NodeIdentity identity = founder.identify(opened.directory(), opened.state());
        if (identity.isFounder()
                && files.isEmpty()
                && isUnused
                && home.files().appendOnly().orElse(true)
                && home.files().hasGuard()) {
            // The next start must not take this one for a first start that has written the manifest itself.
            Replacement.discard(opened.directory());
            throw new StartupException(Advice.loneGuard(home));
        }
        if (!identity.isFounder() && !opened.snapshot().foreignFiles().isEmpty()) {
            throw new StartupException(Advice.member(home, files));
        }
        opened.snapshot().record(false);
        if (files.isEmpty() || !identity.isFounder()) {
            Files.deleteIfExists(home.restoreSignal());
            return opened.with(identity, Optional.empty());
        }
        Load.check(files);
        return loading(opened, identity, files);
    }

    /** The load is recorded before the node has any data, and as complete before the node serves anybody. */
    private Prepared loading(Opened opened, NodeIdentity identity, FoundFiles files)
            throws IOException, StartupException {
        NodeState state = opened.state();
        SnapshotFile snapshot = opened.snapshot();
        Load.Step commit = digest -> {
            LoadRecord.store(state, digest, true);
            if (!files.paths().contains(snapshot.path())) {
                // It has the data that append-only files have replaced.
                snapshot.retire();
            }
            // A request for a restore is fulfilled by any load.
            Files.deleteIfExists(home.restoreSignal());
            Replacement.commit(root);
            snapshot.record(false);
        };
        Load load = Load.prepare(files, root, commit, _ -> LoadRecord.moveAside(files, state));
        LoadRecord.store(state, load.digest(), false);
        return opened.with(identity, Optional.of(load));
    }

    /** Releases the lock. */
    @Override
    public void close() {
        locks.values().forEach(Closing::quietly);
    }
}
