package io.quorate.server.metadata;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Rejected;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata log on one Apache Ratis group, of which this is one member.
 *
 * <p>A controller is announced as active when the first entry of its own epoch, which Ratis itself writes, has been
 * applied: everything that was committed before is then applied too.
 */
public final class RatisMetadataLog implements MetadataLog {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataLog.class);

    private final MetadataLogSettings settings;
    private final Consumer<Throwable> onFailure;
    private final MetadataDirectory directory;
    private final ListenerThread listenerThread;
    private final LeadershipNotifier notifier;
    private final GroupMember member;
    private final Proposer proposer;
    private final Optional<Long> recoveredAtMillis;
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
        this.directory = directory;
        this.recoveredAtMillis = Files.exists(directory.storage())
                ? ControllerRecovery.lastRecoveryMillis(directory.storage())
                : Optional.empty();
        this.listenerThread = new ListenerThread(settings.controllerId(), this::fail);
        this.notifier = new LeadershipNotifier(listener, listenerThread, settings.controllerId());
        PendingProposals pending = new PendingProposals(
                MetadataLogLimits.MAX_PENDING_PROPOSALS, MetadataLogLimits.MAX_PENDING_PROPOSAL_BYTES);
        ClientId clientId = ClientId.randomId();
        MetadataStateMachine stateMachine =
                new MetadataStateMachine(listener, listenerThread, pending, clientId, notifier, directory, this::fail);
        this.member = GroupMember.start(settings, tls, directory, stateMachine, clientId);
        this.proposer = new Proposer(
                settings.controllerId(),
                pending,
                member::submit,
                listenerThread,
                () -> activity().activeControllerId());
        notifier.joined(member.info());
    }

    /**
     * Opens the log in its folder, creating it the first time, and takes part in the group.
     *
     * <p>When this returns, the listener has been given the newest snapshot if there is one; entries and changes of
     * leadership follow.
     *
     * @param onFailure called once, on any thread, if the log cannot go on (the disk failed, the listener threw): the
     *     process should end. A {@link MetadataLogException} says that the controller was removed from the group
     * @throws MetadataLogException when the folder belongs to another group, is in use or damaged, or the port is taken
     */
    public static RatisMetadataLog open(
            MetadataLogSettings settings, GroupTls tls, Listener listener, Consumer<Throwable> onFailure)
            throws MetadataLogException {
        try {
            MetadataDirectory directory = MetadataDirectory.open(settings);
            try {
                TornTail.truncate(directory.storage());
                UnfinishedPurge.finish(directory.storage());
                return new RatisMetadataLog(settings, tls, listener, onFailure, directory);
            } catch (IOException | RuntimeException refused) {
                directory.close();
                throw refused;
            }
        } catch (IOException refused) {
            throw MetadataLogException.because(refused, settings);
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
            proposer.propose(command, callback);
        }
    }

    /** The present addresses of the controller with that id, if they are known. */
    public Optional<ControllerPeer> peer(String id) {
        return member.peer(id);
    }

    /** When this controller was last made a group of its own as a {@link ControllerRecovery}, on the wall clock. */
    public Optional<Long> recoveredAtMillis() {
        return recoveredAtMillis;
    }

    /** The group as far as this controller knows, by id; it is not among them while it waits to be added. */
    public List<ControllerPeer> members() {
        return member.members();
    }

    /**
     * Adds or removes one controller other than this, the active one, and waits until that is committed. A new one is
     * given the log before it counts.
     *
     * @param before the members that the change was decided on
     * @return false if it was not seen through; it may still take effect
     */
    public boolean change(List<ControllerPeer> before, List<ControllerPeer> after) {
        try {
            RaftClientReply reply = member.change(before, after)
                    .orTimeout(MetadataLogLimits.CHANGE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            if (!reply.isSuccess()) {
                throw reply.getException();
            }
            return true;
        } catch (IOException | CompletionException failed) {
            LOG.info("A change of the group was not seen through: {}", failed.getMessage());
            return false;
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
        if (members().size() > 1 && activity().active()) {
            member.transferLeadership();
        }
    }

    private void fail(Throwable cause) {
        if (!closed.get() && failed.compareAndSet(false, true)) {
            if (!(cause instanceof MetadataLogException)) {
                LOG.error("The metadata log of controller {} cannot go on", settings.controllerId(), cause);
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
                LOG.warn("The listener of controller {}'s metadata log is still at work", settings.controllerId());
            }
            directory.close();
        } catch (IOException unclean) {
            LOG.warn("Controller {}'s metadata log was not closed cleanly", settings.controllerId(), unclean);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
