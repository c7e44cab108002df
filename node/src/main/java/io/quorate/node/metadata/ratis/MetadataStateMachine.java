package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog.Listener;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.disk.SnapshotFiles;
import io.quorate.node.metadata.disk.SnapshotFormatV1.Snapshot;
import io.quorate.node.metadata.disk.TermFile;
import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The Ratis state machine: passes committed entries to the listener, and saves and restores its snapshots.
 *
 * <p>Ratis applies entries and takes snapshots on one thread, which blocks here on the listener thread. A snapshot from
 * the leader arrives on a third thread and replaces the snapshot directory, so {@link #pause} waits for any local
 * snapshot to finish.
 */
final class MetadataStateMachine extends BaseStateMachine {
    private final Listener listener;
    private final ListenerThread listenerThread;
    private final PendingProposals pendingProposals;
    private final ClientId ownClientId;
    private final LeadershipNotifier notifier;
    private final MetadataDirectory directory;
    private final Consumer<Throwable> onFailure;
    private final SnapshotFiles snapshots = new SnapshotFiles();
    private final Object snapshotLock = new Object();
    private volatile @Nullable TermFile termFile;
    private long lastConfigurationTerm;

    MetadataStateMachine(
            Listener listener,
            ListenerThread listenerThread,
            PendingProposals pendingProposals,
            ClientId ownClientId,
            LeadershipNotifier notifier,
            MetadataDirectory directory,
            Consumer<Throwable> onFailure) {
        this.listener = listener;
        this.listenerThread = listenerThread;
        this.pendingProposals = pendingProposals;
        this.ownClientId = ownClientId;
        this.notifier = notifier;
        this.directory = directory;
        this.onFailure = onFailure;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        termFile = new TermFile(storage.getStorageDir().getCurrentDir().toPath(), Directories::sync);
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            snapshots.open(storage);
                            // Ratis creates these directories without syncing their parents.
                            Directories.sync(storage.getStorageDir().getRoot().toPath());
                            Directories.sync(directory.storage());
                            Directories.sync(directory.storage().resolveSibling("."));
                            restoreNewest();
                        },
                        IOException.class);
    }

    @Override
    public void reinitialize() throws IOException {
        try {
            getLifeCycle().startAndTransition(this::restoreNewest, IOException.class);
        } catch (IOException | RuntimeException failed) {
            onFailure.accept(failed);
            throw failed;
        }
    }

    private void restoreNewest() throws IOException {
        Optional<Snapshot> newest = snapshots.newest();
        if (newest.isPresent()) {
            Snapshot snapshot = newest.get();
            listenerThread.call(Executors.callable(() -> listener.restored(snapshot.index(), snapshot.state())));
            setLastAppliedTermIndex(TermIndex.valueOf(snapshot.epoch(), snapshot.index()));
        }
    }

    @Override
    public void pause() {
        synchronized (snapshotLock) {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    @Override
    public long takeSnapshot() throws IOException {
        synchronized (snapshotLock) {
            TermIndex applied = getLastAppliedTermIndex();
            if (!getLifeCycleState().isRunning() || applied.getIndex() < 0) {
                return RaftLog.INVALID_LOG_INDEX;
            }
            Bytes state = listenerThread.call(listener::snapshot);
            if (state.length() > MetadataLogLimits.MAX_SNAPSHOT_BYTES) {
                throw new IOException("The controller state has " + state.length()
                        + " bytes, above the snapshot limit of " + MetadataLogLimits.MAX_SNAPSHOT_BYTES);
            }
            try {
                snapshots.write(new Snapshot(applied.getTerm(), applied.getIndex(), state));
            } catch (RuntimeException failed) {
                // Ratis retries after an IOException, but it wraps that of the digest file, and then closes.
                onFailure.accept(Objects.requireNonNullElse(failed.getCause(), failed));
                throw failed;
            }
            return applied.getIndex();
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage;
    }

    /** Ratis calls this before it syncs the log, and waits for it. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            Objects.requireNonNull(termFile).beforeEntries();
            return CompletableFuture.completedFuture(null);
        } catch (IOException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /** Ratis calls this under the server's lock, just before it appends the entry. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        RaftClientRequest request = transaction.getClientRequest();
        if (request != null && request.getClientId().equals(ownClientId)) {
            pendingProposals.appending(request.getCallId());
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        Bytes command = Bytes.wrap(entry.getStateMachineLogEntry().getLogData().toByteArray());
        if (!command.isEmpty()) {
            listenerThread.call(Executors.callable(() -> listener.applied(entry.getIndex(), entry.getTerm(), command)));
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Called just before {@link #notifyLeaderReady}, on the same thread, with the new leader's first entry. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        lastConfigurationTerm = term;
        try {
            if (configuration.getOldPeersCount() > 0
                    || configuration.getPeersList().stream()
                            .anyMatch(peer -> !peer.getClientAddress().isEmpty())) {
                directory.markReconfigured();
            }
        } catch (IOException failed) {
            onFailure.accept(failed);
        }
    }

    /** Ratis shuts down only the division when the other controllers report that this one is not a member. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
        try {
            if (!wholeServer) {
                onFailure.accept(directory.markRemoved());
            }
        } catch (IOException failed) {
            onFailure.accept(failed);
        }
    }

    /** The only notice that Ratis gives when it closes itself after an error. It is ignored after a shutdown or a failure. */
    @Override
    public void close() {
        CompletableFuture.delayedExecutor(MetadataLogLimits.CLOSE_REASON_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> onFailure.accept(new IOException(
                        "The Raft server has stopped. Committed metadata is intact; restart the controller.")));
    }

    @Override
    public void notifyLeaderReady() {
        notifier.ready(lastConfigurationTerm);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> open) {
        notifier.changed();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        notifier.changed();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        onFailure.accept(cause);
    }
}
