package io.quorate.core.replica.lease;

import io.quorate.core.message.Replication;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.rules.ClockSteps;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.Responder;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Whether a leader is certain to be the only one. Actions {@code RequestLease} and {@code TakeGrant}.
 *
 * <p>While the lease holds, an answer is given at once. Otherwise it waits until W members have granted a request that was
 * sent after the client's request arrived.
 */
public final class Lease {
    /**
     * An answer that may be given only if nobody else led when it was found.
     *
     * @param sinceNanos a quorum must have confirmed the leader at that time or later
     * @param respond gives the answer
     * @param reject refuses the request with a reason
     */
    public record Claim(
            Origin origin, long sinceNanos, long deadlineNanos, Runnable respond, Consumer<String> reject) {}

    private record Waiting(Claim claim, long queuedNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final ClockSteps steps;

    public Lease(Replica replica, WorkerContext context, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.steps = new ClockSteps(context.now());
    }

    /** How many answers wait. */
    public int waiting() {
        return waiting.size();
    }

    /** Answers the claim as soon as it is certain that nobody else led. */
    public void confirm(Claim claim) {
        if (confirmedAt() >= claim.sinceNanos() || holds()) {
            claim.respond().run();
        } else {
            waiting.addLast(new Waiting(claim, context.nanos()));
            context.waiting.set(replica.partition);
            request();
            context.wakeBy(context.nanos() + context.settings.resendNanos());
        }
    }

    private boolean holds() {
        return context.rules.leaseHolds(confirmedAt(), context.nanos(), context.settings.leaseNanos());
    }

    /** Whether the leader would answer a read at that time without asking anybody. */
    public boolean holdsAt(long nanos) {
        return context.rules.leaseHolds(confirmedAt(nanos), nanos, context.settings.leaseNanos());
    }

    private long confirmedAt() {
        forgetAfterClockStep();
        return confirmedAt(context.nanos());
    }

    private long confirmedAt(long nanos) {
        return context.rules.confirmedAt(term.configuration(), nanos, term.grantedNanos());
    }

    /**
     * Forgets all grants after a clock step. While a machine is suspended its monotonic clock stands still, but leases
     * run out elsewhere.
     */
    private void forgetAfterClockStep() {
        if (steps.stepped(context.now())) {
            term.members().forEach(progress -> progress.grantedNanos = Rules.NEVER);
        }
    }

    /** Keeps the lease alive while reads arrive, by asking again when half of it has passed. */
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
        for (Progress progress : term.members()) {
            boolean oldEnough =
                    progress.leaseSentNanos == Rules.NEVER || now - progress.leaseSentNanos >= minIntervalNanos;
            boolean predatesClaim = !waiting.isEmpty()
                    && progress.leaseSentNanos < waiting.getLast().claim().sinceNanos();
            boolean replied = progress.grantedNanos >= progress.leaseSentNanos;
            if (oldEnough || (predatesClaim && replied)) {
                progress.leaseSentNanos = now;
                context.emit(new Effect.SendRequest(
                        progress.member.worker(),
                        new Replication.LeaseRequest(replica.partition, term.number(), context.self, now)));
            }
        }
    }

    public void granted(Progress progress, long sentNanos) {
        forgetAfterClockStep();
        if (sentNanos > context.nanos() || sentNanos < steps.lastNanos()) {
            return;
        }
        progress.grantedNanos = Math.max(progress.grantedNanos, sentNanos);
        serve();
    }

    private void serve() {
        long confirmed = confirmedAt();
        while (!waiting.isEmpty() && waiting.getFirst().claim().sinceNanos() <= confirmed) {
            waiting.removeFirst().claim().respond().run();
        }
        if (!waiting.isEmpty()) {
            request();
        }
    }

    /** Asks again for grants that were lost, and refuses the requests that are too late. */
    public void tick() {
        if (!waiting.isEmpty()) {
            rejectOverdue();
        }
        if (!waiting.isEmpty()) {
            request();
            context.wakeBy(context.nanos() + context.settings.leaseNanos() / 8);
        }
    }

    private void rejectOverdue() {
        List<Waiting> late = waiting.stream()
                .filter(each -> each.claim().deadlineNanos() <= context.nanos())
                .toList();
        waiting.removeAll(late);
        late.forEach(each -> each.claim()
                .reject()
                .accept("the leader could not confirm with a quorum that it still leads partition " + replica.partition
                        + Responder.SEE_STATUS));
    }

    /** Since when the oldest answer has waited; {@link Long#MAX_VALUE} if none does. */
    public long waitingSinceNanos() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().queuedNanos();
    }

    public void stepDown() {
        waiting.forEach(each -> replica.responder().notLeader(each.claim().origin(), replica.term()));
        waiting.clear();
    }
}
