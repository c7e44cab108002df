package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Rejected;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.disk.TornTail;
import io.quorate.node.metadata.disk.UnfinishedPurge;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata log, replicated by one Apache Ratis (Raft) group. An epoch is a Raft term, and the active controller is
 * the Raft leader.
 *
 * <p>{@link Proposer} submits commands to the {@link GroupMember}. Ratis passes committed entries to the {@link
 * MetadataStateMachine}, which applies them on the {@link ListenerThread}. That thread also delivers leadership changes
 * and the outcomes of submitted proposals, so the listener is single-threaded and a command is applied before it is
 * reported as committed. A leader becomes active only once the first entry of its epoch, and so every earlier committed
 * entry, has been applied ({@link LeadershipNotifier}).
 *
 * <p>The other classes cover cases that Ratis does not:
 * <ul>
 * <li>crashes: {@link TornTail}, {@link UnfinishedPurge} and {@code TermFile};
 * <li>a slow disk: {@link SlowDiskGuard};
 * <li>a lost data directory: {@link VoteGuard};
 * <li>permanent quorum loss: {@link ControllerRecovery} and {@link Era};
 * <li>changed addresses and mTLS: {@link GroupTransport}.
 * </ul>
 */
public final class RatisMetadataLog implements MetadataLog {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataLog.class);

    private final MetadataLogSettings settings;
    private final Consumer<Throwable> onFailure;
    private final ListenerThread listenerThread;
    private final LeadershipNotifier notifier;

    /** Returns this controller as a member of its group, through which the membership is read and changed. */
    public final GroupMember member;

    private final Proposer proposer;
    private final SlowDiskGuard diskGuard;

    /** The wall-clock time of the last {@link ControllerRecovery} of this controller. */
    public final Optional<Long> recoveredAtMillis;

    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean failed = new AtomicBoolean();

    private RatisMetadataLog(
            MetadataLogSettings settings,
            GroupTls tls,
            Listener listener,
            Consumer<Throwable> onFailure,
            MetadataDirectory directory)
            throws IOException {
        this.settings = settings;
        this.onFailure = onFailure;
        this.recoveredAtMillis = Files.exists(directory.storage())
                ? ControllerRecovery.lastRecoveryMillis(directory.storage())
                : Optional.empty();
        this.listenerThread = new ListenerThread(settings.controllerId(), this::fail);
        this.notifier =
                new LeadershipNotifier(listener, listenerThread, settings.controllerId(), settings.isSingleNode());
        PendingProposals pending = new PendingProposals(
                MetadataLogLimits.MAX_PENDING_PROPOSALS, MetadataLogLimits.MAX_PENDING_PROPOSAL_BYTES);
        ClientId clientId = ClientId.randomId();
        MetadataStateMachine stateMachine =
                new MetadataStateMachine(listener, listenerThread, pending, clientId, notifier, directory, this::fail);
        try {
            this.member = GroupMember.start(settings, tls, directory, stateMachine, clientId, this::fail);
        } catch (IOException notStarted) {
            closed.set(true);
            throw notStarted;
        }
        this.proposer = new Proposer(
                settings.controllerId(),
                pending,
                member::submit,
                listenerThread,
                () -> activity().activeControllerId());
        this.diskGuard = new SlowDiskGuard(member::isBehindFollower, () -> {
            LOG.warn(
                    "Controller {} is stepping down, because its disk is slower than another controller's",
                    settings.controllerId());
            stepDown();
        });
        notifier.joined(member.info());
    }

    /**
     * Opens or creates the log and starts the Raft server. On return the listener has received the latest snapshot, if
     * any; entries and leadership changes follow.
     *
     * @param onFailure called once, on any thread, after a fatal error (a disk failure, a listener exception, or
     *     the end of Ratis or one of its threads); the process should exit. A {@link MetadataLogException} means that the controller was removed from the group
     * @throws MetadataLogException if the directory is corrupt or another group's, or the port is in use
     */
    public static RatisMetadataLog open(
            MetadataLogSettings settings, GroupTls tls, Listener listener, Consumer<Throwable> onFailure)
            throws MetadataLogException {
        try {
            MetadataDirectory directory = MetadataDirectory.open(settings);
            TornTail.truncate(directory.storage());
            UnfinishedPurge.finish(directory.storage());
            return new RatisMetadataLog(settings, tls, listener, onFailure, directory);
        } catch (IOException e) {
            throw MetadataLogException.because(e, settings);
        }
    }

    @Override
    public void propose(Bytes command, Consumer<ProposalOutcome> callback) {
        Activity now = activity();
        if (isStopped()) {
            callback.accept(new Rejected(RejectReason.CLOSED, Optional.empty()));
        } else if (command.length() > MetadataLogLimits.MAX_COMMAND_BYTES) {
            callback.accept(new Rejected(RejectReason.TOO_LARGE, now.activeControllerId()));
        } else if (!now.active()) {
            callback.accept(new Rejected(RejectReason.NOT_ACTIVE, now.activeControllerId()));
        } else {
            proposer.propose(command, member.members().size() > 1 ? diskGuard.watch(callback) : callback);
        }
    }

    @Override
    public boolean caughtUp() {
        return activity().active() || (!isStopped() && member.caughtUp());
    }

    private boolean isStopped() {
        return closed.get() || failed.get();
    }

    @Override
    public Activity activity() {
        Activity now = notifier.current();
        return isStopped() ? new Activity(false, now.epoch(), Optional.empty()) : now;
    }

    @Override
    public void stepDown() {
        if (member.members().size() > 1 && activity().active()) {
            member.transferLeadership();
        }
    }

    private void fail(Throwable cause) {
        if (!closed.get() && failed.compareAndSet(false, true)) {
            if (!(cause instanceof MetadataLogException)) {
                LOG.error("The metadata log of controller {} has failed", settings.controllerId(), cause);
            }
            onFailure.accept(cause);
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        proposer.stop();
        try {
            member.close();
            proposer.completeRemaining();
            if (!listenerThread.close(MetadataLogLimits.CLOSE_TIMEOUT_MILLIS)) {
                LOG.warn(
                        "Timed out waiting for the metadata log listener of controller {} to stop",
                        settings.controllerId());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
