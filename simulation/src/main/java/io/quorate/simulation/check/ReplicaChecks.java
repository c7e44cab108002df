package io.quorate.simulation.check;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Checks the safety invariants of every replica after each event loop iteration of its worker. */
public final class ReplicaChecks {
    private static final int IDEMPOTENCY_CHECK_INTERVAL = 8;

    private record PartitionTerm(int partition, long term) {}

    /** The state of a replica at the previous check. */
    private static final class Observed {
        Member member;
        long processEpoch;
        long term;
        long durableTerm;
        LogPosition applied = LogPosition.START;
        boolean leads;
        boolean established;
        long appliedAtTermStart;

        Observed(Member member) {
            this.member = member;
        }
    }

    private final List<CommittedLog> committed = new ArrayList<>();
    private final List<WrittenEntries> written = new ArrayList<>();
    private final List<PageCheck> pages = new ArrayList<>();
    private final List<Long> establishedTerms = new ArrayList<>();
    private final Map<PartitionTerm, String> leaders = new HashMap<>();
    private final Map<String, Map<Integer, Observed>> seen = new HashMap<>();

    private final List<TimeChecks> times = new ArrayList<>();
    private final SimulatedCluster cluster;
    private final List<ObjIntConsumer<Entry>> listeners = new ArrayList<>();

    /** The worker whose iteration ended last. The entries now being written are its effects. */
    private @Nullable SimulatedWorker currentWorker;

    public ReplicaChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
        for (int partition = 0; partition < cluster.topology.partitions(); partition++) {
            committed.add(new CommittedLog(partition));
            pages.add(new PageCheck(committed.getLast()));
            written.add(new WrittenEntries());
            establishedTerms.add(0L);
            times.add(new TimeChecks(partition, cluster.time));
        }
    }

    /** Adds a listener for entries, which gets each when the first replica has applied it. */
    public void onCommitted(ObjIntConsumer<Entry> listener) {
        listeners.add(listener);
    }

    public CommittedLog committed(int partition) {
        return committed.get(partition);
    }

    /** Begins a restore of the partition to a committed entry. */
    public RestoredState restore(int partition, long index) {
        return new RestoredState(committed(partition), pages.get(partition), index);
    }

    /** Whether a read at the index returned the stored record, with its times converted to wall-clock time. */
    public boolean matchesStored(int partition, long index, Optional<Record> stored, Optional<Record> returned) {
        return (stored.isEmpty() || returned.isEmpty())
                ? stored.equals(returned)
                : times.get(partition).matchesStored(committed(partition).at(index), stored.get(), returned.get());
    }

    public void written(int partition, Entry entry) {
        if (currentWorker != null) {
            times.get(partition).written(currentWorker, entry);
        }
        if (entry.index() > committed(partition).last()) {
            written.get(partition).written(entry);
        }
    }

    /** Call it once the cluster has been idle for a while. */
    public void checkNoGarbage() {
        pages.forEach(PageCheck::checkNoGarbage);
    }

    /** Returns the highest term whose leader has committed its barrier. */
    public long establishedTerm(int partition) {
        return establishedTerms.get(partition);
    }

    public void check(SimulatedWorker worker, WorkerCore core) {
        currentWorker = worker;
        times.forEach(each -> each.running(worker));
        Map<Integer, Observed> ofWorker = seen.computeIfAbsent(worker.id, _ -> new HashMap<>());
        for (ReplicaInspector replica : ReplicaInspector.all(core)) {
            Observed before = ofWorker.computeIfAbsent(replica.partition(), _ -> new Observed(worker.member()));
            if (before.processEpoch != worker.processEpoch()) {
                before.processEpoch = worker.processEpoch();
                before.applied = LogPosition.START;
                before.leads = false;
                before.established = false;
                before.durableTerm = worker.runsOn(before.member) ? before.durableTerm : 0;
                before.member = worker.member();
                before.term = before.durableTerm;
            }
            if (replica.leads() != before.leads || replica.term() != before.term) {
                before.leads = replica.leads();
                before.established = false;
                before.appliedAtTermStart = replica.applied().index();
                checkOneLeaderPerTerm(worker, replica);
            }
            if (!before.established && replica.established()) {
                before.established = true;
                establishedTerms.set(
                        replica.partition(), Math.max(replica.term(), establishedTerm(replica.partition())));
                checkNoOlderLease(worker, replica);
            }
            checkTermIsMonotonic(worker, replica, before);
            if (!replica.applied().equals(before.applied) && !replica.isInstalling()) {
                checkCommitInOwnTerm(worker, replica, before);
                checkAppliedEntries(worker, replica, before);
                before.applied = replica.applied();
                if (replica.applied().index() > 0) {
                    checkState(worker, replica);
                }
            }
        }
    }

    private void checkOneLeaderPerTerm(SimulatedWorker worker, ReplicaInspector replica) {
        if (replica.leads()) {
            String name = worker.id + "#" + worker.processEpoch();
            String before = leaders.putIfAbsent(new PartitionTerm(replica.partition(), replica.term()), name);
            if (before != null && !before.equals(name)) {
                throw new Violation(
                        Invariant.ONE_LEADER_PER_TERM,
                        "partition %d: both %s and %s lead term %d"
                                .formatted(replica.partition(), before, name, replica.term()));
            }
        }
    }

    /** Checks that no earlier leader still holds a lease, with which it could serve stale reads. */
    private void checkNoOlderLease(SimulatedWorker worker, ReplicaInspector established) {
        int partition = established.partition();
        for (SimulatedWorker other : cluster.workers) {
            other.inspect(partition)
                    .filter(replica -> replica.term() < established.term())
                    .filter(replica -> replica.wouldReadAt(other.now().monotonicNanos()))
                    .ifPresent(replica -> {
                        throw new Violation(
                                Invariant.READ_UNDER_LEASE,
                                "partition %d: %s serves in term %d while %s has a lease in term %d"
                                        .formatted(partition, worker.id, established.term(), other.id, replica.term()));
                    });
        }
    }

    private static void checkTermIsMonotonic(SimulatedWorker worker, ReplicaInspector replica, Observed before) {
        if (replica.term() < before.term) {
            throw new Violation(
                    Invariant.TERMS_ONLY_GROW,
                    "%s: the term of partition %d went from %d to %d"
                            .formatted(worker.id, replica.partition(), before.term, replica.term()));
        }
        before.term = replica.term();
        if (replica.termIsDurable()) {
            before.durableTerm = replica.term();
        }
    }

    /** A leader counts acknowledgements only for entries of its own term. Earlier entries are committed with them. */
    private static void checkCommitInOwnTerm(SimulatedWorker worker, ReplicaInspector replica, Observed before) {
        LogPosition applied = replica.applied();
        if (replica.leads() && applied.index() > before.appliedAtTermStart && applied.term() < replica.term()) {
            throw new Violation(
                    Invariant.COMMITTED_BY_OWN_TERM,
                    "%s leads partition %d in term %d and has committed up to %s"
                            .formatted(worker.id, replica.partition(), replica.term(), applied));
        }
    }

    private void checkAppliedEntries(SimulatedWorker worker, ReplicaInspector replica, Observed before) {
        CommittedLog log = committed(replica.partition());
        List<Entry> retained = replica.appliedAfter(before.applied.index());
        LogPosition precedes = retained.isEmpty() ? replica.applied() : previousOf(retained.getFirst());
        written.get(replica.partition())
                .leadingTo(precedes)
                .forEach(entry -> applied(worker, replica.partition(), entry));
        retained.forEach(entry -> applied(worker, replica.partition(), entry));
        written.get(replica.partition()).discardUpTo(log.last());
        LogPosition applied = replica.applied();
        if (applied.index() != 0 && !log.contains(applied.revision())) {
            throw new Violation(
                    Invariant.COMMITTED_IS_FINAL,
                    "%s: partition %d is applied up to %s, but %s is committed there"
                            .formatted(worker.id, replica.partition(), applied, log.at(applied.index())));
        }
    }

    private static LogPosition previousOf(Entry entry) {
        return new LogPosition(entry.previousTerm(), entry.index() - 1);
    }

    private void applied(SimulatedWorker worker, int partition, Entry entry) {
        CommittedLog log = committed(partition);
        boolean first = entry.index() > log.last();
        log.applied(entry, worker.id);
        if (first && entry.changes().stream().anyMatch(change -> change instanceof Change.Expire)) {
            cluster.coverage.record(Coverage.RareEvent.KEY_EXPIRED);
        }
        if (first) {
            pages.get(partition).committed(entry);
            if (entry.changes().stream()
                    .anyMatch(change -> change instanceof Change.DeletePage(Bytes key) && PageKeys.isGarbage(key))) {
                cluster.coverage.record(Coverage.RareEvent.GARBAGE_RECLAIMED);
            }
            listeners.forEach(listener -> listener.accept(entry, partition));
            if (entry.changes().stream()
                    .anyMatch(change ->
                            change instanceof Change.DeletePage(Bytes key) && PageKeys.isId(Space.PAGES, key))) {
                cluster.coverage.record(Coverage.RareEvent.PAGES_DROPPED);
            }
        }
    }

    private void checkState(SimulatedWorker worker, ReplicaInspector replica) {
        CommittedLog log = committed(replica.partition());
        log.keys.forEach(stateKey -> checkState(worker, replica, stateKey));
        pages.get(replica.partition()).checkStore(worker);
        if (replica.applied().index() == log.last() && replica.idempotencyRecords() != log.idempotencyRecords.size()) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s: partition %d counts %d idempotency keys at %s, but the log leaves %d"
                            .formatted(
                                    worker.id,
                                    replica.partition(),
                                    replica.idempotencyRecords(),
                                    replica.applied(),
                                    log.idempotencyRecords.size()));
        }
        if (replica.applied().index() % IDEMPOTENCY_CHECK_INTERVAL == 0) {
            log.idempotencyRecords.forEach(stateKey -> checkState(worker, replica, stateKey));
            log.redisRecords.forEach(stateKey -> checkState(worker, replica, stateKey));
        }
    }

    private void checkState(SimulatedWorker worker, ReplicaInspector replica, StateKey stateKey) {
        long applied = replica.applied().index();

        Optional<Record> actual = replica.read(
                stateKey.space(),
                stateKey.key(),
                () -> worker.disk().read(replica.partition(), stateKey.space(), stateKey.key()));
        Optional<Record> expected = committed(replica.partition()).state(stateKey, applied);
        if (!actual.equals(expected)) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s: %s of partition %d is %s at %d, but should be %s according to the committed log"
                            .formatted(worker.id, stateKey, replica.partition(), actual, applied, expected));
        }
    }
}
