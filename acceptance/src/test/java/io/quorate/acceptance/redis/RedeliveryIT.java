package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * Consumers whose connections and workers fail, with the flags and the URL of the manual. The properties select a longer
 * run.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedeliveryIT {
    private static final int KILLS = Integer.getInteger("quorate.kills", 1);
    private static final int JOBS_PER_KILL = Integer.getInteger("quorate.jobs", 3) / KILLS;

    /** Celery looks for its own lost tasks only every 100 s. It has such tasks only in a longer run. */
    private static final Duration TIMEOUT = Duration.ofMinutes(KILLS == 1 ? 1 : 5);

    /** How long the clients in this test work on a job. */
    private static final Duration WORK = Duration.ofSeconds(1);

    private static final String FLAGS = find("docs/separate.md", "`(--redeliver.*?)`");
    private static final URI URL = URI.create(find("docs/separate.md", "`(redis://localhost:7001/\\d+)`"));
    private static final int DATABASE = Integer.parseInt(URL.getPath().substring(1));

    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.up(
            "redelivery", (FLAGS + " --workers=3 --partitions=2").strip().split(" ", -1));

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    private static String find(String page, String pattern) {
        try {
            Matcher found = Pattern.compile(pattern).matcher(Files.readString(Path.of("..", page)));
            assertThat(found.find()).as("%s has %s", page, pattern).isTrue();
            return found.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Order(1)
    void onlyAPopWithoutEvidenceOfItsDeliveryIsUndone() throws Exception {
        try (RedisConnection observer = connect(new Socket())) {
            observer.call("RPUSH", "queue", "followed", "closed", "silent", "jedis", "evicted", "unnamed", "unread");
            assertThat(observer.call("LPOP", "queue")).isEqualTo("followed");
            try (RedisConnection closed = connect(new Socket())) {
                assertThat(closed.call("BLPOP", "queue", "0")).isEqualTo("[queue, closed]");
            }
            Socket silent = new Socket();
            try (RedisConnection client = connect(silent)) {
                send(silent, "CLIENT REPLY SKIP\r\nLPOP queue");
                assertThat(client.call("PING")).isEqualTo("+PONG");
            }
            popWithJedis();
            Socket dying = new Socket();
            try (RedisConnection client = connect(dying)) {
                client.call("CLIENT", "SETINFO", "LIB-NAME", "redis-py");
                send(dying, "LPOP queue");
                await().atMost(TIMEOUT).until(() -> dying.getInputStream().available() > 0);
                dying.setSoLinger(true, 0);
            }

            // A sweep puts back all earlier pops together with this one.
            await().atMost(TIMEOUT)
                    .until(() -> observer.call("LRANGE", "queue", "0", "-1").contains("unread"));
            assertThat(observer.call("LRANGE", "queue", "0", "-1")).isEqualTo("[unread]");
            assertThat(observer.call("KEYS", "*")).isEqualTo("[queue]");
        }
    }

    /** Jedis ends each of these connections with a reset. */
    private static void popWithJedis() throws Exception {
        var worker = new HostAndPort("127.0.0.1", CLUSTER.redisPort("w3"));
        var config = DefaultJedisClientConfig.builder().serverDefaultProtocol().database(DATABASE);
        try (Jedis jedis = new Jedis(worker, config.build())) {
            assertThat(jedis.blpop(0, "queue")).endsWith("jedis");
        }

        var eviction = new ConnectionPoolConfig();
        eviction.setMinEvictableIdleDuration(Duration.ofMillis(1));
        eviction.setTestWhileIdle(false);
        eviction.setTimeBetweenEvictionRuns(Duration.ofMillis(50));
        try (ConnectionPool pool = new ConnectionPool(worker, config.build(), eviction)) {
            try (Connection borrowed = pool.getResource()) {
                assertThat(new Jedis(borrowed).blpop(0, "queue")).endsWith("evicted");
            }
            await().atMost(TIMEOUT).until(() -> pool.getDestroyedByEvictorCount() > 0);
        }

        // Like the older releases of Jedis.
        try (Jedis jedis = new Jedis(
                worker, config.clientSetInfoConfig(ClientSetInfoConfig.DISABLED).build())) {
            assertThat(jedis.blpop(0, "queue")).endsWith("unnamed");
            await().during(WORK).until(jedis::isConnected);
        }
    }

    /** Each kill strikes while the worker has popped jobs that their consumers have not received. */
    @Test
    @Order(2)
    void noJobIsLostWhenAWorkerIsKilled() throws Exception {
        try (Application sidekiq = new Application("sidekiq_consumers.rb", "\"jid\"");
                Application celery = new Application("celery_consumers.py", "celery_consumers.note")) {
            List<Application> applications = List.of(sidekiq, celery);
            for (int kill = 0; kill < KILLS; kill++) {
                if (kill > 0) {
                    CLUSTER.start(workerBefore(kill - 1));
                    CLUSTER.awaitHealthy(TIMEOUT);
                }
                for (Application each : applications) {
                    each.push(kill * JOBS_PER_KILL + 1, (kill + 1) * JOBS_PER_KILL);
                }
                await().atMost(TIMEOUT).until(() -> sidekiq.proxy.hasLost() && celery.proxy.hasLost());
                CLUSTER.kill(workerBefore(kill));
                for (Application each : applications) {
                    each.proxy.switchTo(CLUSTER.redisPort(workerBefore(kill + 1)));
                }
            }
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(List.of(sidekiq.jobsRun(), celery.jobsRun()))
                            .as("the distinct jobs that Sidekiq and Celery have run")
                            .containsOnly(KILLS * JOBS_PER_KILL));
        }
    }

    /** Returns the worker that the consumers use until this kill. */
    private static String workerBefore(int kill) {
        return kill % 2 == 0 ? "w1" : "w2";
    }

    /** A producer at w3, and a consumer behind a proxy. */
    private static final class Application implements AutoCloseable {
        private final LossyProxy proxy;
        private final Path notes;
        private final Process process;

        Application(String program, String jobMarker) throws IOException, InterruptedException {
            proxy = new LossyProxy(CLUSTER.redisPort(workerBefore(0)), jobMarker);
            notes = Files.createFile(CLUSTER.directory().resolve(program + ".notes"));
            process = ExternalPrograms.program(
                            program,
                            List.of(notes.toAbsolutePath().toString(), url(CLUSTER.redisPort("w3")), url(proxy.port())))
                    .redirectErrorStream(true)
                    .redirectOutput(notes.resolveSibling(program + ".log").toFile())
                    .start();
        }

        private static String url(int port) {
            return "redis://127.0.0.1:" + port + URL.getPath();
        }

        void push(int first, int last) throws IOException {
            proxy.loseAfter(JOBS_PER_KILL / 4);
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(first + " " + last + "\n")
                    .flush();
        }

        int jobsRun() throws IOException {
            return Set.copyOf(Files.readAllLines(notes)).size();
        }

        @Override
        public void close() throws IOException {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            proxy.close();
        }
    }

    private static void send(Socket socket, String commands) throws IOException {
        socket.getOutputStream().write((commands + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private static RedisConnection connect(Socket socket) throws IOException {
        var connection = new RedisConnection(
                socket, new InetSocketAddress(InetAddress.getLoopbackAddress(), CLUSTER.redisPort("w3")), TIMEOUT);
        connection.call("SELECT", Integer.toString(DATABASE));
        return connection;
    }
}
