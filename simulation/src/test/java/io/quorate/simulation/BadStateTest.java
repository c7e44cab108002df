package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Consistency;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.SessionState;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.wire.SessionStateCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.RedundancyCheck;
import io.quorate.simulation.client.CallRecorder;
import io.quorate.simulation.client.PendingCall;
import io.quorate.simulation.client.ReadCalls;
import io.quorate.simulation.client.ResponseChecks;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.fault.FaultPlan;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.SimulatedDisk;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Constructs invalid states and responses, and checks that each is reported as a violation of the right invariant. */
class BadStateTest {
    private static final long SECOND_NANOS = 1_000 * Now.NANOS_PER_MILLI;
    private static final Bytes KEY = Bytes.utf8("key-1");

    private final Simulation simulation = new Simulation(
            1,
            new SimulatedCluster.Topology(4, 1, 1, 3, 2),
            List.of(),
            new FaultPlan(List.of(), 0, 0, 2_000, false),
            Optional.empty());
    private final SimulatedCluster cluster = simulation.cluster;
    private final ResponseChecks responses =
            new ResponseChecks(cluster, simulation.invariants, new DurabilityCheck(cluster));

    private void runWithCalls(int calls) {
        cluster.time.runUntil(5 * SECOND_NANOS);
        for (int i = 0; i < calls; i++) {
            simulation.clients.operate(false);
            cluster.time.runUntil(cluster.time.nanos() + SECOND_NANOS / 10);
        }
    }

    private PendingCall call(Optional<Command> command, boolean faultFree) {
        SimulatedWorker worker = cluster.worker("w1");
        return new PendingCall(
                7,
                KEY,
                0,
                command.map(WriteRequest::of),
                ReadRequest.linearizable(KEY),
                worker,
                worker.processEpoch(),
                0,
                0,
                1,
                Revision.NONE,
                0,
                faultFree);
    }

    private static void assertViolates(Invariant invariant, ThrowingCallable check) {
        assertThatThrownBy(check)
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> org.assertj.core.api.Assertions.assertThat(violation.invariant())
                                .isEqualTo(invariant));
    }

    /** Returns a committed write. */
    private Entry committed() {
        return simulation.invariants.committed(0).entries.stream()
                .filter(entry -> entry.changes().stream().anyMatch(change -> change instanceof Change.Put))
                .findFirst()
                .orElseThrow();
    }

    private static Change.Put put(Entry entry) {
        return entry.changes().stream()
                .filter(Change.Put.class::isInstance)
                .map(Change.Put.class::cast)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anAcknowledgedWriteThatIsNotCommittedIsDetected() {
        runWithCalls(20);
        Command command = new Command.Put(KEY, Value.json("never written"));
        Entry other = committed();

        assertViolates(
                Invariant.ACKNOWLEDGED_IS_COMMITTED,
                () -> responses.written(
                        call(Optional.of(command), false),
                        new Outcome.Applied(new Revision(other.term(), other.index()), false, 2, 3, 2)));
    }

    @Test
    void aRejectedWriteThatIsCommittedIsDetected() {
        runWithCalls(20);
        Change.Put put = put(committed());
        SimulatedWorker worker = cluster.worker("w1");
        PendingCall call = new PendingCall(
                7,
                put.key(),
                0,
                Optional.of(
                        WriteRequest.of(new Command.Put(put.key(), put.record().value()))),
                ReadRequest.linearizable(put.key()),
                worker,
                worker.processEpoch(),
                0,
                0,
                1,
                Revision.NONE,
                0,
                false);

        responses.written(call, new Outcome.NotApplied(Problem.NO_QUORUM, "no"));

        assertViolates(Invariant.REFUSED_IS_NOT_APPLIED, responses::checkRejected);
    }

    private static PendingCall readAfter(Revision acknowledged, Bytes key, SimulatedWorker worker) {
        return call(ReadRequest.linearizable(key), acknowledged, worker);
    }

    private static PendingCall call(ReadRequest read, Revision acknowledged, SimulatedWorker worker) {
        return new PendingCall(
                7,
                read.key(),
                0,
                Optional.empty(),
                read,
                worker,
                worker.processEpoch(),
                0,
                0,
                1,
                acknowledged,
                0,
                false);
    }

    private static ReadOutcome.Served servedAt(Revision revision) {
        return new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, revision);
    }

    @Test
    void aReadBelowItsMinimumRevisionIsDetected() {
        runWithCalls(20);
        Revision wanted = put(committed()).record().revision();
        Revision before = new Revision(wanted.term(), wanted.index() - 1);
        PendingCall call = call(ReadRequest.local(KEY).atLeast(wanted), Revision.NONE, cluster.worker("w1"));
        ReadCalls reads = new ReadCalls(cluster);

        reads.onResponse(call, new ReadOutcome.Missing(servedAt(wanted)));

        assertViolates(
                Invariant.READ_SEES_ITS_MINIMUM,
                () -> reads.onResponse(call, new ReadOutcome.Missing(servedAt(before))));
        assertViolates(
                Invariant.READ_SEES_ITS_MINIMUM,
                () -> reads.onResponse(call, new ReadOutcome.NotServed(Problem.BAD_REQUEST, "no such revision")));
    }

    @Test
    void aStaleReadIsDetected() {
        runWithCalls(20);
        Change.Put put = put(committed());
        Revision revision = put.record().revision();
        Revision before = new Revision(revision.term(), revision.index() - 1);
        PendingCall call = readAfter(revision, put.key(), cluster.worker("w1"));

        assertViolates(Invariant.READ_IS_FRESH, () -> responses.read(call, new ReadOutcome.Missing(servedAt(before))));
    }

    @Test
    void aReadThatContradictsTheLogIsDetected() {
        runWithCalls(20);
        Change.Put put = put(committed());
        Revision revision = put.record().revision();
        PendingCall call = readAfter(Revision.NONE, put.key(), cluster.worker("w1"));

        assertViolates(
                Invariant.STATE_FOLLOWS_FROM_LOG,
                () -> responses.read(call, new ReadOutcome.Missing(servedAt(revision))));
    }

    @Test
    void aWronglyFailedConditionIsDetected() {
        runWithCalls(20);
        Change.Put put = put(committed());
        Command command = new Command.Put(
                put.key(),
                Value.json("x"),
                new Condition.AnyOf(List.of(put.record().revision())),
                Lifetime.FOREVER);
        SimulatedWorker worker = cluster.worker("w1");
        PendingCall call = new PendingCall(
                7,
                put.key(),
                0,
                Optional.of(WriteRequest.of(command)),
                ReadRequest.linearizable(put.key()),
                worker,
                worker.processEpoch(),
                0,
                0,
                1,
                Revision.NONE,
                0,
                false);

        assertViolates(
                Invariant.CONDITIONS_FOLLOW_THE_LOG,
                () -> responses.written(
                        call, new Outcome.ConditionFailed(put.record().revision())));
    }

    private static Entry entry(long index, Change change) {
        return new Entry(1, index, index == 1 ? 0 : 1, 1_000, 0, List.of(change));
    }

    private static Record expiring(long index) {
        return Record.of(Value.json("x"), new Revision(1, index), 1_000, 2_000);
    }

    @Test
    void aRecordRemovedBeforeItExpiresIsDetected() {
        CommittedLog log = new CommittedLog(0);
        log.applied(entry(1, new Change.Put(KEY, expiring(1))), "w1");

        assertViolates(
                Invariant.CONDITIONS_FOLLOW_THE_LOG,
                () -> log.applied(entry(2, new Change.Expire(Space.KEYS, KEY)), "w1"));
    }

    @Test
    void anIdempotencyKeyRecordedTwiceIsDetected() {
        CommittedLog log = new CommittedLog(0);
        log.applied(entry(1, new Change.RecordOutcome(KEY, expiring(1))), "w1");

        assertViolates(
                Invariant.REPEATED_IS_DONE_ONCE,
                () -> log.applied(entry(2, new Change.RecordOutcome(KEY, expiring(2))), "w1"));
    }

    private static Record session(long index, SessionState state) {
        return Record.of(
                Value.raw(SessionStateCodecV1.encode(state), ""), new Revision(1, index), 1_000, 1_000 + index);
    }

    @Test
    void aSequenceNumberExecutedTwiceIsDetected() {
        CommittedLog log = new CommittedLog(0);
        Bytes id = SystemKeys.ofSession(new Revision(1, 1));
        IdempotencyRecord outcome = new IdempotencyRecord(
                0, IdempotencyRecord.Status.APPLIED, new Revision(1, 2), 0, false, Optional.empty());
        SessionState committed = SessionState.NEW.with(1, outcome);
        log.applied(entry(1, new Change.RecordOutcome(id, session(1, SessionState.NEW))), "w1");
        log.applied(entry(2, new Change.PutSystem(id, session(2, committed))), "w1");
        log.applied(entry(3, new Change.PutSystem(id, session(3, committed.from(2)))), "w1");

        assertViolates(
                Invariant.REPEATED_IS_DONE_ONCE,
                () -> log.applied(entry(4, new Change.PutSystem(id, session(4, committed))), "w1"));
    }

    @Test
    void aWriteInAnExpiredSessionIsDetected() {
        CommittedLog log = new CommittedLog(0);
        Bytes id = SystemKeys.ofSession(new Revision(1, 1));
        log.applied(entry(1, new Change.RecordOutcome(id, session(0, SessionState.NEW))), "w1");

        assertViolates(
                Invariant.REPEATED_IS_DONE_ONCE,
                () -> log.applied(entry(2, new Change.PutSystem(id, session(2, SessionState.NEW))), "w1"));
    }

    @Test
    void aNonLinearizableHistoryIsDetected() {
        CallRecorder recorder = new CallRecorder(new Partitioning(1));
        PendingCall write = call(Optional.of(new Command.Put(KEY, Value.json("one"))), false);
        recorder.written(write, new Outcome.Applied(new Revision(1, 2), false, 2, 3, 2), 10);
        SimulatedWorker worker = cluster.worker("w1");
        PendingCall read = new PendingCall(
                8,
                KEY,
                0,
                Optional.empty(),
                ReadRequest.linearizable(KEY),
                worker,
                worker.processEpoch(),
                20,
                20,
                1,
                Revision.NONE,
                0,
                false);
        var served = new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, new Revision(1, 2));
        recorder.read(read, new ReadOutcome.Missing(served), 30);

        assertViolates(Invariant.LINEARIZABLE, recorder::check);
    }

    @Test
    void aCallWithoutAResponseIsDetected() {
        cluster.time.runUntil(5 * SECOND_NANOS);
        cluster.workers.forEach(worker -> worker.pause(60 * SECOND_NANOS));
        simulation.clients.operate(false);
        cluster.time.runUntil(15 * SECOND_NANOS);

        assertViolates(Invariant.ANSWERED_IN_TIME, () -> simulation.clients.check());
    }

    @Test
    void aRejectionWithoutFaultsIsDetected() {
        PendingCall faultFree = call(Optional.of(new Command.Delete(KEY)), true);

        assertViolates(
                Invariant.CALM_SUCCEEDS,
                () -> responses.written(faultFree, new Outcome.NotApplied(Problem.OVERLOADED, "too much")));
    }

    @Test
    void replicasThatNeverConvergeAreDetected() {
        runWithCalls(20);
        SimulatedWorker follower = cluster.workers.stream()
                .filter(worker -> ReplicaInspector.all(worker.core().orElseThrow()).stream()
                        .anyMatch(replica -> !replica.leads()))
                .findFirst()
                .orElseThrow();
        cluster.workers.forEach(other -> {
            cluster.network.cut(follower.id, other.id);
            cluster.network.cut(other.id, follower.id);
        });
        runWithCalls(40);

        assertViolates(Invariant.REPLICAS_BECOME_EQUAL, simulation::awaitEqualReplicas);
    }

    @Test
    void aGapInTheLogIsDetected() {
        assertViolates(
                Invariant.CORE_CHECK,
                () -> new SimulatedDisk().append(5, new io.quorate.core.log.LogRecord.TermRaised(0, 1)));
    }

    @Test
    void twoLoopsOfOneProcessAreMembers() {
        List<Member> loops = List.of(new Member("w1", new UUID(1, 1)), new Member("w1~2", new UUID(1, 2)));

        assertViolates(
                Invariant.ONE_REPLICA_PER_PROCESS, () -> RedundancyCheck.checkProcesses(new Configuration(loops, 2)));
    }
}
