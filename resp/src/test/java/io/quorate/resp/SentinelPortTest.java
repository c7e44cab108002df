package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.ServerMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelPortTest {
    private static final String RESOLVE = "SENTINEL get-master-addr-by-name mymaster";

    private final FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
    private final FakeConnection sentinel = workers.connect("w1", ServerMode.SENTINEL);

    @Test
    void aDegradedWorkerGivesUpItsClientsOnceItLeadsNothing() {
        Discovery degraded = workers.settings("w2").discovery();
        workers.fitness.put("w2", Discovery.Fitness.DEGRADED);
        workers.run(1);
        assertThat(workers.demotions).hasValue(0);

        workers.lead(_ -> "w1");
        workers.run(1);
        assertThat(workers.demotions).hasValue(1);
        assertThat(ServerMode.values())
                .filteredOn(degraded::accepts)
                .containsExactly(ServerMode.STANDALONE, ServerMode.REPLICA);
        assertThat(workers.call(sentinel, "SENTINEL replicas mymaster")).containsOnlyOnce("s_down");

        workers.fitness.clear();
        workers.run(1);
        assertThat(ServerMode.values()).allMatch(degraded::accepts);
    }

    /** The master's partition gets this leader, and w1 leads all others. */
    private void elect(String leader, int seconds) {
        workers.lead(partition -> partition == workers.keyspace.partition(prefixOf(16)) ? leader : "w1");
        workers.run(seconds);
    }

    @Test
    void everyWorkerResolvesANameToTheProcessThatLeadsItsDatabase() {
        elect("w2~3", 1);

        assertThat(FakeWorkers.IDS)
                .map(id -> workers.call(workers.connect(id, ServerMode.SENTINEL), RESOLVE))
                .containsOnly("h2 1");
        assertThat(FakeWorkers.IDS)
                .map(id -> workers.call(workers.connect(id, ServerMode.REPLICA), "ROLE"))
                .containsExactly("slave h2 :1 connected :0", "master :0 h1 4 0 h3 4 0", "slave h2 :1 connected :0");
        assertThat(workers.call(sentinel, "SENTINEL masters"))
                .contains("name mymaster ip h2 port 1", "flags master", "num-other-sentinels 2");
        assertThat(workers.call(sentinel, "SENTINEL sentinels mymaster"))
                .contains("ip h2 port 2", "ip h3 port 2")
                .doesNotContain("h1");
        assertThat(workers.call(sentinel, "SENTINEL slaves mymaster"))
                .contains("ip h1 port 4", "ip h3 port 4", "master-host h2")
                .doesNotContain("ip h2");
        assertThat(workers.call(sentinel, "ROLE")).isEqualTo("sentinel mymaster");
        assertThat(sentinel.call(RESOLVE + "2")).isEqualTo("*-1");
        assertThat(sentinel.call("SENTINEL master other")).startsWith("-ERR No such master");
    }

    private String replication(String worker, ServerMode mode) {
        return workers.call(workers.connect(worker, mode), "INFO replication");
    }

    @Test
    void theRedisPortOfEveryWorkerIsAMaster() {
        elect("w2", 1);
        for (String id : FakeWorkers.IDS) {
            FakeConnection client = workers.connect(id, ServerMode.STANDALONE);
            assertThat(workers.call(client, "INFO"))
                    .contains("role:master connected_slaves:" + (id.equals("w2") ? 2 : 1));
            assertThat(workers.call(client, "ROLE")).startsWith("master");
            assertThat(workers.call(client, "HELLO 2")).contains("role master");
        }
        assertThat(workers.call(workers.connect("w1", ServerMode.REPLICA), "HELLO 2"))
                .contains("mode standalone role replica");
    }

    @Test
    void theReplicaPortHasTheDatabasesOfTheRedisPort() {
        workers.call(workers.connect("w1", ServerMode.STANDALONE), "SET a 1");
        assertThat(workers.call(workers.connect("w3", ServerMode.REPLICA), "GET a"))
                .isEqualTo("1");
    }

    @Test
    void aRestartedWorkerIsAnnouncedAtItsNewReplicaPort() {
        elect("w2", 1);
        workers.call(sentinel, "SUBSCRIBE +slave");
        workers.peers.kill("w3");
        workers.replicaPort = 5;
        workers.add("w3");
        workers.run(1);
        assertThat(workers.output(sentinel)).isEqualTo("message +slave slave h3:5 h3 5 @ mymaster h2 1");
    }

    /** Connects to all these workers, and then asks each for its role. */
    private List<Boolean> areMasters(String library, String command, List<String> ids) {
        List<FakeConnection> connections = ids.stream()
                .map(id -> workers.connect(id, ServerMode.STANDALONE))
                .toList();
        connections.forEach(each -> each.send("CLIENT SETINFO LIB-NAME " + library));
        connections.forEach(each -> each.send(command));
        return connections.stream()
                .map(each -> IntStream.range(0, 10)
                        .mapToObj(_ -> workers.output(each))
                        .collect(Collectors.joining()))
                .peek(reply -> assertThat(reply).containsPattern("master|slave"))
                .map(reply -> reply.matches("(\\+OK ?master|.*role:master).*"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"GlidePy, INFO REPLICATION", "Lettuce, ROLE"})
    void aClientWithAllAddressesFindsOneMasterAndOneWithASingleAddressFindsItThere(String library, String command) {
        elect("w2", 1);
        assertThat(areMasters(library + "1", command, FakeWorkers.IDS)).containsExactly(false, true, false);
        assertThat(areMasters(library + "2", command, List.of("w1"))).containsExactly(true);
        assertThat(areMasters("other", command, FakeWorkers.IDS)).containsExactly(true, true, true);
    }

    @Test
    void theOffsetsAreThoseOfTheLogs() {
        elect("w1", 1);
        workers.settings("w1").discovery().offsets.serve(() -> Map.of(0, 30L, 1, 12L));
        workers.settings("w2").discovery().offsets.serve(() -> Map.of(0, 25L, 1, 12L));
        workers.settings("w3").discovery().offsets.serve(() -> Map.of(0, 30L, 1, 13L));

        assertThat(replication("w1", ServerMode.STANDALONE))
                .contains("ip=h2,port=4,state=online,offset=37,lag=0 ", "master_repl_offset:43 ");
        assertThat(replication("w2", ServerMode.REPLICA)).contains("slave_repl_offset:37 ", "master_link_status:up");
        assertThat(workers.call(workers.connect("w1", ServerMode.STANDALONE), "ROLE"))
                .isEqualTo("master :43 h2 4 37 h3 4 43");
        assertThat(workers.call(sentinel, "SENTINEL replicas mymaster"))
                .contains("slave-repl-offset 37", "slave-repl-offset 43");
        assertThat(workers.call(workers.connect("w1", ServerMode.CLUSTER), "CLUSTER SHARDS"))
                .contains("replication-offset :37");
    }

    @Test
    void theLagOfASilentReplicaGrows() {
        workers.lead(partition -> partition == workers.keyspace.partition(prefixOf(16)) ? "w1" : "w2");
        assertThat(replication("w1", ServerMode.STANDALONE)).contains("ip=h2,port=1,state=online,offset=0,lag=0 ");
        workers.peers.frozen.add("w2");
        workers.connect("w1", ServerMode.STANDALONE).send("ROLE");
        workers.peers.run(5_000);
        assertThat(replication("w1", ServerMode.STANDALONE)).containsPattern("ip=h2,.*,lag=5 ");
    }

    @Test
    void aFollowerThatHasMissedAQueryIsNoConnectedReplica() {
        workers.lead(_ -> "w1");
        workers.peers.frozen.add("w2");
        workers.connect("w1", ServerMode.STANDALONE).send("ROLE");
        workers.peers.run(1_500);
        assertThat(replication("w1", ServerMode.STANDALONE)).contains("connected_slaves:1 slave0:ip=h3,");
    }

    @Test
    void silentWorkersAreReportedAsFailed() {
        elect("w2", 1);
        workers.peers.frozen.addAll(List.of("w2", "w3"));
        workers.run(3);
        assertThat(workers.call(sentinel, "SENTINEL ckquorum mymaster")).startsWith("-NOQUORUM 1 usable");
        assertThat(workers.call(workers.connect("w1", ServerMode.CLUSTER), "CLUSTER INFO"))
                .contains("cluster_slots_ok:15360 ", "cluster_slots_fail:1024 ");
        assertThat(replication("w1", ServerMode.REPLICA)).contains("master_link_status:down");
    }

    @Test
    void aMasterListsItsLiveReplicas() {
        elect("w1", 1);
        assertThat(replication("w1", ServerMode.STANDALONE))
                .contains(
                        "role:master connected_slaves:2 slave0:ip=h2,port=4,state=online,offset=0,lag=0 slave1:ip=h3,");
        assertThat(List.of(replication("w2", ServerMode.REPLICA), replication("w1", ServerMode.CLUSTER)))
                .allMatch(text -> text.contains("connected_slaves:0") && !text.contains("slave0"));

        workers.peers.kill("w2");
        assertThat(replication("w1", ServerMode.STANDALONE)).contains("connected_slaves:1 slave0:ip=h3,");
        workers.peers.frozen.add("w3");
        workers.run(3);
        assertThat(replication("w1", ServerMode.STANDALONE)).contains("connected_slaves:0");
    }

    @Test
    void anElectionIsAnnouncedOnceAndOnlyIfTheLeaderChanges() {
        elect("w2", 1);
        assertThat(workers.call(sentinel, "SUBSCRIBE +switch-master")).isEqualTo("subscribe +switch-master :1");
        elect("", 1);
        elect("w2", 1);
        elect("", 1);
        assertThat(workers.output(sentinel)).isEmpty();

        elect("w3", 5);
        assertThat(workers.output(sentinel)).isEqualTo("message +switch-master mymaster h2 1 h3 1");
        elect("", 5);
        assertThat(workers.output(sentinel)).isEqualTo("message +switch-master mymaster h3 1 h1 1");
    }

    @Test
    void eventsAndTheMessagesOfApplicationsStayApart() {
        elect("w2", 1);
        FakeConnection application = workers.connect("w1", ServerMode.STANDALONE);
        List.of(application, sentinel).forEach(each -> workers.call(each, "PSUBSCRIBE +sw*"));

        workers.peers.publish("+switch-master", "forged", false);
        elect("w3", 1);

        assertThat(workers.output(application)).isEqualTo("pmessage +sw* +switch-master forged");
        assertThat(workers.output(sentinel)).isEqualTo("pmessage +sw* +switch-master mymaster h2 1 h3 1");
        assertThat(workers.call(sentinel, "PUNSUBSCRIBE")).isEqualTo("punsubscribe +sw* :0");
        assertThat(workers.call(sentinel, "SUBSCRIBE" + " a".repeat(129))).startsWith("-ERR");
    }

    @Test
    void aWorkerRefusesClientsOnlyWhileItCannotReachMostPartitions() {
        elect("w1", 1);
        workers.peers.frozen.add("w3");
        workers.run(5);
        assertThat(workers.call(sentinel, "SENTINEL replicas mymaster")).containsOnlyOnce("s_down");
        assertThat(workers.cutOffs).isEmpty();

        workers.peers.frozen.add("w2");
        workers.run(3);
        assertThat(ServerMode.values()).noneMatch(workers.settings("w1").discovery()::accepts);

        workers.peers.frozen.clear();
        workers.run(1);
        assertThat(ServerMode.values()).allMatch(workers.settings("w1").discovery()::accepts);
        assertThat(workers.cutOffs).containsExactly(true, false);
    }

    @Test
    void aWorkerThatHasLostOnlyTheLeaderKeepsItsClientsWhileTheControllersFailOverToo() {
        workers.lead(_ -> "w2");
        workers.peers.frozen.add("w2");
        workers.run(6);
        assertThat(workers.cutOffs).isEmpty();

        workers.run(3);
        assertThat(workers.cutOffs).containsExactly(true, true);
    }
}
