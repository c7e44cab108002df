package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.AdminApi;
import org.junit.jupiter.api.Test;

class PlanTextTest {
    private static AdminApi.Plan plan(long millis) {
        return parse("""
                {"partitions": 8, "bytes": 2500000, "millis": %d, "steps": [
                  {"partition": 1, "from": ["w2"], "to": ["w4"], "writes": "go-on", "lacking": 0},
                  {"partition": 5, "from": ["w2", "w3"], "to": [], "writes": "wait-for-workers", "lacking": 2}]}
                """.formatted(millis), AdminApi.Plan.class);
    }

    @Test
    void aPlanShowsMovesAndBlockedKeys() {
        assertThat(PlanText.of(plan(150_000)).lines())
                .contains(
                        "2 of 8 partitions would change: 2.5 MB to copy, about 3 min.",
                        "Replicas removed from: w2 (2), w3 (1)",
                        "Replicas added to: w4 (1)",
                        "About 13 % of the keys could not be written until more workers join: partition 5.",
                        "Replicas would be missing in partition 5.");
    }

    @Test
    void theRemainingDrainTimeFollowsTheObservedRate() {
        DrainProgress progress = new DrainProgress();

        assertThat(progress.update(plan(4_000), 1_000)).contains("2 partitions left: 2.5 MB to copy, about 4 s");
        assertThat(progress.update(plan(4_000), 2_000)).isEmpty();
        assertThat(progress.update(plan(3_000), 11_000)).contains("2 partitions left: 2.5 MB to copy, about 30 s");
    }
}
