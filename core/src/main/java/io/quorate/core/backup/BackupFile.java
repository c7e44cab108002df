package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import java.util.List;
import java.util.stream.IntStream;

/** Data that a worker has stored in the backup target. It is added to the catalog only after it is complete. */
public sealed interface BackupFile {
    String name();

    /** The size in the target. */
    long bytes();

    /** The names of the files in the target that hold the data. */
    List<String> fileNames();

    /** An incremental backup: the entries that the leaders on one worker committed in about a second. */
    record Increment(String name, long bytes, List<EntryRange> ranges) implements BackupFile {
        @Override
        public List<String> fileNames() {
            return List.of(name);
        }
    }

    /**
     * A full backup of one partition: its state after the entry at {@code position}.
     *
     * @param logTimeMillis the log time of that entry
     * @param clockOffset the clock offset of that entry
     * @param takenMillis when the backup finished, by the worker's clock
     */
    record FullBackup(
            String name,
            long bytes,
            int partCount,
            int partition,
            LogPosition position,
            long logTimeMillis,
            ClockOffset clockOffset,
            long takenMillis)
            implements BackupFile {
        public FullBackup with(ClockOffset offset) {
            return new FullBackup(name, bytes, partCount, partition, position, logTimeMillis, offset, takenMillis);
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
