package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import java.util.List;
import java.util.stream.IntStream;

/** Data that a worker has stored in the target. It counts once the catalog has it, which is never before it is whole. */
public sealed interface BackupFile {
    String name();

    /** Its size in the target. */
    long bytes();

    /** The names under which the target has it. */
    List<String> parts();

    /** What the leaders on one worker committed in about a second. */
    record Increment(String name, long bytes, List<EntryRange> ranges) implements BackupFile {
        public Increment {
            ranges = List.copyOf(ranges);
        }

        @Override
        public List<String> parts() {
            return List.of(name);
        }
    }

    /**
     * The state of a partition after one entry.
     *
     * @param logTimeMillis of that entry
     * @param takenMillis when the copy was finished, by its worker's clock
     */
    record FullCopy(
            String name,
            long bytes,
            int partCount,
            int partition,
            LogPosition position,
            long logTimeMillis,
            long takenMillis)
            implements BackupFile {
        public static String part(String name, int number) {
            return name + "." + number;
        }

        @Override
        public List<String> parts() {
            return IntStream.range(0, partCount)
                    .mapToObj(number -> part(name, number))
                    .toList();
        }
    }
}
