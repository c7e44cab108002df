package io.quorate.resp.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Glob;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternIndexTest {
    private static final int PATTERNS = 50_000;

    private final PatternIndex index = new PatternIndex();

    @ParameterizedTest
    @CsvSource({
        "home/#/*/command, home/#/lamp/command",
        "*/#/command, home/#/command",
        "*:user:#:*, app:user:#:name",
        "tenant/building/*/#/*/state, tenant/building/a/#/lamp/state",
        "__keyspace@?__:session:#, __keyspace@0__:session:#"
    })
    void aMessageVisitsFewOfManyPatterns(String pattern, String channel) {
        IntStream.range(0, PATTERNS).forEach(i -> index.add(pattern(pattern.replace("#", "" + i))));

        for (int i = 0; i < PATTERNS; i += 97) {
            assertThat(candidates(channel.replace("#", "" + i)))
                    .contains(pattern(pattern.replace("#", "" + i)))
                    .hasSizeLessThan(32);
        }
    }

    @Test
    void everyMatchingPatternIsFoundOnceWhilePatternsComeAndGo() {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        Set<Topic> patterns = new HashSet<>();
        int matches = 0;
        for (int round = 0; round < 2_000; round++) {
            Topic changed = pattern(text(random, "aaaaaabbbé***?[]^-\\", round % 2 == 0 ? 4 : 12));
            if (patterns.add(changed)) {
                index.add(changed);
            } else {
                patterns.remove(changed);
                index.remove(changed);
            }
            String channel = text(random, "aaaaaabbbé*]\\", 16);
            List<Topic> matching = patterns.stream()
                    .filter(each -> new Glob(each.name()).matches(Bytes.utf8(channel)))
                    .toList();
            List<Topic> found = candidates(channel);
            assertThat(found).doesNotHaveDuplicates().allMatch(patterns::contains);
            assertThat(found.containsAll(matching)).as(channel).isTrue();
            matches += matching.size();
        }
        assertThat(matches).isGreaterThan(2_000);

        patterns.forEach(index::remove);
        assertThat(index.lookups(Bytes.utf8("abc"))).isOne();
    }

    private List<Topic> candidates(String channel) {
        return index.candidates(Bytes.utf8(channel)).stream()
                .flatMap(Set::stream)
                .toList();
    }

    private static Topic pattern(String text) {
        return new Topic(Topic.Kind.PATTERN, Bytes.utf8(text));
    }

    private static String text(Random random, String alphabet, int maxLength) {
        return random.ints(random.nextInt(maxLength), 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
