package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @MethodSource("seeds")
    void aBatchHasTheEffectOfItsItems(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.STREAM);
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        for (int step = 0; step < 12; step++) {
            List<Item> batch = Stream.generate(() -> new Item(text(random, 20_000), text(random, 1_000)))
                    .map(item -> seed % 3 == 0 ? item : shortened(item))
                    .limit(random.nextInt(1 << random.nextInt(14)))
                    .toList();
            Map<Bytes, Bytes> replaced = new TreeMap<>();
            fixture.change(map -> map.primary().putAll(batch, item -> item, replaced::putIfAbsent));

            replaced.keySet().retainAll(model.keySet());
            assertThat(replaced)
                    .isEqualTo(batch.stream()
                            .map(Item::key)
                            .filter(model::containsKey)
                            .collect(Collectors.toMap(key -> key, model::get, (one, _) -> one)));
            batch.forEach(item -> model.put(item.key(), item.value()));
            Tree tree = fixture.open().primary();
            assertThat(tree.range(0, tree.size())).isEqualTo(items(model));
            assertThat(batch).allMatch(item -> tree.find(item.key()).isPresent());
            fixture.checkNoPageLeaked();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBatchRemovesSomeItemsAndPutsOthers(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.STREAM);
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        for (int percent : new int[] {0, 30, 90, 1, 99, 50, 100}) {
            List<Item> batch = new ArrayList<>();
            model.keySet().stream()
                    .filter(_ -> random.nextInt(100) < percent)
                    .forEach(key -> batch.add(Item.removal(key)));
            batch.add(Item.removal(Bytes.utf8("absent")));
            Stream.generate(() -> new Item(text(random, 20_000), text(random, 1_000)))
                    .map(item -> seed % 3 == 0 ? item : shortened(item))
                    .limit(percent > 50 ? 100 - percent : 3_000)
                    .forEach(batch::add);

            fixture.change(map -> map.primary().putAll(batch, item -> item, (_, _) -> {}));

            batch.forEach(item -> model.compute(item.key(), (_, _) -> item.isRemoval() ? null : item.value()));
            Tree tree = fixture.open().primary();
            assertThat(tree.range(0, tree.size())).isEqualTo(items(model));
            assertThat(model)
                    .allSatisfy((key, value) -> assertThat(tree.find(key)).contains(value));
            fixture.checkNoPageLeaked();
        }
        assertThat(fixture.open().hasPages()).isFalse();
    }

    private static Item shortened(Item item) {
        return new Item(shortened(item.key()), shortened(item.value()));
    }

    private static Bytes shortened(Bytes text) {
        return text.slice(Math.max(0, text.length() - 50), text.length());
    }

    @Test
    void aBatchFindsAllMissingPagesOfALevelAndCopiesEachPageOnce() {
        PageFixture fixture = new PageFixture(CollectionType.SET);
        List<Item> members = LongStream.range(0, 2_000)
                .mapToObj(number -> new Item(Bytes.utf8("member" + number), Bytes.EMPTY))
                .toList();
        fixture.change(set -> set.dictionary().putAll(members, item -> item, (_, _) -> {}));
        Dictionary set = fixture.open().dictionary();
        fixture.copiedBytes = 0;

        fixture.open().dictionary().putAll(members, item -> item, (_, _) -> {});
        assertThat(fixture.copiedBytes).isLessThan(2_000 * 50);

        fixture.reads = 0;
        fixture.misses = () -> true;
        assertThatThrownBy(() -> set.putAll(members, item -> item, (_, _) -> {}))
                .isInstanceOf(PageUnavailable.class);
        assertThat(fixture.reads).isEqualTo(set.tree.root().entries());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void pushesBehaveAsInAList(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        PageFixture fixture = new PageFixture(CollectionType.LIST);
        List<Bytes> model = new ArrayList<>();
        for (int step = 0; step < 30; step++) {
            boolean isAtStart = random.nextBoolean();
            List<Bytes> values = Stream.generate(() -> text(random, 1_000))
                    .limit(random.nextInt(1 << random.nextInt(10)))
                    .toList();
            fixture.change(list -> list.primary().push(isAtStart, values));
            model.addAll(isAtStart ? 0 : model.size(), isAtStart ? values.reversed() : values);
        }
        Tree tree = fixture.open().primary();
        assertThat(tree.range(0, tree.size(), (_, value) -> value)).isEqualTo(model);
        fixture.checkNoPageLeaked();
    }

    @ParameterizedTest
    @CsvSource({"true,1", "true,10", "true,2000", "false,1", "false,10", "false,2000"})
    void pushesLeaveFullLeaves(boolean isAtStart, int count) {
        PageFixture fixture = new PageFixture(CollectionType.LIST);
        List<Bytes> values = Collections.nCopies(count, Bytes.utf8("x".repeat(15)));
        for (int pushed = 0; pushed < 6_000; pushed += count) {
            fixture.change(list -> list.primary().push(isAtStart, values));
        }
        assertThat(fixture.pages.values()).filteredOn(page -> page.at(0) == 0).hasSize(6_000 / 30);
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
            Dictionary.Scanned page = fixture.open().dictionary().scan(cursor, random.nextInt(1, 20), 1);
            fixture.open().dictionary().range(page.from(), page.to()).stream()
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
        assertThat(fixture.loggedBytes / 20_000).isLessThan(Tree.PAGE_BYTES);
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
