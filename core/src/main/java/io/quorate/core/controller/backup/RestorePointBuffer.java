package io.quorate.core.controller.backup;

import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Puts marks together from the ends that leaders tell, and keeps them until the catalog has them.
 *
 * <p>An idle cluster repeats the same ends every second. Such marks are written in batches, because a bucket charges
 * for each request. None is dropped, and a mark with other ends is written at once, with all before it.
 */
final class RestorePointBuffer {
    /** Beyond so many ends in the marks that wait for the target, every second mark is given up. */
    private static final int MAX_WAITING_ENDS = 1 << 19;

    /** The most ends that go into the catalog at once. */
    private static final int MAX_WRITTEN_ENDS = 1 << 16;

    /** After a change, this many marks are written one by one. */
    private static final int UNBATCHED_POINTS = 10;

    /** From then on, marks are written in batches of this size. */
    private static final int IDLE_BATCH_POINTS = 30;

    private record End(long requestedNanos, LogPosition position) {}

    private final int partitions;
    private final Map<Integer, End> open = new TreeMap<>();
    private List<RestorePoint> waiting = new ArrayList<>();
    private List<LogPosition> lastEnds = List.of();

    /** How many marks in a row have repeated {@link #lastEnds}. */
    private long repeats;

    /** How many of the first waiting marks must be written; the others may wait for their batch. */
    private int due;

    /** Whether a {@link #flush} has not been followed by a write yet. */
    private boolean flushing;

    RestorePointBuffer(int partitions) {
        this.partitions = partitions;
    }

    /** A mark stays open until every partition has answered, in whichever round. */
    void received(int partition, long requestedNanos, LogPosition position, Now now) {
        open.put(partition, new End(requestedNanos, position));
        if (open.size() < partitions) {
            return;
        }
        long tookMillis = open.values().stream()
                .mapToLong(end -> now.millisSince(end.requestedNanos()))
                .max()
                .orElseThrow();
        List<LogPosition> ends = open.values().stream().map(End::position).toList();
        // Both times are rounded outwards.
        waiting.add(new RestorePoint(now.wallMillis() - tookMillis - 1, now.wallMillis() + 1, ends));
        repeats = ends.equals(lastEnds) ? repeats + 1 : 0;
        lastEnds = ends;
        open.clear();
        if (waiting.size() * partitions > MAX_WAITING_ENDS) {
            waiting = new ArrayList<>(IntStream.iterate(0, i -> i < waiting.size(), i -> i + 2)
                    .mapToObj(waiting::get)
                    .toList());
            due = waiting.size();
        }
        if (repeats < UNBATCHED_POINTS || repeats % IDLE_BATCH_POINTS == 0) {
            due = waiting.size();
        }
    }

    boolean areDue() {
        return due > 0;
    }

    /** Makes all waiting marks due, and returns their number. */
    int flush() {
        due = waiting.size();
        flushing = due > 0;
        return due;
    }

    /** The last mark that waits for its batch and has the same ends as one that was written. */
    Optional<RestorePoint> lastRepeating(RestorePoint written) {
        return waiting.stream()
                .takeWhile(point -> !flushing && point.ends().equals(written.ends()))
                .reduce((_, later) -> later);
    }

    List<RestorePoint> unwritten() {
        return waiting.stream().limit(MAX_WRITTEN_ENDS / partitions).toList();
    }

    void written(List<RestorePoint> points) {
        int before = waiting.size();
        waiting.removeAll(points);
        due = Math.max(0, due - (before - waiting.size()));
        flushing &= due > 0;
    }
}
