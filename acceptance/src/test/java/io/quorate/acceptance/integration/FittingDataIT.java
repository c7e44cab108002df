package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static io.quorate.acceptance.integration.SourceServers.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.integration.SourceServers.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;

/** Data takes no more of {@code maxmemory} in a node than in Valkey, and a node stops instead of evicting what it has loaded. */
@SuppressWarnings("deprecation")
@Tag("extended")
class FittingDataIT {
    private static final Logger LOG = LoggerFactory.getLogger(FittingDataIT.class);

    /** Each fills one database, with a command for element {@code i} of key {@code k}. */
    private record Shape(String name, int keys, int elements, String command) {}

    private static final List<Shape> SHAPES = List.of(
            new Shape("streams", 100, 300, "'XADD', k, '*', 'temperature_celsius', i % 40, 'relative_humidity', i"),
            new Shape("integer hashes", 200, 100, "'HSET', k, i, 1700000000000 + i"),
            new Shape("text hashes", 200, 100, "'HSET', k, 'field:' .. i, 'value:' .. i"),
            new Shape("lists", 20, 2_000, "'RPUSH', k, i"),
            new Shape("intsets", 100, 500, "'SADD', k, 30000 + i"),
            new Shape("small sets", 200, 100, "'SADD', k, 'member:' .. i"),
            new Shape("small sorted sets", 200, 100, "'ZADD', k, i / 10, 'user:' .. i"),
            new Shape("a large sorted set", 1, 20_000, "'ZADD', k, i, 'user:' .. i"),
            new Shape("integers", 10_000, 1, "'SET', k, '1234567890123456789'"),
            new Shape("short strings", 10_000, 1, "'SET', k, 'v'"),
            new Shape("bitmaps", 20, 1, "'SET', k, string.rep('x', 65000)"));

    @AutoClose
    private final Programs programs = new Programs();

    private final Path directory = Quorate.freshDirectory("redis");
    private final int port = PortBlock.free();

    @Test
    void whatFittedIntoValkeyFitsAndATooSmallLimitStopsTheStart() throws Exception {
        List<Long> ofValkey = fillValkey();
        appendJsonCommands();
        String needed;
        try (ServedNode node = node("1MiB")) {
            eventually(() -> assertThat(node.output()).contains("the node would evict keys"));
            assertThat(node.output()).doesNotContainPattern("(?m)^ready");
            needed = node.output().replaceFirst("(?s).*--maxmemory (\\d+MiB).*", "$1");
        }
        try (ServedNode node = node(needed).awaitReady();
                Jedis client = node.redis()) {
            for (int database = 0; database < SHAPES.size(); database++) {
                Shape shape = SHAPES.get(database);
                client.select(database);
                client.set("more", "1");
                long bytes = usedMemory(client);
                LOG.warn("{}: {} bytes, and {} in Valkey", shape.name(), bytes, ofValkey.get(database));
                assertThat(bytes).as(shape.name()).isBetween(ofValkey.get(database) / 3, ofValkey.get(database));
                assertThat(client.dbSize()).isEqualTo(shape.keys() + 1);
            }
            assertThat(call(node.redisPort(), "SELECT 15; JSON.GET user")).contains("{\"token\":\"\",\"admin\":false}");
        }
    }

    /** The server lacks the module that would log these. */
    private void appendJsonCommands() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("appendonlydir"))) {
            Files.writeString(
                    files.filter(file -> file.toString().endsWith("incr.aof"))
                            .findFirst()
                            .orElseThrow(),
                    RedisConnection.encode("SELECT", "15")
                            + RedisConnection.encode("JSON.SET", "user", "$", "{\"token\":\"a\",\"admin\":true}")
                            + RedisConnection.encode("JSON.CLEAR", "user", "$.*"),
                    StandardOpenOption.APPEND);
        }
    }

    private ServedNode node(String maxmemory) {
        return new ServedNode(
                port,
                directory,
                List.of(
                        "serve",
                        "--port=" + port,
                        "--data-dir=" + directory,
                        "--maxmemory=" + maxmemory,
                        "--maxmemory-policy=allkeys-lrm"));
    }

    /** Returns the memory that each shape takes. */
    private List<Long> fillValkey() throws Exception {
        int source = PortBlock.free();
        List<String> command = new ArrayList<>(List.of(Release.ORACLE.program(), "--dir", directory.toString()));
        command.addAll(Programs.words("--bind 127.0.0.1 --port " + source));
        Process server = programs.start("valkey", Map.of(), command);
        eventually(() -> assertThat(call(source, "PING")).contains("PONG"));
        List<Long> sizes = new ArrayList<>();
        try (Jedis valkey = new Jedis("127.0.0.1", source, (int) Programs.TIMEOUT.toMillis())) {
            for (Shape shape : SHAPES) {
                valkey.select(sizes.size());
                long before = usedMemory(valkey);
                valkey.eval("for key = 1, %d do local k = 'key:' .. key for i = 1, %d do redis.call(%s) end end"
                        .formatted(shape.keys(), shape.elements(), shape.command()));
                sizes.add(usedMemory(valkey) - before);
            }
            valkey.configSet("appendonly", "yes");
            eventually(() -> assertThat(valkey.info("persistence"))
                    .contains("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
        }
        server.destroy();
        assertThat(server.onExit()).succeedsWithin(Programs.TIMEOUT);
        return sizes;
    }

    private static long usedMemory(Jedis server) {
        return Long.parseLong(server.info("memory").replaceFirst("(?s).*?used_memory:(\\d+).*", "$1"));
    }
}
