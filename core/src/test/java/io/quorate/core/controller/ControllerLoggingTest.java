package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.output.ChangeReasonLogger;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.PauseLogger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recurring log lines are written once and then aggregated. */
class ControllerLoggingTest {
    private final List<String> logged = new ArrayList<>();

    private void record(ControllerEffect effect) {
        logged.add(((ControllerEffect.Log) effect).line());
    }

    private static Now at(long millis) {
        return new Now(millis * Now.NANOS_PER_MILLI, millis);
    }

    @Test
    void changesWithTheSameReasonAreAggregated() {
        ChangeReasonLogger notes = new ChangeReasonLogger();
        for (int second = 0; second < 12; second++) {
            notes.add(Collections.nCopies(2, "replicas are spread"));
            notes.log(at(second * 1_000L), this::record);
        }
        notes.add(Collections.nCopies(16, "w2 is suspected"));
        notes.log(at(12_000), this::record);
        assertThat(logged)
                .containsExactly(
                        "reconfiguring 2 partitions: replicas are spread",
                        "reconfiguring 20 partitions: replicas are spread",
                        "reconfiguring 16 partitions: w2 is suspected");
    }

    @Test
    void aPausedControllerWarnsOnceAMinute() {
        PauseLogger notes = new PauseLogger();
        for (int second = 0; second <= 60; second++) {
            notes.paused((1_300 + second) * Now.NANOS_PER_MILLI, at(second * 1_000L), this::record);
        }
        assertThat(logged).hasSize(2);
        assertThat(logged.getFirst()).startsWith("this controller was paused for 1300 ms: its machine is overloaded");
        assertThat(logged.getLast()).startsWith("this controller was paused for 1360 ms, the longest of 60 pauses");
    }
}
