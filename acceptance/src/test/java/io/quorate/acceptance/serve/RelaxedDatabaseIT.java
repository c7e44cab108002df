package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A node whose default is relaxed, with one durable database. */
class RelaxedDatabaseIT {
    /** Each is a round trip through the event loop, in which a reply that does not wait for the disk would be sent. */
    private static final int READS = 100;

    private static String quorate(ServedNode node, String arguments) {
        Quorate.Ended ended =
                Quorate.run(Map.of(), List.of((arguments + " --controller " + node.address()).split(" ")));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    private static RedisConnection connect(ServedNode node, int database) throws IOException {
        RedisConnection connection = new RedisConnection(node.redisPort());
        connection.call("SELECT", Integer.toString(database));
        assertThat(connection.call("SET", "key", "old")).isEqualTo("+OK");
        assertThat(connection.call("WAITAOF", "1", "0", "0")).isEqualTo("[:1, :0]");
        return connection;
    }

    @Test
    void onlyRelaxedWritesReturnWhileSyncsHangAndTheySurviveAKill() throws IOException {
        Prerequisites.require(
                SystemCommand.isRoot() && SystemCommand.find("strace").isPresent(), "Needs root and strace.");
        try (ServedNode node = ServedNode.serve("--durability=relaxed").awaitReady()) {
            assertThat(quorate(node, "database durability 0 durable")).contains("Database 0 is durable");
            await().until(() -> Files.exists(node.directory().resolve(".quorate/log/unsynced")));
            try (RedisConnection durable = connect(node, 0);
                    RedisConnection reader = connect(node, 1);
                    RedisConnection relaxed = connect(node, 1)) {
                try (var _ = new SlowSyncs(node.process().process().pid(), SlowSyncs.FOREVER)) {
                    durable.send(1, "SET", "key", "new");
                    assertThat(relaxed.call("SET", "key", "new")).isEqualTo("+OK");
                    relaxed.send(1, "WAITAOF", "1", "0", "0");
                    for (int read = 0; read < READS; read++) {
                        assertThat(reader.call("GET", "key")).isEqualTo("new");
                    }
                    node.process().process().destroyForcibly();
                }
                assertThatIOException().isThrownBy(durable::read);
                assertThatIOException().isThrownBy(relaxed::read);
            }

            try (Jedis redis = node.restart().awaitReady().redis()) {
                redis.select(1);
                assertThat(redis.get("key")).isEqualTo("new");
                assertThat(redis.info("persistence")).contains("relaxed_databases:1-255");
            }
        }
    }
}
