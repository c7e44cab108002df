package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.InParallel;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * Published Redis libraries, contention, runaway scripts and a failover, on one cluster with a process for each node.
 * The clients of a test connect to different workers.
 */
@SuppressWarnings("deprecation")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("alone")
class RedisProgramsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int CLIENTS = 64;
    private static final int WRITES_PER_CLIENT = 10;
    private static final int PIPELINE_DEPTH = 100;
    private static final int BENCHMARK_REQUESTS = 200;

    /** The duration of several leases. */
    private static final Duration RUNAWAY_DURATION = Duration.ofSeconds(4);

    private static final List<String> RUNAWAY_SCRIPTS = List.of(
            "while true do end",
            "while true do pcall(function() while true do end end) end",
            "local function recurse() return 1 + recurse() end return recurse()",
            "local text = 'x' while true do text = text .. text end",
            "local tables = {} while true do tables[#tables + 1] = {} end",
            "for i = 1, 1e9 do redis.call('SET', 'runaway:' .. i, i) end");

    private static final String INCREMENT_AND_PUBLISH =
            "local count = redis.call('INCR', KEYS[1]) redis.call('PUBLISH', KEYS[1], count) return count";

    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.up("redis-programs", "--script-steps=3000000");

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    private static String url(String worker, int database) {
        return "redis://127.0.0.1:" + (CLUSTER.port() - 1_000 + Integer.parseInt(worker.substring(1))) + "/" + database;
    }

    private static List<String> urls(int database) {
        return CLUSTER.workers().stream().map(worker -> url(worker, database)).toList();
    }

    private static Jedis jedis(String url) {
        RedisURI address = RedisURI.create(url);
        return new Jedis(
                new HostAndPort(address.getHost(), address.getPort()),
                DefaultJedisClientConfig.builder()
                        .resp2()
                        .database(address.getDatabase())
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .build());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void redlockIsExclusive(int database) throws Exception {
        ExternalPrograms.run("redlock.cjs", urls(database));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void rateLimiterFlexibleAdmitsExactlyItsLimit(int database) throws Exception {
        ExternalPrograms.run("rate-limiter.cjs", urls(database));
    }

    @Test
    void cachesAndClientsRunTheirMultiKeyOperationsInDatabase0() throws Exception {
        ExternalPrograms.run("multi-key.cjs", urls(0));
    }

    @Test
    void socketIoReachesTheUsersOfAnotherServer() throws Exception {
        ExternalPrograms.run("socket-io.cjs", urls(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void theLockOfRedisPyIsExclusive(int database) throws Exception {
        ExternalPrograms.run("redis_py_lock.py", urls(database));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void bucket4jGrantsEachTokenOnce(int database) {
        try (JavaLibraries libraries = new JavaLibraries(urls(database))) {
            libraries.checkBucket4j();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void springLockRegistryIsExclusive(int database) {
        try (JavaLibraries libraries = new JavaLibraries(urls(database))) {
            libraries.checkLockRegistry();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void springListenersReceiveMessagesInOrderAndExpirations(int database) {
        try (JavaLibraries libraries = new JavaLibraries(urls(database))) {
            libraries.checkMessageListeners();
        }
    }

    /** These programs mostly wait, so they all start at once, each in a database of its own. */
    @TestFactory
    List<DynamicTest> programsThatUseCollectionsDoTheirJob() {
        return List.of(
                start("BullMQ", 1, urls -> ExternalPrograms.run("bullmq.cjs", urls)),
                start("Bull", 3, urls -> ExternalPrograms.run("bull.cjs", urls)),
                start("Celery", 4, urls -> ExternalPrograms.run("celery_tasks.py", urls)),
                start("RQ", 5, urls -> ExternalPrograms.run("rq_jobs.py", urls)),
                start("Sidekiq", 6, urls -> ExternalPrograms.run("sidekiq_jobs.rb", urls)),
                start("socket.io's streams adapter", 7, urls -> ExternalPrograms.run("socket-io-streams.cjs", urls)),
                start("Redisson", 8, RedissonObjects::check),
                start("Spring Session", 9, urls -> {
                    try (JavaLibraries libraries = new JavaLibraries(urls)) {
                        libraries.checkSpringSession();
                    }
                }));
    }

    private static DynamicTest start(String name, int database, ThrowingConsumer<List<String>> program) {
        CompletableFuture<Void> outcome = CompletableFuture.runAsync(
                () -> assertThatCode(() -> program.accept(urls(database)))
                        .as(name)
                        .doesNotThrowAnyException(),
                task -> Thread.ofPlatform().daemon().name(name).start(task));
        return DynamicTest.dynamicTest(name, () -> outcome.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void redisBenchmarkRunsItsDefaultTests() throws Exception {
        assertThat(ExternalPrograms.benchmark(url("w1", 0), BENCHMARK_REQUESTS))
                .contains("\"ZPOPMIN\"", "\"LRANGE_600 ", "\"MSET ")
                .doesNotContain("WARNING");
    }

    @Test
    void contendedReadModifyWritesAllSucceed() throws InterruptedException {
        Queue<Long> lengths = new ConcurrentLinkedQueue<>();
        Queue<Long> halves = new ConcurrentLinkedQueue<>();
        onManyConnections(CLIENTS, 0, (client, _) -> {
            for (int i = 0; i < WRITES_PER_CLIENT; i++) {
                lengths.add(client.append("contended:text", "x"));
                halves.add(Math.round(2 * client.incrByFloat("contended:number", 0.5)));
            }
        });

        List<Long> eachOnce =
                LongStream.rangeClosed(1, CLIENTS * WRITES_PER_CLIENT).boxed().toList();
        assertThat(lengths.stream().sorted()).isEqualTo(eachOnce);
        assertThat(halves.stream().sorted()).isEqualTo(eachOnce);
    }

    @Test
    void runawayScriptsChangeNothingAndCauseNoFailover() throws InterruptedException {
        CLUSTER.awaitPreferredLeaders();
        List<Integer> termsBefore = terms();
        long exceededBefore = budgetsExceeded();
        LongAdder stopped = new LongAdder();
        long endNanos = System.nanoTime() + RUNAWAY_DURATION.toNanos();
        onManyConnections(3 * RUNAWAY_SCRIPTS.size(), 2, (client, number) -> {
            String script = "redis.call('INCR', KEYS[1]) " + RUNAWAY_SCRIPTS.get(number % RUNAWAY_SCRIPTS.size());
            do {
                assertThatThrownBy(() -> client.eval(script, 1, "runaway"), script)
                        .hasMessageStartingWith("ERR ")
                        .hasMessageContaining("nothing was changed");
                stopped.increment();
            } while (System.nanoTime() - endNanos < 0);
        });

        try (Jedis client = jedis(url("w1", 2))) {
            assertThat(client.dbSize()).isZero();
            assertThat(client.eval("return redis.call('INCR', KEYS[1])", 1, "runaway"))
                    .isEqualTo(1L);
        }
        assertThat(terms()).isEqualTo(termsBefore);
        // A request that a worker retries is counted again.
        assertThat(budgetsExceeded() - exceededBefore).isGreaterThanOrEqualTo(stopped.sum());
    }

    private static long budgetsExceeded() {
        String metric = "quorate_redis_budget_exceeded_total ";
        return CLUSTER.workers().stream()
                .flatMap(worker -> CLUSTER.get(worker, "/metrics").body().lines())
                .filter(line -> line.startsWith(metric))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(metric.length())))
                .sum();
    }

    private static List<Integer> terms() {
        return ClusterUnderTest.stream(CLUSTER.partitions().path("partitions"))
                .map(partition -> partition.path("term").asInt())
                .toList();
    }

    /** Runs the step for all clients at once, each with its connection and its number. */
    private static void onManyConnections(int count, int database, BiConsumer<Jedis, Integer> step)
            throws InterruptedException {
        List<String> urls = urls(database);
        List<Callable<Boolean>> clients = IntStream.range(0, count)
                .<Callable<Boolean>>mapToObj(number -> () -> {
                    try (Jedis client = jedis(urls.get(number % urls.size()))) {
                        step.accept(client, number);
                        return true;
                    }
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            assertThat(threads.invokeAll(clients))
                    .allSatisfy(client -> assertThat(client).succeedsWithin(TIMEOUT));
        }
    }

    /** Runs last, because the killed worker stays down. */
    @Test
    @Order(Integer.MAX_VALUE)
    void killingTheLeaderLosesAndRepeatsNoCommandOrMessage() throws Exception {
        String leader = CLUSTER.get("c1", "/map?key=k&db=1").text("primaryId");
        List<String> gateways = CLUSTER.workers().stream()
                .filter(worker -> !worker.equals(leader))
                .map(worker -> url(worker, 1))
                .toList();
        Queue<Long> messages = new ConcurrentLinkedQueue<>();
        AtomicLong replies = new AtomicLong();
        AtomicBoolean continues = new AtomicBoolean(true);
        try (RedisClient subscriber = RedisClient.create(gateways.getLast());
                ExecutorService threads = Executors.newCachedThreadPool()) {
            subscribe(subscriber, gateways.getFirst(), messages);
            List<Future<List<String>>> pops =
                    gateways.stream().map(url -> blockedPop(url, threads)).toList();
            Future<List<Long>> counts =
                    threads.submit(() -> InParallel.map(gateways, url -> count(url, replies, continues)));
            try {
                awaitMore(replies, counts);
                CLUSTER.kill(leader);
                awaitMore(replies, counts);
            } finally {
                continues.set(false);
                try (Jedis producer = jedis(gateways.getFirst())) {
                    producer.rpush("waiting", gateways.toArray(String[]::new));
                }
            }
            for (int index = 0; index < pops.size(); index++) {
                assertThat(pops.get(index).get()).as("oldest first").containsExactly("waiting", gateways.get(index));
            }

            List<Long> byScripts = LongStream.rangeClosed(1, counts.get().getFirst() / 2)
                    .mapToObj(script -> 2 * script)
                    .toList();
            await("the last message").atMost(TIMEOUT).until(() -> messages.contains(byScripts.getLast()));
            assertThat(List.copyOf(messages)).isEqualTo(byScripts);
        }
    }

    /** Returns once the worker has one blocked client, whose command has reached the leader. */
    private static Future<List<String>> blockedPop(String url, ExecutorService threads) {
        Future<List<String>> pop = threads.submit(() -> {
            try (Jedis client = jedis(url)) {
                return client.blpop((int) TIMEOUT.toSeconds(), "waiting");
            }
        });
        try (Jedis observer = jedis(url)) {
            await().atMost(TIMEOUT).until(() -> observer.info("clients").contains("blocked_clients:1"));
            observer.llen("waiting");
        }
        return pop;
    }

    /** Subscribes without reconnecting, so that a disconnect shows as missing messages. */
    private static void subscribe(RedisClient client, String channel, Queue<Long> messages) {
        client.setOptions(ClientOptions.builder().autoReconnect(false).build());
        var connection = client.connectPubSub();
        connection.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String from, String message) {
                messages.add(Long.parseLong(message));
            }
        });
        connection.sync().subscribe(channel);
    }

    /** Waits for more replies than the clients can have in flight. */
    private static void awaitMore(AtomicLong replies, Future<?> load) {
        long target = replies.get() + 10L * PIPELINE_DEPTH;
        await("further replies").atMost(TIMEOUT).until(() -> replies.get() > target || load.isDone());
    }

    /** Increments the key that is named after the URL, alternately by INCR and by a script. Returns the count. */
    private static long count(String url, AtomicLong replies, AtomicBoolean continues) {
        long count = 0;
        try (Jedis client = jedis(url)) {
            String script = client.scriptLoad(INCREMENT_AND_PUBLISH);
            Pipeline pipeline = client.pipelined();
            while (continues.get()) {
                List<Response<?>> responses = IntStream.range(0, PIPELINE_DEPTH)
                        .<Response<?>>mapToObj(i -> i % 2 == 0 ? pipeline.incr(url) : pipeline.evalsha(script, 1, url))
                        .toList();
                pipeline.sync();
                for (Response<?> response : responses) {
                    assertThat((Object) response.get()).isEqualTo(++count);
                }
                replies.addAndGet(PIPELINE_DEPTH);
            }
            assertThat(client.get(url)).isEqualTo(Long.toString(count));
            return count;
        }
    }
}
