package io.quorate.simulation.check;

import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that the TTLs of one partition run in real time, regardless of the wall clocks.
 *
 * <p>Keys expire by log time, so it suffices that log time stays at a constant distance from real time, within a term
 * and across terms. The exception is a leader that has received no entry since it started. It can measure the outage
 * only by its wall clock, and must do so.
 */
public final class TimeChecks {
    /** Allows for delayed messages, and for the small clock steps that log time follows. */
    private static final long SLACK_MILLIS = 10_000;

    /** Maximum difference between an entry's time, converted by its offset, and its leader's wall clock. */
    private static final long OFFSET_SLACK_MILLIS = 2_000;

    /** The times at which a leader created an entry. */
    private record Created(long nanos, long logTimeMillis, long offsetMillis) {
        long distanceMillis() {
            return logTimeMillis - nanos / Now.NANOS_PER_MILLI;
        }
    }

    private record WorkerProcess(String worker, long processEpoch) {}

    private record Follower(WorkerProcess start, long term) {}

    private final int partition;
    private final Timeline time;
    private final Map<LogPosition, Created> entries = new HashMap<>();
    private final TreeMap<Long, Created> barriers = new TreeMap<>();
    private final Map<WorkerProcess, Long> startedNanos = new HashMap<>();

    /** For each process, the terms from which it has written an entry that was created after it started. */
    private final Set<Follower> received = new HashSet<>();

    TimeChecks(int partition, Timeline time) {
        this.partition = partition;
        this.time = time;
    }

    void running(SimulatedWorker worker) {
        startedNanos.putIfAbsent(new WorkerProcess(worker.id, worker.processEpoch()), time.nanos());
    }

    /** Records that a worker writes an entry. The first worker to write an entry is its leader. */
    void written(SimulatedWorker worker, Entry entry) {
        WorkerProcess process = new WorkerProcess(worker.id, worker.processEpoch());
        Created created = entries.get(entry.position());
        if (created == null) {
            created = new Created(
                    time.nanos(), entry.logTimeMillis(), entry.clockOffset().millis());
            entries.put(entry.position(), created);
            check(worker, entry, created);
        }
        if (created.nanos() >= startedNanos.getOrDefault(process, Long.MAX_VALUE)) {
            received.add(new Follower(process, entry.term()));
        }
    }

    private void check(SimulatedWorker leader, Entry entry, Created created) {
        long errorMillis =
                created.logTimeMillis() - created.offsetMillis() - leader.now().wallMillis();
        if (Math.abs(errorMillis) > OFFSET_SLACK_MILLIS) {
            throw violation(leader, entry, "an offset that differs from its wall clock by " + errorMillis + " ms");
        }
        Created barrier = barriers.putIfAbsent(entry.term(), created);
        Created previous = entries.get(new LogPosition(entry.previousTerm(), entry.index() - 1));
        if (barrier != null && Math.abs(created.distanceMillis() - barrier.distanceMillis()) > SLACK_MILLIS) {
            throw violation(leader, entry, describeDrift(created, barrier));
        }
        if (barrier == null
                && previous != null
                && !continuesLogTime(entry, created)
                && !restartsFromWallClock(leader, entry, created, previous)) {
            throw violation(leader, entry, describeDrift(created, previous));
        }
    }

    /** Whether a barrier continues the log time of the previous entry, or of a term that left no entry in this log. */
    private boolean continuesLogTime(Entry barrier, Created created) {
        LongSummaryStatistics before = barriers.subMap(barrier.previousTerm(), barrier.term()).values().stream()
                .mapToLong(Created::distanceMillis)
                .summaryStatistics();
        return before.getMin() - SLACK_MILLIS <= created.distanceMillis()
                && created.distanceMillis() <= before.getMax() + SLACK_MILLIS;
    }

    /** Whether the leader could rely only on its wall clock and the logged offset, and used them. */
    private boolean restartsFromWallClock(SimulatedWorker leader, Entry barrier, Created created, Created previous) {
        long expected = Math.max(previous.logTimeMillis(), leader.now().wallMillis() + previous.offsetMillis());
        return !received.contains(
                        new Follower(new WorkerProcess(leader.id, leader.processEpoch()), barrier.previousTerm()))
                && Math.abs(created.logTimeMillis() - expected) <= OFFSET_SLACK_MILLIS;
    }

    private static String describeDrift(Created created, Created before) {
        return "a log time that has gained " + (created.distanceMillis() - before.distanceMillis())
                + " ms on true time";
    }

    private Violation violation(SimulatedWorker leader, Entry entry, String what) {
        return new Violation(
                Invariant.TTL_RUNS_IN_TRUE_TIME,
                "partition %d: %s gave %s %s".formatted(partition, leader.id, entry.position(), what));
    }

    /**
     * Whether a client received the stored record with the wall-clock times that follow from the applied entry. If a
     * clock was stepped after that entry was created, the leader may have used an offset that is not logged yet. A
     * leader of a later term uses its own offset, even before its barrier is applied.
     */
    public boolean matchesStored(Optional<Entry> applied, Record stored, Record returned) {
        boolean isCurrent = applied.map(entry -> entries.get(entry.position()))
                .filter(created -> created.nanos() > time.lastClockStepNanos())
                .isPresent();
        return withoutOffset(stored).equals(withoutOffset(returned))
                && (!isCurrent
                        || stored.expiresMillis() == Record.NEVER
                        || isOffsetSince(applied.orElseThrow(), stored.expiresMillis() - returned.expiresMillis()));
    }

    private boolean isOffsetSince(Entry applied, long offsetMillis) {
        return offsetMillis == applied.clockOffset().millis()
                || barriers.tailMap(applied.term(), false).values().stream()
                        .anyMatch(barrier -> barrier.offsetMillis() == offsetMillis);
    }

    /** Replaces the times of a record by its TTL, which is independent of the clock offset. */
    public static Record withoutOffset(Record record) {
        long ttl = record.expiresMillis() == Record.NEVER
                ? Record.NEVER
                : record.expiresMillis() - record.modifiedMillis();
        return record.withTimes(0, ttl);
    }
}
