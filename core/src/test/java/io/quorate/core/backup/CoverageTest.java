package io.quorate.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoverageTest {
    /** Term 2 follows entry 1-8. Term 3 follows 1-5, as after a salvage, and so discards term 2. */
    private static final long[] BEFORE_TERM = {0, 0, 8, 5};

    private static LogPosition before(LogPosition entry) {
        long index = entry.index() - 1;
        return new LogPosition(index == BEFORE_TERM[(int) entry.term()] ? Math.min(index, 1) : entry.term(), index);
    }

    private static LogPosition any(Random random) {
        int term = random.nextInt(1, 4);
        return new LogPosition(term, BEFORE_TERM[term] + random.nextInt(1, 11));
    }

    @Test
    void aChainMatchesABackwardWalkOverTheEntries() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed + Long.getLong("quorate.seed", 0));
            Coverage coverage = new Coverage();
            List<LogPosition> copies = List.of(any(random), any(random));
            copies.forEach(at -> coverage.add(new BackupFile.FullBackup("", 0, 0, 0, at, 0, ClockOffset.NONE, 0)));
            Set<LogPosition> entries = new HashSet<>();
            for (int step = 0; step < 25; step++) {
                LogPosition last = any(random);
                List<LogPosition> range = Stream.iterate(last, at -> at.term() == last.term(), CoverageTest::before)
                        .limit(random.nextInt(1, 5))
                        .toList();
                entries.addAll(range);
                coverage.add(
                        new BackupFile.Increment("", 0, List.of(new EntryRange(0, before(range.getLast()), last))));

                LogPosition end = any(random);
                List<LogPosition> walked = Stream.iterate(
                                end, at -> entries.contains(at) && !copies.contains(at), CoverageTest::before)
                        .toList();
                LogPosition stop = walked.isEmpty() ? end : before(walked.getLast());
                Optional<Coverage.Chain> chain = coverage.chainTo(0, end);
                assertThat(chain.map(found -> found.base().position()))
                        .as("seed " + seed)
                        .isEqualTo(Optional.of(stop).filter(copies::contains));
                chain.ifPresent(found -> assertThat(entries.stream().filter(found::contains))
                        .containsExactlyInAnyOrderElementsOf(walked));
            }
        }
    }
}
