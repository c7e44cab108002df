package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Grant;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.SalvageMark;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.message.HeartbeatAnswer.Refused;
import io.quorate.core.message.Order;
import io.quorate.core.port.SalvagePlan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster goes on after it has lost too many replicas, or the majority of its controllers. */
class SalvageScenarioTest {
    private final Stage stage = Stage.of(1, 5, 3, 2).upgraded();
    private final List<String> first = stage.members(0);

    private SalvagePlan plan() {
        return stage.controller.salvagePlan(stage.now()).orElseThrow();
    }

    private static FakeWorker.Replica replica(FakeWorker worker) {
        return Objects.requireNonNull(worker.replicas.get(0));
    }

    private FakeWorker.Replica leader() {
        return replica(stage.worker(stage.leader(0).orElseThrow()));
    }

    private void writeUpTo(long index) {
        leader().last = new LogPosition(leader().term, index);
        stage.run(300);
    }

    private void lose(List<String> ids) {
        ids.forEach(id -> stage.worker(id).stop());
        stage.run(10_000);
    }

    private void survive(Bytes state) {
        stage.controller = new ControllerCore(stage.settings, new UUID(9, 9));
        stage.input(new ControllerInput.Survived(1_234));
        stage.input(new ControllerInput.Restored(1, state));
        stage.given.clear();
        stage.activate();
        stage.upgraded();
    }

    private void assertSetAside(String id) {
        stage.restart(id);
        stage.run(3_000);
        assertThat(stage.answer(stage.beat(stage.worker(id))))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.kind()).isEqualTo(Refused.Kind.OLD_COPY));
        assertThat(stage.worker(id).replicas).as("nothing is deleted").containsKey(0);
    }

    @Test
    void aRecoveredControllerLetsADrainBeCancelledIfItsSalvageNeedsTheWorker() {
        List<String> spares = stage.workers.keySet().stream()
                .filter(id -> !first.contains(id))
                .toList();
        spares.forEach(id -> assertThat(stage.drain(true, id)).isEmpty());
        survive(MetadataCodec.encode(stage.state()));
        lose(first.subList(0, 2));
        assertThat(plan().problem().orElseThrow()).contains("quorate drain " + spares.getFirst() + " --cancel");

        assertThat(stage.drain(false, spares.getFirst())).isEmpty();

        assertThat(plan().problem()).isEmpty();
    }

    /** Without the check, the two former members would be given empty replicas and elect a leader. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aControllerOnAnOldCopyOfItsFolderWaitsForASalvage(boolean workersKeepTheirMaps) {
        Bytes snapshot = MetadataCodec.encode(stage.state());
        assertThat(stage.drain(true, first.get(0), first.get(1))).isEmpty();
        stage.until(
                60_000,
                _ -> stage.allHealthy()
                        && !stage.state().needs(first.get(0))
                        && !stage.state().needs(first.get(1)));
        writeUpTo(500);
        stage.workers.values().forEach(worker -> worker.mapVersion = workersKeepTheirMaps ? worker.mapVersion : 0);
        stage.worker(first.get(2)).stop();

        stage.controller = new ControllerCore(stage.settings, new UUID(9, 9));
        stage.input(new ControllerInput.Restored(1, snapshot));
        stage.given.clear();
        stage.activate();
        stage.upgraded().run(20_000);

        assertThat(stage.controller.hearing()).isTrue();
        assertThat(stage.given).noneMatch(order -> order instanceof Order.Fence || order instanceof Order.Drop);
        assertThat(stage.notes)
                .filteredOn(note -> note.contains("old copy of its folder"))
                .hasSize(1);
        assertThat(stage.salvage(plan().gone())).isEmpty();
        stage.until(10_000, Stage::allWritable);
        assertThat(leader().last.index()).isGreaterThan(500);
    }

    @Test
    void theSurvivorLeadsOnceTheLostAreNamed() {
        writeUpTo(40);
        stage.worker(first.get(2)).running = false;
        writeUpTo(50);
        stage.worker(first.get(2)).running = true;
        lose(first.subList(0, 2));
        assertThat(plan().losses())
                .containsExactly(new SalvagePlan.Loss(
                        0, 50, List.of(new SalvagePlan.Survivor(first.get(2), new LogPosition(1, 40), false))));
        assertThat(stage.salvage(first.subList(0, 1)).orElseThrow()).contains("look again");
        assertThat(stage.allWritable()).isFalse();

        assertThat(stage.salvage(first.subList(0, 2))).isEmpty();
        stage.until(5_000, Stage::allHealthy);
        assertThat(leader().last).isEqualTo(new LogPosition(1_000_001, 41));
        assertSetAside(first.get(0));
        stage.failOver();
        assertSetAside(first.get(1));
        assertThat(stage.state().salvages()).extracting(SalvageMark::partitions).containsExactly(List.of(0));

        stage.worker(first.get(0)).loseDisk();
        stage.restart(first.get(0));
        stage.until(10_000, all -> all.controller.workersUp() == 4);
    }

    @Test
    void emptyReplicasDoNotOutvoteTheSurvivor() {
        writeUpTo(40);
        lose(first.subList(0, 2));
        stage.worker(first.get(2)).cut = true;
        assertThat(stage.salvage(plan().gone())).isEmpty();
        assertThat(stage.run(20_000).leader(0)).isEmpty();
        stage.worker(first.get(2)).cut = false;
        stage.until(10_000, Stage::allHealthy);
        assertThat(leader().last.index()).isGreaterThan(40);
    }

    @Test
    void aPartitionOfWhichNothingIsLeftBeginsEmpty() {
        writeUpTo(40);
        lose(first);
        assertThat(plan().losses()).containsExactly(new SalvagePlan.Loss(0, 40, List.of()));
        assertThat(stage.salvage(first)).isEmpty();
        stage.until(5_000, Stage::allWritable);
        assertThat(leader().last.index()).isEqualTo(1);
    }

    @Test
    void theWriteQuorumFallsOnlyIfAPersonLowersIt() {
        lose(stage.workers.keySet().stream()
                .filter(id -> !id.equals(first.get(2)))
                .toList());
        assertThat(stage.salvage(plan().gone()).orElseThrow())
                .contains("too few workers", "start 1 more", "config set write-quorum 1");
        stage.configure(Optional.empty(), Optional.of(1));
        assertThat(stage.controller.settingsProgress().waitsFor()).contains("quorate salvage");
        assertThat(stage.salvage(plan().gone())).isEmpty();
        stage.until(5_000, Stage::allWritable);
    }

    @Test
    void whatHealsByItselfIsNotSalvaged() {
        lose(first.subList(1, 3));
        assertThat(stage.salvage(plan().gone()).orElseThrow()).contains("nothing to salvage");
    }

    @Test
    void aLogOfAnAbandonedTermDoesNotUndoWhatASurvivorApplied() {
        Stage five = Stage.of(1, 5, 5, 3).upgraded();
        List<FakeWorker> members = five.members(0).stream().map(five::worker).toList();
        members.subList(0, 3).forEach(FakeWorker::stop);
        replica(members.get(3)).term = 3;
        replica(members.get(3)).last = new LogPosition(3, 5);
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
                .containsExactly(members.get(4).id);
    }

    @Test
    void aStaleControllerOrdersNothingAndThenGoesOnFromWhatWorkersHold() {
        Bytes stale = MetadataCodec.encode(stage.state());
        stage.add("w6");
        stage.run(1_000).drain(true, first.toArray(String[]::new));
        stage.until(
                60_000,
                all -> first.stream().allMatch(id -> all.worker(id).replicas.isEmpty()));
        stage.access(AccessRules.NONE
                .withRole("app", List.of(new Grant(Grant.Kind.READ, "a")))
                .after(AccessRules.NONE));
        writeUpTo(70);
        long mapVersion = stage.state().mapVersion();

        survive(stale);
        assertThat(plan().problem().orElseThrow()).contains("may still be heard");
        assertThat(stage.run(30_000).given).isEmpty();
        assertThat(stage.drain(true, "w1")).contains(ControllerCore.HEARING);
        assertThat(stage.worker("w6").access.roles()).containsKey("app");
        assertThat(plan().losses()).isEmpty();
        assertThat(plan().warnings()).anyMatch(line -> line.contains("newer users"));

        assertThat(stage.salvage(List.of())).isEmpty();
        stage.until(5_000, Stage::allHealthy);
        assertThat(leader().last.index()).isEqualTo(71);
        assertThat(stage.state().mapVersion()).isGreaterThan(mapVersion);
        assertThat(stage.worker("w6").access.version()).isGreaterThan(1);
        survive(MetadataCodec.encode(stage.state()));
        assertThat(stage.controller.hearing()).as("after a restart").isFalse();
    }

    @Test
    void aSilentWorkerThatOnlyALeaderKnowsIsNamedAndLaterSetAside() {
        Bytes stale = MetadataCodec.encode(stage.state());
        stage.add("w6");
        stage.configure(Optional.of(6), Optional.empty());
        stage.until(60_000, Stage::allHealthy);
        stage.worker("w6").stop();
        survive(stale);
        assertThat(stage.run(10_000).salvage(List.of()).orElseThrow()).contains("[w6]");
        assertThat(plan().losses()).hasSize(1);
        assertThat(stage.salvage(List.of("w6"))).isEmpty();
        stage.until(20_000, Stage::allHealthy);
        assertSetAside("w6");
    }
}
