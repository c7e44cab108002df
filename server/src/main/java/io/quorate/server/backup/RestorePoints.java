package io.quorate.server.backup;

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

/** The moments to which a backup can be restored, as spans without a gap, oldest first. */
public final class RestorePoints {
    /** So long a time without a mark is no gap yet: an election takes its time. */
    private static final long GAP_MILLIS = 10_000;

    /** A mark that can be restored. */
    public record Restorable(RestorePoint.Location location, RestorePoint point) {
        public Instant time() {
            return Instant.ofEpochMilli(point.endedMillis());
        }
    }

    /** Moments that follow each other closely. */
    public record Span(Restorable first, Restorable last, long pointCount) {
        private boolean contains(Instant time) {
            return !time.isBefore(first.time()) && !time.isAfter(last.time());
        }
    }

    private final Catalog catalog;
    private final List<Span> spans = new ArrayList<>();
    private boolean afterGap = true;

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
        if (!spans.isEmpty()
                && isSuperseded(restorable.point(), spans.getLast().last().point())) {
            return;
        }
        if (!catalog.coverage().reaches(restorable.point())) {
            afterGap = true;
            return;
        }
        long stepMillis = afterGap
                ? -1
                : restorable.point().endedMillis()
                        - spans.getLast().last().point().endedMillis();
        // Between two marks with the same ends nothing was committed, so the first stands for all that time.
        if (stepMillis < 0
                || (stepMillis > GAP_MILLIS
                        && !restorable
                                .point()
                                .ends()
                                .equals(spans.getLast().last().point().ends()))) {
            spans.add(new Span(restorable, restorable, 1));
        } else {
            Span last = spans.removeLast();
            spans.add(new Span(last.first(), restorable, last.pointCount() + 1));
        }
        afterGap = false;
    }

    /** Whether a mark was written twice, or late. After a clock that went back, marks have an old time but new ends. */
    private static boolean isSuperseded(RestorePoint point, RestorePoint last) {
        return point.endedMillis() <= last.endedMillis()
                && IntStream.range(0, point.ends().size())
                        .allMatch(i -> point.ends().get(i).compareTo(last.ends().get(i)) <= 0);
    }

    public List<Span> spans() {
        return List.copyOf(spans);
    }

    /**
     * The last moment that had ended by a time.
     *
     * @param time empty for the newest moment
     * @param span in which one to look, counted from 1; empty for all
     */
    public Restorable at(Optional<Instant> time, OptionalInt span) {
        if (spans.isEmpty()) {
            throw new BackupException("the backup has no moment to restore: "
                    + catalog.lost().stream().findFirst().orElse("its first full copy is not complete"));
        }
        if (span.orElse(1) < 1 || span.orElse(1) > spans.size()) {
            throw new BackupException("the backup's spans are numbered from 1 to " + spans.size());
        }
        List<Span> among = span.isPresent() ? List.of(spans.get(span.getAsInt() - 1)) : spans;
        return time.map(wanted -> at(wanted, among)).orElse(among.getLast().last());
    }

    private Restorable at(Instant time, List<Span> among) {
        List<Span> around = among.stream().filter(span -> span.contains(time)).toList();
        if (around.isEmpty()) {
            throw new BackupException(time + " is " + outside(time, among));
        }
        if (around.size() > 1) {
            throw new BackupException("a clock was set back, so the backup has " + time
                    + " more than once: choose with --span, as 'quorate backup list' numbers them");
        }
        Span span = around.getFirst();
        return time.equals(span.last().time())
                ? span.last()
                : all().dropWhile(restorable ->
                                !restorable.location().equals(span.first().location()))
                        .takeWhile(restorable -> !restorable.time().isAfter(time))
                        .filter(restorable -> catalog.coverage().reaches(restorable.point()))
                        .max(Comparator.comparing(Restorable::time))
                        .orElse(span.first());
    }

    /** The moment from which on that much time can be restored, counted back from the newest one, or from now if that is earlier. */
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

    private static String outside(Instant time, List<Span> among) {
        Optional<Instant> before = among.stream()
                .map(span -> span.last().time())
                .filter(time::isAfter)
                .max(Instant::compareTo);
        Optional<Instant> after = among.stream()
                .map(span -> span.first().time())
                .filter(time::isBefore)
                .min(Instant::compareTo);
        if (before.isEmpty()) {
            return "before the backup's first moment, " + after.orElseThrow();
        }
        return after.map(next -> "in a gap of the backup: the nearest moments are " + before.get() + " and " + next)
                .orElse("after the backup's last moment, " + before.get()
                        + " (an idle cluster adds restore points every 30 s); omit --at to restore that one");
    }
}
