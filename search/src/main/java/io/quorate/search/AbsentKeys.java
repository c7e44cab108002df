package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.LongKeys;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The keys that an index has no document for, and that it must compare again although they have not changed: those that a limit
 * has kept out, and the hashes that may qualify once a field expires. A repair finds them all again. Not thread-safe.
 */
final class AbsentKeys {
    private static final int MAX_DEFERRED = 1_024;
    private static final int MAX_EXPIRING = 16_384;

    /** The second attempt follows at once, the third after this pause, and each further one after twice the last. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final int MAX_DOUBLINGS = 4;

    /** A key that belongs into the index. No result is complete without it. */
    record Deferred(Bytes key, long version, String reason, int attempts, long retryNanos) {}

    private record Expiry(long millis, Bytes key) {}

    private final Map<Bytes, Deferred> deferred = new LinkedHashMap<>();
    private final Map<Bytes, Expiry> expiring = new HashMap<>();
    private final NavigableSet<Expiry> byTime =
            new TreeSet<>(Comparator.comparingLong(Expiry::millis).thenComparing(Expiry::key));

    /** The earliest expiry for which there was no room. */
    private long overflowMillis = Record.NEVER;

    /** Notes a failed attempt; returns false if there is no room for the key. */
    boolean defer(Bytes key, long version, String reason) {
        Deferred earlier = deferred.get(key);
        if (earlier == null && isOverLimit(deferred.keySet(), key, MAX_DEFERRED - 1)) {
            return false;
        }
        forgetExpiry(key);
        int failed = earlier != null && earlier.version == version ? earlier.attempts : 0;
        long pauseNanos = failed == 0 ? 0 : RETRY_NANOS << Math.min(failed - 1, MAX_DOUBLINGS);
        deferred.put(key, new Deferred(key, version, reason, failed + 1, System.nanoTime() + pauseNanos));
        return true;
    }

    /** Whether it is too early for the next attempt. */
    boolean isPaused(Bytes key, long version) {
        Deferred known = deferred.get(key);
        return known != null && known.version == version && System.nanoTime() - known.retryNanos < 0;
    }

    /** @param expiresMillis when the key must be compared again, or {@link Record#NEVER} */
    void settle(Bytes key, long expiresMillis) {
        deferred.remove(key);
        forgetExpiry(key);
        if (expiresMillis != Record.NEVER) {
            byTime.add(expiring.computeIfAbsent(key, _ -> new Expiry(expiresMillis, key)));
        }
        while (expiresMillis != Record.NEVER && isOverLimit(expiring.keySet(), key, MAX_EXPIRING)) {
            Expiry last = byTime.removeLast();
            expiring.remove(last.key);
            overflowMillis = Math.min(overflowMillis, last.millis);
        }
    }

    /** Only a long key makes it worth adding up the weights. */
    private static boolean isOverLimit(Set<Bytes> keys, Bytes added, int limit) {
        return (LongKeys.isLong(added)
                        ? keys.stream().mapToInt(LongKeys::weight).sum()
                        : keys.size())
                > limit;
    }

    private void forgetExpiry(Bytes key) {
        Optional.ofNullable(expiring.remove(key)).ifPresent(byTime::remove);
    }

    Collection<Deferred> deferred() {
        return deferred.values();
    }

    List<Bytes> due(long timeMillis) {
        return Stream.concat(
                        deferred.keySet().stream(),
                        byTime.stream()
                                .takeWhile(expiry -> expiry.millis <= timeMillis)
                                .map(Expiry::key))
                .toList();
    }

    /** Whether a key is due that only a repair can find. It says so once. */
    boolean takeOverflow(long timeMillis) {
        boolean isDue = overflowMillis <= timeMillis;
        overflowMillis = isDue ? Record.NEVER : overflowMillis;
        return isDue;
    }

    long nextExpiry() {
        return Math.min(overflowMillis, byTime.isEmpty() ? Record.NEVER : byTime.getFirst().millis);
    }
}
