package io.quorate.resp.execution;

import io.quorate.core.redis.RedisBatchMerger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets the writes of many lightly used connections wait briefly for each other, so that they share a log entry and a sync
 * (ADR 78). It resembles PostgreSQL's {@code commit_delay}. Confined to the event loop.
 *
 * <p>A client that sends one command after another would lose throughput, so its write never waits, and ends the wait of
 * the others. Nothing waits while writes are so fast that the delay would be most of their latency (ADR 78).
 */
public final class CommitDelay {
    /** A connection is lightly used if it was idle for this long before its write. */
    static final long MIN_IDLE_NANOS = 5_000_000;

    /** A write waits only if the previous one was this recent. */
    static final long MAX_GAP_NANOS = 3_000_000;

    /** So many waits in a row that nobody joins suspend the delay: one client may be using a pool's connections in turn. */
    static final int MAX_FUTILE_WAITS = 16;

    static final long SUSPENSION_NANOS = 2_000_000_000;

    /** The lead of slow or of fast writes that is remembered. It is about a second's worth, so a pause changes nothing. */
    static final int MAX_LEAD = 1_000;

    private final RedisBatchMerger.Scheduler scheduler;
    private final long delayMillis;

    /** At most one for each connection. */
    private List<Runnable> waiting = new ArrayList<>();

    private long lastWriteNanos;
    private long suspendedUntilNanos;
    private int futileWaits;

    /** By how many the recent writes that took less than half of the delay outnumber the others. */
    private int fastLead;

    /** @param delayMillis 0 to send every write at once */
    public CommitDelay(RedisBatchMerger.Scheduler scheduler, long delayMillis, long nowNanos) {
        this.scheduler = scheduler;
        this.delayMillis = delayMillis;
        this.lastWriteNanos = nowNanos - MAX_GAP_NANOS;
        this.suspendedUntilNanos = nowNanos;
    }

    /** Sends a write now or within the delay, and after all earlier ones. */
    void submit(Runnable send, long idleNanos, long nowNanos) {
        boolean expectsMore = nowNanos - lastWriteNanos < MAX_GAP_NANOS && nowNanos - suspendedUntilNanos >= 0;
        lastWriteNanos = nowNanos;
        if (delayMillis == 0 || fastLead > 0 || idleNanos < MIN_IDLE_NANOS || !expectsMore) {
            release();
            send.run();
            return;
        }
        List<Runnable> group = waiting;
        group.add(send);
        if (group.size() == 1) {
            scheduler.after(delayMillis, () -> expired(group));
        }
    }

    /** @param nanos the time from sending a write until its reply, without its wait */
    void committed(long nanos) {
        boolean isFast = 2 * nanos < TimeUnit.MILLISECONDS.toNanos(delayMillis);
        fastLead = Math.clamp(fastLead + (isFast ? 1 : -1), -MAX_LEAD, MAX_LEAD);
    }

    private void expired(List<Runnable> group) {
        if (group.isEmpty()) {
            return;
        }
        futileWaits = group.size() == 1 ? futileWaits + 1 : 0;
        if (futileWaits == MAX_FUTILE_WAITS) {
            futileWaits = 0;
            suspendedUntilNanos = lastWriteNanos + SUSPENSION_NANOS;
        }
        release();
    }

    private void release() {
        List<Runnable> group = waiting;
        if (!group.isEmpty()) {
            waiting = new ArrayList<>();
            group.forEach(Runnable::run);
            group.clear();
        }
    }
}
