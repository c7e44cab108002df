package io.quorate.core.replica.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArenaHashTableTest {
    private final ArenaHashTable table = new ArenaHashTable(7, new ChunkPool());

    @Test
    void anEmptyTableHasNoKeys() {
        assertThat(table.get(Bytes.utf8("a"))).isNull();
        assertThat(table.size()).isZero();
        assertThat(contents()).isEmpty();
    }

    @Test
    void anEmptyStateIsPresent() {
        table.put(Bytes.utf8("a"), Bytes.EMPTY);

        assertThat(table.get(Bytes.utf8("a"))).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void keysSortByUnsignedBytesWhateverTheyHaveInCommon() {
        Random random = new Random(1);
        byte[] alphabet = {0, 1, -1};
        for (int round = 0; round < 5_000; round++) {
            byte[] key = new byte[1 + random.nextInt(11)];
            for (int index = 0; index < key.length; index++) {
                key[index] = alphabet[random.nextInt(alphabet.length)];
            }
            table.put(Bytes.wrap(key), Bytes.EMPTY);
        }

        assertThat(Arrays.stream(table.sorted()).mapToObj(table::key))
                .isEqualTo(contents().keySet().stream().sorted().toList());
    }

    /**
     * States of the same length as the one before overwrite it; others do not. Some are so long that they fill a chunk
     * alone.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 20, 3_000, 200_000})
    void itBehavesLikeAMap(int mostBytes) {
        Map<Bytes, Bytes> expected = new HashMap<>();
        Random random = new Random(mostBytes);
        int rounds = mostBytes > 10_000 ? 300 : 20_000;
        for (int round = 0; round < rounds; round++) {
            Bytes key = Bytes.utf8("key-" + random.nextInt(rounds / 4));
            byte[] state = new byte[random.nextInt(mostBytes)];
            random.nextBytes(state);
            table.put(key, Bytes.wrap(state));
            expected.put(key, Bytes.copyOf(state));
        }

        assertThat(table.size()).isEqualTo(expected.size());
        assertThat(contents()).isEqualTo(expected);
        assertThat(Arrays.stream(table.sorted()).mapToObj(table::key))
                .isEqualTo(expected.keySet().stream().sorted().toList());
        assertThat(expected)
                .allSatisfy((key, state) -> assertThat(table.get(key)).isEqualTo(state));

        assertThat(table.get(Bytes.utf8("key-"))).isNull();
    }

    private Map<Bytes, Bytes> contents() {
        Map<Bytes, Bytes> reported = new HashMap<>();
        table.forEach((key, state) -> assertThat(reported.put(key, state)).isNull());
        return reported;
    }

    @Test
    void keysSortAfterTheLongestCommonPrefix() {
        String common = "k".repeat(Limits.MAX_KEY_BYTES - 1);
        for (String key : List.of(common + "c", "l", common, common + "a", "k".repeat(300) + "z", common + "b")) {
            table.put(Bytes.utf8(key), Bytes.EMPTY);
        }

        assertThat(Arrays.stream(table.sorted()).mapToObj(table::key))
                .isEqualTo(contents().keySet().stream().sorted().toList());
    }
}
