package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.wire.RecordCodecV1;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Sums records to {@link KeyCounts}, or to a difference between such counts. Not thread-safe. */
public final class KeyTally {
    private static final class Sums {
        private long keys;
        private long expiring;
        private long bytes;
        private int markers;
    }

    private final Map<Database, Sums> byDatabase = new TreeMap<>();

    private final boolean isCompact;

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
        if (space == Space.PAGES) {
            return PageKeys.isOfDeliveries(key) ? 0 : CompactSize.ofPage(value.bytes());
        }
        InternalRecord kind = InternalRecord.of(key);
        return CompactSize.KEY_BYTES
                + key.length()
                - Database.of(key).prefix().length()
                + (kind == InternalRecord.LEASES || kind == InternalRecord.ELEMENTS ? 0 : CompactSize.ofValue(value));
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
        Record record = RecordCodecV1.view(encoded);
        long bytes = !isCompact
                ? (long) key.length() + encoded.length()
                : compactBytes.isPresent() ? compactBytes.getAsLong() : compactBytes(space, key, record.value());
        add(space, key, record, bytes, sign);
    }

    /** @param bytes the size that it counts with */
    public void add(Space space, Bytes key, Record record, long bytes, int sign) {
        Sums sums = of(Database.of(key));
        sums.bytes += sign * bytes;
        if (space == Space.KEYS && Key.isKey(key)) {
            sums.keys += sign;
            sums.expiring += record.expiresMillis() == Record.NEVER ? 0 : sign;
        } else if (space == Space.KEYS && InternalRecord.isMarker(key, record.value())) {
            sums.markers += sign;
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
    public void reset(Set<Database> databases) {
        byDatabase.keySet().removeAll(databases);
    }

    /** Whether the sums can be counts, which only a bug would prevent. */
    public boolean isValid() {
        return byDatabase.values().stream().allMatch(sums -> sums.keys >= 0 && sums.expiring >= 0 && sums.bytes >= 0);
    }

    /** Returns the counts of the databases that hold anything, in their order. */
    public List<KeyCounts> counts() {
        return byDatabase.entrySet().stream()
                .filter(each -> each.getValue().bytes != 0)
                .map(each -> {
                    Sums sums = each.getValue();
                    return new KeyCounts(each.getKey(), sums.keys, sums.expiring, sums.bytes, sums.markers > 0);
                })
                .toList();
    }

    private Sums of(Database database) {
        return byDatabase.computeIfAbsent(database, _ -> new Sums());
    }
}
