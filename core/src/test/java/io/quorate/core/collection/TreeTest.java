package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares trees with plain lists and maps, while pages are randomly unavailable. */
class TreeTest {

    private static final int STEPS = 3_000;

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    /** Mostly short, with a common prefix that makes separators long, and sometimes larger than a page. */
    private static Bytes text(SplittableRandom random, int distinct) {
        int number = random.nextInt(distinct);
        return Bytes.utf8("x".repeat(number % 97 == 0 ? 700 : number % 5 * 9) + number);
    }

    /** Repeats an operation on the same tree until it has its pages, so a failed attempt must change nothing. */
    private static void retrying(PageFixture fixture, SplittableRandom random, Consumer<StoredCollection> step) {
        fixture.misses = () -> random.nextInt(10) == 0;
        fixture.change(collection -> {
            for (boolean isDone = false; !isDone; ) {
                try {
                    step.accept(collection);
                    isDone = true;
                } catch (PageUnavailable missed) {
                    isDone = false;
                }
            }
        });
        fixture.misses = () -> false;
    }

    /** The tree grows in the first half of the steps, and shrinks in the second. */
    private static boolean removes(SplittableRandom random, int step) {
        return random.nextInt(100) < (step < STEPS / 2 ? 10 : 60);
    }

    private static int removedLength(SplittableRandom random, int available) {
        return random.nextInt(150) == 0 ? random.nextInt(available) + 1 : 1;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void positionsBehaveAsInAList(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.LIST);
        List<Item> model = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            Item item = new Item(Bytes.EMPTY, text(random, 1_000));
            int size = model.size();
            int at = List.of(0, size, random.nextInt(size + 1)).get(random.nextInt(3));
            if (size > 0 && removes(random, step)) {
                int from = Math.min(at, size - 1);
                int to = from + removedLength(random, size - from);
                retrying(fixture, random, list -> list.primary().removeRange(from, to));
                model.subList(from, to).clear();
            } else if (at < size && random.nextInt(5) == 0) {
                retrying(fixture, random, list -> list.primary().set(at, item));
                model.set(at, item);
            } else {
                retrying(fixture, random, list -> list.primary().insert(at, item));
                model.add(at, item);
            }
            if (step % 50 == 0) {
                Tree tree = fixture.open().primary();
                assertThat(tree.range(0, tree.size())).isEqualTo(model);
                fixture.checkNoPageLeaked();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keysBehaveAsInASortedMap(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.STREAM);
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        for (int step = 0; step < STEPS; step++) {
            Bytes key = text(random, 2_000);
            if (!model.isEmpty() && removes(random, step)) {
                List<Bytes> keys = List.copyOf(model.keySet());
                int from = random.nextInt(keys.size());
                int to = from + removedLength(random, keys.size() - from);
                retrying(fixture, random, map -> {
                    if (to == from + 1) {
                        assertThat(map.primary().remove(keys.get(from))).contains(model.get(keys.get(from)));
                    } else {
                        map.primary().removeRange(from, to);
                    }
                });
                keys.subList(from, to).forEach(model::remove);
            } else {
                Bytes value = text(random, 1_000);
                Optional<Bytes> before = Optional.ofNullable(model.put(key, value));
                retrying(
                        fixture,
                        random,
                        map -> assertThat(map.primary().put(key, value)).isEqualTo(before));
            }
            Tree tree = fixture.open().primary();
            Bytes sought = text(random, 2_000);
            assertThat(tree.rank(sought)).isEqualTo(model.headMap(sought).size());
            assertThat(tree.find(sought)).isEqualTo(Optional.ofNullable(model.get(sought)));
            if (step % 50 == 0) {
                assertThat(tree.range(0, tree.size())).isEqualTo(items(model));
                fixture.checkNoPageLeaked();
            }
        }
    }

    private static List<Item> items(Map<Bytes, Bytes> model) {
        return model.entrySet().stream()
                .map(each -> new Item(each.getKey(), each.getValue()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aScanReturnsEachLastingFieldOnce(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.HASH);
        Map<Bytes, Bytes> lasting = new TreeMap<>();
        for (int left = random.nextInt(1, 1 << (seed + 1)); left > 0; left--) {
            Bytes field = text(random, 100_000);
            Bytes value = text(random, 1_000);
            Optional<Bytes> before = Optional.ofNullable(lasting.put(field, value));
            fixture.change(
                    hash -> assertThat(hash.dictionary().put(field, value)).isEqualTo(before));
        }
        List<Item> seen = new ArrayList<>();
        long cursor = 0;
        do {
            Dictionary.Scanned page = fixture.open().dictionary().scan(cursor, random.nextInt(1, 20));
            page.items().stream()
                    .filter(item -> lasting.containsKey(item.key()))
                    .forEach(seen::add);
            cursor = page.cursor();
            fixture.change(hash -> {
                hash.dictionary().put(Bytes.utf8("other" + random.nextInt(50)), Bytes.EMPTY);
                hash.dictionary().remove(Bytes.utf8("other" + random.nextInt(50)));
            });
        } while (cursor != 0);

        seen.sort((one, other) -> one.key().compareTo(other.key()));
        assertThat(seen).isEqualTo(items(lasting));
        fixture.checkNoPageLeaked();
    }

    @Test
    void aQueueCostsNoMoreAfterManyElementsHavePassed() {
        PageFixture fixture = new PageFixture(CollectionType.LIST);
        Item job = new Item(Bytes.EMPTY, Bytes.utf8("job-0123456789"));
        Consumer<StoredCollection> push = list -> list.primary().insert(0, job);
        Consumer<StoredCollection> pop = list -> list.primary().removeRange(list.length() - 1, list.length());
        fixture.change(list -> LongStream.range(0, 50_000).forEach(_ -> push.accept(list)));
        fixture.change(list -> LongStream.range(0, 49_900).forEach(_ -> pop.accept(list)));
        fixture.loggedBytes = 0;

        for (int round = 0; round < 10_000; round++) {
            fixture.change(push);
            fixture.change(pop);
        }

        assertThat(fixture.open().primary().root().height()).isEqualTo(1);
        assertThat(fixture.pages).hasSizeLessThanOrEqualTo(5);
        assertThat(fixture.loggedBytes / 20_000).isLessThan(Tree.LEAF_BYTES);
    }

    @Test
    void trimmingDoesNotReadTheRemovedLeaves() {
        PageFixture fixture = new PageFixture(CollectionType.LIST);
        Item element = new Item(Bytes.EMPTY, Bytes.utf8("x".repeat(100)));
        fixture.change(
                list -> LongStream.range(0, 20_000).forEach(at -> list.primary().insert(at, element)));
        int stored = fixture.pages.size();

        fixture.change(list -> list.primary().removeRange(10, 19_990));

        assertThat(fixture.reads).isLessThan(stored / 20);
        fixture.checkNoPageLeaked();
    }

    @Test
    void theStoredFormNeverChanges() {
        PageFixture fixture = new PageFixture(CollectionType.ZSET);
        fixture.change(set -> {
            set.header(Bytes.utf8("h"));
            set.primary().put(Bytes.utf8("ab"), Bytes.utf8("1".repeat(300)));
            set.primary().put(Bytes.utf8("acd"), Bytes.utf8("2".repeat(300)));
            set.dictionary().put(Bytes.utf8("m"), Bytes.utf8("s"));
        });

        assertThat(hex(fixture.value.bytes()))
                .isEqualTo("01" + "06010101010000" + "02" + "02" + "00" + "0168" + "0b0100020001026163020101"
                        + "0500016d0173");
        assertThat(fixture.pages.keySet()).map(TreeTest::hex).containsExactly("0101010100000001", "010101010000010101");
        assertThat(hex(fixture.pages.firstEntry().getValue())).isEqualTo("00026162ac02" + "31".repeat(300));
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }
}
