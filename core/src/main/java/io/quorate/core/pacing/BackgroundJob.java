package io.quorate.core.pacing;

/**
 * The policy of all background work. A job pauses after each step, so that it keeps to a share of the time or to a
 * rate. The {@link Pressure} multiplies those pauses.
 */
public enum BackgroundJob {
    /** Other work of the store waits for it, so starved requests do not slow it further. */
    FLUSH(4, 1, 0),
    COMPACTION(0, 4, 0),
    BACKUP(0, 4, 4),
    SCRUBBING(0, 4, 4),
    /** Flushing and compacting a chunk later costs several times as much as transferring it. */
    MOVE(32, 4, 1),
    /** Compacts what has been deleted. */
    RECLAMATION(9, 4, 1),
    /** Fills the record cache or a key filter, which also make flushes faster. */
    PREWARMING(3, 4, 1),
    /** Runs sample commands after a start. The compiler catches up during its pauses. */
    WARM_UP(1, 4, 1);

    private final int pauseFactor;
    private final int starvedSlowdown;
    private final int heavySlowdown;

    /** @param pauseFactor the usual pause as a multiple of the step's duration; 0 for a job that has a rate */
    BackgroundJob(int pauseFactor, int starvedSlowdown, int heavySlowdown) {
        this.pauseFactor = pauseFactor;
        this.starvedSlowdown = starvedSlowdown;
        this.heavySlowdown = heavySlowdown;
    }

    /** Returns the pause after a step of this duration. */
    public long pauseNanos(Pressure pressure, long stepNanos) {
        return stepNanos * pauseFactor * slowdown(pressure);
    }

    /** Returns the rate of a job that has this one under a light pressure; {@link Long#MAX_VALUE} for no limit. */
    public long bytesPerSecond(Pressure pressure, long usual) {
        int slowdown = slowdown(pressure);
        return slowdown == 0 ? Long.MAX_VALUE : Math.ceilDiv(usual, slowdown);
    }

    private int slowdown(Pressure pressure) {
        return switch (pressure) {
            case LIGHT -> 1;
            case STARVED -> starvedSlowdown;
            case HEAVY -> heavySlowdown;
        };
    }
}
