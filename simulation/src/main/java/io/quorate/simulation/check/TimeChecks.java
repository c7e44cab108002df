package io.quorate.simulation.check;

import io.quorate.api.Record;
import io.quorate.core.cluster.Level;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Promise;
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
 * Checks that the TTLs of one partition run in true time, whatever the wall clocks do.
 *
 * <p>Keys expire by log time, so it is enough that log time keeps its distance from true time, within a term and from
 * one term to the next. The exception is a leader that has seen no entry since it started. It can only measure the
 * outage by its wall clock, and must do so.
 */
public final class TimeChecks {
    /** Covers delayed messages, and the steps of less than a second that log time follows. */
    private static final long SLACK_MILLIS = 10_000;

    /** The most by which an entry's time, converted by its offset, may differ from its leader's wall clock. */
    private static final long OFFSET_SLACK_MILLIS = 2_000;

    /** An entry at the moment at which its leader made it. */
    private record Made(long nanos, long logTimeMillis, long offsetMillis, boolean hasOffsets) {
        long distanceMillis() {
            return logTimeMillis - nanos / Now.NANOS_PER_MILLI;
        }
    }

    private record Start(String worker, long life) {}

    private record Follower(Start start, long term) {}

    private final int partition;
    private final Timeline time;
    private final Map<LogPosition, Made> entries = new HashMap<>();
    private final TreeMap<Long, Made> barriers = new TreeMap<>();
    private final Map<Start, Long> startedNanos = new HashMap<>();

    /** The processes that have written an entry of a term that was made while they were running. */
    private final Set<Follower> received = new HashSet<>();

    TimeChecks(int partition, Timeline time) {
        this.partition = partition;
        this.time = time;
    }

    /** Notes that a worker's process is running. */
    void running(SimulatedWorker worker) {
        startedNanos.putIfAbsent(new Start(worker.id, worker.life()), time.nanos());
    }

    /** Notes that a worker writes an entry. The first to write an entry is its leader. */
    void written(SimulatedWorker worker, Entry entry) {
        Start start = new Start(worker.id, worker.life());
        Made made = entries.get(entry.position());
        if (made == null) {
            boolean hasOffsets = worker.core().orElseThrow().level() >= Level.V0_3;
            made = new Made(
                    time.nanos(), entry.logTimeMillis(), entry.clockOffset().millis(), hasOffsets);
            entries.put(entry.position(), made);
            check(worker, entry, made);
        }
        if (made.hasOffsets() && made.nanos() >= startedNanos.getOrDefault(start, Long.MAX_VALUE)) {
            received.add(new Follower(start, entry.term()));
        }
    }

    private void check(SimulatedWorker leader, Entry entry, Made made) {
        long errorMillis =
                made.logTimeMillis() - made.offsetMillis() - leader.now().wallMillis();
        if (made.hasOffsets() && Math.abs(errorMillis) > OFFSET_SLACK_MILLIS) {
            throw violation(leader, entry, "an offset that misses its wall clock by " + errorMillis + " ms");
        }
        Made barrier = barriers.putIfAbsent(entry.term(), made);
        Made previous = entries.get(new LogPosition(entry.previousTerm(), entry.index() - 1));
        if (barrier != null && Math.abs(made.distanceMillis() - barrier.distanceMillis()) > SLACK_MILLIS) {
            throw violation(leader, entry, gained(made, barrier));
        }
        if (barrier == null
                && previous != null
                && !continues(entry, made)
                && !restarts(leader, entry, made, previous)) {
            throw violation(leader, entry, gained(made, previous));
        }
    }

    /** Whether a barrier continues the log time of the entry before it, or of a term that left no entry in its log. */
    private boolean continues(Entry barrier, Made made) {
        LongSummaryStatistics before = barriers.subMap(barrier.previousTerm(), barrier.term()).values().stream()
                .mapToLong(Made::distanceMillis)
                .summaryStatistics();
        return before.getMin() - SLACK_MILLIS <= made.distanceMillis()
                && made.distanceMillis() <= before.getMax() + SLACK_MILLIS;
    }

    /** Whether the leader had only its wall clock and the logged offset to go by, and went by them. */
    private boolean restarts(SimulatedWorker leader, Entry barrier, Made made, Made previous) {
        long expected = Math.max(previous.logTimeMillis(), leader.now().wallMillis() + previous.offsetMillis());
        return !received.contains(new Follower(new Start(leader.id, leader.life()), barrier.previousTerm()))
                && Math.abs(made.logTimeMillis() - expected) <= OFFSET_SLACK_MILLIS;
    }

    private static String gained(Made made, Made before) {
        return "a log time that has gained " + (made.distanceMillis() - before.distanceMillis()) + " ms on true time";
    }

    private Violation violation(SimulatedWorker leader, Entry entry, String what) {
        return new Violation(
                Promise.TTL_RUNS_IN_TRUE_TIME,
                "partition %d: %s gave %s %s".formatted(partition, leader.id, entry.position(), what));
    }

    /**
     * Whether a client was shown the stored record with the wall-clock times that follow from the applied entry. If a
     * clock was stepped after that entry was made, the leader may have used an offset that is not logged yet. A leader
     * of a later term uses its own offset, even before its barrier is applied.
     */
    public boolean shows(Optional<Entry> applied, Record stored, Record shown) {
        boolean isCurrent = applied.map(entry -> entries.get(entry.position()))
                .filter(made -> made.hasOffsets() && made.nanos() > time.lastClockStepNanos())
                .isPresent();
        return withoutOffset(stored).equals(withoutOffset(shown))
                && (!isCurrent
                        || stored.expiresMillis() == Record.NEVER
                        || isOffsetSince(applied.orElseThrow(), stored.expiresMillis() - shown.expiresMillis()));
    }

    private boolean isOffsetSince(Entry applied, long offsetMillis) {
        return offsetMillis == applied.clockOffset().millis()
                || barriers.tailMap(applied.term(), false).values().stream()
                        .anyMatch(barrier -> barrier.offsetMillis() == offsetMillis);
    }

    /** What remains of a record whatever the clock offset is: its times are replaced by its TTL. */
    public static Record withoutOffset(Record record) {
        long ttl = record.expiresMillis() == Record.NEVER
                ? Record.NEVER
                : record.expiresMillis() - record.modifiedMillis();
        return new Record(record.value(), record.revision(), 0, ttl, record.origin());
    }
}
