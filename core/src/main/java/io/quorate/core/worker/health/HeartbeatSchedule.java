package io.quorate.core.worker.health;

import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.Now;
import io.quorate.core.worker.WorkerCore;

/**
 * Schedules a worker's heartbeats: every interval while it is busy, and less often while it is idle.
 *
 * <p>A heartbeat announces the pause that follows, so that the controller does not mistake it for a failure. The pause
 * ends on an aligned tick, or as soon as there is something to report. Not thread-safe.
 */
public final class HeartbeatSchedule {
    /** The number of intervals between the heartbeats of an idle worker. */
    public static final int IDLE_INTERVALS = 10;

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

    /** Ends an announced pause if there are updates; returns true once per pause. */
    public boolean endPause(WorkerCore core) {
        if (quietMillis == 0 || !hasUpdates(core)) {
            return false;
        }
        quietMillis = 0;
        return true;
    }

    private boolean hasUpdates(WorkerCore core) {
        return !core.reports.isEmpty() || core.requestCount() != requests;
    }

    /**
     * Records that a heartbeat is being sent.
     *
     * @param idle whether the worker is healthy and has no pending work
     * @return the pause to announce, see {@link io.quorate.core.message.Heartbeat#quietMillis}
     */
    public long sent(WorkerCore core, boolean idle, Now now) {
        quietMillis = idle && !hasUpdates(core) ? intervalMillis * (IDLE_INTERVALS - 1) : 0;
        sentNanos = now.monotonicNanos();
        requests = core.requestCount();
        return quietMillis;
    }
}
