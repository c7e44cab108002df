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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Backs a node up as jobs back up Redis, and loads the files into Valkey. */
class SnapshotIT {
    private static final String LIBRARY = "#!lua name=library\nredis.register_function('one', function() return 1 end)";

    private static final String FILL =
            "for i = 1, 5000 do redis.call('ZADD', 'zset', i, 'member' .. i) end for i = 1, 4100 do redis.call('SET', i, i) end";

    private static final String WRITES = """
        SET old changed; DEL deleted; SET expiring 1 EX 100000; HSET fields a 1 b 2; HEXPIRE fields 100000 FIELDS 1 a; \
        XADD stream 1-1 f v; XGROUP CREATE stream group 0; XREADGROUP GROUP group reader STREAMS stream >; \
        SETRANGE long 3000000 end; SELECT 3; SADD set a b; SELECT 4; SET after 1; SELECT 3\
        """;

    @AutoClose
    private final Programs programs = new Programs();

    private final Path directory = Quorate.freshDirectory("redis");
    private final Path dump = directory.resolve("dump.rdb");
    private final int valkeyPort = PortBlock.free();
    private int servers;

    @Test
    void backupsAfterATakeoverHaveTheCurrentData() throws Exception {
        Process valkey = startValkey(directory, "yes");
        eventually(() -> assertThat(call(valkeyPort, "MSET old 1 kept 1 deleted 1; SAVE"))
                .startsWith("+OK"));
        stop(valkey);

        try (ServedNode node = redisServer("--appendonly yes").awaitReady()) {
            int port = node.redisPort();
            write(port);
            RedisContents expected = RedisContents.of(port, Release.ORACLE);
            assertThat(expected.values()).containsKeys("0 kept", "0 long", "3 zset", "library");
            assertThat(call(port, "CONFIG GET d[ib][rf]*")).contains(directory + "\r", "dump.rdb");

            String before = call(port, "LASTSAVE");
            assertThat(call(port, "BGSAVE")).startsWith("+Background saving started");
            eventually(() -> assertThat(call(port, "INFO persistence")).contains("rdb_bgsave_in_progress:0"));
            assertThat(call(port, "LASTSAVE")).as(node::output).isNotEqualTo(before);
            loaded(dump).assertEqualTo(expected, 0);
            assertThat(call(port, "INFO persistence"))
                    .contains("rdb_changes_since_last_save:0", "bgsave_status:ok", "rdb_saves:1");

            assertThat(call(port, "EVAL return(redis.call('LASTSAVE')) 0")).isEqualTo(call(port, "LASTSAVE"));
            assertThat(call(port, "MSET a 1 b 1; INFO persistence")).contains("rdb_changes_since_last_save:2");
            loaded(fetch(port, "--rdb")).assertEqualTo(RedisContents.of(port, Release.ORACLE), 0);
            assertThat(loaded(fetch(port, "--functions-rdb")).values()).containsOnlyKeys("library");

            call(port, "SET last 1");
            expected = RedisContents.of(port, Release.ORACLE);
            node.kill();
            assertValkeyRefuses("yes");
            assertValkeyRefuses("no");

            node.restart().awaitReady().process().close();
            loaded(dump).assertEqualTo(expected, 0);
            Path copy = Quorate.freshDirectory("copy");
            programs.run(List.of("cp", "-r", directory + "/.", copy.toString()));
            contents(startValkey(copy, "yes")).assertEqualTo(expected, 0);

            node.restart().awaitReady();
            assertValkeyRefuses("yes");
            assertThat(call(port, "CONFIG GET save")).contains("3600 1 300 100 60 10000");
            call(port, "FLUSHALL");
            eventually(() -> assertThat(call(port, "INFO persistence")).contains("rdb_saves:1"));
            assertThat(loaded(dump).values()).containsOnlyKeys("library");

            try (RedisConnection client = new RedisConnection(port)) {
                client.call("CONFIG", "SET", "save", "1 1");
            }
            assertThat(call(port, "SET point 1; CONFIG REWRITE")).contains("Set save there");
            eventually(() -> assertThat(call(port, "INFO persistence")).contains("rdb_saves:2"));
        }
    }

    private void assertValkeyRefuses(String appendOnly) throws IOException {
        assertThat(startValkey(directory, appendOnly).onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(programs.printed("valkey-" + servers)).contains("Quorate has the data");
    }

    @Test
    void anyNodeOfASecuredClusterSavesAllKeys() throws Exception {
        try (ServedNode first =
                ServedNode.serve("--password=secret-password", "--partitions=4").awaitReady()) {
            String secret = programs.run(Programs.words("quorate secret --data-dir=" + first.directory()));
            try (ServedNode second = ServedNode.serve("--join=" + first.address(), "--secret=" + secret.strip())) {
                call(first.redisPort(), "AUTH secret-password; MSET a 1 b 2; SELECT 1; SET c 3; SELECT 2; SET d 4");
                int port = second.awaitReady().redisPort();
                Path file = second.directory().resolve("dump.rdb");

                assertThat(call(port, "SAVE")).startsWith("-NOAUTH");
                assertThat(call(port, "AUTH secret-password; SAVE")).startsWith("+OK");
                assertThat(loaded(file).values()).containsOnlyKeys("0 a", "0 b", "1 c", "2 d");

                assertMovingKeyIsSavedOnce(port, file);

                second.process().close();
                assertThat(file).as("the other node continues to write").doesNotExist();
            }
        }
    }

    /** A move between databases is a transaction across partitions. */
    private static void assertMovingKeyIsSavedOnce(int port, Path file) throws Exception {
        call(port, "AUTH secret-password; SELECT 1; SET moving 1");
        FutureTask<String> moves = new FutureTask<>(() -> call(
                port,
                "AUTH secret-password"
                        + "; SELECT 1; MOVE moving 2; SELECT 2; MOVE moving 0; SELECT 0; MOVE moving 1".repeat(40)));
        Thread.startVirtualThread(moves);
        do {
            assertThat(call(port, "AUTH secret-password; SAVE")).startsWith("+OK");
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).containsOnlyOnce("moving");
        } while (!moves.isDone());
        assertThat(moves.get()).startsWith(":1");
    }

    private ServedNode redisServer(String directives) {
        int port = PortBlock.free();
        String arguments = "redis-server --port %d --http-port %d --sentinel-port off --dir %s %s"
                .formatted(port - (8_000 - 6_379), port, directory, directives);
        return new ServedNode(port, directory, List.of(arguments.split(" ")));
    }

    private static void write(int port) throws IOException {
        try (RedisConnection client = new RedisConnection(port)) {
            assertThat(client.call("FUNCTION", "LOAD", LIBRARY)).contains("library");
            for (String command : WRITES.split("; ", -1)) {
                assertThat(client.call(command.split(" ", -1))).doesNotStartWith("-");
            }
            client.call("EVAL", FILL, "0");
        }
    }

    private Path fetch(int port, String option) throws IOException {
        Path file = programs.directory.resolve(option.substring(2));
        programs.run(Oracle.command("cli", "-p " + port + " " + option + " " + file));
        return file;
    }

    private RedisContents loaded(Path file) throws IOException {
        Path fresh = Quorate.freshDirectory("restored");
        Files.copy(file, fresh.resolve("dump.rdb"));
        return contents(startValkey(fresh, "no"));
    }

    private RedisContents contents(Process valkey) {
        eventually(() -> assertThat(call(valkeyPort, "PING")).startsWith("+PONG"));
        RedisContents contents = RedisContents.of(valkeyPort, Release.ORACLE);
        stop(valkey);
        return contents;
    }

    private Process startValkey(Path files, String appendOnly) throws IOException {
        String arguments =
                "--bind 127.0.0.1 --port %d --dir %s --appendonly %s".formatted(valkeyPort, files, appendOnly);
        return programs.start("valkey-" + ++servers, Map.of("LC_ALL", "C"), Oracle.command("server", arguments));
    }

    private static void stop(Process server) {
        server.destroy();
        assertThat(server.onExit()).succeedsWithin(Programs.TIMEOUT);
    }
}
