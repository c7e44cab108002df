package io.quorate.storage.backup;

import io.quorate.core.backup.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The usable restore points of a backup, grouped into gap-free spans, oldest first. */
public final class RestorePoints {
    /** A shorter interval without a restore point is not a gap, because it may be due to an election. */
    private static final long GAP_MILLIS = 10_000;

    /** A restore point that the backup's files cover, and its location in the catalog. */
    public record Restorable(RestorePoint.Location location, RestorePoint point) {
        public Instant time() {
            return Instant.ofEpochMilli(point.endedMillis());
        }
    }

    /** Consecutive restore points without a gap. */
    public record Span(Restorable first, Restorable last, long pointCount) {
        private boolean contains(Instant time) {
            return !time.isBefore(first.time()) && !time.isAfter(last.time());
        }
    }

    private final Catalog catalog;
    private final List<Span> spans = new ArrayList<>();
    private boolean afterGap;

    public RestorePoints(Catalog catalog) {
        this.catalog = catalog;
        all().forEach(this::add);
    }

    private Stream<Restorable> all() {
        return catalog.pages()
                .flatMap(page -> IntStream.range(
                                0, page.content().restorePoints().size())
                        .mapToObj(i -> new Restorable(
                                new RestorePoint.Location(page.name(), i),
                                page.content().restorePoints().get(i))));
    }

    private void add(Restorable restorable) {
        RestorePoint point = restorable.point();
        RestorePoint previous = spans.isEmpty() ? null : spans.getLast().last().point();
        if (previous != null && isSuperseded(point, previous)) {
            return;
        }
        if (!catalog.coverage().reaches(point)) {
            afterGap = true;
            return;
        }
        if (previous != null && !afterGap && continues(point, previous)) {
            Span last = spans.removeLast();
            spans.add(new Span(last.first(), restorable, last.pointCount() + 1));
        } else {
            spans.add(new Span(restorable, restorable, 1));
        }
        afterGap = false;
    }

    /** If two restore points have equal positions, nothing was committed in between, so the first covers the interval. */
    private static boolean continues(RestorePoint point, RestorePoint last) {
        long stepMillis = point.endedMillis() - last.endedMillis();
        return stepMillis >= 0 && (stepMillis <= GAP_MILLIS || point.positions().equals(last.positions()));
    }

    /**
     * Whether a restore point is a duplicate or was written late. After a backward clock step, restore points have an
     * old time but new positions.
     */
    private static boolean isSuperseded(RestorePoint point, RestorePoint last) {
        return point.endedMillis() <= last.endedMillis()
                && IntStream.range(0, point.positions().size())
                        .allMatch(i -> point.positions()
                                        .get(i)
                                        .compareTo(last.positions().get(i))
                                <= 0);
    }

    public List<Span> spans() {
        return List.copyOf(spans);
    }

    /**
     * Returns the last restore point that was complete at the given time.
     *
     * @param time empty for the latest restore point
     * @param span the span to search, counted from 1; empty for all
     */
    public Restorable at(Optional<Instant> time, OptionalInt span) {
        if (spans.isEmpty()) {
            throw new BackupException("the backup has no restore point: "
                    + catalog.lost().stream().findFirst().orElse("its first full backup is not complete"));
        }
        if (span.orElse(1) < 1 || span.orElse(1) > spans.size()) {
            throw new BackupException("the backup's spans are numbered from 1 to " + spans.size());
        }
        List<Span> candidates = span.isPresent() ? List.of(spans.get(span.getAsInt() - 1)) : spans;
        return time.map(target -> at(target, candidates))
                .orElse(candidates.getLast().last());
    }

    private Restorable at(Instant time, List<Span> candidates) {
        List<Span> containing =
                candidates.stream().filter(span -> span.contains(time)).toList();
        if (containing.isEmpty()) {
            throw new BackupException(time + " is " + outside(time, candidates));
        }
        if (containing.size() > 1) {
            throw new BackupException("a clock was set back, so " + time
                    + " occurs more than once in the backup: select a span from 'quorate backup list' with --span");
        }
        Span span = containing.getFirst();
        return time.equals(span.last().time())
                ? span.last()
                : all().dropWhile(restorable ->
                                !restorable.location().equals(span.first().location()))
                        .takeWhile(restorable -> !restorable.time().isAfter(time))
                        .filter(restorable -> catalog.coverage().reaches(restorable.point()))
                        .max(Comparator.comparing(Restorable::time))
                        .orElse(span.first());
    }

    /**
     * Returns the oldest restore point needed for the retention period, which counts back from the latest restore
     * point, or from now if that is earlier.
     */
    public Restorable firstRetained(Duration retention, Instant now) {
        Instant from = Collections.min(
                        List.of(now, at(Optional.empty(), OptionalInt.empty()).time()))
                .minus(retention);
        Span span = spans.stream()
                .filter(each -> !each.last().time().isBefore(from))
                .findFirst()
                .orElseThrow();
        return span.contains(from) ? at(from, List.of(span)) : span.first();
    }

    private static String outside(Instant time, List<Span> candidates) {
        Optional<Instant> before = candidates.stream()
                .map(span -> span.last().time())
                .filter(time::isAfter)
                .max(Instant::compareTo);
        Optional<Instant> after = candidates.stream()
                .map(span -> span.first().time())
                .filter(time::isBefore)
                .min(Instant::compareTo);
        if (before.isEmpty()) {
            return "before the backup's first restore point, " + after.orElseThrow();
        }
        return after.map(next ->
                        "in a gap of the backup: the nearest restore points are " + before.get() + " and " + next)
                .orElse("after the backup's last restore point, " + before.get()
                        + " (an idle cluster adds restore points every 30 s); omit --at to restore that one");
    }
}
