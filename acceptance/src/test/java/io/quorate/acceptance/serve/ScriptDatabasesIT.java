package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.cluster.InParallel;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.redis.ExternalPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;

/** Scripts and transactions that use several databases, on a node whose clients know stored database 16 as 0. */
class ScriptDatabasesIT {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Path DIRECTORY = Quorate.freshDirectory("script-databases");

    @AutoClose
    private static final ServedNode NODE = start();

    /** Redis 6.2 can log a script instead of its effects. */
    private static ServedNode start() {
        String script = "redis.call('SELECT', 7) redis.call('SET', 'logged', 7, 'EX', 1000)"
                + " redis.call('SET', 'moved', 0) redis.call('MOVE', 'moved', 0)";
        try {
            Files.writeString(
                    DIRECTORY.resolve("appendonly.aof"),
                    RedisConnection.encode("EVAL", script, "0") + RedisConnection.encode("SWAPDB", "7", "8"));
        } catch (IOException failure) {
            throw new IllegalStateException(failure);
        }
        int port = PortBlock.free();
        return new ServedNode(port, DIRECTORY, List.of("serve", "--port=" + port, "--data-dir=" + DIRECTORY));
    }

    @BeforeAll
    static void awaitReady() {
        NODE.awaitReady();
    }

    private static Jedis connect(int database) {
        Jedis client = new Jedis("127.0.0.1", NODE.redisPort(), TIMEOUT_MILLIS);
        client.select(database);
        return client;
    }

    private static String get(int database, String key) {
        try (Jedis client = connect(database)) {
            return client.get(key);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void twoHocuspocusServersSaveTheirDocument(int database) throws Exception {
        ExternalPrograms.run(
                "hocuspocus/documents.cjs", List.of("redis://127.0.0.1:" + NODE.redisPort() + "/" + database));
    }

    @Test
    void aLoggedScriptIsReplayedInTheDatabasesThatItNames() {
        try (Jedis client = connect(8)) {
            assertThat(client.ttl("logged")).isBetween(1L, 1_000L);
        }
        assertThat(get(0, "moved")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16})
    void aScriptNamesDatabasesAsItsClientDoes(int own) {
        String script = """
                local call, key = redis.call, ARGV[1]
                for _, database in ipairs{0, 2, 16} do call('SELECT', database) call('SET', key, database) end
                call('SELECT', 2) call('COPY', key, key .. 'copy', 'DB', 0)
                for i = 1, 500 do call('RPUSH', key .. 'list', i .. 'abcdefghij') end
                return call('MOVE', key .. 'list', 0)""";
        String key = "key" + own;
        try (Jedis client = connect(own);
                Jedis zero = connect(0)) {
            assertThat(client.eval(script, 0, key)).isEqualTo(1L);

            assertThat(client.clientInfo()).contains(" db=" + own + " ");
            assertThat(IntStream.of(0, 2, 16).mapToObj(database -> get(database, key)))
                    .containsExactly("0", "2", "16");
            assertThat(zero.get(key + "copy")).isEqualTo("2");
            assertThat(zero.lrange(key + "list", 0, -1)).hasSize(500).endsWith("500abcdefghij");
            assertThat(client.evalReadonly(
                            "redis.call('SELECT', 0) return redis.call('LINDEX', ARGV[1], 250)",
                            List.of(),
                            List.of(key + "list")))
                    .isEqualTo("251abcdefghij");
        }
    }

    @Test
    void aFunctionDoesSoToo() {
        try (Jedis client = connect(4)) {
            client.functionLoad("#!lua name=lib\nredis.register_function('put', function(keys)"
                    + " redis.call('SELECT', 0) return redis.call('SET', keys[1], 'x') end)");
            client.fcall("put", List.of("by-function"), List.of());
        }
        assertThat(get(0, "by-function")).isEqualTo("x");
    }

    @Test
    void scriptsAcrossDatabasesAreAtomicAndKeepTheOrderOfTheirPipeline() {
        String script = "local own = redis.call('INCR', 'n') redis.call('SELECT', ARGV[1])"
                + " return own - redis.call('INCR', 'n')";
        InParallel.map(List.of(5, 6), own -> {
            try (Jedis client = connect(own)) {
                Pipeline pipeline = client.pipelined();
                IntStream.range(0, 50).forEach(_ -> pipeline.eval(script, 0, Integer.toString(11 - own)));
                pipeline.sendCommand(Command.SELECT, Integer.toString(11 - own));
                pipeline.incrBy("n", 0);
                List<Object> replies = pipeline.syncAndReturnAll();
                assertThat(replies.subList(0, 50)).containsOnly(0L);
                assertThat((Long) replies.getLast()).isGreaterThanOrEqualTo(50);
                return replies;
            }
        });
        assertThat(List.of(get(5, "n"), get(6, "n"))).containsOnly("100");
    }

    @Test
    void aTransactionChangesTheDatabaseOnlyIfItRuns() {
        try (Jedis client = connect(9)) {
            Pipeline pipeline = client.pipelined();
            for (String line : """
                    MULTI; SELECT 0; SET t discarded; DISCARD; APPEND t a
                    WATCH t; APPEND t b; MULTI; SELECT 0; SET t aborted; EXEC; APPEND t c
                    MULTI; APPEND t d; SELECT 0; APPEND t e; SELECT 10; APPEND t f; EXEC; APPEND t g\
                    """.split("; |\n", -1)) {
                List<String> words = List.of(line.split(" "));
                pipeline.sendCommand(
                        Command.valueOf(words.getFirst()),
                        words.stream().skip(1).toArray(String[]::new));
            }
            assertThat(pipeline.syncAndReturnAll()).noneMatch(Exception.class::isInstance);
        }
        assertThat(List.of(get(9, "t"), get(0, "t"), get(10, "t"))).containsExactly("abcd", "e", "fg");
    }

    @Test
    void onlyItsOwnDatabaseCanBeListedOrFlushed() {
        try (Jedis client = connect(11)) {
            client.set("kept", "1");
            for (String command : List.of("'KEYS', '*'", "'DBSIZE'", "'FLUSHDB'")) {
                assertThatThrownBy(() -> client.eval("redis.call('SELECT', 12) return redis.call(" + command + ")"))
                        .hasMessageContaining("database in which it started");
            }
            assertThat(client.get("kept")).isEqualTo("1");
        }
    }
}
