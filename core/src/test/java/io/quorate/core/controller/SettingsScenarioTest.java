package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.SettingsProgress.InForce;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how partitions adopt changes to REPLICAS and WRITE_QUORUM. */
class SettingsScenarioTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Test
    void moreReplicasAreAddedWhenReplicasIsRaised() {
        TestCluster cluster = TestCluster.of(4, 2, 2);
        assertThat(cluster.members(0)).hasSize(2);

        assertThat(cluster.configure(Optional.of(3), Optional.empty())).isEmpty();

        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(ALL).allSatisfy(p -> assertThat(cluster.members(p)).hasSize(3));
    }

    @Test
    void replicasAreDroppedWhenReplicasIsLowered() {
        TestCluster cluster = TestCluster.of(4, 3, 1);

        assertThat(cluster.configure(Optional.of(2), Optional.empty())).isEmpty();

        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(ALL).allSatisfy(p -> assertThat(cluster.members(p)).hasSize(2));
        cluster.until(
                5_000,
                all -> all.workers.values().stream()
                                .mapToInt(worker -> worker.replicas.size())
                                .sum()
                        == 8);
    }

    @Test
    void everyPartitionAdoptsANewWriteQuorum() {
        TestCluster cluster = TestCluster.of(3, 3, 2);

        assertThat(cluster.configure(Optional.empty(), Optional.of(3))).isEmpty();

        cluster.until(
                5_000,
                all -> ALL.stream()
                        .allMatch(p -> all.partition(p).configuration().writeQuorum() == 3));
        cluster.until(1_000, TestCluster::allHealthy);
    }

    @ParameterizedTest
    @CsvSource({"2, 3, 3", "3, 3, 1", "1, 2, 2", "2, 5, 3"})
    void allPartitionsAdoptTheSettingsEvenBeyondTheConcurrencyLimit(int before, int replicas, int writeQuorum) {
        TestCluster cluster = TestCluster.of(2 * ControllerRules.STANDARD.maxConcurrentRepairs(), 5, 3, before);

        cluster.configure(Optional.of(replicas), Optional.of(writeQuorum));

        cluster.until(
                20_000,
                all -> all.state().partitions().values().stream()
                        .map(PartitionState::configuration)
                        .allMatch(each -> each.members().size() == replicas && each.writeQuorum() == writeQuorum));
        cluster.until(1_000, TestCluster::allHealthy);
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "2, 1", "1, 2"})
    void redundancyIsGivenUpOnlyAfterTheRemainingReplicasAreVerified(int writeQuorum, int replicas) {
        TestCluster cluster = TestCluster.of(3, 3, writeQuorum).run(10_000);
        Configuration before = cluster.partition(0).configuration();
        FakeWorker.Replica leader = Objects.requireNonNull(
                cluster.worker(cluster.leader(0).orElseThrow()).replicas.get(0));
        leader.isVerifying = true;
        cluster.run(3_000);

        cluster.configure(Optional.of(replicas), Optional.of(1));
        cluster.run(90_000);
        assertThat(cluster.partition(0).configuration()).isEqualTo(before);
        assertThat(cluster.allWritable()).isTrue();

        leader.isVerifying = false;
        cluster.until(
                5_000,
                all -> all.members(0).size() == replicas
                        && all.partition(0).configuration().writeQuorum() == 1);
    }

    @Test
    void aRaisedWriteQuorumWaitsForTheWorkersThatItNeeds() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.kill("w3");
        cluster.run(15_000);
        List<Long> terms = terms(cluster);
        cluster.configure(Optional.empty(), Optional.of(3));
        cluster.log.clear();

        cluster.run(30_000);

        assertThat(cluster.log).as("nothing is begun that cannot be ended").isEmpty();
        assertThat(terms(cluster)).isEqualTo(terms);
        assertThat(cluster.allWritable()).isTrue();

        cluster.restart("w3");
        cluster.until(
                5_000,
                all -> ALL.stream()
                        .allMatch(p -> all.partition(p).configuration().writeQuorum() == 3));
        cluster.until(1_000, TestCluster::allHealthy);
    }

    @Test
    void aWriteQuorumThatNeedsASuspectedWorkerWaitsForIt() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(20_000);
        cluster.worker("w3").cut = true;
        cluster.run(3_500);
        List<Long> terms = terms(cluster);
        cluster.configure(Optional.empty(), Optional.of(3));

        cluster.run(1_000);
        assertThat(terms(cluster)).isEqualTo(terms);

        cluster.worker("w3").cut = false;
        cluster.until(2_000, TestCluster::allWritable);
        cluster.until(
                2_000,
                all -> ALL.stream()
                        .allMatch(p -> all.partition(p).configuration().writeQuorum() == 3));
    }

    @Test
    void withTwoLostAndOneReplacementTheChangeWaitsForAnotherWorker() {
        TestCluster cluster = TestCluster.of(4, 3, 3).run(20_000);
        cluster.kill(cluster.members(0).get(1));
        cluster.kill(cluster.members(0).get(2));
        cluster.run(15_000);
        cluster.log.clear();

        cluster.run(30_000);

        assertThat(cluster.partition(0).move()).isEmpty();
        assertThat(cluster.log).as("moves begun and given up").isEmpty();

        cluster.add("w5");
        cluster.until(10_000, TestCluster::allHealthy);
    }

    @Test
    void aLostReplicaIsReplacedUnderTheOldWriteQuorumWhereTheNewOneCannotWork() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(20_000);
        List<String> before = cluster.members(0);
        cluster.kill(before.get(1));
        cluster.kill(before.get(2));
        cluster.run(15_000);
        cluster.configure(Optional.empty(), Optional.of(3));
        assertThat(cluster.partition(0).established()).isTrue();

        cluster.add("w4");
        cluster.until(10_000, all -> all.members(0).contains("w4") && all.writable(0));
        assertThat(cluster.partition(0).configuration().writeQuorum()).isEqualTo(2);

        cluster.restart(before.get(2));
        cluster.until(10_000, all -> all.partition(0).configuration().writeQuorum() == 3 && all.writable(0));
    }

    @Test
    void configuredAndEffectiveSettingsAreReportedSeparately() {
        TestCluster cluster = TestCluster.of(2 * ControllerRules.STANDARD.maxConcurrentRepairs(), 4, 3, 2);
        cluster.lost = order -> order instanceof Directive.Lead;
        cluster.configure(Optional.empty(), Optional.of(3));

        assertThat(cluster.controller.settingsProgress())
                .isEqualTo(new SettingsProgress(List.of(new InForce(3, 2, 64)), 64, ""));

        cluster.lost = order -> false;
        cluster.until(5_000, all -> all.controller.settingsProgress().behind() == 0);
        assertThat(cluster.controller.settingsProgress().inForce()).containsExactly(new InForce(3, 3, 64));
        assertThat(cluster.state().partitions().values())
                .allMatch(each -> each.established() && each.configuration().writeQuorum() == 3);
    }

    @Test
    void aBlockedRolloutReportsItsCause() {
        TestCluster cluster = TestCluster.of(4, 3, 2);

        cluster.configure(Optional.of(5), Optional.empty());
        assertThat(cluster.controller.settingsProgress().waitsFor())
                .as("four are possible")
                .isEmpty();
        cluster.run(10_000);

        assertThat(cluster.controller.settingsProgress())
                .isEqualTo(new SettingsProgress(List.of(new InForce(4, 2, 4)), 4, "1 more worker"));

        cluster.add("w5");
        cluster.until(10_000, all -> all.controller.settingsProgress().behind() == 0);
    }

    private static List<Long> terms(TestCluster cluster) {
        return ALL.stream().map(p -> cluster.partition(p).term()).toList();
    }
}
