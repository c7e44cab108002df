package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.RemoteKeys;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Pauses;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request across partitions at the leader of its coordinator: it gets the {@link RemoteKeys} on which {@code
 * WriteEvaluator} or {@code RedisEvaluator} then evaluate the request like any other.
 *
 * <p>A request that only reads takes no locks. Its records are a snapshot if they all predate the horizons that this
 * worker knew beforehand, or if a second read finds them unchanged. Any other request locks its keys: at first in
 * parallel without waiting, and after a conflict partition by partition in ascending order, which cannot deadlock.
 */
public final class Transaction {
    /** The attempts to read without locks. */
    private static final int MAX_READS = 2;

    private static final int MAX_ATTEMPTS = 12;

    /** How long an attempt that holds locks waits for another partition. It doubles with each failure. */
    private static final long FIRST_PATIENCE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** The rejection must reach the gateway before its own deadline, which would make the outcome unknown. */
    private static final long MAX_MARGIN_NANOS = 50 * Now.NANOS_PER_MILLI;

    private static final class Attempt {
        final RemoteKeys remote;
        final List<Integer> participants = new ArrayList<>(2);

        /** Null for a read without locks. */
        final @Nullable TransactionId id;

        @Nullable Claim reservation;

        int pending;
        boolean isReady;
        boolean hasRecentVersion;

        Attempt(int coordinator, @Nullable TransactionId id) {
            this.remote = new RemoteKeys(coordinator);
            this.id = id;
        }
    }

    private final LeaderContext leader;
    private final Coordinator coordinator;
    private final int ownPartition;
    private final WorkerContext context;
    public final TransactionPlan plan;
    private final long deadlineNanos;
    private final long maxReadBytes;
    private Runnable onReady = () -> {};
    private Consumer<Outcome.NotApplied> onFailure = _ -> {};
    private Outcome.NotApplied failure =
            new Outcome.NotApplied(Problem.OVERLOADED, "the transaction could not lock its keys in time");
    private @Nullable Attempt current;
    private int attempts;
    private boolean needsLocks;
    private boolean isOrdered;
    private long patienceNanos = FIRST_PATIENCE_NANOS;

    Transaction(
            LeaderContext leader,
            Coordinator coordinator,
            TransactionPlan plan,
            long deadlineNanos,
            long maxReadBytes) {
        this.leader = leader;
        this.coordinator = coordinator;
        this.ownPartition = leader.replica().partition;
        this.context = leader.worker();
        this.plan = plan;
        this.deadlineNanos = deadlineNanos - Math.clamp((deadlineNanos - context.nanos()) / 8, 0, MAX_MARGIN_NANOS);
        this.maxReadBytes = maxReadBytes;
    }

    /** Whether the request can be evaluated. The transaction must then be {@linkplain #end ended}. */
    boolean isReady() {
        return current != null && current.isReady;
    }

    RemoteKeys remote() {
        return current != null && current.isReady ? current.remote : RemoteKeys.NONE;
    }

    /**
     * Gets the remote keys, or gets them again if the plan has grown.
     *
     * @param ready also runs if the term has ended
     */
    void acquire(Runnable ready, Consumer<Outcome.NotApplied> failed) {
        onReady = ready;
        onFailure = failed;
        Optional<String> excess = plan.excess();
        if (excess.isPresent()) {
            fail(new Outcome.NotApplied(Problem.VALUE_TOO_LARGE, excess.get()));
        } else {
            start();
        }
    }

    private void start() {
        stop(false);
        Pauses pauses = coordinator.pauses;
        if (leader.term().hasEnded()) {
            onReady.run();
        } else if (context.nanos() >= deadlineNanos || attempts == MAX_ATTEMPTS) {
            fail(failure);
        } else if (!plan.needsLocks() && !needsLocks && attempts < MAX_READS) {
            read(next(null));
        } else if (coordinator.isFull()) {
            fail(new Outcome.NotApplied(
                    Problem.OVERLOADED, "too many transactions are open in partition " + ownPartition));
        } else if (pauses.blocks(plan)) {
            pauses.await(plan, deadlineNanos, this::start);
        } else {
            Attempt attempt = next(coordinator.begin(plan));
            isOrdered |= plan.partitions().size() <= 2;
            if (isOrdered) {
                lockInOrder(
                        attempt,
                        context.rules.lockOrder(plan.partitions(), ownPartition).iterator());
            } else {
                reserve(attempt, () -> lockInParallel(attempt));
            }
        }
    }

    private Attempt next(@Nullable TransactionId id) {
        if (attempts++ > 0) {
            coordinator.counts.countConflict();
        }
        Attempt attempt = new Attempt(ownPartition, id);
        current = attempt;
        return attempt;
    }

    private void read(Attempt attempt) {
        List<Integer> partitions = plan.partitions();
        Map<Integer, TransactionReply.Records> first = new TreeMap<>();
        for (int partition : partitions) {
            List<KeyUse> uses = plan.uses(partition);
            var request = new TransactionRequest.Read(uses, maxReadBytes / partitions.size());
            Revision horizon = coordinator.horizons.getOrDefault(partition, Revision.NONE);
            call(attempt, partition, request, deadlineNanos, records -> {
                attempt.remote.add(partition, uses, records);
                first.put(partition, records);
                coordinator.horizons.put(partition, records.revision());
                attempt.hasRecentVersion |= !records.predates(horizon);
                if (first.size() < partitions.size()) {
                    return;
                }
                if (attempt.hasRecentVersion) {
                    readAgain(attempt, first);
                } else {
                    ready(attempt);
                }
            });
        }
    }

    private void readAgain(Attempt attempt, Map<Integer, TransactionReply.Records> first) {
        attempt.pending = first.size();
        first.forEach((partition, earlier) -> {
            List<KeyUse> uses = plan.uses(partition).stream()
                    .map(use -> new KeyUse(use.key(), use.access(), KeyUse.Need.VERSION))
                    .toList();
            call(attempt, partition, new TransactionRequest.Read(uses, maxReadBytes), deadlineNanos, later -> {
                if (!later.confirms(earlier) && context.rules.enforces(Rule.READ_IS_VALIDATED)) {
                    start();
                } else if (--attempt.pending == 0) {
                    ready(attempt);
                }
            });
        });
    }

    private void lockInOrder(Attempt attempt, Iterator<Integer> remaining) {
        if (!remaining.hasNext()) {
            ready(attempt);
            return;
        }
        int partition = remaining.next();
        if (partition == ownPartition) {
            reserve(attempt, () -> lockInOrder(attempt, remaining));
        } else {
            prepare(
                    attempt,
                    partition,
                    Math.max(0, maxReadBytes - attempt.remote.bytes()),
                    () -> lockInOrder(attempt, remaining));
        }
    }

    private void lockInParallel(Attempt attempt) {
        List<Integer> others = plan.partitions().stream()
                .filter(partition -> partition != ownPartition)
                .toList();
        attempt.pending = others.size();
        for (int partition : others) {
            prepare(attempt, partition, maxReadBytes / others.size(), () -> {
                if (--attempt.pending == 0) {
                    ready(attempt);
                }
            });
        }
    }

    private void reserve(Attempt attempt, Runnable then) {
        Map<Bytes, Claim.Mode> keys = new LinkedHashMap<>();
        plan.uses(ownPartition).forEach(use -> keys.put(use.key(), Claim.Mode.RESERVED));
        Claim claim = Claim.toHold(context.rules.enforces(Rule.COORDINATOR_RESERVES_KEYS) ? keys : Map.of());
        if (leader.term().hasEnded()) {
            start();
        } else if (leader.locks().blocks(claim)) {
            leader.locks()
                    .await(
                            claim,
                            attempt.participants.isEmpty() ? deadlineNanos : patientUntil(),
                            () -> reserve(attempt, then),
                            detail -> retry(ownPartition, new Outcome.NotApplied(Problem.OVERLOADED, detail)));
        } else {
            leader.locks().acquire(claim);
            attempt.reservation = claim;
            then.run();
        }
    }

    private void prepare(Attempt attempt, int partition, long maxBytes, Runnable then) {
        List<KeyUse> uses = plan.uses(partition);
        boolean holdsNothing = isOrdered && attempt.participants.isEmpty() && attempt.reservation == null;
        var request = new TransactionRequest.Prepare(Objects.requireNonNull(attempt.id), uses, isOrdered, maxBytes);
        attempt.participants.add(partition);
        call(attempt, partition, request, holdsNothing ? deadlineNanos : patientUntil(), records -> {
            attempt.remote.add(partition, uses, records);
            then.run();
        });
    }

    private long patientUntil() {
        return Math.min(deadlineNanos, context.nanos() + patienceNanos);
    }

    /** Reads the pages that the evaluation has missed, and continues as after {@link #acquire}. */
    void readMissedPages() {
        Attempt attempt = Objects.requireNonNull(current);
        RemoteKeys.MissedPages missed = attempt.remote.takeMisses();
        if (attempt.id == null) {
            needsLocks = true;
            start();
            return;
        }
        var request = new TransactionRequest.ReadPages(attempt.id, missed.intent(), missed.keys());
        call(attempt, missed.partition(), request, patientUntil(), pages -> {
            attempt.remote.addPages(missed, pages.records());
            onReady.run();
        });
    }

    /** Sends a request of the attempt. Any reply but records ends the attempt. */
    private void call(
            Attempt attempt,
            int partition,
            TransactionRequest request,
            long untilNanos,
            Consumer<TransactionReply.Records> then) {
        Runnable abandon = () -> {
            if (attempt == current) {
                start();
            }
        };
        coordinator.onStepDown.add(abandon);
        context.calls.send(partition, request, untilNanos, reply -> {
            coordinator.onStepDown.remove(abandon);
            if (attempt != current) {
                if (attempt.id != null && reply instanceof TransactionReply.Records) {
                    coordinator.release(attempt.id, partition);
                }
            } else if (leader.term().hasEnded()) {
                start();
            } else if (reply instanceof TransactionReply.Records records) {
                then.accept(records);
            } else if (reply instanceof TransactionReply.NotServed(Problem problem, String detail)) {
                retry(
                        partition,
                        new Outcome.NotApplied(
                                problem == Problem.DEADLINE ? Problem.NO_LEADER : problem,
                                problem == Problem.DEADLINE
                                        ? "the leader of partition " + partition + " did not respond in time"
                                        : detail));
            } else if (request instanceof TransactionRequest.Prepare prepare && prepare.waits()) {
                fail(new Outcome.NotApplied(
                        Problem.VALUE_TOO_LARGE,
                        "the values have together more than " + maxReadBytes + " bytes: read fewer at a time"));
            } else {
                needsLocks = true;
                isOrdered = true;
                start();
            }
        });
    }

    /** Releases the locks, so that they do not spread the outage of a partition, and starts again once it answers. */
    private void retry(int partition, Outcome.NotApplied reason) {
        failure = reason;
        patienceNanos *= 2;
        stop(false);
        if (reason.problem() == Problem.DISK_FULL || context.nanos() >= deadlineNanos) {
            fail(reason);
        } else {
            Runnable again = this::start;
            coordinator.onStepDown.add(again);
            context.calls.send(partition, new TransactionRequest.Read(List.of(), 0), deadlineNanos, _ -> {
                if (coordinator.onStepDown.remove(again)) {
                    start();
                }
            });
        }
    }

    private void ready(Attempt attempt) {
        attempt.isReady = true;
        onReady.run();
    }

    private void fail(Outcome.NotApplied reason) {
        stop(false);
        coordinator.counts.countAborted();
        onFailure.accept(reason);
    }

    /** Logs the changes to remote keys. The open entry must have the request's other changes. */
    public void decide() {
        Map<Integer, Entry> changes = remote().changes();
        if (!changes.isEmpty()) {
            TransactionId id = Objects.requireNonNull(Objects.requireNonNull(current).id);
            coordinator.decide(new TransactionRecord.Decision(id, changes));
        }
    }

    /** Ends the transaction, once the request has been logged or answered. */
    void end() {
        if (isReady()) {
            coordinator.counts.countCompleted();
        }
        stop(!leader.term().hasEnded());
    }

    private void stop(boolean isEvaluated) {
        Attempt attempt = current;
        current = null;
        if (attempt != null && attempt.id != null) {
            if (attempt.reservation != null) {
                leader.locks().release(attempt.reservation, 0);
            }
            coordinator.end(attempt.id, attempt.participants, isEvaluated);
        }
    }
}
