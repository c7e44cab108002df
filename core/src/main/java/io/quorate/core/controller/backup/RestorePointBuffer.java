package io.quorate.core.controller.backup;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds restore points from the leaders' commit positions, and buffers them until they are in the catalog.
 *
 * <p>An idle cluster repeats the same positions every second. Such points are written in batches, because object stores
 * charge per request. A point with new positions or settings is written at once, with all earlier ones.
 */
final class RestorePointBuffer {
    /** Above this many buffered positions, every second restore point is discarded. */
    private static final int MAX_BUFFERED_POSITIONS = 1 << 19;

    /** The maximum number of positions per catalog write. */
    private static final int MAX_POSITIONS_PER_WRITE = 1 << 16;

    /** After a change, this many points are written individually. */
    private static final int UNBATCHED_POINTS = 10;

    private static final int IDLE_BATCH_POINTS = 30;

    /** The rounds whose replies are awaited. */
    private static final int MAX_OPEN_ROUNDS = 8;

    private final int partitions;
    private final Partitioner partitioner;

    /** The positions by round and partition. */
    private final NavigableMap<Long, Map<Integer, LogPosition>> rounds = new TreeMap<>();

    private List<RestorePoint> buffered = new ArrayList<>();
    private @Nullable RestorePoint last;

    /** How many consecutive points have repeated the state of {@link #last}. */
    private long repeats;

    /** How many of the oldest buffered points must be written now. */
    private int due;

    /** Whether a {@link #flush} has not been followed by a write yet. */
    private boolean flushing;

    RestorePointBuffer(int partitions, Partitioner partitioner) {
        this.partitions = partitions;
        this.partitioner = partitioner;
    }

    /**
     * A restore point is complete once every partition has replied in the same round, which makes it a consistent cut.
     * Returns whether this reply has completed one.
     */
    boolean received(int partition, long requestedNanos, LogPosition position, RedisConfig redis, Now now) {
        Map<Integer, LogPosition> received = rounds.computeIfAbsent(requestedNanos, _ -> new TreeMap<>());
        received.put(partition, position);
        if (rounds.size() > MAX_OPEN_ROUNDS) {
            rounds.pollFirstEntry();
        }
        if (received.size() < partitions) {
            return false;
        }
        long tookMillis = now.millisSince(requestedNanos);
        List<LogPosition> positions = List.copyOf(received.values());
        // Both times are rounded outwards.
        RestorePoint point = new RestorePoint(
                now.wallMillis() - tookMillis - 1, now.wallMillis() + 1, positions, partitioner, Optional.of(redis));
        buffered.add(point);
        repeats = last != null && point.hasStateOf(last) ? repeats + 1 : 0;
        last = point;
        rounds.headMap(requestedNanos, true).clear();
        if (buffered.size() * partitions > MAX_BUFFERED_POSITIONS) {
            buffered = new ArrayList<>(IntStream.iterate(0, i -> i < buffered.size(), i -> i + 2)
                    .mapToObj(buffered::get)
                    .toList());
            due = buffered.size();
        }
        if (repeats < UNBATCHED_POINTS || repeats % IDLE_BATCH_POINTS == 0) {
            due = buffered.size();
        }
        return true;
    }

    boolean areDue() {
        return due > 0;
    }

    /** Makes all buffered points due, and returns their number. */
    int flush() {
        due = buffered.size();
        flushing = due > 0;
        return due;
    }

    /** Returns the last buffered point with the same state as a written one. */
    Optional<RestorePoint> lastRepeating(RestorePoint written) {
        return buffered.stream()
                .takeWhile(point -> !flushing && point.hasStateOf(written))
                .reduce((_, later) -> later);
    }

    List<RestorePoint> unwritten() {
        return buffered.stream().limit(MAX_POSITIONS_PER_WRITE / partitions).toList();
    }

    void written(List<RestorePoint> points) {
        int before = buffered.size();
        buffered.removeAll(points);
        due = Math.max(0, due - (before - buffered.size()));
        flushing &= due > 0;
    }
}
