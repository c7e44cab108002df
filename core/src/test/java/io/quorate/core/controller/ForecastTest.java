package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ChangePlan.Question;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan says what then happens. */
class ForecastTest {
    private static ChangePlan plan(Stage stage, Question question) {
        return stage.controller.plan(question, stage.now()).orElseThrow();
    }

    @Test
    void aDrainMovesWhatItsPlanSays() {
        Stage stage = Stage.of(8, 4, 3, 2).upgraded();
        Question drain = new Question.Drain(List.of("w2"));
        ChangePlan plan = plan(stage, drain);
        assertThat(plan.steps())
                .extracting(ChangePlan.Step::partition)
                .containsExactlyElementsOf(stage.worker("w2").replicas.keySet());
        assertThat(plan.bytes()).isEqualTo(6 * FakeWorker.REPLICA_BYTES);
        assertThat(plan.millis()).isBetween(12_000L, 13_000L);
        assertThat(stage.state().drained()).isEmpty();

        stage.drain(true, "w2");
        stage.until(60_000, all -> plan(all, drain).steps().isEmpty());
        assertThat(stage.state().needs("w2")).isFalse();
        assertThat(plan.steps())
                .allSatisfy(step -> assertThat(stage.members(step.partition()))
                        .contains(step.to().getFirst()));
    }

    @Test
    void moreReplicasAreCopiedAsFarAsThereAreWorkers() {
        ChangePlan plan =
                plan(Stage.of(4, 3, 2), new Question.Configure(new SettingChange(Optional.of(5), Optional.empty())));
        assertThat(plan.steps())
                .hasSize(4)
                .allMatch(step -> step.to().size() == 1 && step.from().isEmpty() && step.lacking() == 1);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 2, GO_ON, true",
        "4, 3, WAIT_FOR_COPY, true",
        "3, 3, WAIT_FOR_WORKERS, false",
        "4, 1, WAIT_FOR_RETURN, false"
    })
    void theLossOfALeadersZoneIsForeseen(int workers, int writeQuorum, ChangePlan.Writes writes, boolean heals) {
        Stage stage = new Stage(Stage.of(1, workers, 3, writeQuorum).settings, workers);
        stage.workers.values().forEach(worker -> worker.zone = worker.id);
        String leader = stage.run(2_000).leader(0).orElseThrow();
        assertThat(plan(stage, new Question.LoseZone(leader)).steps())
                .extracting(ChangePlan.Step::writes)
                .containsExactly(writes);
        stage.kill(leader);
        assertThat(stage.run(30_000).allWritable()).isEqualTo(heals);
    }

    @Test
    void whatWouldBeRefusedHasNoPlan() {
        Stage stage = Stage.of(3, 3, 2).upgraded();
        assertThat(plan(stage, new Question.Drain(List.of("w1"))).problem().orElseThrow())
                .contains("2 workers would be left");
        assertThat(plan(stage, new Question.LoseZone("x")).problem()).contains("no worker is in zone x");
    }
}
