package io.quorate.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("background")
class LongBudgetTest {

    private final PartitionFixture partition = new PartitionFixture();
    private final Random random = new Random(1);

    private void assertLong(long expected, Object... command) {
        assertThat(partition.call(command)).isEqualTo(new Reply.Int(expected));
        assertThat(partition.wasLong).isTrue();
    }

    private static List<Integer> numbers(int count, int repeats) {
        return IntStream.range(0, count * repeats)
                .mapToObj(index -> index / repeats)
                .toList();
    }

    @Test
    void searchesAListThatIsLargerThanItsMemory() {
        assertLong(1_001, "RPUSH", "list", Collections.nCopies(1_000, bytes(40_000)), "last");
        partition.memoryBytes = 16 << 20;
        assertLong(1_000, "LPOS", "list", "last");
        assertLong(1_002, "LINSERT", "list", "BEFORE", "last", "other");
        assertLong(1, "LREM", "list", 0, "last");
        assertThat(partition.call("LRANGE", "list", 0, -1))
                .isInstanceOfSatisfying(
                        Reply.ErrorReply.class,
                        error -> assertThat(error.text()).startsWith("OOM"));
        partition.assertConsistent();
    }

    @Test
    void stopsReadingWhenCancelled() {
        partition.isAlwaysLong = true;
        partition.call("RPUSH", "list", numbers(10_000, 1));
        partition.readsUntilCancelled = 10;
        assertThat(partition.call("LPOS", "list", "none").toString()).contains("cancelled");
        assertThat(partition.readsUntilCancelled).isZero();
    }

    @Test
    void keepsNoValueOfADeletedKey() {
        Bytes value = bytes(30_000);
        numbers(20_000, 1).forEach(key -> partition.call("SET", key, value));
        partition.memoryBytes = 4 << 20;
        assertLong(20_000, "DBSIZE");
        assertLong(20_000, "DEL", numbers(20_000, 1));
        assertThat(partition.call("DBSIZE")).isEqualTo(Reply.ZERO);
    }

    @Test
    void freesPagesInLittleMemory() {
        assertLong(100_000, "RPUSH", "list", Collections.nCopies(100_000, bytes(300)));
        partition.memoryBytes = 2 << 20;

        assertThat(partition.call("LTRIM", "list", -100, -1)).isEqualTo(Reply.OK);
        partition.assertConsistent();
    }

    @Test
    void removesMoreMembersThanAShortBudgetCanRead() {
        assertLong(260_000, "ZADD", "set", numbers(260_000, 2));
        partition.memoryBytes = 32 << 20;
        partition.isAlwaysLong = true;
        assertLong(259_000, "ZREMRANGEBYSCORE", "set", 1_000, "+inf");
        assertThat(partition.call("ZMSCORE", "set", 999, 1_000))
                .isEqualTo(new Reply.Array(List.of(new Reply.DoubleReply("999"), Reply.NULL)));
        partition.assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeElementsBehaveLikeSmallOnes(boolean isAlwaysLong) {
        partition.isAlwaysLong = isAlwaysLong;
        // The common prefix makes the separators of the sorted set large too.
        Bytes large = bytes(3 << 20);
        List<Bytes> list = new ArrayList<>();
        TreeSet<Bytes> members = new TreeSet<>();
        for (int step = 0; step < 100; step++) {
            Bytes element =
                    large.slice(0, List.of(9, 400, 600_000, 2_700_000).get(random.nextInt(4)) + random.nextInt(3));
            switch (list.size() < 3 ? 0 : random.nextInt(5)) {
                case 0, 1 -> {
                    list.add(element);
                    partition.call("RPUSH", "list", element);
                }
                case 2 -> {
                    list.set(1, element);
                    partition.call("LSET", "list", 1, element);
                }
                case 3 -> {
                    list.subList(0, 2).clear();
                    partition.call("LTRIM", "list", 2, -1);
                }
                default -> {
                    partition.call("COPY", "list", "copy");
                    partition.call("RENAME", "copy", "list");
                }
            }
            Reply changed = members.remove(element) || !members.add(element)
                    ? partition.call("ZREM", "set", element)
                    : partition.call("ZADD", "set", 0, element);
            assertThat(changed).isEqualTo(Reply.ONE);
            assertThat(partition.call("LRANGE", "list", 0, -1).equals(array(list)))
                    .as("the list at step %d", step)
                    .isTrue();
            assertThat(partition.call("ZRANGE", "set", 0, -1).equals(array(members)))
                    .as("the set at step %d", step)
                    .isTrue();
            partition.assertConsistent();
        }
    }

    @Test
    void storesALargePageInTheGoldenFormat() {
        assertLong(1, "RPUSH", "list", bytes(3 << 20));
        assertThat(HexFormat.of()
                        .formatHex(partition.pages.firstEntry().getValue().toArray()))
                .isEqualTo("ff018680c001");
        assertThat(HexFormat.of()
                        .formatHex(partition
                                .keys
                                .lastEntry()
                                .getValue()
                                .value()
                                .bytes()
                                .toArray()))
                .isEqualTo("02107b72656469733a317d010101010101000e010100000501000200010100");
    }

    private Bytes bytes(int length) {
        return PartitionFixture.bytes(random, length);
    }

    private static Reply array(Collection<Bytes> elements) {
        return new Reply.Array(elements.stream().<Reply>map(Reply.Bulk::new).toList());
    }
}
