package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.state.ControllerSettings;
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
}
