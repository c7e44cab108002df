package io.quorate.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {
    @ParameterizedTest
    @CsvSource({
        "*, anything, true",
        "*, '', true",
        "'', '', true",
        "'', a, false",
        "user:*, user:7, true",
        "user:*, users, false",
        "*a*b, xaxaxb, true",
        "*a*b, xaxax, false",
        "h?llo, hello, true",
        "h?llo, hllo, false",
        "h[ae]llo, hallo, true",
        "h[ae]llo, hillo, false",
        "h[^e]llo, hello, false",
        "h[^e]llo, hallo, true",
        "[a-c]x, bx, true",
        "[c-a]x, bx, true",
        "[a-c]x, dx, false",
        "a\\*b, a*b, true",
        "a\\*b, axb, false",
        "[\\]]x, ]x, true",
        "a[, a, false",
        "a\\, a\\, true",
        "*\\**, a*b, true",
    })
    void wildcardsClassesAndEscapesMatch(String pattern, String key, boolean fits) {
        assertThat(new Glob(Bytes.utf8(pattern)).matches(Bytes.utf8(key))).isEqualTo(fits);
    }

    @Test
    void manyWildcardsDoNotCauseExponentialBacktracking() {
        Glob glob = new Glob(Bytes.utf8("*a".repeat(2_000) + "b"));
        assertThat(glob.matches(Bytes.utf8("a".repeat(4_000)))).isFalse();
    }

    /** Parsing them again for each byte of each key would take hours. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void longClassesAndRunsOfAsterisksAreParsedOnce() {
        Glob glob = new Glob(Bytes.utf8("*".repeat(500_000) + "[" + "#".repeat(500_000) + "]"));
        for (int key = 0; key < 10_000; key++) {
            assertThat(glob.matches(Bytes.utf8("k".repeat(1_000) + (key % 2 == 0 ? "#" : ""))))
                    .isEqualTo(key % 2 == 0);
        }
    }

    @Test
    void theLiteralPrefixIsExtracted() {
        assertThat(new Glob(Bytes.utf8("user:[0-9]*")).prefix()).isEqualTo(Bytes.utf8("user:"));
        assertThat(new Glob(Bytes.utf8("user")).prefix()).isEqualTo(Bytes.utf8("user"));
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'', *", "*, ''", "k*k*, ''"})
    void aLongPatternThatIsAnchoredMatchesALongKey(String before, String after) {
        Glob glob = new Glob(Bytes.utf8(before + "k".repeat(before.isEmpty() ? 1_000_000 : 500_000) + "?" + after));

        assertThat(glob.matches(Bytes.utf8("k".repeat(1_000_000) + "1"))).isTrue();
        assertThat(glob.matches(Bytes.utf8("k".repeat(999_998) + "11"))).isFalse();
        assertThat(glob.hasGivenUp()).isFalse();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void onlyTheMatchOfALongKeyGivesUp() {
        Glob glob = new Glob(Bytes.utf8("*" + "k".repeat(2_048) + "1*"));

        assertThat(glob.matches(Bytes.utf8("k".repeat(1_000_000) + "1"))).isFalse();
        assertThat(glob.hasGivenUp()).isTrue();
        assertThat(glob.matches(Bytes.utf8("k".repeat(4_095) + "1"))).isTrue();
        assertThat(glob.hasGivenUp()).isFalse();
    }
}
