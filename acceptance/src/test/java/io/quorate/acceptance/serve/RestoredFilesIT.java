package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** One node through the starts that {@code DirectoryStartTest} decides without a cluster. */
@Tag("extended")
class RestoredFilesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path directory = Quorate.freshDirectory("restored");

    @Test
    void aNodeServesWhatWasRestoredWithItsConfigurationAndNeverQuarantinesItsOnlyCopy() throws Exception {
        int port = PortBlock.free();
        ServerSocket redisPort = new ServerSocket(port + 5, 1, InetAddress.getLoopbackAddress());
        Path config = Files.writeString(
                directory.resolve("redis.conf"),
                "dir %s\nport %d\nhttp-port %d\nbind 127.0.0.1\nrequirepass pw\nmaxmemory 1gb\nnotify-keyspace-events Eg\n"
                        .formatted(directory, port + 5, port));
        try (redisPort;
                ServedNode node = new ServedNode(port, directory, List.of("redis-server", config.toString()))) {
            assertThat(failure(node)).contains("in use", "with --port");
            free(redisPort);
            Files.writeString(
                    directory.resolve("dump.rdb"),
                    "REDIS0009\0\1k\5redis\u00ff" + "\0".repeat(8),
                    StandardCharsets.ISO_8859_1);

            try (Jedis redis = connect(node.restart())) {
                assertThat(redis.setGet("k", "archived")).isEqualTo("redis");
                redis.configSet("maxmemory", "2gb");
                redis.save();
                shell("tar cf ../$(basename $PWD).tar . || [ $? = 1 ]");
                redis.set("k", "later");
            }
            node.process().close();
            shell("tar xf ../$(basename $PWD).tar && sed -i /requirepass/d redis.conf");
            assertArchived(node.restart());

            node.kill();
            shell("tar xf ../$(basename $PWD).tar ./dump.rdb");
            assertThat(failure(node.restart())).contains("did not write", "Nothing was changed");
            shell("rm dump.rdb; echo damaged > quorate/.quorate/rocksdb/CURRENT");
            assertThat(failure(node.restart())).contains("no other node has a copy");

            shell("tar xf ../$(basename $PWD).tar ./dump.rdb");
            failure(node.restart());
            shell(node.process().lastLine());
            assertArchived(node.restart());
        }
    }

    private static void free(ServerSocket port) throws IOException {
        port.close();
    }

    private static void assertArchived(ServedNode node) {
        try (Jedis redis = connect(node)) {
            assertThat(redis.get("k")).isEqualTo("archived");
            assertThat(redis.configGet("maxmemory", "notify-keyspace-events").values())
                    .containsExactlyInAnyOrder(Long.toString(2L << 30), "gE");
        }
    }

    private static Jedis connect(ServedNode node) {
        Jedis redis = new Jedis("127.0.0.1", node.awaitReady().port() + 5, Math.toIntExact(TIMEOUT.toMillis()));
        redis.auth("pw");
        return redis;
    }

    private static String failure(ServedNode node) {
        assertThat(node.process().awaitExit(TIMEOUT)).as(node::output).isTrue();
        assertThat(node.process().process().exitValue()).as(node::output).isEqualTo(1);
        return node.output();
    }

    private void shell(String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .start();
        assertThat(shell.waitFor()).as(script).isZero();
    }
}
