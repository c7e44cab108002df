package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** Writes collections in bulk and reads them back. Element n is the {@link Content} value with the stamp n. */
public enum CollectionType {
    HASH,
    LIST,
    SET,
    ZSET,
    STREAM;

    /** Each element of a command may change a page of its own, so more would exceed the limit on written data. */
    private static final int ELEMENTS_PER_COMMAND = 200;

    private static final int ELEMENTS_IN_FLIGHT = 2_000;
    private static final String FIELD = "value";

    /** Replaces the key with a collection of the elements 0 to {@code count} - 1. */
    public void fill(Jedis redis, String key, int count, Content content) {
        redis.del(key);
        for (int from = 0; from < count; from += ELEMENTS_IN_FLIGHT) {
            Pipeline pipeline = redis.pipelined();
            int end = Math.min(count, from + ELEMENTS_IN_FLIGHT);
            for (int first = from; first < end; first += ELEMENTS_PER_COMMAND) {
                add(pipeline, key, first, Math.min(ELEMENTS_PER_COMMAND, end - first), content);
            }
            sync(pipeline);
        }
    }

    /** Adds consecutive elements. A field is the element's number, and so is a score. */
    public void add(Pipeline pipeline, String key, long first, int count, Content content) {
        List<Long> numbers = LongStream.range(first, first + count).boxed().toList();
        switch (this) {
            case HASH ->
                pipeline.hset(key, numbers.stream().collect(Collectors.toMap(Content::member, content::value)));
            case LIST ->
                pipeline.rpush(key, numbers.stream().map(content::value).toArray(String[]::new));
            case SET -> pipeline.sadd(key, numbers.stream().map(content::value).toArray(String[]::new));
            case ZSET ->
                pipeline.zadd(key, numbers.stream().collect(Collectors.toMap(content::value, Long::doubleValue)));
            case STREAM ->
                numbers.forEach(n -> pipeline.xadd(key, new StreamEntryID(n, 1), Map.of(FIELD, content.value(n))));
        }
    }

    /** Waits for the replies, and throws the first error among them. */
    public static void sync(Pipeline pipeline) {
        for (Object reply : pipeline.syncAndReturnAll()) {
            if (reply instanceof JedisException error) {
                throw error;
            }
        }
    }

    /**
     * Reads back what {@link #fill} wrote.
     *
     * @throws LostWriteException if an element is missing, changed, repeated or out of order
     */
    public void verify(Jedis redis, String key, int count, Content content) {
        BitSet seen = new BitSet();
        boolean ordered = this != HASH && this != SET;
        String cursor = ScanParams.SCAN_POINTER_START;
        do {
            ScanResult<String> page = read(redis, key, cursor);
            for (String element : page.getResult()) {
                int number =
                        ordered ? seen.length() : (int) HexFormat.fromHexDigitsToLong(element, 0, Content.STAMP_BYTES);
                if (number < 0 || number >= count || !element.equals(content.value(number))) {
                    throw new LostWriteException("The %s has an unexpected element: %s".formatted(this, element));
                }
                seen.set(number);
            }
            cursor = page.getCursor();
        } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
        if (seen.cardinality() != count) {
            throw new LostWriteException("The %s has %,d of %,d elements.".formatted(this, seen.cardinality(), count));
        }
    }

    private ScanResult<String> read(Jedis redis, String key, String cursor) {
        ScanParams page = new ScanParams().count(ELEMENTS_IN_FLIGHT);
        return switch (this) {
            case HASH -> {
                ScanResult<Map.Entry<String, String>> fields = redis.hscan(key, cursor, page);
                yield new ScanResult<>(
                        fields.getCursor(),
                        fields.getResult().stream().map(Map.Entry::getValue).toList());
            }
            case SET -> redis.sscan(key, cursor, page);
            case LIST -> range(cursor, from -> redis.lrange(key, from, from + ELEMENTS_IN_FLIGHT - 1L));
            case ZSET -> range(cursor, from -> redis.zrange(key, from, from + ELEMENTS_IN_FLIGHT - 1L));
            case STREAM ->
                range(
                        cursor,
                        from -> redis.xrange(key, Integer.toString(from), "+", ELEMENTS_IN_FLIGHT).stream()
                                .map(entry -> entry.getFields().getOrDefault(FIELD, ""))
                                .toList());
        };
    }

    /** Reads a page of an ordered collection, whose cursor is a position. */
    private static ScanResult<String> range(String cursor, IntFunction<List<String>> reader) {
        int from = Integer.parseInt(cursor);
        List<String> elements = reader.apply(from);
        return new ScanResult<>(Integer.toString(elements.isEmpty() ? 0 : from + elements.size()), elements);
    }

    /** The name that {@code TYPE} returns. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
