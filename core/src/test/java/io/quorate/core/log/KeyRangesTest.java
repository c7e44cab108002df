package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@link KeyRanges} with plain sets of short keys. */
final class KeyRangesTest {
    private static final List<Bytes> KEYS = Stream.of("", "a", "aa", "ab", "b", "ba", "bb", "c")
            .map(Bytes::utf8)
            .toList();

    private final Random random = new Random(1);

    private KeyRanges any() {
        return new KeyRanges(KEYS.stream().filter(_ -> random.nextInt(3) == 0).toList());
    }

    private static boolean isIn(KeyRanges set, Bytes key) {
        return set.ranges().stream()
                .anyMatch(range -> range.start().compareTo(key) <= 0
                        && range.end().map(end -> key.compareTo(end) < 0).orElse(true));
    }

    @Test
    void rangesOfPrefixesHaveTheKeysWithThem() {
        for (Bytes one : KEYS) {
            for (Bytes other : KEYS) {
                KeyRanges ranges = KeyRanges.withPrefixes(List.of(one, other));
                assertThat(KEYS)
                        .allMatch(key -> ranges.contains(key) == (key.startsWith(one) || key.startsWith(other)));
            }
        }
    }

    @Test
    void operationsAgreeWithTheirDefinitions() {
        for (int round = 0; round < 500; round++) {
            KeyRanges one = any();
            KeyRanges other = any();
            assertThat(one.union(one.complement())).isEqualTo(KeyRanges.ALL);
            for (Bytes key : KEYS) {
                assertThat(one.contains(key)).isEqualTo(isIn(one, key));
                assertThat(one.complement().contains(key)).isEqualTo(!isIn(one, key));
                assertThat(one.union(other).contains(key)).isEqualTo(isIn(one, key) || isIn(other, key));
                assertThat(one.overlaps(key))
                        .isEqualTo(KEYS.stream().anyMatch(each -> each.startsWith(key) && isIn(one, each)));
                assertThat(one.skip(key))
                        .isEqualTo(KEYS.stream()
                                .filter(each -> each.compareTo(key) >= 0 && !isIn(one, each))
                                .findFirst());
            }
        }
    }
}
