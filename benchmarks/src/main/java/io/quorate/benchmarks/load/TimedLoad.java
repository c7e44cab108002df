package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.HdrHistogram.Histogram;

/** A workload that runs for a fixed time after a warm-up. */
final class TimedLoad implements Workload {
    private static final long MAX_LATENCY_NANOS = 120_000_000_000L;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Load load;
    private final RandomGenerator random;
    private final WriteTracker tracker;
    private final MeasurementListener listener;
    private final long measuredFromNanos;
    private long endNanos;
    private final Histogram latencies = new Histogram(1, MAX_LATENCY_NANOS, SIGNIFICANT_DIGITS);

    private boolean measuring;
    private boolean finished;
    private long operations;
    private long failed;
    private long missing;
    private String firstError = "";

    TimedLoad(Load load, long seed, WriteTracker tracker, Timing timing, MeasurementListener listener) {
        long now = System.nanoTime();
        this.load = load;
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        this.tracker = tracker;
        this.listener = listener;
        this.measuredFromNanos = now + timing.warmUp().toNanos();
        this.endNanos = measuredFromNanos + timing.measured().toNanos();
    }

    LoadResult result() {
        double seconds = Math.max(1, endNanos - measuredFromNanos) / NANOS_PER_SECOND;
        LoadResult.Latency latency = LoadResult.Latency.of(latencies);
        return new LoadResult(
                load.toString(), seconds, operations, operations / seconds, failed, missing, latency, firstError);
    }

    @Override
    public boolean next(Request request) {
        long now = System.nanoTime();
        advanceTo(now);
        if (finished) {
            return false;
        }
        request.startNanos = now;
        request.action = load.kind();
        request.key = random.nextInt(tracker.keys());
        if (request.action == Action.PUT) {
            tracker.started(request);
        }
        return true;
    }

    private void advanceTo(long now) {
        if (!measuring && now - measuredFromNanos >= 0) {
            measuring = true;
            listener.onStart();
        }
        if (!finished && (now - endNanos >= 0 || listener.shouldStop())) {
            finished = true;
            endNanos = Math.min(endNanos, now);
            listener.onEnd();
        }
    }

    @Override
    public void done(Request request) {
        if (request.action == Action.PUT) {
            tracker.acknowledged(request);
        }
        long now = System.nanoTime();
        advanceTo(now);
        // At the end, the last WAITAOF of each connection waits up to a second for an idle replica's report.
        if (measuring && !finished && request.startNanos - measuredFromNanos >= 0) {
            latencies.recordValue(Math.clamp(now - request.startNanos, 1, MAX_LATENCY_NANOS));
        }
        if (measuring && !finished) {
            operations++;
            missing += request.action == Action.GET && request.found == Content.NO_STAMP ? 1 : 0;
        }
    }

    @Override
    public void failed(Request request, String error) {
        failed += measuring && !finished ? 1 : 0;
        firstError = firstError.isEmpty() ? error : firstError;
    }

    @Override
    public boolean isFinished() {
        advanceTo(System.nanoTime());
        return finished;
    }
}
