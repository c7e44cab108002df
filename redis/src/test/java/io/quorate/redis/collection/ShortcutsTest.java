package io.quorate.redis.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.PackedReplies;
import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import io.quorate.redis.PartitionFixture;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ways in which commands save work with the simple ways. */
class ShortcutsTest {

    private final PartitionFixture partition = new PartitionFixture();
    private final Random random = new Random(Long.getLong("quorate.seed", 0));

    private List<Reply> items(Object... command) {
        return ((Reply.Array) partition.call(command)).items();
    }

    @Test
    void aPlainDecimalHasTheNearestDoubleAndItsShortestDigits() {
        for (int round = 0; round < 20_000; round++) {
            String text = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(20))
                    .toPlainString();
            double expected = Double.parseDouble(text);
            assertThat(Scores.parsePlain(Bytes.utf8(text))).as(text).isEqualTo(expected);
            if (Math.abs(expected) >= 1e-3 && Math.abs(expected) < 1e4) {
                assertThat(Scores.format(expected))
                        .isEqualTo(BigDecimal.valueOf(expected)
                                .stripTrailingZeros()
                                .toPlainString());
            }
        }
        assertThat(Stream.of("13.361389", "-.5", "+7.", "-0", "-inf")
                        .map(Bytes::utf8)
                        .map(Scores::parsePlain))
                .containsExactly(13.361389, -0.5, 7.0, -0.0, Double.NEGATIVE_INFINITY);
        assertThat(Stream.of("", "-", ".", "1.2.3", "1e3", "1 ", "--1", "infx").map(Bytes::utf8))
                .allMatch(text -> Double.isNaN(Scores.parsePlain(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CH", "NX", "XX CH", "GT CH", "LT"})
    void oneZaddHasTheEffectOfOneForEachMember(String words) {
        List<String> options = List.of(words.split(" "));
        for (int count : List.of(30, 3, 9_000, 200)) {
            List<Object> pairs = new ArrayList<>();
            long changed = 0;
            for (String key : List.of("single", "batch")) {
                partition.call("ZADD", key, 5, "m" + count, 6, "m1");
            }
            for (int index = 0; index < count; index++) {
                List<Object> pair = List.of(random.nextInt(20), "m" + random.nextInt(count));
                pairs.addAll(pair);
                changed += ((Reply.Int) partition.call("ZADD", "single", options, pair)).number();
            }

            assertThat(partition.call("ZADD", "batch", options, pairs)).isEqualTo(new Reply.Int(changed));
            assertThat(partition.call("ZRANGE", "batch", 0, -1, "WITHSCORES"))
                    .isEqualTo(partition.call("ZRANGE", "single", 0, -1, "WITHSCORES"));
            assertThat(partition.call("ZRANDMEMBER", "batch", 10_000, "WITHSCORES"))
                    .isEqualTo(partition.call("ZRANDMEMBER", "single", 10_000, "WITHSCORES"));
        }
        partition.assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZADD z", "ZADD z NX", "ZADD z XX CH", "ZADD z GT INCR", "ZINCRBY z"})
    void additionsInATransactionHaveTheRepliesAndEventsOfSingleOnes(String words) {
        CommandFixture single = new CommandFixture();
        CommandFixture together = new CommandFixture();
        List<String> rare = List.of("inf", "-inf", "-0", "0", "x");
        for (int count : List.of(2, 30, 3, 400, 50, 5, 200, 9, 100)) {
            String seed = "ZADD z -inf m" + count + " 0 m1";
            assertThat(together.call(seed)).isEqualTo(single.call(seed));
            List<Arguments> commands = Stream.generate(() -> words + " "
                            + (random.nextInt(100) == 0 ? rare.get(random.nextInt(5)) : random.nextInt(9) - 4) + " m"
                            + random.nextInt(count))
                    .limit(count)
                    .map(line -> new Arguments(
                            Stream.of(line.split(" ")).map(Bytes::utf8).toList()))
                    .toList();

            assertThat(together.run(AtomicCommand.transaction(commands, Map.of())))
                    .isEqualTo(
                            new Reply.Array(commands.stream().map(single::run).toList()));
            assertThat(together.events()).isEqualTo(single.events());
            assertThat(together.call("ZRANGE z 0 -1 WITHSCORES")).isEqualTo(single.call("ZRANGE z 0 -1 WITHSCORES"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ASC", "DESC", "ALPHA", "ALPHA BY missing*"})
    void aSortWithALimitReturnsAPartOfTheWholeOrder(String words) {
        List<String> options = List.of(words.split(" "));
        partition.call("RPUSH", "list", random.ints(500, 0, 200).boxed().toList());
        List<Reply> all = items("SORT", "list", options);
        for (int count = 0; count < 300; count += 1 + count / 2) {
            int offset = random.nextInt(count + 1);
            assertThat(items("SORT", "list", options, "LIMIT", offset, count))
                    .isEqualTo(all.subList(offset, Math.min(all.size(), offset + count)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 34, 256, 1_000})
    void aPackedReplyEqualsOneOfObjects(int count) {
        List<Bytes> strings = Stream.generate(
                        () -> PartitionFixture.bytes(random, random.nextInt(1 << random.nextInt(13))))
                .limit(count)
                .toList();
        PackedStrings packed = new PackedStrings();
        packed.addAll(strings);
        List<Reply> bulks = Elements.map(strings, Reply.Bulk::new);
        List<Map.Entry<Reply, Reply>> pairs = IntStream.range(0, count / 2)
                .mapToObj(pair -> Map.entry(bulks.get(2 * pair), bulks.get(2 * pair + 1)))
                .toList();
        List<Reply> expected =
                List.of(new Reply.Array(bulks), new Reply.SetReply(bulks.reversed()), new Reply.MapReply(pairs));

        List<Reply> replies = List.of(
                Elements.array(packed),
                new Reply.SetReply(PackedReplies.bulks(packed).reversed()),
                new Reply.MapReply(PackedReplies.pairs(packed)));

        assertThat(replies).isEqualTo(expected);
        assertThat(Reply.size(replies)).isEqualTo(Reply.size(expected));
        assertThat(Reply.memoryBytes(replies)).isEqualTo(Reply.memoryBytes(expected));
    }

    @Test
    void theCellsAndTheBoundingBoxOfAnAreaHaveAllItsPoints() {
        int found = 0;
        for (int round = 0; round < 2_000; round++) {
            double degrees = Math.pow(10, random.nextDouble(-4, 2.3));
            GeoPoint center = near(new GeoPoint(random.nextBoolean() ? 180 : 13, random.nextInt(-85, 86)), degrees);
            boolean isCircle = random.nextBoolean();
            GeoArea area = isCircle
                    ? GeoArea.circle(center, degrees * 100_000)
                    : GeoArea.box(center, degrees * 200_000, degrees * 100_000);
            List<IndexRange> ranges = area.scores();
            for (int index = 0; index < 50; index++) {
                GeoPoint point = near(center, 2 * degrees);
                assertThat(!isCircle || area.contains().test(point) == (center.metersTo(point) <= degrees * 100_000))
                        .isTrue();
                if (area.contains().test(point)) {
                    found++;
                    assertThat(area.isNear(point)).isTrue();
                    assertThat(ranges)
                            .filteredOn(range -> range.from() <= point.score() && point.score() < range.to())
                            .hasSize(1);
                }
            }
        }
        assertThat(found).isGreaterThan(10_000);
    }

    private GeoPoint near(GeoPoint point, double degrees) {
        double longitude = Math.IEEEremainder(point.longitude() + random.nextDouble(-degrees, degrees), 360);
        double latitude = Math.clamp(point.latitude() + random.nextDouble(-degrees, degrees), -85, 85);
        return GeoPoint.ofScore((double) new GeoPoint(longitude, latitude).score());
    }
}
