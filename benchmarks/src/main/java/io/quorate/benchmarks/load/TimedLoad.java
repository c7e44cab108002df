package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import org.HdrHistogram.Histogram;

/** A workload that runs for a fixed time after a warm-up. */
final class TimedLoad implements Workload {
    private static final long MAX_LATENCY_NANOS = 120_000_000_000L;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Load load;
    private final KeyChoice choice;
    private final WriteTracker ledger;
    private final Timing timing;
    private final MeasurementListener span;
    private final long countsFromNanos;
    private long endNanos;
    private final Histogram latencies = new Histogram(1, MAX_LATENCY_NANOS, SIGNIFICANT_DIGITS);

    private RequestSchedule pace;
    private boolean counts;
    private boolean over;
    private long operations;
    private long failed;
    private long missing;
    private long unsent;
    private String refusal = "";

    TimedLoad(Load load, KeyChoice choice, WriteTracker ledger, Timing timing, MeasurementListener span) {
        long now = System.nanoTime();
        this.load = load;
        this.choice = choice;
        this.ledger = ledger;
        this.timing = timing;
        this.pace = new RequestSchedule(timing.perSecond(), now);
        this.span = span;
        this.countsFromNanos = now + timing.warmUp().toNanos();
        this.endNanos = countsFromNanos + timing.measured().toNanos();
    }

    LoadResult result() {
        double seconds = Math.max(1, endNanos - countsFromNanos) / NANOS_PER_SECOND;
        return new LoadResult(
                load.toString(),
                seconds,
                operations,
                operations / seconds,
                failed,
                missing,
                unsent,
                LoadResult.Latency.of(latencies),
                refusal);
    }

    @Override
    public boolean next(int connection, Request request) {
        long now = System.nanoTime();
        moveTo(now);
        if (over || !pace.isDue(now)) {
            return false;
        }
        request.beginNanos = pace.take(now);
        choice.draw(connection, request);
        if (request.action == Action.PUT || request.action == Action.INSERT) {
            ledger.started(request);
        }
        return true;
    }

    private void moveTo(long now) {
        if (!counts && now - countsFromNanos >= 0) {
            counts = true;
            pace = new RequestSchedule(timing.perSecond(), countsFromNanos);
            span.onStart();
        }
        if (!over && (now - endNanos >= 0 || span.shouldStop())) {
            over = true;
            endNanos = Math.min(endNanos, now);
            unsent = pace.overdue(endNanos);
            span.onEnd();
        }
    }

    @Override
    public boolean done(Request request) {
        if (request.action == Action.READ_THEN_WRITE) {
            request.action = Action.PUT;
            ledger.started(request);
            return true;
        }
        if (request.action == Action.PUT || request.action == Action.INSERT) {
            ledger.acknowledged(request);
        }
        long now = System.nanoTime();
        moveTo(now);
        if (counts && request.beginNanos - countsFromNanos >= 0) {
            latencies.recordValue(Math.clamp(now - request.beginNanos, 1, MAX_LATENCY_NANOS));
        }
        if (counts && !over) {
            operations++;
            missing += request.action == Action.GET && request.found == Content.NO_STAMP ? 1 : 0;
        }
        return false;
    }

    @Override
    public void failed(Request request, String why) {
        failed += counts && !over ? 1 : 0;
        refusal = refusal.isEmpty() ? why : refusal;
    }

    @Override
    public boolean isFinished() {
        moveTo(System.nanoTime());
        return over;
    }

    @Override
    public boolean isPaced() {
        return pace.isOpen();
    }
}
