package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.torture.machine.RunTag;
import io.quorate.acceptance.torture.machine.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

class ServeIT {
    @Test
    void oneNodeServesRedisClientsAndKeepsTheirWritesThroughACrash() {
        try (ServedNode node = ServedNode.serve().awaitReady()) {
            try (Jedis redis = node.redis()) {
                redis.eval("redis.call('SET', 'a', 1) redis.call('RPUSH', 'b', 2)");
            }
            node.kill();

            try (Jedis redis = node.restart().awaitReady().redis()) {
                assertThat(redis.get("a")).isEqualTo("1");
                assertThat(redis.lpop("b")).isEqualTo("2");
            }
        }
    }

    @Test
    @Tag("extended")
    void theRecordCacheMayTakeAThirdOfTheMemoryUnlessTheHeapIsSized() {
        assertThat(recordCacheLimit("-XX:MaxRAM=1200m")).isBetween(400L << 20, 720L << 20);
        assertThat(recordCacheLimit("-XX:MaxRAM=1200m -Xmx480m")).isLessThanOrEqualTo(24L << 20);
    }

    private static long recordCacheLimit(String options) {
        try (ServedNode node = ServedNode.serve(Map.of("QUORATE_JAVA_OPTS", options));
                Jedis redis = node.awaitReady().redis()) {
            return Long.parseLong(redis.info("stats").replaceFirst("(?s).*record_cache_limit_bytes:(\\d+).*", "$1"));
        }
    }

    /** The values exceed the heap. Each pipeline asks for all of them, after a restart has emptied the caches. */
    @Test
    @Tag("extended")
    void aNodeWithin256MebibytesServesPipelinesOfLargeValues() throws IOException {
        List<String> keys = IntStream.range(0, 100).mapToObj(key -> "k" + key).toList();
        String value = "v".repeat(1_000_000);
        try (ServedNode node = ServedNode.serve(Map.of("QUORATE_JAVA_OPTS", "-XX:MaxRAM=256m"), "--password=pw")) {
            try (Jedis redis = node.awaitReady().redis()) {
                redis.auth("pw");
                keys.forEach(key -> redis.set(key, value));
            }
            node.restart().awaitReady();

            IntStream.range(0, 3).parallel().forEach(_ -> {
                try (Jedis redis = node.redis()) {
                    redis.auth("pw");
                    Pipeline pipeline = redis.pipelined();
                    keys.forEach(pipeline::get);
                    assertThat(pipeline.syncAndReturnAll().stream().filter(value::equals))
                            .hasSameSizeAs(keys);
                }
            });

            String status = Files.readString(
                    Path.of("/proc", Long.toString(node.process().process().pid()), "status"));
            assertThat(Long.parseLong(status.replaceFirst("(?s).*RssAnon:\\s*(\\d+) kB.*", "$1")))
                    .isLessThan(240 << 10);
        }
    }

    @Test
    @Tag("extended")
    void aStartOnAFullDiskOutlastsItsTimeout() {
        Prerequisites.require(SystemCommand.isRoot(), "Mounts need root.");
        int port = PortBlock.free();
        try (SmallDisk disk = SmallDisk.mount(RunTag.ofThisProcess(), Quorate.freshDirectory("disk"))) {
            Path directory = disk.directory().resolve("node");
            List<String> command = List.of("serve", "--port=" + port, "--data-dir=" + directory);
            new ServedNode(port, directory, command).awaitReady().close();
            disk.fill(512 << 10);
            List<String> impatient = Stream.concat(command.stream(), Stream.of("--start-timeout=1"))
                    .toList();
            try (ServedNode node = new ServedNode(port, directory, impatient)) {
                assertThat(node.awaitReady().output()).contains("below DISK_RESERVE");
            }
        }
    }

    @Test
    @Tag("extended")
    void aNodeGivesUpWhenNoNodeAnswersAtTheUrlThatItJoins() {
        try (ServedNode first = ServedNode.serve().awaitReady();
                ServedNode second =
                        ServedNode.serve("--join=http://127.0.0.1:" + (first.port() + 1), "--start-timeout=5")) {
            assertThat(second.process().awaitExit(Duration.ofMinutes(1))).isTrue();
            assertThat(second.process().process().exitValue()).isOne();
            assertThat(second.output()).contains("not a node's first port", "No active controller has answered");
        }
    }
}
