package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import java.util.List;
import java.util.stream.IntStream;

/** Data that a worker has stored in the target. It counts once the catalog has it, which is never before it is whole. */
public sealed interface BackupFile {
    String name();

    /** Its size in the target. */
    long bytes();

    /** The names under which the target has it. */
    List<String> fileNames();

    /** What the leaders on one worker committed in about a second. */
    record Increment(String name, long bytes, List<EntryRange> ranges) implements BackupFile {
        public Increment {
            ranges = List.copyOf(ranges);
        }

        @Override
        public List<String> fileNames() {
            return List.of(name);
        }
    }

    /**
     * The state of a partition after one entry.
     *
     * @param logTimeMillis of that entry
     * @param clockOffset of that entry
     * @param takenMillis when the copy was finished, by its worker's clock
     */
    record FullCopy(
            String name,
            long bytes,
            int partCount,
            int partition,
            LogPosition position,
            long logTimeMillis,
            ClockOffset clockOffset,
            long takenMillis)
            implements BackupFile {
        /** A copy without a clock offset. */
        public FullCopy(
                String name,
                long bytes,
                int partCount,
                int partition,
                LogPosition position,
                long logTimeMillis,
                long takenMillis) {
            this(name, bytes, partCount, partition, position, logTimeMillis, ClockOffset.NONE, takenMillis);
        }

        /** This copy with another clock offset. */
        public FullCopy with(ClockOffset offset) {
            return new FullCopy(name, bytes, partCount, partition, position, logTimeMillis, offset, takenMillis);
        }

        public static String part(String name, int number) {
            return name + "." + number;
        }

        @Override
        public List<String> fileNames() {
            return IntStream.range(0, partCount)
                    .mapToObj(number -> part(name, number))
                    .toList();
        }
    }
}
