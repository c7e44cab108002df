package io.quorate.redis.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.redis.Reply;
import io.quorate.redis.PartitionFixture;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** MEMORY USAGE is close to what the store counts for a key, whichever of its parts is large. */
class MemoryUsageTest {
    private final Random random = new Random(Long.getLong("quorate.seed", 0));
    private final PartitionFixture redis = new PartitionFixture();

    enum Shape {
        PENDING_ENTRIES,
        GROUPS,
        CONSUMERS,
        FIELD_TTLS,
        ONE_LARGE_FIELD,
        ONE_CHUNKED_ELEMENT,
        GROWING_ELEMENTS,
        SET,
        SORTED_SET,
        CHUNKED_STRING,
        SPARSE_STRING
    }

    private Bytes bytes(int length) {
        return PartitionFixture.bytes(random, length);
    }

    private static List<?> repeat(int count, IntFunction<List<?>> part) {
        return IntStream.range(0, count).mapToObj(part).flatMap(List::stream).toList();
    }

    private void call(int times, IntFunction<List<?>> command) {
        for (int number = 0; number < times; number++) {
            assertThat(redis.call(command.apply(number))).isNotInstanceOf(Reply.ErrorReply.class);
        }
    }

    private void create(Shape shape) {
        switch (shape) {
            case PENDING_ENTRIES -> {
                call(500, number -> List.of("XADD", "k", number + "-1", "f", "v"));
                call(8, group -> List.of("XGROUP", "CREATE", "k", group, 0));
                call(8, group -> List.of("XREADGROUP", "GROUP", group, "c".repeat(40), "STREAMS", "k", ">"));
            }
            case GROUPS -> call(500, _ -> List.of("XGROUP", "CREATE", "k", bytes(40), 0, "MKSTREAM"));
            case CONSUMERS -> {
                redis.call("XGROUP", "CREATE", "k", "g", 0, "MKSTREAM");
                call(500, _ -> List.of("XGROUP", "CREATECONSUMER", "k", "g", bytes(40)));
            }
            case FIELD_TTLS -> {
                redis.call("HSET", "k", repeat(3_000, field -> List.of("field:" + field, 1)));
                redis.call("HEXPIRE", "k", 900, "FIELDS", 3_000, repeat(3_000, field -> List.of("field:" + field)));
            }
            case ONE_LARGE_FIELD ->
                redis.call("HSET", "k", repeat(3_000, field -> List.of(field, bytes(field == 77 ? 400_000 : 8))));
            case ONE_CHUNKED_ELEMENT ->
                redis.call("RPUSH", "k", repeat(3_000, at -> List.of(bytes(at == 2_000 ? 5 << 20 : 8))));
            case GROWING_ELEMENTS -> redis.call("RPUSH", "k", repeat(2_000, at -> List.of(bytes(at))));
            case SET -> redis.call("SADD", "k", repeat(50_000, _ -> List.of(bytes(30))));
            case SORTED_SET -> redis.call("ZADD", "k", repeat(5_000, at -> List.of(at, bytes(at < 5 ? 900 : 10))));
            case CHUNKED_STRING -> redis.call("SET", "k", bytes(3 << 20));
            case SPARSE_STRING -> call(300, at -> List.of("SETRANGE", "k", (2 << 20) + at * 8_192, bytes(1 + at * 10)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEstimateCoversEveryPart(Shape shape) {
        create(shape);
        long stored =
                redis.pages.values().stream().mapToLong(CompactSize::ofPage).sum()
                        // The members of a large sorted set also count in its key.
                        + (shape == Shape.SORTED_SET ? 16 * (5_000 - 1_024) : 0);
        assertThat(stored).isGreaterThan(15_000);
        assertThat(((Reply.Int) redis.call("MEMORY", "USAGE", "k")).number()).isCloseTo(stored, withinPercentage(20));
        assertThat(redis.wasLong).isFalse();
        assertThat(((Reply.Int) redis.call("MEMORY", "USAGE", "k", "SAMPLES", 0)).number())
                .isCloseTo(stored, withinPercentage(4));
    }
}
