package io.quorate.core.cluster;

import io.quorate.core.key.Database;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The most that a single-partition Redis database may hold (ADR 84).
 *
 * @param maxBytes of its keys and values in one replica, as {@code KeyCounts} has them; 0 for no limit
 */
public record SizeLimit(Database database, long maxBytes, Policy policy) {
    public static final long MIN_BYTES = 1 << 20;
    public static final long MAX_BYTES = 1L << 50;

    /** Eviction begins above this percentage of the limit. */
    public static final int EVICT_FROM = 99;

    /** A limit that is advised leaves this percentage of the data as room for the next writes. */
    private static final int ADVISED_ROOM = 5;

    /** Returns the nearest limit that a database can have, or 0 for 0. */
    public static long supported(long maxBytes) {
        return maxBytes == 0 ? 0 : Math.clamp(maxBytes, MIN_BYTES, MAX_BYTES);
    }

    /** Whether a database of this size loses no keys, and accepts writes. */
    public boolean holds(long bytes) {
        return maxBytes == 0 || bytes <= (policy.mayEvict(true) ? maxBytes * EVICT_FROM / 100 : maxBytes);
    }

    /** Returns a limit, in MiB, that {@link #holds} this size under any policy. */
    public static long mebibytesFor(long bytes) {
        return Math.ceilDiv(bytes + bytes * ADVISED_ROOM / 100, MIN_BYTES);
    }

    /** The values of Redis's {@code maxmemory-policy}. Their order is stored. */
    public enum Policy {
        NOEVICTION,
        ALLKEYS_LRU,
        ALLKEYS_LFU,
        ALLKEYS_RANDOM,
        VOLATILE_LRU,
        VOLATILE_LFU,
        VOLATILE_RANDOM,
        VOLATILE_TTL,
        ALLKEYS_LRM,
        VOLATILE_LRM;

        public static Optional<Policy> parse(String label) {
            return Stream.of(values())
                    .filter(each -> each.label().equalsIgnoreCase(label))
                    .findFirst();
        }

        public static List<String> labels() {
            return Stream.of(values()).map(Policy::label).toList();
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The feature level from which a cluster can store it. */
        public int level() {
            return compareTo(ALLKEYS_LRM) < 0 ? FeatureLevel.OLDEST_PEER : FeatureLevel.V0_7;
        }

        public boolean mayEvict(boolean hasTtl) {
            return switch (this) {
                case NOEVICTION -> false;
                case ALLKEYS_LRU, ALLKEYS_LFU, ALLKEYS_RANDOM, ALLKEYS_LRM -> true;
                case VOLATILE_LRU, VOLATILE_LFU, VOLATILE_RANDOM, VOLATILE_TTL, VOLATILE_LRM -> hasTtl;
            };
        }
    }
}
