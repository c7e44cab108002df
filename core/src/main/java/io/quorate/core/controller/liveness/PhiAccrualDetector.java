package io.quorate.core.controller.liveness;

/**
 * Estimates the confidence that a sender of periodic heartbeats has failed: phi = 8 means one false positive in 10^8.
 *
 * <p>N. Hayashibara, X. Défago, R. Yared, T. Katayama: "The φ Accrual Failure Detector", SRDS 2004. Intervals are
 * modelled as normally distributed, with the mean and deviation of recent samples and a deviation of at least {@link
 * #MIN_DEVIATION_MILLIS}. A logistic function approximates the tail.
 */
public final class PhiAccrualDetector {
    static final double MIN_DEVIATION_MILLIS = 100;
    private static final int SAMPLES = 64;
    private static final double NANOS_PER_MILLI = 1e6;

    private final double expectedMillis;
    private final double[] intervals = new double[SAMPLES];
    private int count;
    private long lastNanos;

    /**
     * @param expectedMillis the heartbeat interval; a floor for the mean, so that extra heartbeats do not shorten the
     *     timeout
     */
    PhiAccrualDetector(long expectedMillis, long nowNanos) {
        this.expectedMillis = expectedMillis;
        this.lastNanos = nowNanos;
    }

    /** Discards all samples and restarts the current interval. */
    void reset(long nowNanos) {
        count = 0;
        lastNanos = nowNanos;
    }

    /** Records a heartbeat. One that arrives during an announced pause is not sampled. */
    void heartbeat(long nowNanos) {
        if (nowNanos >= lastNanos) {
            intervals[count % SAMPLES] = (nowNanos - lastNanos) / NANOS_PER_MILLI;
            count++;
        }
        lastNanos = nowNanos;
    }

    /** Starts the current interval at the end of the pause that the last heartbeat announced. */
    void expectPause(long nanos) {
        lastNanos += nanos;
    }

    /** Returns −log10 of the probability that the next heartbeat arrives later than now. */
    public double phi(long nowNanos) {
        double elapsedMillis = (nowNanos - lastNanos) / NANOS_PER_MILLI;
        double mean = mean();
        double center = Math.max(mean, expectedMillis);
        double y = (elapsedMillis - center) / deviation(mean);
        double e = StrictMath.exp(-y * (1.5976 + 0.070566 * y * y));
        double later = elapsedMillis > center ? e / (1 + e) : 1 - 1 / (1 + e);
        return later <= 0 ? Double.MAX_VALUE : Math.max(0, -StrictMath.log10(later));
    }

    private double mean() {
        double sum = 0;
        for (int i = 0; i < sampleCount(); i++) {
            sum += intervals[i];
        }
        return sampleCount() == 0 ? expectedMillis : sum / sampleCount();
    }

    private double deviation(double mean) {
        double squares = 0;
        for (int i = 0; i < sampleCount(); i++) {
            squares += (intervals[i] - mean) * (intervals[i] - mean);
        }
        return Math.max(MIN_DEVIATION_MILLIS, sampleCount() == 0 ? 0 : Math.sqrt(squares / sampleCount()));
    }

    private int sampleCount() {
        return Math.min(count, SAMPLES);
    }
}
