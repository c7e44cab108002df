package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.WholeKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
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

    private final Supplier<Map<Database, DatabaseLimit>> cluster;
    private final Predicate<Bytes> exists;

    /** As they were last counted. That waits for the first key of a database that can have a limit. */
    private @Nullable Map<Database, DatabaseLimit> counted;

    /** Those that have been written since, with their estimated sizes. */
    private final Map<Database, DatabaseLimit> grown = new TreeMap<>();

    private boolean isExceeded;

    RoomCheck(Supplier<Map<Database, DatabaseLimit>> cluster, Predicate<Bytes> exists) {
        this.cluster = cluster;
        this.exists = exists;
    }

    /** Takes the keys of a batch before they are written; returns false if they must not be. After that, it only measures. */
    boolean admits(List<WholeKey> keys) {
        boolean hasWritten = !grown.isEmpty();
        grow(keys, RoomCheck::bytes);
        if (!isExceeded && overfull().isPresent()) {
            // The estimate has also counted the keys that were replaced.
            if (!hasWritten || countAgain()) {
                grown.clear();
                grow(keys, this::newBytes);
            }
            isExceeded = overfull().isPresent();
        }
        return !isExceeded;
    }

    boolean isExceeded() {
        return isExceeded;
    }

    private void grow(List<WholeKey> keys, ToLongFunction<List<WholeKey>> size) {
        keys.stream()
                .collect(Collectors.groupingBy(each -> Database.of(each.key())))
                .forEach((database, own) -> {
                    counted = counted == null && !database.isSharded() ? cluster.get() : counted;
                    DatabaseLimit before = grown.getOrDefault(database, counted == null ? null : counted.get(database));
                    long bytes = before == null ? 0 : size.applyAsLong(own);
                    if (before != null && bytes > 0) {
                        grown.put(database, before.plus(bytes));
                    }
                });
    }

    /** Returns false if the cluster does not tell. */
    private boolean countAgain() {
        Pause.millis(COUNT_DELAY_MILLIS);
        Map<Database, DatabaseLimit> now = cluster.get();
        boolean isComplete = counted != null && now.keySet().containsAll(counted.keySet());
        counted = isComplete ? now : counted;
        return isComplete;
    }

    /** Names the size that a database needs for all keys so far. */
    String refusal() {
        return overfull().orElseThrow().advice() + ", or add --accept-loss. Nothing was evicted";
    }

    private Optional<DatabaseLimit> overfull() {
        return grown.values().stream().filter(DatabaseLimit::isExceeded).findFirst();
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
