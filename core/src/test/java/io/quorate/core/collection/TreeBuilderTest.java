package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares trees that are built or read in bulk with sorted maps. */
class TreeBuilderTest {

    private final PageFixture fixture = new PageFixture(CollectionType.SET);

    /** Mostly short, with a common prefix that makes separators long, and sometimes larger than a page. */
    private static Bytes text(SplittableRandom random) {
        int number = random.nextInt(100_000);
        return Bytes.utf8("x".repeat(number % 97 == 0 ? 2_500 : number % 5 * 9) + number);
    }

    private static List<Item> items(Map<Bytes, Bytes> model) {
        return model.entrySet().stream()
                .map(each -> new Item(each.getKey(), each.getValue()))
                .toList();
    }

    private static List<Item> read(Tree tree, long from, long to) {
        List<Item> items = new ArrayList<>();
        new TreeReader(tree, from, to).forEachRemaining(items::add);
        return items;
    }

    /** Checks heights, counts and sizes, and adds the page numbers in the order of a walk. */
    private static void check(Tree tree, Page parent, List<Long> numbers) {
        for (int index = 0; !parent.isLeaf() && parent.has(index); index++) {
            numbers.add(parent.child(index));
            Page page = tree.pages.read(parent.child(index));
            assertThat(page.height()).isEqualTo(parent.height() - 1);
            assertThat(page.count()).isPositive().isEqualTo(parent.count(index));
            if (page.entries() > page.height() + 1) {
                assertThat(page.bytes()).isLessThanOrEqualTo(TreeBuilder.LARGE_LEAF_BYTES);
            }
            check(tree, page, numbers);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 15, 40, 300, 1_500, 6_000})
    void aBuiltTreeBehavesAsASortedMap(int size) {
        SplittableRandom random = new SplittableRandom(size + Long.getLong("quorate.seed", 0));
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        IntStream.range(0, size).forEach(_ -> model.put(text(random), text(random)));
        fixture.change(set -> {
            TreeBuilder builder = new TreeBuilder(set.primary());
            model.forEach(builder::add);
            builder.finish();
        });
        Tree built = fixture.open().primary();
        check(built, built.root(), new ArrayList<>());
        model.forEach((key, value) -> assertThat(built.find(key)).contains(value));

        for (int step = 0; step < 400; step++) {
            if (step % 40 == 0) {
                int from = random.nextInt(model.size() + 1);
                int to = random.nextInt(from, model.size() + 1);
                Tree tree = fixture.open().primary();
                assertThat(read(tree, from, to)).isEqualTo(items(model).subList(from, to));
                assertThat(read(tree, 0, tree.size())).isEqualTo(items(model));
                fixture.checkNoPageLeaked();
            }
            Bytes key = text(random);
            Bytes next = model.ceilingKey(key);
            if (next != null && random.nextBoolean()) {
                fixture.change(set -> assertThat(set.primary().remove(next)).contains(model.remove(next)));
            } else {
                model.put(key, key);
                fixture.change(set -> set.primary().put(key, key));
            }
        }
    }

    @Test
    void aLargeResultHasFullPagesInTheOrderOfAWalk() {
        List<Bytes> members = IntStream.range(0, 50_000)
                .mapToObj(number -> Bytes.utf8("member:" + (100_000 + number)))
                .toList();
        fixture.change(set -> set.dictionary().fill(members, member -> member, _ -> Bytes.EMPTY));

        Tree tree = fixture.open().primary();
        List<Long> numbers = new ArrayList<>();
        check(tree, tree.root(), numbers);
        assertThat(fixture.loggedBytes / numbers.size()).isGreaterThan(TreeBuilder.LARGE_LEAF_BYTES * 3L / 4);
        assertThat(IntStream.range(1, numbers.size()).filter(at -> numbers.get(at) < numbers.get(at - 1)))
                .hasSizeLessThan(tree.root().height());
    }

    @Test
    void fieldsWithTheSameHashAreSortedAndRepeatedOnesAreReported() {
        // A field that ends with its own CRC has the same CRC as every other such field.
        List<Bytes> fields = new ArrayList<>();
        for (int number = 300; number > 0; number--) {
            Bytes name = Bytes.utf8("field" + number);
            int crc = (int) new ByteUnpacker(Dictionary.hashed(name)).bigEndian(Integer.BYTES);
            fields.add(new BytePacker(0)
                    .raw(name)
                    .bigEndian(Integer.reverseBytes(crc), Integer.BYTES)
                    .toBytes());
        }
        assertThat(fields.stream()
                        .map(field -> Dictionary.hashed(field).slice(0, Integer.BYTES))
                        .distinct())
                .hasSize(1);

        Dictionary distinct = fixture.open().dictionary();
        assertThat(distinct.fill(fields, field -> field, field -> field)).isTrue();
        fields.forEach(field -> assertThat(distinct.get(field)).contains(field));
        fields.add(fields.getFirst());
        assertThat(fixture.open().dictionary().fill(fields, field -> field, field -> field))
                .isFalse();
    }
}
