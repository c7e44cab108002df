package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The strings that a command deletes or overwrites do not count toward the limit on reads. */
class OmittedValuesTest extends RedisScenario {
    private static final List<String> KEYS =
            IntStream.range(0, 18).mapToObj(number -> "k" + number).toList();
    private static final String ALL = String.join(" ", KEYS);

    private void store(List<String> keys, int bytes, boolean isEvicted) {
        keys.forEach(key -> call(1, "SET " + key + " " + "x".repeat(bytes)));
        if (isEvicted) {
            run("checkpoint w1", "evict w1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeStringsCanBeCountedAndDeletedTogether(boolean isEvicted) {
        store(KEYS, 1 << 20, isEvicted);

        assertThat(callWithLong(0, 1, "EXISTS " + ALL)).isEqualTo("18");
        assertThat(callWithLong(1, 1, "MGET " + ALL)).contains("1048576 bytes");
        assertThat(callWithLong(0, 1, "STRLEN k3;DEL " + ALL + ";INCR k4")).isEqualTo("[1048576 18 1]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeStringsCanBeOverwrittenBesideACollection(boolean isEvicted) {
        call(1, "RPUSH list" + " element".repeat(2_000));
        store(KEYS, 1 << 20, isEvicted);

        assertThat(callWithLong(
                        0,
                        1,
                        KEYS.stream().map(key -> "SET " + key + " v EX 100").collect(Collectors.joining(";"))))
                .isEqualTo("[OK" + " OK".repeat(17) + "]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherCommandsOfTheRequestSeeTheWholeValue(boolean isEvicted) {
        store(List.of("a", "b", "c"), 2_000, isEvicted);
        // A request that must load its retry record prefetches the keys before any command has omitted them.
        call(1, "SET other v");

        assertThat(call(
                        1,
                        "EXISTS a b c",
                        "STRLEN a",
                        "APPEND a y",
                        "EXISTS b;EXPIRE b 100",
                        "STRLEN b",
                        "SET c v get"))
                .isEqualTo("3 2000 2001 [1 1] 2000 " + Bytes.utf8("x".repeat(2_000)));
    }
}
