package io.quorate.core.controller.backup;

import io.quorate.core.backup.Mark;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Puts marks together from the ends that leaders tell, and keeps them until the catalog has them. */
final class Marks {
    /** Beyond so many ends in the marks that wait for the target, every second mark is given up. */
    private static final int MAX_WAITING_ENDS = 1 << 19;

    /** The most ends that go into the catalog at once. */
    private static final int MAX_WRITTEN_ENDS = 1 << 16;

    private record End(long askedNanos, LogPosition position) {}

    private final int partitions;
    private final Map<Integer, End> open = new TreeMap<>();
    private List<Mark> waiting = new ArrayList<>();

    Marks(int partitions) {
        this.partitions = partitions;
    }

    /** A mark stays open until every partition has answered, in whichever round. */
    void heard(int partition, long askedNanos, LogPosition position, Now now) {
        open.put(partition, new End(askedNanos, position));
        if (open.size() < partitions) {
            return;
        }
        long tookMillis = open.values().stream()
                .mapToLong(end -> now.millisSince(end.askedNanos()))
                .max()
                .orElseThrow();
        // Both times are rounded outwards.
        waiting.add(new Mark(
                now.wallMillis() - tookMillis - 1,
                now.wallMillis() + 1,
                open.values().stream().map(End::position).toList()));
        open.clear();
        if (waiting.size() * partitions > MAX_WAITING_ENDS) {
            waiting = new ArrayList<>(IntStream.iterate(0, i -> i < waiting.size(), i -> i + 2)
                    .mapToObj(waiting::get)
                    .toList());
        }
    }

    List<Mark> unwritten() {
        return waiting.stream().limit(MAX_WRITTEN_ENDS / partitions).toList();
    }

    void written(List<Mark> marks) {
        waiting.removeAll(marks);
    }
}
