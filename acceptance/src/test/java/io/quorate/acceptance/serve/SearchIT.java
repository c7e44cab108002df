package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Searches on real nodes, after every kind of change and failure. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class SearchIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String CREATE = "FT.CREATE items PREFIX 1 item: SCHEMA color TAG size NUMERIC";
    private static final int MANY = 30_000;

    private final ServedNode node = ServedNode.serve("--partitions=4").awaitReady();
    private RedisConnection redis = connect(node);

    private static RedisConnection connect(ServedNode to) {
        try {
            return new RedisConnection(to.redisPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void createIndex() throws IOException {
        assertThat(call("FLUSHDB")).isEqualTo("+OK");
        assertThat(call(CREATE)).isEqualTo("+OK");
    }

    @AfterAll
    void close() throws IOException {
        redis.close();
        node.close();
    }

    private String call(String line) throws IOException {
        return redis.call(line.split(" "));
    }

    private String red() throws IOException {
        return call("FT.SEARCH items @color:{red} NOCONTENT SORTBY size");
    }

    private void fill() throws IOException {
        String script =
                "for i = 1, ARGV[1] do redis.call('HSET', 'item:' .. i, 'color', i % 3 == 0 and 'red' or 'blue', 'size', i) end";
        assertThat(redis.call("EVAL", script, "0", Integer.toString(MANY))).isEqualTo("$-1");
    }

    private String countRed() throws IOException {
        return call("FT.SEARCH items @color:{red} LIMIT 0 0");
    }

    @Test
    void theNextSearchSeesEveryKindOfChange() throws IOException {
        call("HSET item:1 color red size 1");
        call("HSET other color red size 2");
        assertThat(red()).isEqualTo("[:1, item:1]");
        call("RENAME other item:2");
        call("COPY item:1 item:3");
        call("HINCRBY item:3 size 2");
        assertThat(red()).isEqualTo("[:3, item:1, item:2, item:3]");
        call("SET item:1 string");
        call("MOVE item:2 5");
        assertThat(red()).isEqualTo("[:1, item:3]");
        call("FT.ALTER items SCHEMA ADD name TEXT");
        call("HSET item:3 name running");
        assertThat(call("FT.SEARCH items runs RETURN 1 size")).isEqualTo("[:1, item:3, [size, 3]]");
        assertThat(call("DBSIZE")).isEqualTo(":2");
        assertThat(call("FT.DROPINDEX items DD")).isEqualTo("+OK");
        assertThat(call("KEYS *")).isEqualTo("[item:1]");
        call(CREATE);
        call("FLUSHDB");
        assertThat(red()).isEqualTo("-items: no such index");
    }

    @Test
    void droppingAnIndexDeletesOnlyTheKeysInIt() throws IOException {
        call("HSET item:1 size 1");
        call("HSET item:2 size 2");
        call("HSET item:invalid size large");
        call("FT.CREATE large FILTER @size>1 SCHEMA size NUMERIC");
        assertThat(transaction(redis, "HSET item:3 size 3", "FT.DROPINDEX large DD", "KEYS *"))
                .isEqualTo("[:1, +OK, [item:1, item:invalid]]");
        assertThat(call("FT.DROP items")).isEqualTo("+OK");
        assertThat(call("KEYS *")).isEqualTo("[item:invalid]");
    }

    @Test
    void theShardedDatabaseSaysWhyItHasNoIndex() throws IOException {
        try (RedisConnection sharded = connect(node)) {
            sharded.call("SELECT", "16");
            for (String command : List.of(CREATE, "FT.SEARCH items *", "FT.INFO items")) {
                assertThat(sharded.call(command.split(" "))).contains("this one spans all: SELECT another database");
            }
        }
    }

    @Test
    void keysAndFieldsAreGoneAsSoonAsTheyExpire() throws IOException {
        for (String expiry : List.of("PEXPIRE item:1 50", "HPEXPIRE item:1 50 FIELDS 1 color")) {
            call("HSET item:1 color red size 1");
            call(expiry);
            // Only the searches run meanwhile, so nothing else advances the log.
            long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(52);
            while (System.nanoTime() < endNanos) {
                red();
            }
            assertThat(red()).isEqualTo("[:0]");
        }
    }

    @Test
    void aLargeKeyAndALongRequestAreFoundWhole() throws IOException {
        redis.call("HSET", "item:0", "color", "red", "size", "0", "padding", "x".repeat(3 << 20));
        assertThat(call("FT.SEARCH items @color:{red} RETURN 1 size")).isEqualTo("[:1, item:0, [size, 0]]");
        try (RedisConnection reader = connect(node)) {
            CompletableFuture<Set<String>> counts = CompletableFuture.supplyAsync(() -> {
                Set<String> seen = new HashSet<>();
                await().atMost(LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> {
                    seen.add(reader.call("FT.SEARCH", "items", "@color:{red}", "LIMIT", "0", "0"));
                    return seen.contains("[:10001]");
                });
                return seen;
            });
            fill();
            assertThat(counts.join()).isSubsetOf("[:1]", "[:10001]");
        }
    }

    @Test
    void searchesMayFormATransactionOrFollowWritesInAPipeline() throws IOException {
        List<String> replies = redis.pipeline(Stream.of(
                        "HSET item:1 color red",
                        "FT.SEARCH items * NOCONTENT",
                        "HSET item:2 color red",
                        "FT.SEARCH items * LIMIT 0 0",
                        "MULTI",
                        "FT.SEARCH items * LIMIT 0 0",
                        "FT.SEARCH none *",
                        "EXEC",
                        "MULTI",
                        "DEL item:1",
                        "FT.SEARCH items *",
                        "EXEC",
                        "EXISTS item:1")
                .map(line -> List.of(line.split(" ")))
                .toList());
        assertThat(replies)
                .map(reply -> reply.replace("\r\n", " ").strip())
                .startsWith(":1", "*2 :1 $6 item:1", ":1", "*1 :2")
                .contains("*2 *1 :2 -none: no such index")
                .endsWith("*2 :1 *3 :1 $6 item:2 *2 $5 color $3 red", ":0");
    }

    private static String transaction(RedisConnection on, String... lines) throws IOException {
        on.call("MULTI");
        for (String line : lines) {
            assertThat(on.call(line.split(" "))).isEqualTo("+QUEUED");
        }
        return on.call("EXEC");
    }

    @Test
    void aSearchSeesTheEarlierWritesOfItsTransactionAndNoLaterOnes() throws IOException {
        String search = "FT.SEARCH items @color:{red} RETURN 1 size SORTBY size";
        call("HSET item:1 color red size 1");
        assertThat(transaction(
                        redis,
                        search,
                        "HSET item:2 color red size 2",
                        search,
                        "HINCRBY item:1 size 2",
                        search,
                        "DEL item:2",
                        "FT.AGGREGATE items * GROUPBY 0 REDUCE SUM 1 @size AS sum",
                        "FT.CREATE sizes SCHEMA size NUMERIC",
                        "HSET other size 4",
                        "FT.SEARCH sizes @size:[3,4] NOCONTENT SORTBY size",
                        "FT.DROPINDEX items",
                        search))
                .isEqualTo("[[:1, item:1, [size, 1]], :2, [:2, item:1, [size, 1], item:2, [size, 2]], :3,"
                        + " [:2, item:2, [size, 2], item:1, [size, 3]], :1, [:1, [sum, 3]], +OK, :1,"
                        + " [:2, item:1, other], +OK, -items: no such index]");
    }

    @Test
    void aScriptSearchesItsOwnWritesEvenWhileTheIndexIsBuilt() throws IOException {
        String script = "redis.call('FT.CREATE', 'new', 'PREFIX', 1, 'new', 'SCHEMA', 'n', 'NUMERIC')"
                + " redis.call('HSET', 'new:1', 'n', 1) return redis.call('FT.SEARCH', 'new', '*')";
        call("FLUSHDB");
        assertThat(redis.call("EVAL", script, "0")).isEqualTo("[:1, new:1, [n, 1]]");
        fill();
        call(CREATE);
        script = "redis.call('DEL', 'item:3') return redis.call('FT.SEARCH', 'items', '@color:{red}', 'LIMIT', 0, 0)";
        assertThat(redis.call("EVAL", script, "0")).isEqualTo("[:9999]");
    }

    @Test
    void concurrentTransactionsThatSearchAreSerializable() {
        int each = 20;
        Callable<List<String>> client = () -> {
            try (RedisConnection own = connect(node)) {
                List<String> replies = new ArrayList<>();
                for (int round = 0; round < each; round++) {
                    String write = "HSET item:" + UUID.randomUUID() + " color red";
                    replies.add(transaction(own, write, "INCR count", "FT.SEARCH items @color:{red} LIMIT 0 0"));
                    assertThat(own.call("FT.SEARCH", "items", "*", "LIMIT", "0", "0"))
                            .startsWith("[:");
                }
                return replies;
            }
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<List<String>>> clients =
                    Stream.generate(() -> threads.submit(client)).limit(4).toList();
            await().atMost(LIMIT).until(() -> clients.stream().allMatch(Future::isDone));
            assertThat(clients.stream().flatMap(done -> done.resultNow().stream()))
                    .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 4 * each)
                            .mapToObj(count -> "[:1, :%d, [:%d]]".formatted(count, count))
                            .toList());
        }
    }

    @Test
    void aCursorReturnsEachRowOnce() throws IOException {
        fill();
        Set<String> sizes = new HashSet<>();
        String page = call("FT.AGGREGATE items @color:{red} LOAD 1 @size WITHCURSOR COUNT 3000");
        call("DEL item:3");
        for (int pages = 1; pages <= 4; pages++) {
            Pattern.compile("size, (\\d+)")
                    .matcher(page)
                    .results()
                    .forEach(size -> assertThat(sizes.add(size.group(1))).isTrue());
            page = call("FT.CURSOR READ items " + page.substring(page.lastIndexOf(':') + 1, page.length() - 1));
        }
        assertThat(sizes).hasSize(MANY / 3);
        assertThat(page).isEqualTo("-Cursor not found, id: 0");
    }

    @Test
    void anIndexIsRepairedAfterACrashAndAfterItsFilesAreDamagedOrLost() throws IOException {
        fill();
        assertThat(countRed()).isEqualTo("[:10000]");
        node.close();
        List<Path> files;
        try (Stream<Path> all = Files.walk(node.directory())) {
            files = all.filter(path -> path.toString().contains("/.quorate/search/")
                            && path.toString().endsWith(".cfs"))
                    .toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            Files.write(file, new byte[(int) Files.size(file)]);
        }
        redis = connect(node.restart().awaitReady());
        assertThat(countRed()).isEqualTo("[:10000]");
        assertThat(node.output()).contains("is unreadable, and will be built again");
        call("DEL item:3 item:6");
        node.kill();
        redis = connect(node.restart().awaitReady());
        assertThat(countRed()).isEqualTo("[:9998]");
        node.close();
        Path indexes = node.directory().resolve(".quorate/search");
        Files.move(indexes, node.directory().resolve("moved"));
        redis = connect(node.restart().awaitReady());
        await("a build that no search has asked for").atMost(LIMIT).until(() -> Files.exists(indexes));
    }

    @Test
    void usersFindAndCountOnlyTheirKeys() throws IOException {
        Path directory = Quorate.freshDirectory("users");
        Path file = directory.resolve("redis.conf");
        int other = PortBlock.free();
        Files.writeString(
                file,
                "dir %s\nport %d\nrequirepass long-enough-secret\nuser ada on >another-secret ~item:ada:* +@all\n"
                        .formatted(directory, other - 1_621));
        try (ServedNode secured = new ServedNode(
                                other,
                                directory,
                                List.of(
                                        "redis-server",
                                        file.toString(),
                                        "--http-port",
                                        Integer.toString(other),
                                        "--sentinel-port",
                                        "off"))
                        .awaitReady();
                RedisConnection admin = connect(secured);
                RedisConnection ada = connect(secured)) {
            admin.call("AUTH", "long-enough-secret");
            assertThat(ada.call("AUTH", "ada", "another-secret")).isEqualTo("+OK");
            admin.call(CREATE.split(" "));
            admin.call("HSET", "item:ada:1", "color", "red");
            admin.call("HSET", "item:bob:1", "color", "blue");
            assertThat(ada.call("FT.SEARCH", "items", "*", "NOCONTENT")).isEqualTo("[:1, item:ada:1]");
            assertThat(ada.call("FT.TAGVALS", "items", "color")).isEqualTo("[red]");
            assertThat(ada.call("FT.AGGREGATE items * GROUPBY 0 REDUCE COUNT 0 AS n".split(" ")))
                    .endsWith("[n, 1]]");
            assertThat(List.of(
                            ada.call("FT.INFO", "items"),
                            ada.call("FT.DROPINDEX", "items"),
                            ada.call("FT.CREATE all SCHEMA a TAG".split(" "))))
                    .containsOnly("-NOPERM No permissions to access a key");
            assertThat(ada.call("FT.CREATE own PREFIX 1 item:ada: SCHEMA color TAG".split(" ")))
                    .isEqualTo("+OK");
        }
    }
}
