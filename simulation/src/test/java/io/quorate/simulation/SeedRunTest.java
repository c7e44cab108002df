package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.cluster.InjectedBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedRunTest {
    private static final long FAULTY_MILLIS = 6_000;

    @Test
    void tracingReportsEventsWithoutChangingTheRun() {
        SeedRun run = new SeedRun(8, FAULTY_MILLIS, Optional.empty());
        List<String> lines = new ArrayList<>();

        assertThat(run.run(lines::add).traceHash()).isEqualTo(run.run().traceHash());
        // A fault with a trigger may never fire.
        int first = run.plan().faults().stream()
                .filter(fault -> fault.trigger().isEmpty())
                .findFirst()
                .orElseThrow()
                .number();
        assertThat(lines)
                .anyMatch(line -> line.contains("fault " + first + ": "))
                .anyMatch(line -> line.contains("client: call"));
    }

    @Test
    void aViolationIsReportedWithThePrecedingEvents() {
        SeedRun found = LongStream.range(0, 1_000)
                .mapToObj(seed -> new SeedRun(seed, 2 * FAULTY_MILLIS, Optional.of(InjectedBug.COMMIT_WITHOUT_QUORUM)))
                .filter(run -> run.run().failure().isPresent())
                .findFirst()
                .orElseThrow();

        assertThat(found.lastLines()).hasSizeGreaterThan(10).allMatch(line -> line.contains(" s  "));
    }

    @Test
    void anInjectedBugIsFoundByItsCliName() {
        assertThat(InjectedBug.values())
                .allSatisfy(bug -> assertThat(InjectedBug.named(bug.cliName())).contains(bug));
    }
}
