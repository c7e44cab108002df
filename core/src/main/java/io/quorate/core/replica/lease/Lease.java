package io.quorate.core.replica.lease;

import io.quorate.core.message.Replication;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.RequestQueue;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.rules.ClockSteps;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.state.Replica;
import java.util.function.Consumer;

/**
 * The leader lease, which proves that no other leader exists. TLA+ actions {@code RequestLease} and {@code TakeGrant}.
 *
 * <p>While the lease is valid, reads need no messages, like etcd's lease-based reads. Otherwise a read waits until W
 * members have granted a request sent after the read arrived, like ReadIndex. The lease is renewed only on demand. It
 * counts from when the request was sent and a member's promise from when it was received, so the promise outlasts it.
 */
public final class Lease implements LeaderComponent {
    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final RequestQueue waiting;
    private final ClockSteps steps;

    public Lease(Replica replica, WorkerContext context, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.steps = new ClockSteps(context.now());
        String detail = "the leader could not confirm with a quorum that it still leads partition " + replica.partition;
        this.waiting = new RequestQueue(context, replica.responder, replica.term(), detail + Responder.SEE_STATUS);
    }

    public int waiting() {
        return waiting.size();
    }

    /**
     * Sends a response as soon as leadership is confirmed. It is valid only if no other leader existed when it was
     * computed.
     *
     * @param sinceNanos a quorum must have confirmed the leader at or after this time
     * @param reject rejects the request with a reason
     */
    public void confirm(Origin origin, long sinceNanos, long deadlineNanos, Runnable respond, Consumer<String> reject) {
        if (confirms(sinceNanos)) {
            respond.run();
        } else {
            waiting.add(origin, sinceNanos, deadlineNanos, respond, reject);
            context.reports.awaitsQuorum(replica.partition, true);
            request();
            context.wakeBy(context.nanos() + context.settings.resendNanos());
        }
    }

    /** Whether a response that was computed at that time may be sent now. */
    public boolean confirms(long sinceNanos) {
        long confirmed = confirmedAt();
        return confirmed >= sinceNanos
                || context.rules.leaseHolds(confirmed, context.nanos(), context.settings.leaseNanos());
    }

    /** Whether the lease is valid at that time. */
    public boolean holdsAt(long nanos) {
        return context.rules.leaseHolds(confirmedAt(nanos), nanos, context.settings.leaseNanos());
    }

    private long confirmedAt() {
        invalidateAfterClockStep();
        return confirmedAt(context.nanos());
    }

    private long confirmedAt(long nanos) {
        return context.rules.confirmedAt(term.configuration, nanos, term.grantedNanos());
    }

    /**
     * Invalidates all grants after a clock step. A suspended machine's monotonic clock stops, while its peers' promises
     * expire.
     */
    private void invalidateAfterClockStep() {
        if (steps.stepped(context.now())) {
            term.members.forEach(progress -> progress.grantedNanos = Rules.NEVER);
        }
    }

    /** Renews the lease once half of it has elapsed. Called for each read. */
    public void renew() {
        long now = context.nanos();
        long half = context.settings.leaseNanos() / 2;
        long confirmed = confirmedAt();
        if (confirmed == Rules.NEVER || now - confirmed > half) {
            request();
        }
    }

    private void request() {
        long now = context.nanos();
        long minIntervalNanos = context.settings.leaseNanos() / 8;
        for (Progress progress : term.members) {
            boolean oldEnough =
                    progress.leaseSentNanos == Rules.NEVER || now - progress.leaseSentNanos >= minIntervalNanos;
            boolean predatesResponse = waiting.needsMoreThan(progress.leaseSentNanos);
            boolean replied = progress.grantedNanos >= progress.leaseSentNanos;
            if (oldEnough || (predatesResponse && replied)) {
                progress.leaseSentNanos = now;
                context.emit(new Effect.SendRequest(
                        progress.member.worker(),
                        new Replication.LeaseRequest(replica.partition, term.number, context.self, now)));
            }
        }
    }

    public void granted(Progress progress, long sentNanos) {
        invalidateAfterClockStep();
        if (sentNanos > context.nanos() || sentNanos < steps.lastNanos()) {
            return;
        }
        progress.grantedNanos = Math.max(progress.grantedNanos, sentNanos);
        waiting.resumeUpTo(confirmedAt());
        if (waiting.size() > 0) {
            request();
        }
    }

    /** Resends lease requests and rejects the requests that have timed out. */
    @Override
    public void tick() {
        if (waiting.size() > 0) {
            waiting.rejectOverdue();
        }
        if (waiting.size() > 0) {
            request();
            context.wakeBy(context.nanos() + context.settings.leaseNanos() / 8);
        }
    }

    /** Returns when the oldest response was queued; {@link Long#MAX_VALUE} if there is none. */
    public long waitingSinceNanos() {
        return waiting.waitingSinceNanos();
    }

    @Override
    public void stepDown() {
        waiting.stepDown();
    }
}
