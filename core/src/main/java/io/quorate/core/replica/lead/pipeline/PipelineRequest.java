package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.quorum.CommitQueue;
import io.quorate.core.replica.response.Origin;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's pipeline, as one request passes through it: evaluate, wait and evaluate again if necessary, commit,
 * respond.
 *
 * <p>A subclass is an <em>evaluator</em>. It reads the partition through the {@link #view}, adds its effects to the
 * open entry, and returns what comes {@link Next}. It never waits itself: loads, locks, other partitions, the commit,
 * the lease and the end of the term are handled here, in the same way for {@code WriteEvaluator}, {@code
 * RedisEvaluator} and the {@code Participant}.
 */
public abstract class PipelineRequest implements CommitQueue.Listener {
    /** The second count of a database includes every deletion that preceded a request. */
    private static final int MAX_RECOUNTS = 2;

    public final Origin origin;
    public long deadlineNanos;
    public final RequestView view;

    /** Set if the keys are in several partitions. */
    public final @Nullable Transaction transaction;

    private final LeaderContext leader;
    private boolean needsLease;
    private long evaluatedNanos;
    private int recounts;

    protected PipelineRequest(
            LeaderContext leader, Origin origin, long deadlineNanos, @Nullable Transaction transaction) {
        this.leader = leader;
        this.origin = origin;
        this.deadlineNanos = deadlineNanos;
        this.transaction = transaction;
        this.view = new RequestView(leader);
    }

    /** Runs the request on the end of the log. Unless it returns {@link Next.Commit}, it must not change any key. */
    protected abstract Next evaluate();

    /** Sends the result of the last evaluation. */
    protected abstract void respond();

    protected abstract void reject(Problem problem, String detail);

    /** Called when the request ends, or waits for more than its own reads and its turn. It may be called again. */
    public void yielded() {}

    /** Called before the request is returned to its gateway, because it has to wait for a long request. */
    protected void refused() {}

    /** The size of the request, if its gateway needs time to send it again. */
    protected long bytes() {
        return 0;
    }

    /** The size by which the response is delayed while a store is behind; 0 unless the request has been logged. */
    protected long throttledBytes() {
        return 0;
    }

    /** The database whose durability applies to the last evaluation; null if the response must wait for the commit. */
    protected @Nullable Database onlyDatabase() {
        return null;
    }

    /** Starts the request, or continues it after a wait. */
    public final void run() {
        if (leader.term().hasEnded()) {
            giveBack();
        } else if (leader.longLocks().mustWait(origin)) {
            refuse();
        } else {
            proceed(evaluate());
        }
    }

    /** Continues with the result of an evaluation. */
    public final void proceed(Next next) {
        if (!(next instanceof Next.Load) || view.remote().hasMisses()) {
            view.discardLoaded();
        }
        switch (next) {
            case Next.Load _ -> load();
            case Next.Acquire _ -> acquire(Objects.requireNonNull(transaction));
            case Next.AwaitTurn(Consumer<Runnable> queue) -> queue.accept(this::run);
            case Next.Refuse(Claim claim, boolean isLong) -> {
                leader.longLocks().claim(origin, claim, isLong);
                refuse();
            }
            case Next.AwaitLocks(Claim claim)
            when leader.longLocks().blocks(claim) -> proceed(new Next.Refuse(claim, false));
            case Next.AwaitLocks(Claim claim) -> {
                leader.locks().await(claim, deadlineNanos, this::run, detail -> reject(Problem.OVERLOADED, detail));
                yielded();
            }
            case Next.Commit(long index) -> respondAfter(index, false);
            case Next.Confirm(long index) -> respondAfter(index, true);
            case Next.Reject(Problem problem, String detail) -> {
                reject(problem, detail);
                end();
            }
        }
    }

    /** Uses up one of the waits for the count of a database that was full; returns false if none is left. */
    public final boolean mayAwaitCount() {
        return recounts++ < MAX_RECOUNTS;
    }

    /** Whether the keys of other partitions are still missing, which {@link Next#ACQUIRE} gets. */
    public final boolean lacksRemoteKeys() {
        return transaction != null && !transaction.isReady();
    }

    private void load() {
        if (transaction != null && view.remote().hasMisses()) {
            transaction.readMissedPages();
        } else {
            view.load(this::run, this::giveBack);
        }
    }

    private void acquire(Transaction across) {
        across.acquire(
                () -> {
                    view.include(across);
                    run();
                },
                failure -> reject(failure.problem(), failure.detail()));
    }

    private void respondAfter(long index, boolean confirms) {
        needsLease = confirms;
        evaluatedNanos = leader.worker().nanos();
        leader.await(index, onlyDatabase(), this);
        end();
    }

    @Override
    public final void applied() {
        if (needsLease && !leader.lease().confirms(evaluatedNanos)) {
            leader.lease()
                    .confirm(
                            origin,
                            evaluatedNanos,
                            deadlineNanos,
                            this::respond,
                            detail -> reject(Problem.NO_QUORUM, detail));
        } else if (!needsLease && leader.throttle().isActive()) {
            leader.throttle().respond(throttledBytes(), deadlineNanos, this::respond);
        } else {
            respond();
        }
    }

    /** Lets the gateway send the request to the next leader. An evaluator overrides this if that could apply it twice. */
    @Override
    public void deposed() {
        leader.replica().notLeader(origin);
    }

    private void giveBack() {
        leader.replica().notLeader(origin);
        end();
    }

    private void refuse() {
        refused();
        leader.longLocks().refuse(origin, bytes());
        release();
    }

    private void end() {
        leader.longLocks().served(origin);
        release();
    }

    private void release() {
        if (transaction != null) {
            transaction.end();
        }
        yielded();
    }
}
