package io.quorate.node.wiring.controller;

import io.quorate.core.cluster.Now;
import io.quorate.core.port.BackupService.Timeline;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.RestorePoints;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a backup's timeline on demand, but rarely, because that reads the whole catalog. Confined to the event loop. */
final class TimelineCache {
    private static final long MIN_PAUSE_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** The pause after reading is at least this many times as long as the reading. */
    private static final int PAUSE_FACTOR = 100;

    private static final int MAX_SPANS = 200;
    private static final int MAX_PROBLEMS = 8;

    private final ControllerLoop loop;
    private final Supplier<Archive> archive;
    private Optional<Timeline> latest = Optional.empty();
    private long nextReadNanos = Long.MIN_VALUE;

    TimelineCache(ControllerLoop loop, Supplier<Archive> archive) {
        this.loop = loop;
        this.archive = archive;
    }

    Optional<Timeline> latest() {
        Now start = loop.now();
        if (start.monotonicNanos() >= nextReadNanos) {
            nextReadNanos = Long.MAX_VALUE;
            RunningBackup.runOnTarget(
                    loop,
                    () -> read(start.wallMillis()),
                    timeline -> done(timeline, start),
                    problem -> failed(problem.stream().toList(), start));
        }
        return latest;
    }

    private Timeline read(long nowMillis) {
        Catalog catalog = new Catalog(archive.get(), Catalog.Check.NONE);
        List<RestorePoints.Span> spans = new RestorePoints(catalog).spans();
        return new Timeline(
                nowMillis,
                spans.stream()
                        .skip(Math.max(0, spans.size() - MAX_SPANS))
                        .map(span -> new Timeline.Span(
                                span.first().time().toEpochMilli(),
                                span.last().time().toEpochMilli(),
                                span.pointCount()))
                        .toList(),
                catalog.lost().stream().limit(MAX_PROBLEMS).toList());
    }

    private void done(Timeline timeline, Now start) {
        latest = Optional.of(timeline);
        long nowNanos = loop.now().monotonicNanos();
        nextReadNanos = nowNanos + Math.max(MIN_PAUSE_NANOS, PAUSE_FACTOR * (nowNanos - start.monotonicNanos()));
    }

    /** Keeps the spans that were read last. */
    private void failed(List<String> problems, Now start) {
        latest = Optional.of(new Timeline(
                latest.map(Timeline::readMillis).orElse(start.wallMillis()),
                latest.map(Timeline::spans).orElse(List.of()),
                problems));
        nextReadNanos = loop.now().monotonicNanos() + MIN_PAUSE_NANOS;
    }
}
