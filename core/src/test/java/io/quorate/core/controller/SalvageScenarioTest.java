package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Grant;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.message.Directive;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.port.SalvagePlan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests recovery from the loss of too many replicas, or of a majority of the controllers. */
class SalvageScenarioTest {
    private final TestCluster cluster = TestCluster.of(1, 5, 3, 2).upgraded();
    private final List<String> first = cluster.members(0);

    private SalvagePlan plan() {
        return cluster.controller.salvagePlan(cluster.now()).orElseThrow();
    }

    private static FakeWorker.Replica replica(FakeWorker worker) {
        return Objects.requireNonNull(worker.replicas.get(0));
    }

    private FakeWorker.Replica leader() {
        return replica(cluster.worker(cluster.leader(0).orElseThrow()));
    }

    private void writeUpTo(long index) {
        leader().last = new LogPosition(leader().term, index);
        cluster.run(300);
    }

    private void lose(List<String> ids) {
        ids.forEach(id -> cluster.worker(id).stop());
        cluster.run(10_000);
    }

    private void recover(Bytes state) {
        cluster.controller = new ControllerCore(cluster.settings, new UUID(9, 9), ControllerRules.STANDARD);
        cluster.input(new ControllerInput.Recovered(1_234));
        cluster.input(new ControllerInput.Restored(1, state));
        cluster.sent.clear();
        cluster.activate();
        cluster.upgraded();
    }

    private void assertQuarantined(String id) {
        cluster.restart(id);
        cluster.run(3_000);
        assertThat(cluster.response(cluster.heartbeat(cluster.worker(id))))
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.kind()).isEqualTo(Rejected.Kind.OLD_COPY));
        assertThat(cluster.worker(id).replicas).as("nothing is deleted").containsKey(0);
    }

    @Test
    void aRecoveredControllerLetsADrainBeCancelledIfItsSalvageNeedsTheWorker() {
        List<String> spares = cluster.workers.keySet().stream()
                .filter(id -> !first.contains(id))
                .toList();
        spares.forEach(id -> assertThat(cluster.drain(true, id)).isEmpty());
        recover(MetadataCodec.encode(cluster.state()));
        lose(first.subList(0, 2));
        assertThat(plan().problem().orElseThrow()).contains("quorate drain " + spares.getFirst() + " --cancel");

        assertThat(cluster.drain(false, spares.getFirst())).isEmpty();

        assertThat(plan().problem()).isEmpty();
    }

    /** Without the check, the two former members would be given empty replicas and elect a leader. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aControllerOnAStaleDataDirectoryWaitsForASalvage(boolean workersKeepTheirMaps) {
        Bytes snapshot = MetadataCodec.encode(cluster.state());
        assertThat(cluster.drain(true, first.get(0), first.get(1))).isEmpty();
        cluster.until(
                60_000,
                _ -> cluster.allHealthy()
                        && !cluster.state().needs(first.get(0))
                        && !cluster.state().needs(first.get(1)));
        writeUpTo(500);
        cluster.workers.values().forEach(worker -> worker.mapVersion = workersKeepTheirMaps ? worker.mapVersion : 0);
        cluster.worker(first.get(2)).stop();

        cluster.controller = new ControllerCore(cluster.settings, new UUID(9, 9), ControllerRules.STANDARD);
        cluster.input(new ControllerInput.Restored(1, snapshot));
        cluster.sent.clear();
        cluster.activate();
        cluster.upgraded().run(20_000);

        assertThat(cluster.controller.awaitsSalvage()).isTrue();
        assertThat(cluster.sent)
                .noneMatch(order -> order instanceof Directive.Fence || order instanceof Directive.Drop);
        assertThat(cluster.logLines)
                .filteredOn(note -> note.contains("this data directory is stale"))
                .hasSize(1);
        assertThat(cluster.salvage(plan().gone())).isEmpty();
        cluster.until(10_000, TestCluster::allWritable);
        assertThat(leader().last.index()).isGreaterThan(500);
    }

    @Test
    void theSurvivorLeadsOnceTheLostWorkersAreConfirmed() {
        writeUpTo(40);
        cluster.worker(first.get(2)).running = false;
        writeUpTo(50);
        cluster.worker(first.get(2)).running = true;
        lose(first.subList(0, 2));
        assertThat(plan().losses())
                .containsExactly(new SalvagePlan.Loss(
                        0, 50, List.of(new SalvagePlan.Survivor(first.get(2), new LogPosition(1, 40), false))));
        assertThat(cluster.salvage(first.subList(0, 1)).orElseThrow()).contains("Review the salvage plan again");
        assertThat(cluster.allWritable()).isFalse();

        assertThat(cluster.salvage(first.subList(0, 2))).isEmpty();
        cluster.until(5_000, TestCluster::allHealthy);
        assertThat(leader().last).isEqualTo(new LogPosition(1_000_001, 41));
        assertQuarantined(first.get(0));
        cluster.failOver();
        assertQuarantined(first.get(1));
        assertThat(cluster.state().salvages())
                .extracting(SalvageRecord::partitions)
                .containsExactly(List.of(0));

        cluster.worker(first.get(0)).loseDisk();
        cluster.restart(first.get(0));
        cluster.until(10_000, all -> all.controller.workersUp() == 4);
    }

    @Test
    void emptyReplicasDoNotOutvoteTheSurvivor() {
        writeUpTo(40);
        lose(first.subList(0, 2));
        cluster.worker(first.get(2)).cut = true;
        assertThat(cluster.salvage(plan().gone())).isEmpty();
        assertThat(cluster.run(20_000).leader(0)).isEmpty();
        cluster.worker(first.get(2)).cut = false;
        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(leader().last.index()).isGreaterThan(40);
    }

    @Test
    void aPartitionWithoutSurvivorsRestartsEmpty() {
        writeUpTo(40);
        lose(first);
        assertThat(plan().losses()).containsExactly(new SalvagePlan.Loss(0, 40, List.of()));
        assertThat(cluster.salvage(first)).isEmpty();
        cluster.until(5_000, TestCluster::allWritable);
        assertThat(leader().last.index()).isEqualTo(1);
    }

    @Test
    void theWriteQuorumFallsOnlyIfAnOperatorLowersIt() {
        lose(cluster.workers.keySet().stream()
                .filter(id -> !id.equals(first.get(2)))
                .toList());
        assertThat(cluster.salvage(plan().gone()).orElseThrow())
                .contains("Too few workers", "Start 1 more", "config set write-quorum 1");
        cluster.configure(Optional.empty(), Optional.of(1));
        assertThat(cluster.controller.settingsProgress().waitsFor()).contains("quorate salvage");
        assertThat(cluster.salvage(plan().gone())).isEmpty();
        cluster.until(5_000, TestCluster::allWritable);
    }

    @Test
    void aLossThatRecoversAutomaticallyIsNotSalvaged() {
        lose(first.subList(1, 3));
        assertThat(cluster.salvage(plan().gone()).orElseThrow()).contains("nothing to salvage");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "8, false", "9, true"})
    void aLogOfALaterTermSurvivesOnlyIfItHasWhatAnotherSurvivorApplied(long endOfTermTwo, boolean survives) {
        TestCluster five = TestCluster.of(1, 5, 5, 3).upgraded();
        List<FakeWorker> members = five.members(0).stream().map(five::worker).toList();
        members.subList(0, 3).forEach(FakeWorker::stop);
        replica(members.get(3)).term = 3;
        replica(members.get(3)).last = new LogPosition(3, 12);
        replica(members.get(3)).uncommitted = 7;
        replica(members.get(3)).termEnds = endOfTermTwo == 0 ? List.of() : List.of(new LogPosition(2, endOfTermTwo));
        replica(members.get(4)).term = 4;
        replica(members.get(4)).last = new LogPosition(2, 9);
        five.run(10_000);
        assertThat(five.controller
                        .salvagePlan(five.now())
                        .orElseThrow()
                        .losses()
                        .getFirst()
                        .survivors())
                .extracting(SalvagePlan.Survivor::worker)
                .isEqualTo(survives ? List.of(members.get(3).id, members.get(4).id) : List.of(members.get(4).id));
    }

    @Test
    void aStaleControllerSendsNoDirectivesAndThenResumesFromTheWorkersState() {
        Bytes stale = MetadataCodec.encode(cluster.state());
        cluster.add("w6");
        cluster.run(1_000).drain(true, first.toArray(String[]::new));
        cluster.until(
                60_000,
                all -> first.stream().allMatch(id -> all.worker(id).replicas.isEmpty()));
        cluster.access(AccessRules.NONE
                .withRole("app", List.of(new Grant(Grant.Kind.READ, "a")))
                .succeeding(AccessRules.NONE));
        writeUpTo(70);
        long mapVersion = cluster.state().mapVersion();

        recover(stale);
        assertThat(plan().problem().orElseThrow()).contains("Still waiting for workers");
        assertThat(cluster.run(30_000).sent).isEmpty();
        assertThat(cluster.drain(true, "w1")).contains(ControllerCore.AWAITS_SALVAGE);
        assertThat(cluster.worker("w6").access.roles()).containsKey("app");
        assertThat(plan().losses()).isEmpty();
        assertThat(plan().warnings()).anyMatch(line -> line.contains("newer users"));

        assertThat(cluster.salvage(List.of())).isEmpty();
        cluster.until(5_000, TestCluster::allHealthy);
        assertThat(leader().last.index()).isEqualTo(71);
        assertThat(cluster.state().mapVersion()).isGreaterThan(mapVersion);
        assertThat(cluster.worker("w6").access.version()).isGreaterThan(1);
        recover(MetadataCodec.encode(cluster.state()));
        assertThat(cluster.controller.awaitsSalvage()).as("after a restart").isFalse();
    }

    @Test
    void aSilentWorkerKnownOnlyToALeaderIsListedAndLaterQuarantined() {
        Bytes stale = MetadataCodec.encode(cluster.state());
        cluster.add("w6");
        cluster.configure(Optional.of(6), Optional.empty());
        cluster.until(60_000, TestCluster::allHealthy);
        cluster.worker("w6").stop();
        recover(stale);
        assertThat(cluster.run(10_000).salvage(List.of()).orElseThrow()).contains("[w6]");
        assertThat(plan().losses()).hasSize(1);
        assertThat(cluster.salvage(List.of("w6"))).isEmpty();
        cluster.until(20_000, TestCluster::allHealthy);
        assertQuarantined("w6");
    }
}
