package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BytesTest {
    @Test
    void equalBytesHaveEqualHashesForEachSeed() {
        Bytes some = Bytes.utf8("a key of some length");
        Bytes same = Bytes.utf8("a key of some length");

        assertThat(some.hash(1)).isEqualTo(same.hash(1)).isNotEqualTo(same.hash(2));
    }

    @Test
    void similarBytesHaveHashesThatDifferInTheUpperBitsToo() {
        Set<Long> upper = new HashSet<>();
        Set<Long> whole = new HashSet<>();
        int keys = 20_000;
        for (int i = 0; i < keys; i++) {
            long hash = Bytes.utf8("key-%012d".formatted(i)).hash(5);
            whole.add(hash);
            upper.add(hash >>> 40);
        }

        assertThat(whole).hasSize(keys);
        assertThat(upper).as("of 2^24").hasSizeGreaterThan(keys - 40);
    }

    @Test
    void trailingZerosChangeTheHash() {
        Set<Long> hashes = new HashSet<>();
        for (int length = 0; length < 40; length++) {
            hashes.add(Bytes.wrap(new byte[length]).hash(0));
        }

        assertThat(hashes).hasSize(40);
    }

    @Test
    void bytesCanBeComparedWithAnArrayRange() {
        byte[] text = {'x', 'a', 'b', 'c'};

        assertThat(Bytes.utf8("ab").equalTo(text, 1, 2)).isTrue();
        assertThat(Bytes.utf8("ab").equalTo(text, 1, 3)).isFalse();
        assertThat(Bytes.utf8("ab").equalTo(text, 0, 2)).isFalse();
    }

    @Test
    void aViewBehavesLikeACopy() {
        Bytes copy = Bytes.utf8("more than eight");
        Bytes view = Bytes.utf8("<<<<more than eight>>>>").view(1, 22).view(3, 18);
        List<Function<Bytes, Object>> operations = List.of(
                Bytes::hashCode,
                Bytes::toString,
                Bytes::toArray,
                Bytes::asBuffer,
                Bytes::successor,
                Bytes::compact,
                copy::compareTo,
                copy::startsWith,
                bytes -> bytes.hash(7),
                bytes -> bytes.at(14),
                bytes -> bytes.slice(5, 17),
                bytes -> bytes.hasAt(14, Bytes.utf8("t>")));

        operations.forEach(operation -> assertThat(operation.apply(view)).isEqualTo(operation.apply(copy)));
        assertThatThrownBy(() -> view.at(15)).isInstanceOf(ArrayIndexOutOfBoundsException.class);
        assertThat(view.compact()).isNotSameAs(view);
        assertThat(copy.compact()).isSameAs(copy);
    }

    @Test
    void malformedUtf8IsFoundAtAnyPosition() {
        for (String filler : List.of("a", "é", "\uD83D\uDE00")) {
            for (int count : new int[] {0, 1, 127, 128, 255, 256, 257, 1_000}) {
                String text = filler.repeat(count);
                String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
                assertThat(Bytes.utf8(text + "\uFFFD").asUtf8()).contains(text + "\uFFFD");
                for (String malformed : List.of("80", "c3", "c080", "eda080", "f09f98", "ff61")) {
                    Bytes bytes = Bytes.wrap(HexFormat.of().parseHex("ff" + hex + malformed));
                    assertThat(bytes.view(1, bytes.length()).asUtf8()).isEmpty();
                    assertThat(bytes.view(1, 1 + hex.length() / 2).asUtf8()).contains(text);
                }
            }
        }
    }

    @Test
    void aWordHasOnlyTheBytesOfItsRange() {
        Bytes bytes = Bytes.wrap(new byte[] {9, -1, 2, 3, 4, 5, 6, 7, 8, -9, 10, 11, 9}, 1, 11);
        for (int from = 0; from <= bytes.length(); from++) {
            for (int to = from; to <= bytes.length(); to++) {
                byte[] padded = Arrays.copyOf(bytes.slice(from, to).toArray(), Long.BYTES);
                assertThat(bytes.wordAt(from, to))
                        .isEqualTo(ByteBuffer.wrap(padded).getLong());
            }
        }
    }
}
