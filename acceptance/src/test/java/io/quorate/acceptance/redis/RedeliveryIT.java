package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumers whose connections and workers fail. The properties select a longer run, or one without redelivery. */
class RedeliveryIT {
    private static final int JOBS = Integer.getInteger("quorate.jobs", 3_000);
    private static final int KILLS = Integer.getInteger("quorate.kills", 1);

    /** Celery looks for its own lost tasks only every 100 s. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.up(
            "redelivery", "--partitions=4", "--redeliver=" + System.getProperty("quorate.redeliver", "1,2,3"));

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void onlyAPopWithoutEvidenceOfItsDeliveryIsUndone() throws IOException {
        try (RedisConnection observer = connect(new Socket(), "w1");
                RedisConnection doomed = connect(new Socket(), "w2")) {
            observer.call("RPUSH", "queue", "followed", "closed", "killed", "reset");
            assertThat(observer.call("LPOP", "queue")).isEqualTo("followed");
            try (RedisConnection closed = connect(new Socket(), "w3")) {
                assertThat(closed.call("BLPOP", "queue", "0")).isEqualTo("[queue, closed]");
            }
            assertThat(doomed.call("BLPOP", "queue", "0")).isEqualTo("[queue, killed]");
            Socket socket = new Socket();
            socket.setSoLinger(true, 0);
            try (RedisConnection reset = connect(socket, "w3")) {
                assertThat(reset.call("LPOP", "queue")).isEqualTo("reset");
            }
            assertThat(observer.call("BLPOP", "queue", "0")).isEqualTo("[queue, reset]");

            CLUSTER.kill("w2");
            assertThat(observer.call("BLPOP", "queue", "0")).isEqualTo("[queue, killed]");
            assertThat(observer.call("KEYS", "*")).isEqualTo("[]");
        }
        CLUSTER.start("w2");
        CLUSTER.awaitHealthy(TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"sidekiq_consumers.rb, 1", "celery_consumers.py, 2"})
    void noJobIsLostWhenWorkersAreKilled(String program, int database) throws Exception {
        Path notes = Files.createFile(CLUSTER.directory().resolve(program + ".notes"));
        List<String> workers = List.of("w1", "w2");
        List<String> arguments = new ArrayList<>(List.of(notes.toAbsolutePath().toString()));
        List.of("w3", "w1", "w2")
                .forEach(worker -> arguments.add("redis://127.0.0.1:" + CLUSTER.redisPort(worker) + "/" + database));
        Process consumers = ExternalPrograms.program(program, arguments)
                .redirectErrorStream(true)
                .redirectOutput(notes.resolveSibling(program + ".log").toFile())
                .start();
        try (Writer batches = consumers.outputWriter(StandardCharsets.UTF_8)) {
            int batch = JOBS / KILLS;
            for (int kill = 0; kill < KILLS; kill++) {
                batches.append((kill * batch + 1) + " " + (kill + 1) * batch + "\n")
                        .flush();
                awaitJobs(notes, kill * batch + batch / 3);
                CLUSTER.kill(workers.get(kill % 2));
                CLUSTER.start(workers.get(kill % 2));
                CLUSTER.awaitHealthy(TIMEOUT);
            }
            awaitJobs(notes, KILLS * batch);
        } finally {
            consumers.descendants().forEach(ProcessHandle::destroyForcibly);
            consumers.destroyForcibly();
        }
    }

    private static void awaitJobs(Path notes, int jobs) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(Set.copyOf(Files.readAllLines(notes)).size())
                                .as("distinct jobs that have run")
                                .isGreaterThanOrEqualTo(jobs));
    }

    private static RedisConnection connect(Socket socket, String worker) throws IOException {
        var connection = new RedisConnection(
                socket, new InetSocketAddress(InetAddress.getLoopbackAddress(), CLUSTER.redisPort(worker)), TIMEOUT);
        connection.call("SELECT", "3");
        return connection;
    }
}
