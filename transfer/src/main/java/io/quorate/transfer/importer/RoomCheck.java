package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.cluster.Cluster.EvictingDatabase;
import io.quorate.transfer.key.WholeKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stops an import before a batch that would make a database evict. Such a write succeeds, so no result would show it. A key that
 * exists is taken to keep its size.
 */
final class RoomCheck {
    /** The size of a database with a limit includes its pages after about two seconds. */
    private static final long COUNT_DELAY_MILLIS = 2_500;

    /** The keys of a batch that are looked up. */
    private static final int MAX_SAMPLES = 64;

    private final Supplier<Map<Database, EvictingDatabase>> cluster;
    private final Predicate<Bytes> exists;

    /** What has been written since {@link #databases} were counted. */
    private final Map<Database, Long> addedBytes = new TreeMap<>();

    private @Nullable Map<Database, EvictingDatabase> databases;
    private boolean isExceeded;

    RoomCheck(Supplier<Map<Database, EvictingDatabase>> cluster, Predicate<Bytes> exists) {
        this.cluster = cluster;
        this.exists = exists;
    }

    /** Takes the keys of a batch before they are written; returns false if they must not be. After that, it only measures. */
    boolean admits(List<WholeKey> keys) {
        isExceeded = !fits(keys);
        return !isExceeded;
    }

    boolean isExceeded() {
        return isExceeded;
    }

    private boolean fits(List<WholeKey> keys) {
        Map<Database, List<WholeKey>> limited = limited(keys);
        boolean hasWritten = !addedBytes.isEmpty();
        limited.forEach((database, batch) -> addedBytes.merge(database, bytes(batch), Long::sum));
        if (isExceeded || overfull().isEmpty()) {
            return !isExceeded;
        }
        // The estimate has also counted the keys that were replaced.
        if (hasWritten) {
            Pause.millis(COUNT_DELAY_MILLIS);
            Map<Database, EvictingDatabase> counted = cluster.get();
            if (databases != null && counted.keySet().containsAll(databases.keySet())) {
                databases = counted;
            } else {
                return false;
            }
        }
        addedBytes.clear();
        limited.forEach((database, batch) -> addedBytes.put(database, newBytes(batch)));
        return overfull().isEmpty();
    }

    /** Names the size that a database needs for all keys so far. */
    String refusal() {
        EvictingDatabase database = overfull().orElseThrow();
        return ("database %1$d would evict keys, because it needs %2$d MiB and has a limit of %3$,d bytes. Nothing"
                        + " was evicted. Raise the limit with 'quorate database limit %1$d %2$dMiB', or add --accept-loss")
                .formatted(
                        database.number(),
                        SizeLimit.mebibytesFor(bytes(database)),
                        database.limit().maxBytes());
    }

    private Map<Database, List<WholeKey>> limited(List<WholeKey> keys) {
        Map<Database, List<WholeKey>> byDatabase = keys.stream()
                .collect(Collectors.groupingBy(each -> Database.of(each.key()), TreeMap::new, Collectors.toList()));
        byDatabase.remove(Database.SHARDED);
        if (databases == null && !byDatabase.isEmpty()) {
            databases = cluster.get();
        }
        byDatabase.keySet().retainAll(databases == null ? List.of() : databases.keySet());
        return byDatabase;
    }

    private Optional<EvictingDatabase> overfull() {
        return (databases == null ? List.<EvictingDatabase>of() : databases.values())
                .stream()
                        .filter(each -> addedBytes.getOrDefault(each.limit().database(), 0L) > 0
                                && !each.limit().holds(bytes(each)))
                        .findFirst();
    }

    private long bytes(EvictingDatabase database) {
        return database.bytes() + addedBytes.getOrDefault(database.limit().database(), 0L);
    }

    private static long bytes(List<WholeKey> keys) {
        return keys.stream().mapToLong(WholeKey::compactBytes).sum();
    }

    /** Each sampled key stands for those that are next to it in size. */
    private long newBytes(List<WholeKey> keys) {
        List<WholeKey> sorted = keys.stream()
                .sorted(Comparator.comparingLong(WholeKey::compactBytes).reversed())
                .toList();
        int step = Math.ceilDiv(sorted.size(), MAX_SAMPLES);
        long bytes = 0;
        for (int at = 0; at < sorted.size(); at += step) {
            bytes += exists.test(sorted.get(at).key())
                    ? 0
                    : bytes(sorted.subList(at, Math.min(sorted.size(), at + step)));
        }
        return bytes;
    }
}
