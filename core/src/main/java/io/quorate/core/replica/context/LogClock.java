package io.quorate.core.replica.context;

import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.replica.rules.Rule;

/**
 * A replica's clock for log time, by which TTLs count down. It never goes back, and steps of the wall clock only change
 * its {@link #offset}.
 *
 * <p>The clock runs at a fixed distance from the worker's {@link SteadyClock}. A follower learns that distance from the
 * log time in every append, and keeps it when it becomes the leader. A replica that has received no append since
 * startup uses its wall clock plus the offset of its last entry, so that TTLs also run during an outage. See
 * docs/adr/0031-log-time-ignores-clock-steps.md.
 */
public final class LogClock {
    /** The clocks of two nodes are assumed to drift apart by at most one part in this many. */
    private static final long DRIFT_PARTS = 1_000;

    /** A smaller step of the wall clock cannot be told from a delay between the readings of the two clocks. */
    static final long MAX_FOLLOWED_STEP_MILLIS = 50;

    /** A lag shrinks by one part in this many of the elapsed time, which is within the rate error of a hardware clock. */
    private static final long CATCH_UP_PARTS = 10_000;

    private final WorkerContext context;

    /** Log time minus steady time, once there is no lag. */
    private long distanceMillis;

    /** How far log time was behind that distance when this replica began to lead; negative if it was ahead. */
    private long lagMillis;

    /** The term of the leader that {@link #distanceMillis} comes from; -1 while it is unknown. */
    private long sourceTerm = -1;

    private long observedNanos;
    private long lastMillis;

    public LogClock(WorkerContext context) {
        this.context = context;
    }

    /**
     * Samples the log time at which a leader sent a message. A delayed message understates the time, so the highest
     * sample of a term wins, until drift can explain the difference.
     */
    public void observe(long term, long logTimeMillis) {
        long sample = logTimeMillis - context.steadyMillis();
        long driftMillis = context.now().millisSince(observedNanos) / DRIFT_PARTS;
        if (term > sourceTerm || (term == sourceTerm && sample >= distanceMillis - driftMillis)) {
            distanceMillis = sample;
            lagMillis = 0;
            sourceTerm = term;
            observedNanos = context.nanos();
        }
    }

    /** Sets the clock for a term that this replica leads, given the term, log time and offset of its last entry. */
    public void lead(long term, long lastTerm, long lastLogTimeMillis, ClockOffset logged) {
        long wallMillis = context.now().wallMillis();
        long continued = sourceTerm >= lastTerm ? runningMillis() : logged.toLogTime(wallMillis);
        long startMillis = Math.max(
                lastLogTimeMillis, context.rules.enforces(Rule.LEADER_CONTINUES_LOG_TIME) ? continued : wallMillis);
        long roundedMillis = wallMillis + rounded(startMillis - wallMillis, logged);
        distanceMillis = roundedMillis - context.steadyMillis();
        // A jump forward would shorten existing TTLs. A pause would shorten new ones, because followers run on.
        lagMillis = roundedMillis - Math.clamp(roundedMillis, lastLogTimeMillis, startMillis);
        sourceTerm = term;
        observedNanos = context.nanos();
        lastMillis = lastLogTimeMillis;
    }

    /** Ignores small differences between nodes, so that a change of leader does not move the keys' absolute times. */
    private static long rounded(long offsetMillis, ClockOffset logged) {
        if (Math.abs(offsetMillis - logged.millis()) <= SteadyClock.TOLERANCE_MILLIS) {
            return logged.millis();
        }
        return Math.abs(offsetMillis) <= SteadyClock.TOLERANCE_MILLIS ? 0 : offsetMillis;
    }

    private long runningMillis() {
        long caughtUpMillis = Math.max(0, context.now().millisSince(observedNanos)) / CATCH_UP_PARTS;
        return context.steadyMillis()
                + distanceMillis
                - lagMillis
                + Math.clamp(lagMillis, -caughtUpMillis, caughtUpMillis);
    }

    /** The leader's current log time. */
    public long next() {
        lastMillis = Math.max(lastMillis, runningMillis());
        return lastMillis;
    }

    /** The leader's current offset. */
    public ClockOffset offset() {
        long millis = context.steadyMillis() + distanceMillis - context.now().wallMillis();
        return millis == 0 ? ClockOffset.NONE : new ClockOffset(millis);
    }
}
