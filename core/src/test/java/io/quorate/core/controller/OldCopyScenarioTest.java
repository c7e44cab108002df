package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.message.HeartbeatAnswer;
import io.quorate.core.message.HeartbeatAnswer.Heard;
import io.quorate.core.message.HeartbeatAnswer.NotYet;
import io.quorate.core.message.HeartbeatAnswer.Refused;
import io.quorate.core.port.SalvagePlan;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Workers start on snapshots of their disks. */
class OldCopyScenarioTest {
    private final Stage stage = Stage.of(1, 3, 3, 2).upgraded();
    private final FakeWorker leader = stage.worker(stage.leader(0).orElseThrow());
    private final List<FakeWorker> followers =
            stage.workers.values().stream().filter(worker -> worker != leader).toList();
    private final FakeWorker follower = followers.getFirst();

    private static FakeWorker.Replica replica(FakeWorker worker) {
        return Objects.requireNonNull(worker.replicas.get(0));
    }

    private void writeUpTo(long index) {
        replica(leader).last = new LogPosition(replica(leader).term, index);
        stage.workers.values().stream()
                .filter(worker -> worker.running)
                .forEach(worker -> worker.watermark = new Watermark(worker.incarnation, index));
        stage.run(200);
    }

    private void startOnSnapshot(FakeWorker worker, long index) {
        worker.stop();
        worker.watermark = new Watermark(1, index);
        replica(worker).last = new LogPosition(1, index);
        // A worker that is not registered answers no leader.
        worker.replicates = false;
        stage.restart(worker.id);
    }

    private HeartbeatAnswer answerTo(FakeWorker worker) {
        stage.run(1_000);
        return stage.answer(stage.beat(worker));
    }

    private void assertQuarantined(FakeWorker worker) {
        assertThat(answerTo(worker))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.kind()).isEqualTo(Refused.Kind.OLD_COPY));
    }

    private void assertHeld(FakeWorker worker) {
        assertThat(answerTo(worker))
                .isInstanceOfSatisfying(
                        NotYet.class, wait -> assertThat(wait.reason()).contains("is an old copy", "quorate salvage"));
    }

    @Test
    void aCopyFromTheCurrentStartIsRecognizedAsSoonAsALaterWriteWasReported() {
        writeUpTo(40);
        writeUpTo(41);
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void aDiskThatLostNothingIsRegistered() {
        writeUpTo(41);
        startOnSnapshot(follower, 41);

        assertThat(answerTo(follower)).isInstanceOf(Heard.class);
    }

    @Test
    void aWatermarkSurvivesAFailoverAfterOneSecond() {
        writeUpTo(40);
        writeUpTo(41);
        stage.run(1_000).failOver();
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void aCrashLoopDoesNotGetACopyFromAnEarlierStartAccepted() {
        writeUpTo(40);
        stage.kill(follower.id);
        stage.restart(follower.id);
        follower.watermark = new Watermark(follower.incarnation, 40);
        stage.beat(follower);
        stage.failOver();
        follower.incarnation += 10;
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void aReleaseThatReportsNoWatermarkIsNotAccused() {
        Stage mixed = Stage.of(1, 3, 3, 2);
        FakeWorker worker = mixed.worker("w1");
        worker.watermark = new Watermark(1, 40);
        mixed.run(1_000).kill("w1");
        worker.software = new Software("0.2.0", 3);
        worker.watermark = Watermark.NONE;
        mixed.restart("w1");

        assertThat(mixed.answer(mixed.run(1_000).beat(worker))).isInstanceOf(Heard.class);
        assertThat(mixed.log).allMatch(command -> command.level() <= 3);
    }

    @Test
    void continuousWritesCostOneCommandASecondAndNoneWhenIdle() {
        writeUpTo(10);
        stage.run(1_000).log.clear();
        for (int index = 11; index <= 60; index++) {
            writeUpTo(index);
        }
        stage.run(30_000);

        assertThat(stage.log.stream().flatMap(command -> command.records().stream()))
                .filteredOn(MetadataRecord.WatermarksRaised.class::isInstance)
                .hasSizeBetween(9, 11);
    }

    @Test
    void aCopyNeitherVotesNorIsDiscardedWhileTheOnlyNewerReplicaIsAway() {
        writeUpTo(40);
        stage.kill(followers.getLast().id);
        writeUpTo(41);
        leader.stop();
        startOnSnapshot(follower, 40);
        stage.restart(followers.getLast().id);
        stage.run(20_000);

        assertHeld(follower);
        assertThat(stage.allWritable()).isFalse();
        assertThat(stage.view(0).detail()).contains(follower.id + " with its original disk (it runs on an old copy)");
        assertThat(stage.notes)
                .filteredOn(note -> note.contains("is an old copy"))
                .hasSize(1);

        stage.restart(leader.id);

        assertQuarantined(follower);
        stage.until(5_000, Stage::allWritable);
        assertThat(replica(stage.worker(stage.leader(0).orElseThrow())).last.index())
                .isGreaterThan(41);
    }

    @Test
    void whenAllDisksAreRestoredASalvageContinuesFromTheNewestCopy() {
        writeUpTo(50);
        stage.run(1_000).workers.values().forEach(FakeWorker::stop);
        stage.run(1_000);
        startOnSnapshot(leader, 30);
        startOnSnapshot(follower, 40);
        startOnSnapshot(followers.getLast(), 20);
        stage.run(10_000);
        stage.workers.values().forEach(this::assertHeld);

        SalvagePlan plan = stage.controller.salvagePlan(stage.now()).orElseThrow();
        assertThat(plan.gone()).isEmpty();
        assertThat(plan.warnings()).hasSize(3);
        assertThat(plan.losses().getFirst().survivors().getFirst())
                .isEqualTo(new SalvagePlan.Survivor(follower.id, new LogPosition(1, 40), false));
        assertThat(stage.salvage(List.of())).isEmpty();
        stage.workers.values().forEach(worker -> worker.replicates = true);
        stage.until(5_000, Stage::allHealthy);

        assertThat(stage.leader(0)).contains(follower.id);
        assertThat(stage.partition(0).term()).isGreaterThan(1_000_000);
        stage.run(2_000).kill(leader.id);
        stage.restart(leader.id);
        assertThat(answerTo(leader)).as("the copy is the disk from now on").isInstanceOf(Heard.class);
    }
}
