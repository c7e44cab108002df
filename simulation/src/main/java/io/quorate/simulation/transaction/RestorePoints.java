package io.quorate.simulation.transaction;

import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.Message;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.state.OpenTransactions;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.check.RestoredState;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs backup rounds, restores to each complete one, and checks the result. Without faults, every round must be complete,
 * unless the controller is changing a partition, which must not prevent restore points for long.
 */
public final class RestorePoints {
    private static final BackupPlan PLAN = new BackupPlan("simulated", 0, 0, 0);

    /** How often the request to one worker is so late that a failover fits before it. */
    private static final double LATE = 0.3;

    private static final long MAX_LATE_MICROS = 3_000_000;
    private static final long MAX_DELAY_MICROS = 30_000;
    private static final long MAX_PAUSE_MICROS = 2_000_000;

    /** How often a round starts when an entry of a transaction or of a large write is committed. */
    private static final double AT_TRANSACTIONS = 0.25;

    private static final double AT_LARGE_WRITES = 0.05;

    /** Without faults, a round has this time before the next one supersedes it. */
    private static final long MIN_PAUSE_NANOS = 100 * Now.NANOS_PER_MILLI;

    private static final long MAX_ROUND_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private static final long MAX_GAP_NANOS = 3_000 * Now.NANOS_PER_MILLI;

    /** @param acknowledged how many transactions were acknowledged before the round began */
    private record Round(int acknowledged, Map<Integer, Long> positions) {}

    private final SimulatedCluster cluster;
    private final Timeline time;
    private final ReplicaChecks invariants;
    private final RestoredTransactions transactions;
    private final Consumer<List<RestoredState>> redisCheck;
    private final Map<RoundId, Round> rounds = new HashMap<>();
    private long startedNanos;

    /** When directives have arrived. Each carries a new round, which supersedes one whose request is in flight. */
    private final NavigableSet<Long> directiveNanos = new TreeSet<>();

    /** When the first fault-free round since the last restore point began. */
    private long gapNanos = Long.MAX_VALUE;

    public RestorePoints(
            SimulatedCluster cluster,
            ReplicaChecks invariants,
            TransactionCalls transactions,
            Consumer<List<RestoredState>> redisCheck) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.invariants = invariants;
        this.transactions = transactions.restored;
        this.redisCheck = redisCheck;
        if (cluster.has(Feature.BACKUPS)) {
            schedule();
            invariants.onCommitted(this::committed);
        }
    }

    private void schedule() {
        time.within(1, MAX_PAUSE_MICROS, () -> {
            startRound();
            schedule();
        });
    }

    /** Few of the periodic rounds would find anything to resolve. */
    private void committed(Entry entry, int partition) {
        boolean isTransaction = entry.changes().stream()
                .anyMatch(change -> change instanceof Change.PutSystem put && SystemKeys.isTransactionId(put.id()));
        boolean isLargeWrite =
                !invariants.committed(partition).staged(entry.index()).isEmpty();
        if ((isTransaction || isLargeWrite)
                && time.nanos() - startedNanos > MIN_PAUSE_NANOS
                && time.chance(isTransaction ? AT_TRANSACTIONS : AT_LARGE_WRITES)) {
            time.after(1, this::startRound);
        }
    }

    /** Every controller that believes it is active starts a round. */
    private void startRound() {
        if (cluster.isFaultFree() && time.nanos() - startedNanos < MIN_PAUSE_NANOS) {
            return;
        }
        startedNanos = time.nanos();
        for (SimulatedController controller : cluster.controllers.all()) {
            controller
                    .core()
                    .filter(core -> core.active() && !core.awaitsSalvage() && !controller.isPaused())
                    .map(core -> core.round(time.now()))
                    .filter(id -> id.epoch() > 0)
                    .ifPresent(id -> send(controller.id, id));
        }
    }

    private void send(String controller, RoundId id) {
        rounds.put(id, new Round(transactions.acknowledged(), new TreeMap<>()));
        var round = new BackupMessage.Round(PLAN, 0, id, Map.of(), List.of(), List.of(), true);
        for (SimulatedWorker worker : cluster.workers) {
            boolean isLate = !cluster.isFaultFree() && time.chance(LATE);
            time.within(1, isLate ? MAX_LATE_MICROS : MAX_DELAY_MICROS, () -> {
                if (cluster.network.reaches(controller, worker.id)) {
                    worker.submit(core -> core.backup(worker.now()).round(round));
                }
            });
        }
        if (cluster.isFaultFree()) {
            List<Long> terms = IntStream.range(0, cluster.topology.partitions())
                    .mapToObj(invariants::establishedTerm)
                    .toList();
            long nowNanos = time.nanos();
            time.after(MAX_ROUND_NANOS, () -> checkComplete(id, nowNanos, terms));
        }
    }

    /** @param terms those of the leaders that served when the round began */
    private void checkComplete(RoundId id, long beganNanos, List<Long> terms) {
        Round round = rounds.get(id);
        gapNanos = round == null ? Long.MAX_VALUE : Math.min(gapNanos, beganNanos);
        if (round == null || !cluster.isFaultFree()) {
            return;
        }
        boolean isSuperseded =
                !directiveNanos.subSet(beganNanos, beganNanos + MIN_PAUSE_NANOS).isEmpty();
        for (PartitionState state :
                cluster.controllers.committedState().partitions().values()) {
            boolean isExcused = (isSuperseded || state.term() != terms.get(state.partition()))
                    && beganNanos - gapNanos < MAX_GAP_NANOS;
            if (!round.positions().containsKey(state.partition()) && !isExcused) {
                throw new Violation(
                        Invariant.RESTORE_POINTS_CONTINUE,
                        "partition %d has reported no position for the round %s".formatted(state.partition(), id));
            }
        }
    }

    public void received(Message message) {
        if (message instanceof Message.Directives && cluster.isFaultFree()) {
            directiveNanos.add(time.nanos());
        }
    }

    public void add(Effect.ReportCommitPosition report) {
        long index = report.position().index();
        Round round = rounds.get(report.round().id());
        if (round != null) {
            round.positions().put(report.partition(), index);
            if (round.positions().size() == cluster.topology.partitions()) {
                rounds.remove(report.round().id());
                restore(round);
            }
        }
    }

    private void restore(Round round) {
        cluster.coverage.used(Feature.BACKUPS);
        OpenTransactions open = new OpenTransactions();
        round.positions()
                .forEach((partition, index) -> StepChecks.rows(invariants.committed(partition), index)
                        .forEach((id, row) -> open.add(partition, id, row)));
        List<RestoredState> partitions = new ArrayList<>();
        round.positions().forEach((partition, index) -> {
            RestoredState state = invariants.restore(partition, index);
            for (Change change : open.unapplied(partition)) {
                cluster.coverage.record(Coverage.RareEvent.RESTORE_RESOLVED_TRANSACTION);
                state.apply(change);
            }
            if (state.hasOpenLargeWrite()) {
                cluster.coverage.record(Coverage.RareEvent.RESTORE_RESOLVED_LARGE_WRITE);
            }
            if (!cluster.hasBug(InjectedBug.RESTORE_IGNORES_LARGE_WRITE)) {
                state.resolveLargeWrite();
            }
            partitions.add(state);
        });
        redisCheck.accept(partitions);
        transactions.check(round.acknowledged(), round.positions(), partitions);
        partitions.forEach(RestoredState::checkPages);
    }
}
