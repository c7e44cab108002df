package io.quorate.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.Item;
import io.quorate.core.redis.Arguments;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * How often the pops whose elements are back in their keys have been undone. From feature level 8.
 *
 * <p>An element has no identity, so the first one of such a pop is recognized by its checksum. The next pop that takes it
 * also takes its count, which equal elements therefore do not add up. The counts are fields among the leases:
 * <pre>
 * crc32c(key):u32 crc32c(element):u32 length:u32 = count:u8 returnedMillis:u64
 * 0:u8                                           = nothing, while there may be counts
 * </pre>
 */
record ReturnCounts(Dictionary leases) {
    /** Every sweep reads the counts, and an element may leave its key without a pop. The newest ones are kept. */
    private static final int MAX_COUNTS = 1_024;

    private static final long MAX_AGE_MILLIS = Duration.ofDays(60).toMillis();
    private static final int FIELD_BYTES = 3 * Integer.BYTES;
    private static final int VALUE_BYTES = 1 + Long.BYTES;
    private static final Bytes HAS_COUNTS = Bytes.wrap(new byte[1]);

    /** Removes the counts of a pop's elements, and returns the highest. */
    int take(Arguments undo) {
        int highest = 0;
        if (leases.get(HAS_COUNTS).isPresent()) {
            for (Bytes element : undo.from(2)) {
                highest = Math.max(
                        highest,
                        leases.remove(field(undo.at(1), element))
                                .map(ReturnCounts::count)
                                .orElse(0));
            }
        }
        return highest;
    }

    void put(Arguments undo, int count, long nowMillis) {
        Bytes field = field(undo.at(1), undo.argv().getLast());
        int highest = Math.max(count, leases.get(field).map(ReturnCounts::count).orElse(0));
        leases.put(HAS_COUNTS, Bytes.EMPTY);
        leases.put(
                field,
                Bytes.wrap(ByteBuffer.allocate(VALUE_BYTES)
                        .put((byte) highest)
                        .putLong(nowMillis)
                        .array()));
    }

    /** Removes the counts that are too old or too many, given all fields; returns whether it has changed any. */
    boolean trim(List<Item> fields, long nowMillis) {
        List<Item> counts = fields.stream()
                .filter(item ->
                        item.key().length() == FIELD_BYTES && item.value().length() == VALUE_BYTES)
                .sorted(Comparator.comparingLong(ReturnCounts::returnedMillis).reversed())
                .toList();
        int kept = (int) counts.stream()
                .limit(MAX_COUNTS)
                .filter(item -> nowMillis - returnedMillis(item) < MAX_AGE_MILLIS)
                .count();
        counts.subList(kept, counts.size()).forEach(item -> leases.remove(item.key()));
        return (kept == 0 && leases.remove(HAS_COUNTS).isPresent()) || kept < counts.size();
    }

    private static int count(Bytes value) {
        return value.isEmpty() ? 0 : value.at(0);
    }

    private static long returnedMillis(Item count) {
        ByteBuffer value = count.value().asBuffer();
        return value.getLong(value.position() + 1);
    }

    private static Bytes field(Bytes key, Bytes element) {
        return Bytes.wrap(ByteBuffer.allocate(FIELD_BYTES)
                .putInt(Checksums.crc32c(key.asBuffer()))
                .putInt(Checksums.crc32c(element.asBuffer()))
                .putInt(element.length())
                .array());
    }
}
