package io.quorate.core.replica.follow;

import io.quorate.core.message.DirectiveReply;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of leases and elections. TLA+ actions {@code Grant} and {@code AnswerFence}.
 *
 * <p>Granting a lease is a promise not to help elect another leader while it lasts. The reply to a fence, the
 * counterpart of a Raft vote, is therefore sent only once the new term is durable and every granted lease has expired
 * or been released.
 */
public final class Fencing {
    private final Replica replica;
    private final WorkerContext context;
    private long promisedUntilNanos;
    private long promisedTerm;
    private long releasedTerm;
    private @Nullable String waitingController;

    public Fencing(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    /**
     * Assumes that a lease was granted just before the restart, because grants are not persisted. TLA+ action {@code Crash}
     * in Lease.tla.
     */
    public void assumePromise() {
        if (context.rules.enforces(Rule.RESTART_KEEPS_LEASE_PROMISE)) {
            promise(replica.term());
        }
    }

    /** Promises not to reply to a fence until the lease has expired, allowing for clock drift. */
    void promise(long term) {
        promisedTerm = Math.max(promisedTerm, term);
        promisedUntilNanos = Math.max(promisedUntilNanos, context.nanos() + context.settings.promiseNanos());
    }

    /**
     * Replies to the controller as soon as that is safe.
     *
     * @param leasesReleasedTerm the leaders up to this term have released their leases
     */
    public void requestFence(String controller, long leasesReleasedTerm) {
        releasedTerm = Math.max(releasedTerm, leasesReleasedTerm);
        waitingController = controller;
        poll();
    }

    public boolean hasPromised() {
        return releasedTerm < promisedTerm && context.nanos() < promisedUntilNanos;
    }

    public boolean awaitsPromise() {
        return waitingController != null && hasPromised();
    }

    /** Discards the pending fence of an older term. */
    public void termRaised() {
        waitingController = null;
    }

    /** Replies to the pending fence, if there is one and replying is safe. */
    public void poll() {
        if (waitingController == null || !replica.termIsDurable() || replica.isInstalling()) {
            return;
        }
        if (hasPromised()) {
            context.wakeBy(promisedUntilNanos);
            return;
        }
        context.emit(new Effect.ReplyToController(
                waitingController,
                new DirectiveReply.Fenced(
                        replica.partition, replica.term(), context.self, context.incarnation, replica.log.durable())));
        waitingController = null;
    }
}
