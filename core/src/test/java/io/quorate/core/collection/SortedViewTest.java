package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedViewTest {

    private record Element(long key, int tie) {}

    /** The masks make keys that differ everywhere, only above the index, only in its bits, in both, and not at all. */
    @ParameterizedTest
    @ValueSource(longs = {-1, 0xF000_0000_8000_0000L, 0x4000_0007, 0x8000_0001_C000_0001L, 0})
    void itHasTheOrderOfAComparator(long mask) {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        List<Element> elements = Stream.generate(() -> new Element(random.nextLong() & mask, random.nextInt(50)))
                .limit(2_000)
                .toList();
        Comparator<Element> ties = Comparator.comparingInt(Element::tie);

        assertThat(new SortedView<>(elements, Element::key, ties))
                .isEqualTo(elements.stream()
                        .sorted(Comparator.comparingLong(Element::key).thenComparing(ties))
                        .toList());
    }
}
