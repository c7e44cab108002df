package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.state.ControllerSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where replicas and leaders go when workers are in regions, and eu is to lead. */
class RegionsScenarioTest {
    private static final int PARTITIONS = 16;

    private static Stage stage(int replicas, int writeQuorum, String... ids) {
        Stage stage = new Stage(
                new ControllerSettings(
                        "c1",
                        Optional.of(PARTITIONS),
                        Optional.of(replicas),
                        Optional.of(writeQuorum),
                        ids.length,
                        200,
                        6_000,
                        2_000,
                        2,
                        "eu"),
                0);
        add(stage, ids);
        return stage.run(1_500);
    }

    private static void add(Stage stage, String... ids) {
        Stream.of(ids).forEach(id -> stage.add(id).zone = id.substring(0, 2) + "/" + id);
    }

    /** For each partition, the region of the leader and those of all replicas. */
    private static Set<String> layouts(Stage stage) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> stage.leader(partition).orElse("--").substring(0, 2) + ": "
                        + stage.members(partition).stream()
                                .map(id -> id.substring(0, 2))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({
        "3, eu1 eu2 us1 us2 us3 us4, eu: eu eu us",
        "3, eu1 eu2 eu3 us1 ap1, eu: ap eu us",
        "4, eu1 eu2 eu3 us1 us2 us3, eu: eu eu us us"
    })
    void aNewClusterIsSpreadOverRegionsAndStaysSo(int replicas, String ids, String layout) {
        Stage stage = stage(replicas, 2, ids.split(" "));
        assertThat(layouts(stage)).containsExactly(layout);
        long version = stage.state().mapVersion();
        assertThat(stage.run(60_000).state().mapVersion()).isEqualTo(version);
    }

    @Test
    void aRegionThatComesLaterGetsItsReplicasAndTheLeaders() {
        Stage stage = stage(3, 2, "us1", "us2", "us3");
        add(stage, "eu1", "eu2");
        stage.until(600_000, now -> layouts(now).equals(Set.of("eu: eu eu us")));
        long version = stage.run(300_000).state().mapVersion();
        assertThat(stage.run(60_000).state().mapVersion()).isEqualTo(version);
    }

    @Test
    void aLostLeaderIsFollowedByOneInItsRegion() {
        Stage stage = stage(3, 2, "eu1", "eu2", "us1", "us2").run(7_000);
        stage.kill("eu1");
        stage.until(3_000, Stage::allWritable);
        assertThat(layouts(stage)).containsExactly("eu: eu eu us");
    }

    @Test
    void theMapHasRegionsOnlyOnceEveryProcessReadsThem() {
        Stage stage = stage(3, 2, "eu1", "eu2", "us1");
        assertThat(stage.controller.map().regions()).isEmpty();
        assertThat(stage.upgraded().controller.map().regions()).containsEntry("us1", "us");
    }

    private static void cut(Stage stage, String prefix, boolean cut) {
        stage.workers.values().stream()
                .filter(worker -> worker.id.startsWith(prefix))
                .forEach(worker -> worker.cut = cut);
    }

    private static List<List<String>> members(Stage stage) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(
                        partition -> stage.members(partition).stream().sorted().toList())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "4, 3, eu1 eu2 eu3 eu4 us1 us2, us",
        "4, 3, eu1 eu2 eu3 us1 us2, us2",
        "4, 3, eu1 eu2 us1 us2 us3 us4, eu",
        "3, 2, eu1 eu2 us1 ap1, ap"
    })
    void aCutGivesNoRegionAWriteQuorumOfItsOwn(int replicas, int writeQuorum, String ids, String away) {
        Stage stage = stage(replicas, writeQuorum, ids.split(" ")).run(30_000);
        List<List<String>> before = members(stage);
        cut(stage, away, true);
        assertThat(members(stage.run(30_000))).isEqualTo(before);
        cut(stage, away, false);
        stage.until(10_000, Stage::allHealthy);
    }

    @ParameterizedTest
    @CsvSource({"4, 3, eu1 eu2 eu3 us1 us2 us3, us1, eu: eu eu us us", "3, 2, eu1 eu2 eu3 us1, us1, eu: eu eu eu"})
    void aLostReplicaIsReplacedWhereNoGuaranteeIsLost(
            int replicas, int writeQuorum, String ids, String lost, String layout) {
        Stage stage = stage(replicas, writeQuorum, ids.split(" "));
        stage.kill(lost);
        stage.run(10_000).until(30_000, Stage::allHealthy);
        assertThat(layouts(stage)).containsExactly(layout);
    }

    @ParameterizedTest
    @CsvSource({"us, eu", "eu, us"})
    void aRegionIsGivenUpByDrainingItsWorkers(String lost, String left) {
        Stage stage = stage(4, 3, lost + 1, lost + 2, left + 1, left + 2, left + 3, left + 4)
                .upgraded();
        cut(stage, lost, true);
        stage.run(15_000);
        assertThat(stage.controller.upkeep().warnings())
                .singleElement()
                .asString()
                .contains("quorate drain " + lost + "1 " + lost + "2");
        assertThat(stage.drain(true, lost + 1, lost + 2)).isEmpty();
        stage.until(30_000, Stage::allHealthy);
        assertThat(layouts(stage)).containsExactly(left + ":" + (" " + left).repeat(4));
    }

    @Test
    void aLeaderRegionWithoutWorkersIsReportedUntilOneJoins() {
        Stage stage = stage(3, 2, "ue1", "ue2", "us1").run(5_000);
        List<String> warnings = stage.controller.upkeep().warnings();
        assertThat(warnings).singleElement().asString().contains("LEADER_REGION is 'eu'", "they are in ue, us");
        assertThat(stage.notes).containsOnlyOnce(warnings.getFirst());

        add(stage, "eu1");
        assertThat(stage.run(1_000).controller.upkeep().warnings()).isEmpty();
    }
}
