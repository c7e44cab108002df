package io.quorate.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupChangeTest {
    @ParameterizedTest
    @CsvSource({
        "a, ab, ab, 3, allowed",
        "abc, abcd, abd, 3, allowed",
        "abc, ab, ab, 3, allowed",
        "abcde, abcdef, abcf, 3, allowed",
        "a, ab, ab, 4, b runs release",
        "a, abc, abc, 3, exactly one",
        "abc, abd, abcd, 3, exactly one",
        "a, '', a, 3, not 0",
        "abcdef, abcdefg, abcdefg, 3, not 7",
        "abc, abcd, abc, 3, d is unreachable",
        "abc, ac, ab, 3, remove c first"
    })
    void aGroupChangesByOneMemberAndKeepsALiveMajority(
            String before, String after, String alive, int level, String expected) {
        var software = ids(alive).stream().collect(Collectors.toMap(id -> id, _ -> new Software("3", 3)));
        assertThat(new GroupChange(ids(before), ids(after))
                        .problem(level, software)
                        .orElse("allowed"))
                .contains(expected);
    }

    private static Set<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).collect(Collectors.toSet());
    }
}
