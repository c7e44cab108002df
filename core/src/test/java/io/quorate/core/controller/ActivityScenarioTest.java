package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActivityScenarioTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Test
    void aControllerPausedForTenSecondsChangesNoTermWhenItResumes() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.log.clear();
        List<Long> terms = ALL.stream().map(p -> cluster.partition(p).term()).toList();

        cluster.controllerRuns = false;
        cluster.run(10_000);
        cluster.controllerRuns = true;
        cluster.run(20_000);

        assertThat(cluster.log).isEmpty();
        assertThat(ALL.stream().map(p -> cluster.partition(p).term()).toList()).isEqualTo(terms);
        assertThat(cluster.logLines).anySatisfy(line -> assertThat(line).contains("was paused for 10"));
    }

    @Test
    void workersLostDuringAControllerPauseAreDownAfterOneTimeout() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.controllerRuns = false;
        cluster.run(5_000);
        cluster.worker("w1").stop();
        cluster.run(5_000);
        cluster.controllerRuns = true;

        long took = cluster.until(
                12_000, all -> ALL.stream().noneMatch(p -> all.members(p).contains("w1")));

        assertThat(took).isBetween(5_000L, 12_000L);
    }

    @Test
    void anAnnouncedHeartbeatPauseIsNotAFailure() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.worker("w1").quietMillis = 800;
        cluster.run(300);
        cluster.log.clear();
        cluster.worker("w1").cut = true;
        cluster.run(900);
        assertThat(cluster.log).isEmpty();

        cluster.run(3_000);
        assertThat(cluster.log).isNotEmpty();
    }

    @Test
    void theControllerTicksSlowlyWhileAllWorkersAreQuiesced() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        assertThat(cluster.controller.tickMillis()).isEqualTo(ControllerCore.TICK_MILLIS);

        cluster.workers.values().forEach(worker -> worker.quietMillis = 1_800);
        cluster.run(1_000);
        assertThat(cluster.controller.tickMillis()).isEqualTo(ControllerCore.IDLE_TICK_MILLIS);
        cluster.run(20_000);
        assertThat(cluster.logLines).noneSatisfy(line -> assertThat(line).contains("was paused"));

        cluster.worker("w1").quietMillis = 0;
        cluster.heartbeat(cluster.worker("w1"));
        assertThat(cluster.controller.tickMillis()).isEqualTo(ControllerCore.TICK_MILLIS);
    }

    @Test
    void aWorkerLostInAnIdleClusterIsReplacedWithoutExtraDelay() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.workers.values().forEach(worker -> worker.quietMillis = 1_800);
        cluster.run(1_000);

        cluster.kill(cluster.leader(0).orElseThrow());

        assertThat(cluster.until(500, TestCluster::allWritable)).isLessThanOrEqualTo(200);
    }

    @Test
    void aNewActiveControllerWaitsOneTimeoutBeforeSuspectingSilentWorkers() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(20_000);
        cluster.worker("w1").cut = true;
        cluster.log.clear();

        cluster.failOver();
        cluster.run(5_500);

        assertThat(cluster.log).isEmpty();
    }

    @Test
    void aNewActiveControllerFailsOverImmediatelyOnRefusedConnections() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        String leader = cluster.leader(0).orElseThrow();
        cluster.failOver();
        cluster.run(500);

        cluster.kill(leader);

        assertThat(cluster.until(500, TestCluster::allWritable)).isLessThanOrEqualTo(100);
    }

    @Test
    void aNewActiveControllerDoesNotReportAnUnknownLastHeartbeatTime() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        cluster.kill("w1");
        cluster.run(60_000);
        cluster.logLines.clear();

        cluster.failOver();
        cluster.run(10_000);

        assertThat(cluster.logLines)
                .anyMatch(note -> note.contains("w1 is down: no heartbeat in the "))
                .noneMatch(note -> note.contains("no heartbeat for"));
    }

    @Test
    void aControllerThatBecomesActiveInTheMiddleOfAnElectionFinishesIt() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(10_000);
        cluster.lost = order -> true;
        cluster.kill(cluster.leader(0).orElseThrow());
        cluster.run(300);
        assertThat(cluster.leader(0)).isEmpty();

        cluster.lost = order -> false;
        cluster.failOver();

        cluster.until(1_000, TestCluster::allWritable);
    }

    @Test
    void aControllerThatBecomesActiveInTheMiddleOfAMoveFinishesIt() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(10_000);
        String lost = cluster.members(0).get(1);
        cluster.lost = order -> order instanceof io.quorate.core.message.Directive.SetLearners;
        cluster.kill(lost);
        cluster.until(12_000, all -> all.partition(0).move().isPresent());

        cluster.lost = order -> false;
        cluster.failOver();

        cluster.until(
                3_000,
                all -> !all.members(0).contains(lost) && all.partition(0).move().isEmpty());
    }

    @Test
    void commandsOfADeposedControllerHaveNoEffect() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        Configuration alone = new Configuration(
                List.of(cluster.partition(0).configuration().members().getLast()), 1);
        Bytes late = MetadataCodec.encode(
                new MetadataCommand(1, List.of(new TermsStarted(List.of(new TermsStarted.Start(0, 1, 2, alone))))));

        cluster.failOver();
        cluster.commit(late);

        assertThat(cluster.partition(0).term()).isEqualTo(1);
        assertThat(cluster.members(0)).hasSize(3);
    }

    @Test
    void aRecordSupersededByALaterTermHasNoEffect() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        Bytes late = MetadataCodec.encode(new MetadataCommand(
                1,
                List.of(new TermsStarted(List.of(
                        new TermsStarted.Start(0, 0, 5, cluster.partition(0).configuration()))))));

        cluster.commit(late);

        assertThat(cluster.partition(0).term()).isEqualTo(1);
    }

    @Test
    void nothingIsProposedTwiceWhileACommandIsInFlight() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(10_000);
        cluster.logHangs = true;
        cluster.log.clear();
        cluster.kill(cluster.leader(0).orElseThrow());
        cluster.run(3_000);
        assertThat(cluster.log).isEmpty();

        cluster.logHangs = false;
        cluster.commitHanging();
        cluster.until(1_000, TestCluster::allWritable);

        long starts = cluster.log.stream()
                .flatMap(command -> command.records().stream())
                .filter(TermsStarted.class::isInstance)
                .count();
        assertThat(starts).isEqualTo(1);
    }

    @Test
    void aStandbyRedirectsToTheActiveController() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.input(new ControllerInput.ActivityChanged(
                new MetadataLog.Activity(false, 9, Optional.of("c2")), Optional.of("http://127.0.0.1:8100")));

        HeartbeatResponse response = cluster.response(cluster.heartbeat(cluster.worker("w1")));

        assertThat(response).isEqualTo(new HeartbeatResponse.NotActive(Optional.of("http://127.0.0.1:8100")));
        assertThat(cluster.controller.active()).isFalse();
    }

    @Test
    void aReconnectedWorkerReceivesWhatItMissed() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(10_000);
        long version = cluster.state().mapVersion();
        cluster.kill(cluster.leader(0).orElseThrow());
        cluster.run(2_000);

        assertThat(cluster.state().mapVersion()).isGreaterThan(version);
        assertThat(cluster.workers.values().stream().filter(FakeWorker::isReachable))
                .allSatisfy(worker ->
                        assertThat(worker.mapVersion).isEqualTo(cluster.state().mapVersion()));
        cluster.link("w2", Link.CONNECTED);
    }
}
