package io.quorate.core.worker;

import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.Now;

/**
 * Says when a worker's next heartbeat is due: after one interval while it works, after several while it has no news.
 *
 * <p>A heartbeat announces the pause that follows it, so that the silence is not taken for a loss. The pause ends on a
 * {@link AlignedTicks}, or with news. Not thread-safe.
 */
public final class HeartbeatSchedule {
    /** How many intervals a worker without news lets pass between two heartbeats. */
    public static final int QUIET_INTERVALS = 10;

    private final long intervalMillis;
    private long sentNanos;
    private long quietMillis;
    private long requests;

    /** @param intervalMillis the setting HEARTBEAT_INTERVAL */
    public HeartbeatSchedule(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /** The milliseconds until the next heartbeat is due; less than 1 if it is overdue. */
    public long dueInMillis(WorkerCore core, Now now) {
        long pauseMillis = quietMillis == 0 || hasUpdates(core)
                ? intervalMillis
                : AlignedTicks.untilNextMillis(sentNanos, intervalMillis + quietMillis);
        return pauseMillis - (now.monotonicNanos() - sentNanos) / Now.NANOS_PER_MILLI;
    }

    /** Ends an announced pause if there is news; returns true once for each pause that it ends. */
    public boolean endPause(WorkerCore core) {
        if (quietMillis == 0 || !hasUpdates(core)) {
            return false;
        }
        quietMillis = 0;
        return true;
    }

    private boolean hasUpdates(WorkerCore core) {
        return core.hasReports() || core.requestCount() != requests;
    }

    /**
     * Notes that a heartbeat is being sent.
     *
     * @param idle whether nothing is wrong with the worker and nothing is expected of it
     * @return the pause that the heartbeat announces, see {@link io.quorate.core.message.Heartbeat#quietMillis}
     */
    public long sent(WorkerCore core, boolean idle, Now now) {
        quietMillis = idle && !hasUpdates(core) ? intervalMillis * (QUIET_INTERVALS - 1) : 0;
        sentNanos = now.monotonicNanos();
        requests = core.requestCount();
        return quietMillis;
    }
}
