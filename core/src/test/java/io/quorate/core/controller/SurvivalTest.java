package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.key.Database;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.Survival;
import io.quorate.core.port.Survival.Failures;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the cluster claims to survive. Each letter of a layout is the machine or zone of one node, and "-" is unknown. */
class SurvivalTest {
    private static final Software SOFTWARE = new Software("test", FeatureLevel.CURRENT);

    private static String at(String layout, int index) {
        return layout.substring(index, index + 1).replace("-", "");
    }

    private static TestCluster cluster(String machines, int replicas, int writeQuorum) {
        TestCluster cluster = TestCluster.of(8, machines.length(), replicas, writeQuorum);
        IntStream.range(0, machines.length())
                .forEach(i -> cluster.worker("w" + (i + 1)).software = SOFTWARE.on(at(machines, i)));
        return cluster.run(500);
    }

    /** Returns nodes of {@code serve} whose operator has chosen the settings. Node wN has the controller cN. */
    private static TestCluster served(String machines, int replicas, int writeQuorum) {
        var settings = new ControllerSettings(
                "c1",
                Optional.of(8),
                Optional.of(replicas),
                Optional.of(writeQuorum),
                machines.length(),
                200,
                6_000,
                2_000,
                2,
                "",
                Optional.empty(),
                true,
                true);
        TestCluster cluster = new TestCluster(settings, machines.length());
        for (int i = 1; i <= machines.length(); i++) {
            cluster.worker("w" + i).software = SOFTWARE.on(at(machines, i - 1));
            cluster.worker("w" + i).controller =
                    Optional.of(new NodeController("c" + i, "http://n" + i + ":8000", "n" + i + ":9000"));
        }
        return cluster.run(5_000);
    }

    /** Sets the controller group. A controller on the machine "x" does not respond. */
    private static TestCluster voters(TestCluster cluster, String machines) {
        TreeMap<String, Software> controllers = new TreeMap<>();
        for (int i = 0; i < machines.length(); i++) {
            controllers.put(
                    "c" + (i + 1), at(machines, i).equals("x") ? Software.UNKNOWN : SOFTWARE.on(at(machines, i)));
        }
        cluster.input(new ControllerInput.ControllersProbed(controllers));
        cluster.input(new ControllerInput.VotersObserved(new TreeSet<>(controllers.keySet())));
        return cluster;
    }

    private static Survival survival(TestCluster cluster) {
        return cluster.controller.survival(cluster.controller.partitions(cluster.now()), "http://n1:8000");
    }

    @Test
    void theLineNamesTheRelaxedDatabases() {
        TestCluster cluster = voters(served("abc", 3, 2), "abc");
        RedisConfig one = RedisConfig.NONE.withDurability(new Database(1), Optional.of(Durability.RELAXED));

        assertThat(cluster.submit(new AdminRequest.SetRedis(one))).isEmpty();
        assertThat(survival(cluster).text())
                .isEqualTo("Survives the failure of any one node or machine. Database 1 is relaxed, so a power failure"
                        + " may lose its last second; the others are durable.");

        assertThat(cluster.submit(new AdminRequest.SetRedis(one.withDefaultDurability(Durability.RELAXED))))
                .isEmpty();
        assertThat(survival(cluster).text())
                .endsWith(" Databases 0-255 are relaxed, so a power failure may lose their last second.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a     | 1 | 1 | a     | 0 | 0 | Survives restarts, but not the loss of its disk: add two nodes with 'quorate serve --join http://n1:8000', and then give every node all their URLs in --join, the first node's first.
            ab    | 2 | 2 | a     | 0 | 1 | Loses no acknowledged write if any one node fails, but may become unavailable: add one node with 'quorate serve --join http://n1:8000', and then give every node all their URLs in --join, the first node's first.
            abc   | 3 | 2 | abc   | 1 | 1 | Survives the failure of any one node or machine.
            aaa   | 3 | 2 | aaa   | 1 | 1 | Survives the failure of any one node, but not of the machine that w1, w2 and w3 share: run them on different machines.
            abb   | 3 | 2 | abb   | 1 | 1 | Survives the failure of any one node, but not of the machine that w2 and w3 share: run them on different machines.
            ab-   | 3 | 2 | ab-   | 1 | 1 | Survives the failure of any one node, but perhaps not of a machine: set MACHINE on w3.
            abc   | 3 | 1 | abc   | 0 | 0 | Survives restarts, but not the loss of a disk: run 'quorate config set write-quorum 2'.
            abc   | 1 | 1 | abc   | 0 | 0 | Survives restarts, but not the loss of a disk: run 'quorate config set replicas 3'.
            abc   | 3 | 3 | abc   | 0 | 2 | Loses no acknowledged write if any one node fails, but may become unavailable: run 'quorate config set write-quorum 2'.
            abc   | 3 | 2 | a     | 0 | 1 | Loses no acknowledged write if any one node fails, but may become unavailable: wait until three controllers have a vote.
            abc   | 3 | 2 | abx   | 0 | 1 | Loses no acknowledged write if any one node fails, but may become unavailable: restart or replace w3.
            abcde | 5 | 3 | abcde | 2 | 2 | Survives the failure of any two nodes or two machines.
            abcde | 5 | 3 | abc   | 1 | 2 | Survives the failure of any one node or machine.
            abcde | 5 | 2 | abcde | 1 | 1 | Survives the failure of any one node or machine.
            """)
    void theLineOfServeNodesPromisesWhatHolds(
            String machines, int replicas, int writeQuorum, String votes, int available, int durable, String text) {
        Survival survival = survival(voters(served(machines, replicas, writeQuorum), votes));

        assertThat(survival.text()).isEqualTo(text);
        assertThat(List.of(survival.available().nodes(), survival.durable().nodes()))
                .containsExactly(available, durable);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            abcd | efg | Survives the failure of any one node or machine.
            abcd | e   | Survives the failure of any one worker, but has no failover if a controller fails: add two controllers with 'quorate controller add URL'.
            abcd | efx | Survives the failure of any one worker, but has no failover if a controller fails: restart or replace c3.
            aaaa | a   | Survives the failure of any one worker, but has no failover if a controller fails, and may lose writes with a machine: run controllers and workers on three machines.
            abcd | eef | Survives the failure of any one node. Without the machine that c1 and c2 share, it loses no acknowledged write, but may become unavailable: run them on different machines.
            """)
    void separateControllersCountToo(String machines, String votes, String text) {
        assertThat(survival(voters(cluster(machines, 3, 2), votes)).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            abc | pqr | abc | 1 | 1 | Survives the failure of any one node, machine or zone.
            abc | ppq | abc | 0 | 0 | Survives the failure of any one node or machine, but not of a zone: spread the nodes over three zones.
            abc | pqr | def | 0 | 1 | Survives the failure of any one node or machine. Without a zone, it loses no acknowledged write, but may become unavailable.
            aaa | pqr | aaa | 0 | 0 | Survives the failure of any one node, but not of the machine that w1, w2 and w3 share: run them on different machines.
            """)
    void aZoneNeedsReplicasAndVotesElsewhere(
            String machines, String zones, String votes, int available, int durable, String text) {
        TestCluster cluster = cluster(machines, 3, 2);
        for (int i = 0; i < zones.length(); i++) {
            FakeWorker worker = cluster.worker("w" + (i + 1));
            worker.stop();
            worker.zone = at(zones, i);
            worker.start();
            cluster.run(10_000);
        }

        Survival survival = survival(voters(cluster, votes));

        assertThat(survival.text()).isEqualTo(text);
        assertThat(List.of(survival.available().zones(), survival.durable().zones()))
                .containsExactly(available, durable);
    }

    @Test
    void failuresThatHaveHappenedCount() {
        TestCluster cluster = voters(served("abc", 3, 2), "abc");
        cluster.kill("w2");
        assertThat(survival(cluster.run(10_000)))
                .isEqualTo(new Survival(
                        "Loses no acknowledged write if any one node fails, but may become unavailable: restart or replace w2.",
                        Failures.NONE,
                        new Failures(1, 1, 0)));
        cluster.kill("w3");
        assertThat(survival(cluster.run(10_000)))
                .isEqualTo(new Survival(
                        "Survives no further failure, and 8 partitions are unavailable now: restart or replace w2 and w3.",
                        Failures.NONE,
                        Failures.NONE));
    }

    @Test
    void aSettingCountsOnlyOnceItIsInForce() {
        TestCluster cluster = voters(served("abc", 1, 1), "abc");
        cluster.workers.values().forEach(worker -> worker.replicates = false);
        assertThat(cluster.configure(Optional.of(3), Optional.of(2))).isEmpty();
        assertThat(survival(cluster.run(2_000)).text())
                .isEqualTo("Survives restarts, but not the loss of a disk: wait until the replicas have caught up.");
        cluster.workers.values().forEach(worker -> worker.replicates = true);
        cluster.until(60_000, now -> survival(now).available().equals(new Failures(1, 1, 0)));
    }

    @Test
    void replicasMoveApartOnceTheirWorkersNameOneMachine() {
        TestCluster cluster = voters(cluster("aabc", 3, 2), "abc");
        assertThat(survival(cluster).durable().machines()).isZero();

        cluster.until(600_000, now -> survival(now).available().machines() == 1);

        assertThat(IntStream.range(0, 8).mapToObj(cluster::members))
                .allSatisfy(members -> assertThat(members).contains("w3", "w4"));
        long version = cluster.run(300_000).state().mapVersion();
        assertThat(cluster.run(60_000).state().mapVersion()).isEqualTo(version);
    }

    @Test
    void aDetectedMachineMovesNoReplica() {
        TestCluster cluster = cluster("----", 3, 2);
        List.of("w1", "w2").forEach(id -> cluster.worker(id).software = SOFTWARE.on("boot:1"));
        cluster.run(120_000);
        Set<Integer> loads = cluster.controller.workers(cluster.now()).stream()
                .map(worker -> worker.holds())
                .collect(Collectors.toSet());
        assertThat(loads).containsExactly(6);
    }
}
