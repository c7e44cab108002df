package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.resp.discovery.ServerMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The key {@code a} has slot 15495, which w3 owns, and {@code b} has slot 3300, which w1 owns. */
class ClusterPortTest {
    private FakeWorkers workers = new FakeWorkers(Partitioner.CRC16);
    private final FakeConnection client = workers.connect("w1", ServerMode.CLUSTER);

    private String call(String line) {
        return workers.call(client, line);
    }

    @Test
    void theSlotsFollowTheLeaders() {
        assertThat(call("CLUSTER SLOTS").replaceAll(" [0-9a-f]{40}", ""))
                .isEqualTo(":0 :6143 h1 :3 :6144 :12287 h2 :3 :12288 :16383 h3 :3");
        workers.lead(partition -> partition == 1 ? "w2" : "w1");
        assertThat(call("CLUSTER NODES"))
                .contains(
                        call("CLUSTER MYID") + " h1:3@0 myself,master - 0 0 2 connected 0-1023 2048-16383\n",
                        "h3:3@0 master");
        assertThat(call("CLUSTER SHARDS")).contains("slots :1024 :2047 nodes id");
        assertThat(call("CLUSTER INFO")).contains("cluster_known_nodes:3 cluster_size:2");
        assertThat(call("INFO")).contains("cluster_enabled:1", "redis_mode:cluster", "role:master");
        assertThat(call("SELECT 16")).startsWith("-ERR SELECT is not allowed");
        assertThat(workers.connect("w1", ServerMode.STANDALONE).call("CLUSTER INFO"))
                .contains("cluster support disabled");
    }

    @Test
    void aCommandOrTransactionIsRedirectedByItsFirstKey() {
        assertThat(call("SET a 1")).isEqualTo("-MOVED 15495 h3:3");
        client.send("MULTI", "SET a 1", "SET b 1", "EXEC");
        assertThat(client.replies()).contains("-MOVED", "-EXECABORT");
        assertThat(workers.keyspace.records).isEmpty();

        assertThat(call("SET b 1")).isEqualTo("+OK");
        assertThat(workers.settings("w1").discovery().forwarded.sum()).isZero();
        client.send("MULTI", "GET b", "GET a");
        assertThat(client.replies()).isEqualTo("+OK +QUEUED +QUEUED");
    }

    @Test
    void aWorkerServesASlotWhoseOwnerIsNewOrHasFailed() {
        workers.run(1);
        workers.lead(_ -> "w2");
        assertThat(call("INCR b")).isEqualTo(":1");
        workers.run(1);
        assertThat(call("INCR b")).isEqualTo("-MOVED 3300 h2:3");
        workers.peers.kill("w2");
        assertThat(call("INCR b")).isEqualTo(":2");
        assertThat(workers.settings("w1").discovery().forwarded.sum()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void eachKeyIsListedByTheMasterOfItsSlotAlone(Partitioner partitioner) {
        workers = new FakeWorkers(partitioner);
        List<String> keys =
                IntStream.range(0, 200).mapToObj(number -> "key" + number).toList();
        keys.forEach(key -> workers.keyspace.store(key, "1"));
        workers.connect("w1", ServerMode.STANDALONE).call("SET other database");
        List<FakeConnection> masters = FakeWorkers.IDS.stream()
                .map(id -> workers.connect(id, ServerMode.CLUSTER))
                .toList();

        for (FakeConnection master : masters) {
            List<String> own = keys.stream()
                    .filter(key -> master.call("EXISTS " + key).equals(":1"))
                    .toList();
            assertThat(own).hasSizeBetween(30, 100);
            assertThat(workers.call(master, "KEYS *").split(" ")).containsExactlyInAnyOrderElementsOf(own);
            assertThat(scan(master, "SCAN")).containsExactlyInAnyOrderElementsOf(own);
            assertThat(scan(master, "CLUSTERSCAN")).containsExactlyInAnyOrderElementsOf(keys);
            assertThat(workers.call(master, "RANDOMKEY")).isIn(own);
            assertThat(workers.call(master, "DBSIZE")).isEqualTo(":" + own.size());
            assertThat(workers.call(master, "INFO keyspace"))
                    .contains("db0:keys=" + own.size())
                    .doesNotContain("db16");
            String slot = master.call("CLUSTER KEYSLOT key7").substring(1);
            assertThat(workers.call(master, "CLUSTER GETKEYSINSLOT " + slot + " 5"))
                    .isEqualTo("key7");
            assertThat(workers.call(master, "CLUSTER COUNTKEYSINSLOT " + slot)).isEqualTo(":1");
        }
        for (FakeConnection master : masters) {
            int before = workers.keyspace.records.size();
            workers.call(master, "FLUSHALL");
            assertThat(before - workers.keyspace.records.size()).isBetween(30, 100);
        }
        assertThat(workers.keyspace.records.keySet()).map(Bytes::toString).containsExactly(inDatabase(16, "other"));
    }

    private List<String> scan(FakeConnection master, String command) {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            List<String> words =
                    List.of(workers.call(master, command + " " + cursor).split(" "));
            cursor = Long.valueOf(words.getFirst()).toString();
            keys.addAll(words.subList(1, words.size()));
        } while (!cursor.equals("0"));
        return keys;
    }

    @Test
    void aChangeOfFunctionsCanBeSentToEveryMaster() {
        String load = "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('f', function() return 1 end)\"";
        assertThat(List.of(load, load, load.replace('1', '2'), "FUNCTION DELETE lib", "FUNCTION DELETE lib"))
                .map(this::call)
                .containsExactly("lib", "lib", "-ERR Library 'lib' already exists", "+OK", "+OK");
    }

    @Test
    void aScanFailsIfSlotsHaveMoved() {
        List.of("{b}1", "{b}2").forEach(key -> call("SET " + key + " 1"));
        String cursor = call("SCAN 0 COUNT 1").replace(" {b}1", "");
        workers.lead(_ -> "w1");
        assertThat(call("SCAN " + cursor)).startsWith("-ERR slots have moved");
        assertThat(call("SCAN " + cursor)).as("a stored cursor starts again").contains("{b}1 {b}2");
    }

    /** Subscribes to {@code a} in all three ways, at two loops of w1, at w2, and at a worker without a cluster port. */
    private void subscribeAtFourLoops() {
        List.of("w1~2", "w4").forEach(workers::add);
        for (String id : List.of("w1", "w1~2", "w2", "w4")) {
            FakeConnection subscriber =
                    workers.connect(id, id.equals("w1") ? ServerMode.CLUSTER : ServerMode.STANDALONE);
            List.of("SUBSCRIBE a " + id, "SSUBSCRIBE a", "PSUBSCRIBE a* " + id)
                    .forEach(line -> workers.call(subscriber, line));
        }
    }

    private List<String> atEachMaster(String line) {
        return Stream.of("w1~2", "w2", "w3")
                .map(id -> workers.call(workers.connect(id, ServerMode.CLUSTER), line))
                .toList();
    }

    @Test
    void eachSubscriberIsReportedByOneMaster() {
        subscribeAtFourLoops();
        assertThat(atEachMaster("PUBSUB NUMSUB a")).containsExactly("a :3", "a :1", "a :0");
        assertThat(atEachMaster("PUBSUB CHANNELS w*")).containsExactly("w1 w1~2 w4", "w2", "");
        assertThat(atEachMaster("PUBSUB NUMPAT")).containsExactly(":4", ":2", ":0");
        assertThat(atEachMaster("CLIENT LIST TYPE pubsub"))
                .map(list -> list.split("worker=", -1).length - 1)
                .containsExactly(3, 1, 0);
        assertThat(workers.call(workers.connect("w3", ServerMode.STANDALONE), "PUBSUB NUMSUB a"))
                .isEqualTo("a :4");

        // Most clients do not know of a master without slots.
        workers.lead(partition -> partition == 0 ? "w3" : "w1");
        assertThat(atEachMaster("PUBSUB NUMSUB a")).containsExactly("a :2", "a :0", "a :2");
    }

    @Test
    void aShardChannelIsReportedByTheMasterOfItsSlot() {
        subscribeAtFourLoops();
        assertThat(atEachMaster("PUBSUB SHARDNUMSUB a b")).containsExactly("a :0 b :0", "a :0 b :0", "a :4 b :0");
        assertThat(atEachMaster("PUBSUB SHARDCHANNELS")).containsExactly("", "", "a");
    }

    @Test
    void aCommandIsMonitoredAtOneMaster() {
        FakeConnection other = workers.connect("w2", ServerMode.CLUSTER);
        List.of(client, other).forEach(master -> workers.call(master, "MONITOR"));
        workers.call(workers.connect("w2", ServerMode.STANDALONE), "ECHO once");
        workers.run(1);
        assertThat(other.replies()).containsOnlyOnce("once");
        assertThat(client.replies()).doesNotContain("once");
    }

    @Test
    void aMasterPublishesOnlyTheNotificationsOfItsSlots() {
        call("PSUBSCRIBE __key*");
        for (String key : List.of("a", "b")) {
            workers.peers.publish("__keyevent@0__:del", key, false);
            workers.peers.publish("__keyevent@16__:del", key, false);
            workers.peers.publish("__keyspace@0__:" + key, "del", false);
        }
        assertThat(workers.output(client))
                .isEqualTo("pmessage __key* __keyevent@0__:del b pmessage __key* __keyspace@0__:b del");
    }
}
