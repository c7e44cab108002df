package io.quorate.simulation.check;

import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.Inspection;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.KeyPlace;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What must hold of every replica after every turn of its worker; the first breach ends the run. */
public final class ReplicaChecks {
    private static final int REMEMBERED_LOOKED_AT_EVERY = 8;

    private record Led(int partition, long term) {}

    /** What was seen of a replica last. */
    private static final class Seen {
        Member member;
        long life;
        long term;
        long durableTerm;
        LogPosition applied = LogPosition.START;
        boolean leads;
        boolean established;
        long appliedWhenItBegan;

        Seen(Member member) {
            this.member = member;
        }
    }

    private final List<CommittedLog> committed = new ArrayList<>();
    private final List<WrittenEntries> written = new ArrayList<>();
    private final List<Long> establishedTerms = new ArrayList<>();
    private final Map<Led, String> leaders = new HashMap<>();
    private final Map<String, Map<Integer, Seen>> seen = new HashMap<>();

    private final List<TimeChecks> times = new ArrayList<>();
    private final SimulatedCluster world;

    /** The worker whose turn ended last: the entries that are being written are its effects. */
    private @Nullable SimulatedWorker turning;

    public ReplicaChecks(SimulatedCluster world, int partitions) {
        this.world = world;
        for (int partition = 0; partition < partitions; partition++) {
            committed.add(new CommittedLog(partition));
            written.add(new WrittenEntries());
            establishedTerms.add(0L);
            times.add(new TimeChecks(partition, world.time));
        }
    }

    public CommittedLog committed(int partition) {
        return committed.get(partition);
    }

    /** Whether a client that read at an index was shown the stored record, with its times converted. */
    public boolean shows(int partition, long index, Optional<Record> stored, Optional<Record> shown) {
        return (stored.isEmpty() || shown.isEmpty())
                ? stored.equals(shown)
                : times.get(partition).shows(committed(partition).at(index), stored.get(), shown.get());
    }

    /** A worker writes an entry to its log. */
    public void written(int partition, Entry entry) {
        if (turning != null) {
            times.get(partition).written(turning, entry);
        }
        if (entry.index() > committed(partition).last()) {
            written.get(partition).written(entry);
        }
    }

    /** The greatest term whose leader has served. */
    public long establishedTerm(int partition) {
        return establishedTerms.get(partition);
    }

    public void check(SimulatedWorker worker, WorkerCore core) {
        turning = worker;
        times.forEach(each -> each.running(worker));
        Map<Integer, Seen> ofWorker = seen.computeIfAbsent(worker.id, _ -> new HashMap<>());
        for (Inspection replica : core.inspect()) {
            Seen before = ofWorker.computeIfAbsent(replica.partition(), _ -> new Seen(worker.member()));
            if (before.life != worker.life()) {
                before.life = worker.life();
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
                before.appliedWhenItBegan = replica.applied().index();
                oneLeaderPerTerm(worker, replica);
            }
            if (!before.established && replica.established()) {
                before.established = true;
                establishedTerms.set(
                        replica.partition(), Math.max(replica.term(), establishedTerm(replica.partition())));
                nobodyElseReads(worker, replica);
            }
            termOnlyGrows(worker, replica, before);
            if (!replica.applied().equals(before.applied) && !replica.isInstalling()) {
                commitsByItsOwnTerm(worker, replica, before);
                entriesAgree(worker, replica, before);
                before.applied = replica.applied();
                if (replica.applied().index() > 0) {
                    stateFollows(worker, replica);
                }
            }
        }
    }

    private void oneLeaderPerTerm(SimulatedWorker worker, Inspection replica) {
        if (replica.leads()) {
            String name = worker.id + "#" + worker.life();
            String before = leaders.putIfAbsent(new Led(replica.partition(), replica.term()), name);
            if (before != null && !before.equals(name)) {
                throw new Violation(
                        Promise.ONE_LEADER_PER_TERM,
                        "partition %d: %s and %s lead term %d"
                                .formatted(replica.partition(), before, name, replica.term()));
            }
        }
    }

    /** Whoever led before has no lease any more, so that it cannot answer a read without asking. */
    private void nobodyElseReads(SimulatedWorker worker, Inspection established) {
        for (SimulatedWorker other : world.workers()) {
            other.core()
                    .filter(core -> other != worker)
                    .ifPresent(core -> core.inspect().stream()
                            .filter(replica -> replica.partition() == established.partition())
                            .filter(replica -> replica.term() < established.term())
                            .filter(replica -> replica.wouldReadAt(other.now().monotonicNanos()))
                            .findFirst()
                            .ifPresent(replica -> {
                                throw new Violation(
                                        Promise.READ_UNDER_LEASE,
                                        "partition %d: %s serves in term %d while %s has a lease in term %d"
                                                .formatted(
                                                        replica.partition(),
                                                        worker.id,
                                                        established.term(),
                                                        other.id,
                                                        replica.term()));
                            }));
        }
    }

    private static void termOnlyGrows(SimulatedWorker worker, Inspection replica, Seen before) {
        if (replica.term() < before.term) {
            throw new Violation(
                    Promise.TERMS_ONLY_GROW,
                    "%s: the term of partition %d went from %d to %d"
                            .formatted(worker.id, replica.partition(), before.term, replica.term()));
        }
        before.term = replica.term();
        if (replica.termIsDurable()) {
            before.durableTerm = replica.term();
        }
    }

    /** A leader counts acknowledgements for entries of its own term alone; with such a one what precedes it is committed. */
    private static void commitsByItsOwnTerm(SimulatedWorker worker, Inspection replica, Seen before) {
        LogPosition applied = replica.applied();
        if (replica.leads() && applied.index() > before.appliedWhenItBegan && applied.term() < replica.term()) {
            throw new Violation(
                    Promise.COMMITTED_BY_OWN_TERM,
                    "%s leads partition %d in term %d and has committed up to %s"
                            .formatted(worker.id, replica.partition(), replica.term(), applied));
        }
    }

    private void entriesAgree(SimulatedWorker worker, Inspection replica, Seen before) {
        CommittedLog log = committed(replica.partition());
        List<Entry> kept = replica.appliedAfter(before.applied.index());
        LogPosition precedes = kept.isEmpty() ? replica.applied() : previousOf(kept.getFirst());
        written.get(replica.partition()).leadingTo(precedes).forEach(entry -> applied(worker, log, entry));
        kept.forEach(entry -> applied(worker, log, entry));
        written.get(replica.partition()).forget(log.last());
        LogPosition applied = replica.applied();
        boolean agrees = applied.index() == 0
                || log.at(applied.index())
                        .filter(entry -> entry.position().equals(applied))
                        .isPresent();
        if (!agrees) {
            throw new Violation(
                    Promise.COMMITTED_IS_FINAL,
                    "%s: partition %d is applied up to %s, but %s is committed there"
                            .formatted(worker.id, replica.partition(), applied, log.at(applied.index())));
        }
    }

    private static LogPosition previousOf(Entry entry) {
        return new LogPosition(entry.previousTerm(), entry.index() - 1);
    }

    private void applied(SimulatedWorker worker, CommittedLog log, Entry entry) {
        boolean first = entry.index() > log.last();
        log.applied(entry, worker.id);
        if (first && entry.changes().stream().anyMatch(change -> change instanceof Change.Expire)) {
            world.coverage().happened(Coverage.Happening.KEY_EXPIRED);
        }
    }

    private void stateFollows(SimulatedWorker worker, Inspection replica) {
        CommittedLog log = committed(replica.partition());
        log.keys().forEach(place -> stateFollows(worker, replica, place));
        if (replica.applied().index() == log.last()
                && replica.remembered() != log.remembered().size()) {
            throw new Violation(
                    Promise.STATE_FOLLOWS_FROM_LOG,
                    "%s: partition %d counts %d idempotency keys at %s, but the log leaves %d"
                            .formatted(
                                    worker.id,
                                    replica.partition(),
                                    replica.remembered(),
                                    replica.applied(),
                                    log.remembered().size()));
        }
        if (replica.applied().index() % REMEMBERED_LOOKED_AT_EVERY == 0) {
            log.remembered().forEach(place -> stateFollows(worker, replica, place));
        }
    }

    private void stateFollows(SimulatedWorker worker, Inspection replica, KeyPlace place) {
        long applied = replica.applied().index();
        Optional<Record> stored = worker.disk().read(replica.partition(), place.space(), place.key());
        Optional<Record> held = replica.record(place.space(), place.key(), stored);
        Optional<Record> due = committed(replica.partition()).state(place, applied);
        if (!held.equals(due)) {
            throw new Violation(
                    Promise.STATE_FOLLOWS_FROM_LOG,
                    "%s: %s of partition %d is %s at %d, but the committed log makes it %s"
                            .formatted(worker.id, place, replica.partition(), held, applied, due));
        }
    }
}
