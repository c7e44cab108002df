package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.liveness.Link;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("background")
class DegradedScenarioTest {
    private TestCluster cluster = TestCluster.of(16, 4, 3, 2).run(20_000);

    @ParameterizedTest
    @CsvSource({"400, 4000", "50, 7000"})
    void aSlowDiskLosesItsLeadersAndGetsThemBackGradually(long millis, long withinMillis) {
        List<List<String>> members = members();
        cluster.worker("w1").syncMicros = millis * 1_000;
        cluster.until(withinMillis, _ -> leads("w1") == 0 && cluster.allWritable());
        cluster.run(60_000);

        assertThat(degraded())
                .containsExactly(
                        "w1: syncs take " + millis + " ms, those of the others 2 ms; its 4 leaders have moved");
        assertThat(members()).isEqualTo(members);

        cluster.worker("w1").syncMicros = 2_000;
        assertThat(cluster.until(20_000, _ -> leads("w1") > 0)).isGreaterThan(13_000);
        assertThat(cluster.until(25_000, _ -> leads("w1") == 4)).isGreaterThan(10_000);
        assertThat(degraded()).isEmpty();
    }

    @Test
    void aPortThatNobodyReachesIsNamed() {
        Stream.of("w2", "w3").forEach(id -> cluster.worker(id).silent = List.of("w1"));
        cluster.run(5_000);

        assertThat(degraded()).containsExactly("w1: w2 and w3 cannot reach w1 on port 9001; its 4 leaders have moved");
    }

    @Test
    void aTimeoutOfTheControllersConnectionIsConfirmedInOneRound() {
        cluster.run(10_000);
        cluster.link("w1", Link.TIMED_OUT);
        cluster.link("w1", Link.DISCONNECTED);
        cluster.run(1_500);

        assertThat(degraded()).singleElement().asString().startsWith("w1: the controller cannot reach w1");
    }

    @Test
    void aTimeoutDegradesNobodyIfTheControllerConnectsAgain() {
        cluster.run(10_000);
        cluster.link("w1", Link.TIMED_OUT);
        cluster.link("w1", Link.CONNECTED);
        cluster.run(10_000);

        assertThat(episodes()).isZero();
    }

    @Test
    void aWorkerThatLosesPacketsOnAllItsLinksIsBlamedAndNotItsPeers() {
        cluster.worker("w2").lossy = List.of("w1", "w3", "w4");
        cluster.run(8_000);

        assertThat(degraded())
                .singleElement()
                .asString()
                .startsWith("w2: packets are lost on its links to w1, w3 and w4");
    }

    @Test
    void aBrokenLinkDegradesOneEndForGood() {
        cluster.worker("w1").silent = List.of("w2");
        cluster.worker("w2").silent = List.of("w1");
        cluster.run(120_000);

        assertThat(episodes()).isOne();
        assertThat(degraded()).hasSize(1);
    }

    @Test
    void nobodyIsDegradedIfAllAreSlowOrOneMerelyWritesMore() {
        cluster.workers.values().forEach(worker -> worker.syncMicros = 300_000);
        cluster.run(30_000);
        Stream.of("w2", "w3", "w4").forEach(id -> cluster.worker(id).syncMicros = 2_000);
        cluster.worker("w1").loggedBytes = 200 << 20;
        cluster.run(30_000);

        assertThat(episodes()).isZero();
    }

    @Test
    void nobodyIsDegradedByASplitIntoHalves() {
        Stream.of("w1", "w2").forEach(id -> cluster.worker(id).silent = List.of("w3", "w4"));
        cluster.run(30_000);

        assertThat(episodes()).isZero();
    }

    @Test
    void aDeadWorkerIsNotDegraded() {
        cluster.worker("w1").stop();
        cluster.worker("w2").silent = List.of("w1");
        cluster.run(30_000);

        assertThat(episodes()).isZero();
    }

    @Test
    void aFaultThatComesAndGoesMovesLeadersOnlyAFewTimes() {
        for (int round = 0; round < 10; round++) {
            cluster.worker("w1").syncMicros = 400_000;
            cluster.run(5_000).worker("w1").syncMicros = 2_000;
            cluster.run(40_000);
        }

        assertThat(episodes()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"4, true", "6, false"})
    void aSlowWorkerReceivesReplicasOnlyIfNoOtherCan(int workers, boolean receives) {
        cluster = TestCluster.of(16, workers, 3, 2).run(20_000);
        cluster.worker("w1").syncMicros = 400_000;
        int before = cluster.run(5_000).worker("w1").replicas.size();
        cluster.kill("w2");
        cluster.run(30_000);

        assertThat(cluster.allHealthy()).isTrue();
        assertThat(cluster.worker("w1").replicas.size() > before).isEqualTo(receives);
        assertThat(leads("w1")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void aLeaderStaysIfTheOthersCannotTakeOverWithoutIt(int writeQuorum) {
        cluster = TestCluster.of(16, 4, 3, writeQuorum).run(20_000);
        cluster.worker("w1").syncMicros = 400_000;
        cluster.run(30_000);

        assertThat(degraded()).singleElement().asString().endsWith("it still leads 4 partitions");
    }

    private List<List<String>> members() {
        return IntStream.range(0, 16).mapToObj(cluster::members).toList();
    }

    private long leads(String worker) {
        return IntStream.range(0, 16)
                .mapToObj(cluster::leader)
                .filter(Optional.of(worker)::equals)
                .count();
    }

    private long episodes() {
        return cluster.controller.events().stream()
                .filter(event -> event.what().endsWith(" is degraded"))
                .count();
    }

    private List<String> degraded() {
        return cluster.controller.workers(cluster.now()).stream()
                .flatMap(view -> view.degraded().map(cause -> view.worker() + ": " + cause).stream())
                .toList();
    }
}
