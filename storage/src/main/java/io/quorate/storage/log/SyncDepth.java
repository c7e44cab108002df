package io.quorate.storage.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides from the measured syncs how many blocks may be in flight (ADR 3). Not thread-safe.
 *
 * <p>The depth is proportional to the time of a sync, which limits their rate, and leaves a fast disk with one large block
 * at a time. If blocks take longer together than alone, the disk only queues them. A limit on the depth therefore follows
 * additive increase and multiplicative decrease, as TCP's congestion window does.
 */
final class SyncDepth {
    static final int MAX_DEPTH = 8;

    /** Network volumes commonly serve 3,000 operations a second. */
    static final int MAX_SYNCS_PER_SECOND = 2_800;

    /** So many blocks that would have waited in a queue decide each change of the limit. */
    private static final int SAMPLES = 16;

    /** A queue delays all of them. A busy CPU, which is no reason to lower the limit, delays only some. */
    private static final int MAX_SLOW_SAMPLES = 13;

    /** A disk that queues even a second block gets so many one at a time, and four times as many after each further attempt. */
    private static final int MIN_PAUSE_BLOCKS = 64;

    private static final int MAX_PAUSE_BLOCKS = 4_096;

    /** Each sample moves the median by this fraction (1/n), so a stall hardly changes it. */
    private static final int MEDIAN_STEP_DIVISOR = 32;

    /** A sync is slow or fast if it differs from the median by this fraction (1/n). */
    private static final int TOLERANCE_DIVISOR = 4;

    private long medianNanos;
    private int limit = 2;
    private int samples;
    private int slowSamples;
    private int pausedBlocks;
    private int nextPauseBlocks = MIN_PAUSE_BLOCKS;

    int depth() {
        return Math.clamp(medianNanos * MAX_SYNCS_PER_SECOND / TimeUnit.SECONDS.toNanos(1), 1, limit);
    }

    /** Records a sync that had the disk to itself. */
    void syncedAlone(long nanos) {
        moveMedian(nanos);
        if (pausedBlocks > 0 && --pausedBlocks == 0) {
            limit = 2;
        }
    }

    /** Records a sync during which another one ended, the last after {@code sharedNanos}. */
    void syncedBehindOthers(long nanos, long sharedNanos) {
        long toleranceNanos = medianNanos / TOLERANCE_DIVISOR;
        if (nanos < medianNanos - toleranceNanos) {
            moveMedian(nanos); // under load, no block is alone
        }
        if (sharedNanos < 2 * toleranceNanos) {
            return;
        }
        slowSamples += nanos > medianNanos + toleranceNanos ? 1 : 0;
        if (++samples == SAMPLES) {
            limit = slowSamples > MAX_SLOW_SAMPLES ? Math.max(1, depth() / 2) : Math.min(MAX_DEPTH, limit + 1);
            samples = 0;
            slowSamples = 0;
            if (limit == 1) {
                pausedBlocks = nextPauseBlocks;
                nextPauseBlocks = Math.min(MAX_PAUSE_BLOCKS, 4 * nextPauseBlocks);
            } else if (limit == MAX_DEPTH) {
                nextPauseBlocks = MIN_PAUSE_BLOCKS;
            }
        }
    }

    private void moveMedian(long nanos) {
        long stepNanos = medianNanos == 0 ? nanos : 1 + medianNanos / MEDIAN_STEP_DIVISOR;
        medianNanos += Math.clamp(nanos - medianNanos, -stepNanos, stepNanos);
    }
}
