package io.quorate.node.snapshot;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The directive {@code save} of Redis: a snapshot is due after any of these times with that many changes. */
record SavePoints(List<Point> points) {
    /** Keeps a file current that would otherwise grow old unnoticed. */
    static final SavePoints HOURLY = parse("3600 1");

    record Point(long seconds, long changes) {}

    /** @param text pairs of numbers with at most 18 digits */
    static SavePoints parse(String text) {
        String[] words = text.strip().split("\\s+", -1);
        return new SavePoints(IntStream.range(0, words.length / 2)
                .mapToObj(pair -> new Point(Long.parseLong(words[2 * pair]), Long.parseLong(words[2 * pair + 1])))
                .toList());
    }

    boolean isEmpty() {
        return points.isEmpty();
    }

    boolean isDue(Duration sinceSave, long changes) {
        return changes > 0
                && points.stream().anyMatch(each -> sinceSave.toSeconds() >= each.seconds && changes >= each.changes);
    }

    @Override
    public String toString() {
        return points.stream().map(each -> each.seconds + " " + each.changes).collect(Collectors.joining(" "));
    }
}
