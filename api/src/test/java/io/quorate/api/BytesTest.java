package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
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
}
