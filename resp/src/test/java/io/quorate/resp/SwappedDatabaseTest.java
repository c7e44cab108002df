package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.resp.discovery.ServerMode;
import org.junit.jupiter.api.Test;

/** The Redis port with {@code REDIS_DATABASE=16}. */
class SwappedDatabaseTest {
    private final FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
    private final FakeConnection client = workers.connect("w1", ServerMode.STANDALONE);

    @Test
    void theTwoNumbersAreSwappedInCommandsAndReplies() {
        // The fake has no transactions across partitions.
        workers.keyspace.partitioning = new Partitioning(1);
        workers.lead(_ -> "w1");

        client.send(
                "SELECT 0",
                "SET a 1",
                "SELECT 16",
                "SELECT 16",
                "SET b 2",
                "SELECT 1",
                "SET c 3",
                "MOVE c 0",
                "RESET",
                "COPY a 0 DB 16",
                "COPY a 16 DB 0");
        assertThat(client.replies()).doesNotContain("-");

        assertThat(workers.keyspace.records.keySet())
                .map(Bytes::toString)
                .containsExactly("0", "b", inDatabase(16, "16"), inDatabase(16, "a"), inDatabase(16, "c"));
        assertThat(client.call("CLIENT INFO")).contains(" db=0 ");
        assertThat(workers.call(client, "INFO keyspace")).containsSubsequence("db0:keys=3", "db16:keys=2");
    }

    @Test
    void notificationsHaveTheNumbersOfTheClient() {
        workers.call(workers.connect("w1", ServerMode.CLUSTER), "SUBSCRIBE other");
        workers.call(client, "SUBSCRIBE __keyevent@0__:expired __keyspace@16__:$1");

        workers.peers.publish("__keyevent@16__:expired", "session", false);
        workers.peers.publish("__keyevent@0__:expired", "b", false);
        workers.peers.publish("__keyspace@0__:$1", "del", false);
        workers.peers.run(10);

        assertThat(client.replies())
                .isEqualTo(
                        "*3 $7 message $22 __keyevent@0__:expired $7 session *3 $7 message $18 __keyspace@16__:$1 $3 del");
    }
}
