package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.Accepted;
import io.quorate.core.message.HeartbeatResponse.NotReady;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.port.SalvagePlan;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests workers that start on a data directory restored from a snapshot. */
class StaleDiskScenarioTest {
    private final TestCluster cluster = TestCluster.of(1, 3, 3, 2).upgraded();
    private final FakeWorker leader = cluster.worker(cluster.leader(0).orElseThrow());
    private final List<FakeWorker> followers =
            cluster.workers.values().stream().filter(worker -> worker != leader).toList();
    private final FakeWorker follower = followers.getFirst();

    private static FakeWorker.Replica replica(FakeWorker worker) {
        return Objects.requireNonNull(worker.replicas.get(0));
    }

    private void writeUpTo(long index) {
        replica(leader).last = new LogPosition(replica(leader).term, index);
        cluster.workers.values().stream()
                .filter(worker -> worker.running)
                .forEach(worker -> worker.watermark = new Watermark(worker.incarnation, index));
        cluster.run(200);
    }

    private void startOnSnapshot(FakeWorker worker, long index) {
        worker.stop();
        worker.watermark = new Watermark(1, index);
        replica(worker).last = new LogPosition(1, index);
        // An unregistered worker does not reply to leaders.
        worker.replicates = false;
        cluster.restart(worker.id);
    }

    private HeartbeatResponse answerTo(FakeWorker worker) {
        cluster.run(1_000);
        return cluster.response(cluster.heartbeat(worker));
    }

    private void assertQuarantined(FakeWorker worker) {
        assertThat(answerTo(worker))
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.kind()).isEqualTo(Rejected.Kind.OLD_COPY));
    }

    private void assertHeld(FakeWorker worker) {
        assertThat(answerTo(worker))
                .isInstanceOfSatisfying(
                        NotReady.class,
                        wait -> assertThat(wait.reason()).contains("is stale (restored", "quorate salvage"));
    }

    @Test
    void aSnapshotFromTheCurrentIncarnationIsDetectedOnceALaterWriteWasReported() {
        writeUpTo(40);
        writeUpTo(41);
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void aDiskThatLostNothingIsRegistered() {
        writeUpTo(41);
        startOnSnapshot(follower, 41);

        assertThat(answerTo(follower)).isInstanceOf(Accepted.class);
    }

    @Test
    void aWatermarkSurvivesAFailoverAfterOneSecond() {
        writeUpTo(40);
        writeUpTo(41);
        cluster.run(1_000).failOver();
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void aCrashLoopDoesNotGetAStaleDiskAccepted() {
        writeUpTo(40);
        cluster.kill(follower.id);
        cluster.restart(follower.id);
        follower.watermark = new Watermark(follower.incarnation, 40);
        cluster.heartbeat(follower);
        cluster.failOver();
        follower.incarnation += 10;
        startOnSnapshot(follower, 40);

        assertQuarantined(follower);
    }

    @Test
    void continuousWritesCostOneCommandASecondAndNoneWhenIdle() {
        writeUpTo(10);
        cluster.run(1_000).log.clear();
        for (int index = 11; index <= 60; index++) {
            writeUpTo(index);
        }
        cluster.run(30_000);

        assertThat(cluster.log.stream().flatMap(command -> command.records().stream()))
                .filteredOn(MetadataRecord.WatermarksRaised.class::isInstance)
                .hasSizeBetween(9, 11);
    }

    @Test
    void aStaleDiskNeitherVotesNorIsDiscardedWhileTheOnlyNewerReplicaIsDown() {
        writeUpTo(40);
        cluster.kill(followers.getLast().id);
        writeUpTo(41);
        leader.stop();
        startOnSnapshot(follower, 40);
        cluster.restart(followers.getLast().id);
        cluster.run(20_000);

        assertHeld(follower);
        assertThat(cluster.allWritable()).isFalse();
        assertThat(cluster.view(0).detail())
                .contains(follower.id + " with its original disk (it is running on a stale disk)");
        assertThat(cluster.logLines)
                .filteredOn(note -> note.contains("is stale (restored"))
                .hasSize(1);

        cluster.restart(leader.id);

        assertQuarantined(follower);
        cluster.until(5_000, TestCluster::allWritable);
        assertThat(replica(cluster.worker(cluster.leader(0).orElseThrow())).last.index())
                .isGreaterThan(41);
    }

    @Test
    void whenAllDisksAreRestoredASalvageContinuesFromTheNewest() {
        writeUpTo(50);
        cluster.run(1_000).workers.values().forEach(FakeWorker::stop);
        cluster.run(1_000);
        startOnSnapshot(leader, 30);
        startOnSnapshot(follower, 40);
        startOnSnapshot(followers.getLast(), 20);
        cluster.run(10_000);
        cluster.workers.values().forEach(this::assertHeld);

        SalvagePlan plan = cluster.controller.salvagePlan(cluster.now()).orElseThrow();
        assertThat(plan.gone()).isEmpty();
        assertThat(plan.warnings()).hasSize(3);
        assertThat(plan.losses().getFirst().survivors().getFirst())
                .isEqualTo(new SalvagePlan.Survivor(follower.id, new LogPosition(1, 40), false));
        assertThat(cluster.salvage(List.of())).isEmpty();
        cluster.workers.values().forEach(worker -> worker.replicates = true);
        cluster.until(5_000, TestCluster::allHealthy);

        assertThat(cluster.leader(0)).contains(follower.id);
        assertThat(cluster.partition(0).term()).isGreaterThan(1_000_000);
        cluster.run(2_000).kill(leader.id);
        cluster.restart(leader.id);
        assertThat(answerTo(leader)).as("the copy is the disk from now on").isInstanceOf(Accepted.class);
    }
}
