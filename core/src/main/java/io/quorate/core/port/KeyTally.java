package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.core.redis.StagingKeys;
import io.quorate.core.wire.RecordCodecV1;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Sums records to {@link KeyCounts}, or to a difference between such counts. Not thread-safe. */
public final class KeyTally {
    private static final class Sums {
        private long keys;
        private long expiring;
        private long bytes;
        private int markers;
    }

    private final Map<Integer, Sums> byDatabase = new TreeMap<>();

    private final boolean isCompact;

    /** Keys arrive in order, so most have the prefix of their predecessor. */
    private int lastDatabase;

    /** @param isCompact whether the sizes are {@link CompactSize}s, instead of the stored ones */
    public KeyTally(List<KeyCounts> initial, boolean isCompact) {
        this.isCompact = isCompact;
        for (KeyCounts counts : initial) {
            Sums sums = of(counts.database());
            sums.keys = counts.keys();
            sums.expiring = counts.expiring();
            sums.bytes = counts.bytes();
            sums.markers = counts.isMarked() ? 1 : 0;
        }
    }

    /** Returns the {@link CompactSize} of a key or a page. Redis has no pending deliveries, so they take none. */
    public static long compactBytes(Space space, Bytes key, Value value) {
        int database = Databases.of(key);
        int prefixBytes = Databases.prefix(database).length();
        if (space == Space.PAGES) {
            return ReservedKeys.isPageOfDeliveries(database, key) ? 0 : CompactSize.ofPage(value.bytes());
        }
        return CompactSize.KEY_BYTES
                + key.length()
                - prefixBytes
                + (ReservedKeys.holdsDeliveries(0, key) ? 0 : CompactSize.ofValue(value));
    }

    /**
     * Counts a key or a page.
     *
     * @param encoded its {@linkplain RecordCodecV1 record}
     * @param sign 1 to add it, or -1 to subtract it
     */
    public void add(Space space, Bytes key, Bytes encoded, int sign) {
        add(space, key, encoded, sign, OptionalLong.empty());
    }

    /** @param compactBytes the record's {@link #compactBytes}, if {@code encoded} has only its length and metadata */
    public void add(Space space, Bytes key, Bytes encoded, int sign, OptionalLong compactBytes) {
        if (lastDatabase == 0 || !key.startsWith(Databases.prefix(lastDatabase))) {
            lastDatabase = Databases.of(key);
        }
        Sums sums = of(lastDatabase);
        sums.bytes += sign
                * (isCompact
                        ? compactBytes.orElseGet(() -> compactBytes(
                                space, key, RecordCodecV1.view(encoded).value()))
                        : (long) key.length() + encoded.length());
        if (space != Space.KEYS || ReservedKeys.matches(key)) {
            return;
        }
        boolean mayBeMarker = key.length() == Databases.prefix(lastDatabase).length();
        if (!mayBeMarker && RecordCodecV1.dueMillis(encoded) == Record.NEVER) {
            sums.keys += sign;
            return;
        }
        Record record = RecordCodecV1.view(encoded);
        if (mayBeMarker && Databases.isMarker(key, record.value())) {
            sums.markers += sign;
        } else if (!StagingKeys.isUpload(key, record)) {
            sums.keys += sign;
            sums.expiring += record.expiresMillis() == Record.NEVER ? 0 : sign;
        }
    }

    public void add(KeyTally other) {
        other.byDatabase.forEach((database, added) -> {
            Sums sums = of(database);
            sums.keys += added.keys;
            sums.expiring += added.expiring;
            sums.bytes += added.bytes;
            sums.markers += added.markers;
        });
    }

    /** Sets the sums of these databases to zero. */
    public void reset(IntPredicate databases) {
        byDatabase.keySet().removeIf(databases::test);
    }

    /** Whether the sums can be counts, which only a bug would prevent. */
    public boolean isValid() {
        return byDatabase.values().stream().allMatch(sums -> sums.keys >= 0 && sums.expiring >= 0 && sums.bytes >= 0);
    }

    /** Returns the counts of the prefixes that hold anything, in the order of their databases. */
    public List<KeyCounts> counts() {
        return byDatabase.entrySet().stream()
                .filter(each -> each.getValue().bytes != 0)
                .map(each -> {
                    Sums sums = each.getValue();
                    return new KeyCounts(each.getKey(), sums.keys, sums.expiring, sums.bytes, sums.markers > 0);
                })
                .toList();
    }

    private Sums of(int database) {
        return byDatabase.computeIfAbsent(database, _ -> new Sums());
    }
}
