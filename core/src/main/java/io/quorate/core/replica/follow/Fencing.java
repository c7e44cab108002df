package io.quorate.core.replica.follow;

import io.quorate.core.message.DirectiveReply;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import org.jspecify.annotations.Nullable;

/**
 * A replica's promises to leaders, and its answers to fences. Actions {@code Grant} and {@code AnswerFence}.
 *
 * <p>A fence is answered once the term is on disk and every lease that was granted has run out or was given up.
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
     * Assumes, after a restart, that a lease was granted just before, because nothing is remembered of it. Action
     * {@code Crash} of the leases.
     */
    public void assumePromise() {
        if (context.rules.promisedBeforeStart()) {
            promise(replica.term());
        }
    }

    /** Promises the leader of {@code term} to answer no fence until the lease has run out, clock drift included. */
    void promise(long term) {
        promisedTerm = Math.max(promisedTerm, term);
        promisedUntilNanos = Math.max(promisedUntilNanos, context.nanos() + context.settings.promiseNanos());
    }

    /**
     * Answers the controller as soon as nothing stands in the way.
     *
     * @param leasesReleasedTerm the leaders of terms up to this one have given up their leases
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

    /** Drops an older fence that still waits, because a newer term makes it pointless. */
    public void termRaised() {
        waitingController = null;
    }

    /** Answers the fence if nothing stands in the way any more; returns whether one still waits. */
    public boolean poll() {
        if (waitingController == null) {
            return false;
        }
        if (!replica.termIsDurable() || replica.isInstalling()) {
            return true;
        }
        boolean released = releasedTerm >= promisedTerm;
        if (!released && context.nanos() < promisedUntilNanos) {
            context.wakeBy(promisedUntilNanos);
            return true;
        }
        context.emit(new Effect.ReplyToController(
                waitingController,
                new DirectiveReply.Fenced(
                        replica.partition,
                        replica.term(),
                        context.self,
                        context.incarnation,
                        replica.log().durable())));
        waitingController = null;
        return false;
    }
}
