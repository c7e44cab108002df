package io.quorate.transfer.key;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The size limit of a database that a transfer writes (ADR 84).
 *
 * @param number that of its clients
 * @param bytes its size; 0 if that is unknown
 */
public record DatabaseLimit(int number, SizeLimit limit, long bytes) {
    /**
     * Returns the databases that cannot hold the keys of a source even if they are empty, with the size of those keys.
     *
     * @param limits by the database that the source names. Without any, the source is not read
     * @param prefixBytes the length of what is prepended to each name
     */
    public static List<DatabaseLimit> exceededBy(KeySource source, Map<Integer, DatabaseLimit> limits, int prefixBytes)
            throws IOException, CommandFailedException {
        Map<Integer, DatabaseLimit> filled = new TreeMap<>(limits);
        filled.replaceAll((_, each) -> each.plus(-each.bytes));
        if (!limits.isEmpty()) {
            source.copyTo(item -> {
                if (item instanceof Item.Key(int database, WholeKey whole)) {
                    filled.computeIfPresent(database, (_, each) -> each.plus(prefixBytes + whole.compactBytes()));
                }
                item.discard();
            });
        }
        return filled.values().stream().filter(DatabaseLimit::isExceeded).toList();
    }

    public DatabaseLimit plus(long addedBytes) {
        return new DatabaseLimit(number, limit, bytes + addedBytes);
    }

    public boolean isExceeded() {
        return !limit.holds(bytes);
    }

    public boolean evicts() {
        return limit.policy().mayEvict(true);
    }

    /** Names the excess and its remedy. It begins in lower case, and has no final period. */
    public String advice() {
        return "database %1$d has a size limit of %2$,d bytes, but the keys need %3$d MiB. Raise it with 'quorate database limit %1$d %3$dMiB'"
                .formatted(number, limit.maxBytes(), SizeLimit.mebibytesFor(bytes));
    }
}
