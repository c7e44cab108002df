package io.quorate.transfer.key;

import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** An open file, server, backup or snapshot of a cluster. It can be read once. */
public interface KeySource {
    /** Writes all items to the target, in order, and releases the input, also if either side fails. */
    void copyTo(KeyTarget target) throws IOException, CommandFailedException;

    /** Reads the input, and returns the sum of {@link WholeKey#compactBytes} in each database. */
    default Map<Integer, Long> compactBytesByDatabase() throws IOException, CommandFailedException {
        Map<Integer, Long> bytes = new TreeMap<>();
        copyTo(item -> {
            if (item instanceof Item.Key(int database, WholeKey whole)) {
                try (whole) {
                    bytes.merge(database, whole.compactBytes(), Long::sum);
                }
            }
        });
        return bytes;
    }
}
