package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Revision;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.check.Durability;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Clients that write and read through any worker, and repeat what they may. */
public final class Clients {
    private static final long TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final double SCANS = 0.05;
    private static final double READS = 0.4;
    private static final double BURSTS = 0.01;
    private static final int MOST_OF_BURST = 8;
    private static final long GRACE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster world;
    private final ReplicaChecks invariants;
    private final Partitioning partitioning;
    private final Workload workload;
    private final AnswerChecks answers;
    private final Repetitions repetitions;
    private final ReadCalls reads;
    private final ScanCalls scans;
    private final WatchCalls watches;
    private final SessionCalls sessions;
    private final CallRecorder recorder;
    private final Map<Long, Asked> underWay = new TreeMap<>();
    private final Map<Bytes, Revision> acknowledged = new HashMap<>();
    private long lastTicket;
    private int applied;
    private int served;
    private int operations;

    public Clients(SimulatedCluster world, ReplicaChecks invariants, Durability durability, int partitions) {
        this.world = world;
        this.invariants = invariants;
        this.partitioning = new Partitioning(partitions);
        this.workload = new Workload(world.time.random());
        this.answers = new AnswerChecks(world, invariants, durability);
        this.repetitions = new Repetitions(world, invariants);
        this.reads = new ReadCalls(world);
        this.scans = new ScanCalls(world, invariants, workload, partitions);
        this.watches = new WatchCalls(world, invariants, partitions, () -> ++lastTicket);
        this.sessions = new SessionCalls(world);
        this.recorder = new CallRecorder(partitioning);
    }

    /** How many writes were acknowledged. */
    public int applied() {
        return applied;
    }

    /** How many reads were answered. */
    public int served() {
        return served;
    }

    public int operations() {
        return operations;
    }

    /** One operation, or a burst of them, on a worker that is up; a calm one has no reason to fail. */
    public void operate(boolean calm) {
        Optional<SimulatedWorker> up = anyWorker();
        if (up.isEmpty()) {
            return;
        }
        Timeline time = world.time;
        SimulatedWorker worker = up.get();
        watches.tend(worker);
        if (time.chance(SCANS)) {
            operations++;
            scans.ask(++lastTicket, worker, calm, TIMEOUT_NANOS);
            return;
        }
        Bytes key = workload.key();
        int partition = partitioning.of(key);
        sessions.tend(worker, key, partition, ++lastTicket, TIMEOUT_NANOS);
        int calls = 1;
        if (time.chance(BURSTS)) {
            calls = time.random().nextInt(2, MOST_OF_BURST + 1);
            worker.gather();
        }
        for (int i = 0; i < calls; i++) {
            operate(worker, key, partition, calm);
        }
    }

    private void operate(SimulatedWorker worker, Bytes key, int partition, boolean calm) {
        Timeline time = world.time;
        long ticket = ++lastTicket;
        double kind = time.random().nextDouble();
        Revision last = acknowledged.getOrDefault(key, Revision.NONE);
        Optional<WriteRequest> write = kind < READS
                ? Optional.empty()
                : Optional.of(workload.write(
                        key,
                        ticket,
                        any -> acknowledged.getOrDefault(any, Revision.NONE),
                        time.now().wallMillis(),
                        content -> sessions.name(partition, content)));
        operations++;
        ask(new Asked(
                ticket,
                key,
                partition,
                write,
                reads.request(key, partition, kind),
                worker,
                worker.life(),
                time.nanos(),
                time.nanos(),
                1,
                last,
                invariants.establishedTerm(partition),
                calm));
    }

    private Optional<SimulatedWorker> anyWorker() {
        List<SimulatedWorker> up =
                world.workers().stream().filter(SimulatedWorker::isUp).toList();
        return up.isEmpty()
                ? Optional.empty()
                : Optional.of(up.get(world.time.random().nextInt(up.size())));
    }

    private void ask(Asked asked) {
        underWay.put(asked.ticket(), asked);
        SimulatedWorker worker = asked.worker();
        ClientRequest request = asked.write()
                .<ClientRequest>map(ClientRequest.Write::new)
                .orElseGet(() -> new ClientRequest.Read(asked.read()));
        worker.request(asked.ticket(), request, TIMEOUT_NANOS);
        if (asked.isRepeatable()) {
            world.time.after(TIMEOUT_NANOS + GRACE_NANOS, () -> lost(asked));
        }
    }

    /** Asks another worker if the first ended before it answered. */
    private void lost(Asked asked) {
        if (asked.worker().life() != asked.life() && underWay.remove(asked.ticket(), asked)) {
            repeatOrGiveUp(asked, new Outcome.Unknown("the worker is gone"));
        }
    }

    private void recorded(Asked asked, Outcome outcome) {
        sessions.answered(asked, outcome);
        recorder.written(asked, outcome, world.time.nanos());
    }

    private void repeatOrGiveUp(Asked asked, Outcome outcome) {
        if (repetitions.mayRepeat(asked)) {
            again(asked);
        } else {
            recorded(asked, outcome);
        }
    }

    private void again(Asked asked) {
        world.time.within(
                10_000,
                300_000,
                () -> anyWorker()
                        .ifPresentOrElse(
                                worker -> ask(asked.again(++lastTicket, worker, world.time.nanos())),
                                () -> again(asked)));
    }

    public void answered(long ticket, ClientAnswer answer) {
        switch (answer) {
            case ClientAnswer.Written(Outcome outcome) -> written(ticket, outcome);
            case ClientAnswer.Read(ReadOutcome outcome) -> read(ticket, outcome);
            case ClientAnswer.Scanned(ScanOutcome outcome) -> scans.answered(ticket, outcome);
            case ClientAnswer.Watched(WatchOutcome outcome) -> watches.answered(ticket, outcome);
        }
    }

    private void written(long ticket, Outcome outcome) {
        if (sessions.opened(ticket, outcome)) {
            return;
        }
        Asked asked = underWay.remove(ticket);
        if (asked == null) {
            return;
        }
        if (outcome instanceof Outcome.Applied done) {
            applied++;
            scans.acknowledged(asked.partition(), done.revision().index());
            reads.acknowledged(asked.partition(), done.revision());
            asked.commands().stream()
                    .filter(command -> !(command instanceof Command.Get))
                    .forEach(command -> acknowledged(command.key(), done.revision()));
        }
        answers.written(asked, outcome);
        if (repetitions.isOfKnown(asked)) {
            repetitions.check(asked, outcome);
        } else if (repetitions.isOpen(asked, outcome)) {
            repeatOrGiveUp(asked, new Outcome.Unknown(outcome.toString()));
        } else {
            recorded(asked, outcome);
            if (repetitions.repeatsKnown(asked, outcome)) {
                again(asked);
            }
        }
    }

    private void acknowledged(Bytes key, Revision revision) {
        acknowledged.merge(key, revision, (one, other) -> one.index() > other.index() ? one : other);
    }

    private void read(long ticket, ReadOutcome outcome) {
        Asked asked = underWay.remove(ticket);
        if (asked == null) {
            return;
        }
        if (!(outcome instanceof ReadOutcome.NotServed)) {
            served++;
        }
        answers.read(asked, outcome);
        reads.answered(asked, outcome);
        recorder.read(asked, outcome, world.time.nanos());
    }

    /** Checks, without faults, that every watch gets to the end of what it watches. */
    public void awaitWatches() {
        watches.awaitEnd();
    }

    /**
     * Checks at the end that nothing hangs, that nothing refused was applied, and that an order of all calls explains
     * their answers.
     */
    public void check() {
        long now = world.time.nanos();
        underWay.values().forEach(asked -> {
            boolean due = now - asked.askedNanos() > TIMEOUT_NANOS + GRACE_NANOS;
            if (due && asked.worker().life() == asked.life()) {
                throw new Violation(Promise.ANSWERED_IN_TIME, "never answered: " + asked);
            }
            if (!repetitions.isOfKnown(asked)) {
                recorder.unanswered(asked);
            }
        });
        scans.check(TIMEOUT_NANOS + GRACE_NANOS);
        answers.checkRefused();
        for (int partition = 0; partition < world.shape().partitions(); partition++) {
            invariants.committed(partition).keysDecidedAgain().forEach(recorder::exclude);
        }
        recorder.check();
    }
}
