package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.DefaultSettings;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.Accepted;
import io.quorate.core.message.HeartbeatResponse.NotReady;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.message.HeartbeatResponse.Rejected.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RegistrationScenarioTest {
    /** After this time, inconsistent heartbeats are attributed to another process. */
    private static final long DOUBTFUL_MILLIS = 300;

    @Test
    void aNewWorkerIsRegisteredAndLearnsTheClusterAndTheMap() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker worker = cluster.add("w4");

        HeartbeatResponse response = cluster.response(cluster.heartbeat(worker));

        assertThat(response).isInstanceOfSatisfying(Accepted.class, received -> {
            assertThat(received.cluster()).isEqualTo(TestCluster.CLUSTER);
            assertThat(received.map()).isPresent();
            assertThat(received.sequence()).isEqualTo(1);
        });
        assertThat(cluster.state().worker("w4")).isPresent();
    }

    @Test
    void aHeartbeatGetsItsResponseOnlyWhenItsRegistrationIsCommitted() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.logHangs = true;

        long requestId = cluster.heartbeat(cluster.add("w4"));
        assertThat(cluster.responses).doesNotContainKey(requestId);

        cluster.logHangs = false;
        cluster.commitHanging();
        assertThat(cluster.response(requestId)).isInstanceOf(Accepted.class);
    }

    @Test
    void aDiskOfAnotherClusterIsRejectedAndBothAreNamed() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker stranger = cluster.add("w9");
        UUID other = new UUID(5, 5);
        stranger.cluster = Optional.of(other);

        assertThat(cluster.response(cluster.heartbeat(stranger))).isInstanceOfSatisfying(Rejected.class, refused -> {
            assertThat(refused.kind()).isEqualTo(Kind.OTHER_CLUSTER);
            assertThat(refused.detail()).contains(other.toString(), TestCluster.CLUSTER.toString());
        });
        assertThat(cluster.state().worker("w9")).isEmpty();
    }

    @Test
    void anEmptyControllerDoesNotAdoptAnExistingCluster() {
        TestCluster cluster = new TestCluster(DefaultSettings.CONTROLLER, 0);
        FakeWorker worker = cluster.add("w1");
        worker.cluster = Optional.of(new UUID(5, 5));

        assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOfSatisfying(Rejected.class, refused -> {
            assertThat(refused.kind()).isEqualTo(Kind.OTHER_CLUSTER);
            assertThat(refused.detail()).contains("has created a new cluster");
        });
    }

    @Test
    void aDuplicateIdIsRejectedWhileTheFirstProcessIsAliveAndBothAddressesAreNamed() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker second = duplicate(cluster, "w1", new UUID(99, 1));

        assertThat(cluster.response(cluster.heartbeat(second))).isInstanceOf(NotReady.class);
        cluster.run(400);

        assertThat(cluster.response(cluster.heartbeat(second))).isInstanceOfSatisfying(Rejected.class, refused -> {
            assertThat(refused.kind()).isEqualTo(Kind.DUPLICATE_ID);
            assertThat(refused.detail())
                    .contains(
                            second.address.http(), cluster.worker("w1").address.http());
        });
        assertThat(cluster.state().worker("w1").orElseThrow().disk()).isEqualTo(cluster.worker("w1").disk);
    }

    @Test
    void aSecondProcessWithTheSameIdIsANewWorkerOnceTheFirstIsSilent() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker second = duplicate(cluster, "w1", new UUID(99, 1));
        cluster.worker("w1").stop();

        cluster.run(3_000);
        assertThat(cluster.response(cluster.heartbeat(second))).isInstanceOf(NotReady.class);
        cluster.run(5_000);

        assertThat(cluster.response(cluster.heartbeat(second))).isInstanceOf(Accepted.class);
        assertThat(cluster.state().worker("w1").orElseThrow().disk()).isEqualTo(second.disk);
    }

    @Test
    void theSameProcessMayNotReturnAfterItsIdWasTakenOver() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker first = cluster.worker("w1");
        FakeWorker second = duplicate(cluster, "w1", new UUID(99, 1));
        first.cut = true;
        cluster.run(7_000);
        cluster.heartbeat(second);

        cluster.heartbeat(first);
        cluster.heartbeat(first);
        cluster.run(DOUBTFUL_MILLIS);
        HeartbeatResponse response = cluster.response(cluster.heartbeat(first));

        assertThat(response)
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.kind()).isEqualTo(Kind.DUPLICATE_ID));
    }

    @Test
    void aStaleDiskIsDetectedButALateHeartbeatIsNotMistakenForOne() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker worker = cluster.worker("w1");
        cluster.kill("w1");
        cluster.restart("w1");
        cluster.run(1_000);
        worker.stop();
        worker.incarnation = 1;
        worker.sequence = 0;

        for (int late = 0; late < 10; late++) {
            assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOf(NotReady.class);
        }
        cluster.run(DOUBTFUL_MILLIS);
        assertThat(cluster.response(cluster.heartbeat(worker)))
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.kind()).isEqualTo(Kind.OLD_COPY));
    }

    @Test
    void aRepeatedIncarnationFromANewProcessIsAStaleDisk() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(5_000);
        FakeWorker worker = cluster.worker("w1");
        worker.stop();
        worker.sequence = 0;

        cluster.heartbeat(worker);
        cluster.heartbeat(worker);
        cluster.run(DOUBTFUL_MILLIS);

        assertThat(cluster.response(cluster.heartbeat(worker)))
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.kind()).isEqualTo(Kind.OLD_COPY));
    }

    @Test
    void repeatedHeartbeatsOfTheSameProcessAreNotAStaleDisk() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(5_000);
        FakeWorker worker = cluster.worker("w1");

        for (int i = 0; i < 5; i++) {
            worker.sequence--;
            assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOf(NotReady.class);
        }
        cluster.run(1_000);

        assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOf(Accepted.class);
    }

    @Test
    void theFirstWorkersWriteQuorumIsUsedIfTheControllerHasNone() {
        TestCluster cluster = new TestCluster(DefaultSettings.CONTROLLER, 0);
        FakeWorker worker = cluster.add("w1");
        worker.writeQuorum = Optional.of(1);

        cluster.heartbeat(worker);

        assertThat(cluster.state().settings().orElseThrow().writeQuorum()).contains(1);
        cluster.until(6_000, TestCluster::allWritable);
        assertThat(cluster.members(0)).containsExactly("w1");
    }

    @Test
    void workersStartWithAWriteQuorumThatTheClusterHasSinceChanged() {
        TestCluster cluster = TestCluster.of(3, 3, 3);
        assertThat(cluster.configure(Optional.of(2), Optional.of(2))).isEmpty();
        FakeWorker worker = cluster.add("w4");
        worker.writeQuorum = Optional.of(3);

        assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOf(Accepted.class);
        assertThat(cluster.state().settings().orElseThrow().writeQuorum()).contains(2);
    }

    @Test
    void aNewClusterDoesNotAdoptAWriteQuorumAboveItsReplicas() {
        TestCluster cluster = new TestCluster(DefaultSettings.CONTROLLER, 0);
        FakeWorker worker = cluster.add("w1");
        worker.writeQuorum = Optional.of(4);

        assertThat(cluster.response(cluster.heartbeat(worker))).isInstanceOfSatisfying(Rejected.class, refused -> {
            assertThat(refused.kind()).isEqualTo(Kind.OTHER_SETTINGS);
            assertThat(refused.detail()).contains("WRITE_QUORUM is 4 here", "quorate config set replicas 4");
        });
    }

    @Test
    void changingTheWriteQuorumRejectsNoRunningWorker() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.worker("w1").writeQuorum = Optional.of(2);

        cluster.configure(Optional.empty(), Optional.of(3));

        assertThat(cluster.response(cluster.heartbeat(cluster.worker("w1")))).isInstanceOf(Accepted.class);
    }

    @Test
    void inconsistentSettingsAreRejected() {
        TestCluster cluster = TestCluster.of(3, 3, 2);

        assertThat(cluster.configure(Optional.empty(), Optional.of(4)).orElseThrow())
                .contains("WRITE_QUORUM");
        assertThat(cluster.configure(Optional.of(1), Optional.empty()).orElseThrow())
                .contains("WRITE_QUORUM");
        assertThat(cluster.configure(Optional.of(9), Optional.empty()).orElseThrow())
                .contains("REPLICAS");
        assertThat(cluster.configure(Optional.of(3), Optional.of(2))).isEmpty();
    }

    @Test
    void aControllerStartedWithOtherSettingsReportsTheStoredOnes() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.settings = new ControllerSettings(
                "c1",
                Optional.empty(),
                Optional.of(2),
                Optional.empty(),
                0,
                200,
                6_000,
                2_000,
                2,
                "",
                Optional.empty(),
                true,
                false);

        cluster.failOver();

        assertThat(cluster.logLines)
                .anySatisfy(line -> assertThat(line)
                        .contains(
                                "REPLICAS is 2 on this controller",
                                "3 in the cluster",
                                "quorate config set replicas 2"));
    }

    @Test
    void aStandbyKeepsRunningWhenItBecomesActiveAfterASettingsChange() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        ControllerCore standingBy = standby(cluster);
        handle(standingBy, new ControllerInput.CaughtUp(), cluster);

        assertThat(cluster.configure(Optional.of(2), Optional.empty())).isEmpty();
        cluster.log.forEach(command ->
                handle(standingBy, new ControllerInput.Committed(1, 1, MetadataCodec.encode(command)), cluster));
        cluster.controller = standingBy;
        cluster.activate();

        assertThat(standingBy.state().settings().orElseThrow().replicas()).isEqualTo(2);
        assertThat(cluster.logLines).noneMatch(line -> line.contains("on this controller but"));
    }

    @Test
    void aControllerStartedAfterASettingsChangeOnlyWarnsOnceCaughtUp() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        ControllerCore started = standby(cluster);
        assertThat(cluster.configure(Optional.of(2), Optional.empty())).isEmpty();
        cluster.log.forEach(command -> assertThat(
                        handle(started, new ControllerInput.Committed(1, 1, MetadataCodec.encode(command)), cluster))
                .isEmpty());

        assertThat(handle(started, new ControllerInput.CaughtUp(), cluster))
                .singleElement()
                .isInstanceOf(ControllerEffect.Log.class)
                .asString()
                .contains("REPLICAS is 3 on this controller", "2 in the cluster");
    }

    /** Returns a second controller with the first one's settings and committed state. */
    private static ControllerCore standby(TestCluster cluster) {
        ControllerCore second = new ControllerCore(cluster.settings, new UUID(88, 88), ControllerRules.STANDARD);
        handle(second, new ControllerInput.Restored(1, MetadataCodec.encode(cluster.state())), cluster);
        cluster.log.clear();
        return second;
    }

    private static List<ControllerEffect> handle(
            ControllerCore controller, ControllerInput input, TestCluster cluster) {
        List<ControllerEffect> effects = new ArrayList<>();
        controller.handle(input, cluster.now(), effects::add);
        return effects;
    }

    /** Returns another process with the same ID, on another disk and address. */
    private static FakeWorker duplicate(TestCluster cluster, String id, UUID disk) {
        FakeWorker second = new FakeWorker(id, 50);
        second.disk = disk;
        second.address = new WorkerAddress("http://127.0.0.1:8055", "127.0.0.1:9055");
        second.running = true;
        assertThat(cluster.worker(id).disk).isNotEqualTo(disk);
        return second;
    }
}
