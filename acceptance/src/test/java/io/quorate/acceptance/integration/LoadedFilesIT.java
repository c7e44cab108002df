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
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets real servers write their files under random commands, and compares what a node and that server load from them. */
class LoadedFilesIT {
    private static final long SEED = Long.getLong("quorate.seed", 0);
    private static final int STEPS = Integer.getInteger("quorate.steps", 100);

    private static final String FILL = """
        for i = 1, 3000 do
          local text = string.rep('x', 200) .. i
          redis.call('RPUSH', 'list', text) redis.call('HSET', 'hash', i, text) redis.call('SADD', 'set', text)
          redis.call('ZADD', 'zset', i / 7, text) redis.call('XADD', 'stream', i, 'f', text)
        end\
        """;

    /** What a script does to TTLs that pass before the files are loaded. */
    private static final String EXTEND = """
        redis.call('SET', 'scripted', 1, 'PX', 60000) redis.call('PEXPIREAT', 'scripted', ARGV[1])
        redis.call('SADD', 'unordered', 'b', 'c', 'a')
        redis.call('RPUSH', 'ordered', math.random(1000000), unpack(redis.call('SMEMBERS', 'unordered')))
        redis.call('INCR', 'ordered') redis.call('SET', 'unreached', 1)\
        """;

    /** Before the first rewrite, after it, and until shortly after the server has stopped. */
    private static final String EXPIRING = """
        SELECT 12; MSET extended 1 persisted 1 changed 1; HSET fields kept 1 lost 1 extended 1; SADD source a; \
        PEXPIREAT extended SOON; PEXPIREAT persisted SOON; PEXPIREAT changed SOON; PEXPIREAT source SOON; \
        HPEXPIREAT fields SOON FIELDS 3 kept lost extended\
        """;

    private static final String SURVIVING = """
        SELECT 12; INCR extended; PEXPIREAT extended 4000000000000; INCR persisted; PERSIST persisted; INCR changed; \
        SUNIONSTORE copy source; HINCRBY fields lost 1; \
        HPEXPIREAT fields 4000000000000 GT FIELDS 1 extended; SET late 1 PXAT SOON; INCR late; PERSIST late; \
        SET gone 1 PXAT SOON; INCR gone; PERSIST scripted\
        """;

    @AutoClose
    private final Programs programs = new Programs();

    private final int source = PortBlock.free();
    private final Path directory = Quorate.freshDirectory("redis");
    private int servers;

    @Test
    void aNodeHasWhatValkeyLoadsFromItsAppendOnlyFiles() throws Exception {
        compare(Release.ORACLE, "--appendonly yes --aof-timestamp-enabled yes");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "REDIS_6_2, --appendonly yes",
        "REDIS_6_2, --appendonly yes --aof-use-rdb-preamble no",
        "REDIS_7_0, --appendonly yes --aof-use-rdb-preamble no",
        "REDIS_8, --appendonly yes",
        "REDIS_8, --appendonly no"
    })
    void aNodeHasWhatOtherReleasesLoad(Release release, String flags) throws Exception {
        compare(release, flags);
    }

    private void compare(Release release, String flags) throws Exception {
        boolean isAppendOnly = flags.contains("--appendonly yes");
        Process server = start(release, flags, directory);
        long expiryMillis = write(release, isAppendOnly);
        server.destroy();
        assertThat(server.onExit()).succeedsWithin(Programs.TIMEOUT);
        if (isAppendOnly) {
            Files.writeString(
                    lastFile(),
                    RedisConnection.encode("MULTI") + RedisConnection.encode("SWAPDB", "0", "1")
                            + RedisConnection.encode("FLUSHALL") + "*2\r\n$3\r\nDEL",
                    StandardOpenOption.APPEND);
        }
        Path copy = Quorate.freshDirectory("copy");
        programs.run(List.of("cp", "-r", directory + "/.", copy.toString()));
        List<String> files = Stream.of(copy.toFile().list()).toList();
        eventually(() -> assertThat(System.currentTimeMillis()).isGreaterThan(expiryMillis));

        int port = PortBlock.free();
        List<String> arguments = List.of("serve", "--port=" + port, "--data-dir=" + directory);
        try (ServedNode node = new ServedNode(port, directory, arguments).awaitReady()) {
            Path aside = Stream.of(directory.toFile().listFiles((_, name) -> name.startsWith("redis-files-")))
                    .findFirst()
                    .orElseThrow()
                    .toPath();
            for (String file : files) {
                programs.run(List.of(
                        "diff",
                        "-r",
                        aside.resolve(file).toString(),
                        copy.resolve(file).toString()));
            }
            start(release, flags, copy);
            RedisContents expected = RedisContents.of(source, release);
            assertThat(expected.values())
                    .containsKeys(
                            "12 extended", "12 persisted", "12 copy", "12 late", "12 scripted", "14 stream", "13 zset")
                    .doesNotContainKeys("12 changed", "12 gone", "12 source", "11 flushed")
                    .hasSizeGreaterThan(30);
            RedisContents.of(node.redisPort(), release)
                    .assertEqualTo(expected, release == Release.REDIS_6_2 ? 2 * Programs.TIMEOUT.toMillis() : 0);
            assertThat(node.output().contains("is truncated")).isEqualTo(isAppendOnly);
        }
    }

    /** Returns the time at which the keys with short TTLs expire. */
    private long write(Release release, boolean isAppendOnly) throws IOException {
        List<Supplier<List<List<String>>>> generators =
                new ArrayList<>(List.of(new RandomRedisSteps(SEED, 0)::next, new RandomRedisSteps(-SEED, 1)::next));
        Stream.of(CollectionCommands.values())
                .forEach(type -> generators.add(new RandomCollectionSteps(SEED, type)::next));
        if (release == Release.REDIS_8) {
            generators.add(new Redis8Steps(SEED)::next);
        }
        try (RedisConnection client = new RedisConnection(source)) {
            client.call("FUNCTION", "LOAD", library("based"));
            client.callRaw("SELECT 15");
            client.call("EVAL", FILL, "0");
            call(
                    source,
                    "SELECT 15; SETRANGE string 2000000 end; EXPIRE list 99999; HEXPIRE hash 99999 FIELDS 1 7;"
                            + " XGROUP CREATE stream g 0; XREADGROUP GROUP g c COUNT 3 STREAMS stream >; XDEL stream 2");
            runSteps(client, release, generators);
            long startNanos = System.nanoTime();
            rewrite(isAppendOnly);
            // A rewrite of the same data takes about as long again.
            long expiryMillis = System.currentTimeMillis() + 2_000 + 4 * (System.nanoTime() - startNanos) / 1_000_000;
            call(source, EXPIRING.replace("SOON", "" + expiryMillis));
            rewrite(isAppendOnly);
            client.callRaw("SELECT 12");
            client.call("EVALSHA", client.call("SCRIPT", "LOAD", EXTEND), "0", "" + expiryMillis);
            call(source, SURVIVING.replace("SOON", "" + expiryMillis));
            // Redis 8 loses this field when it loads the files after the former TTL has passed. A node keeps it.
            if (release != Release.REDIS_8) {
                call(source, "SELECT 12; HPERSIST fields FIELDS 1 kept");
            }
            client.call("FUNCTION", "LOAD", library("added"));
            call(
                    source,
                    "SELECT 11; SET flushed 1; FLUSHDB; SELECT 15; LPOP list 5; MOVE zset 13; COPY hash other DB 13;"
                            + " COPY string other DB 10; SWAPDB 15 14; SWAPDB 15 10; SET after 1");
            runSteps(client, release, generators);
            if (!isAppendOnly) {
                client.call("SAVE");
            }
            return expiryMillis;
        }
    }

    private static String library(String name) {
        return "#!lua name=%1$s\nredis.register_function('%1$s', function() return 1 end)".formatted(name);
    }

    private static void runSteps(RedisConnection client, Release release, List<Supplier<List<List<String>>>> generators)
            throws IOException {
        Random random = new Random(SEED);
        for (int step = 0; step < STEPS; step++) {
            for (int database = 0; database < generators.size(); database++) {
                client.callRaw("SELECT " + database);
                client.pipeline(generators.get(database).get().stream()
                        .filter(command -> !command.getFirst().matches("(?i)FLUSH.*|FUNCTION"))
                        .filter(command -> release != Release.REDIS_6_2 || !breaksRedis6(command))
                        .toList());
            }
            if (random.nextInt(40) == 0) {
                client.callRaw("SWAPDB 0 1");
            }
        }
    }

    /** It can crash in ZRANGESTORE, and cannot replay a logged script that has deleted a key with a time in the past. */
    private static boolean breaksRedis6(List<String> command) {
        String words = command.getFirst().equals("EVAL") ? "(?i)ZRANGESTORE|P?EXPIRE(AT)?" : "(?i)ZRANGESTORE";
        return command.stream().anyMatch(word -> word.matches(words));
    }

    private void rewrite(boolean isAppendOnly) throws IOException {
        if (isAppendOnly) {
            assertThat(call(source, "BGREWRITEAOF")).contains("started");
            eventually(() -> assertThat(call(source, "INFO persistence")).contains("aof_rewrite_in_progress:0"));
        }
    }

    private Path lastFile() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().matches(".*(incr|appendonly)\\.aof"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Process start(Release release, String flags, Path workDirectory) throws IOException {
        String name = "redis-" + servers++;
        List<String> command =
                new ArrayList<>(List.of(release.program(), "--save", "", "--dir", workDirectory.toString()));
        command.addAll(
                Programs.words("--bind 127.0.0.1 --auto-aof-rewrite-percentage 0 --port " + source + " " + flags));
        Process process = programs.start(name, Map.of("LC_ALL", "C"), command);
        eventually(() -> assertThat(programs.printed(name)).containsIgnoringCase("ready to accept"));
        return process;
    }
}
