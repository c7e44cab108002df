package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.core.key.Database;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Calls of real libraries that exceed the short budget. {@code -Dquorate.divisor=1} selects the production sizes. Records
 * the duration of each, and the latency of another partition with the same leader.
 */
@Tag("alone")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("extended")
class LargeRequestsIT {
    private static final String DIVISOR = System.getProperty("quorate.divisor", "10");
    private static final int PARTITIONS = 64;
    private static final Pattern DURATION = Pattern.compile(": (\\d+) ms$");
    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.inOneProcess("large-requests");

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @ParameterizedTest
    @CsvSource({"bullmq-large.cjs, w1", "sidekiq_large.rb, w2", "redis_py_large.py, w3"})
    void theCallsSucceedAndDeposeNoLeader(String program, String worker) throws Exception {
        CLUSTER.awaitPreferredLeaders();
        JsonNode before = CLUSTER.partitions().path("partitions");
        int electionsBefore = electionReasons().size();
        int port = CLUSTER.redisPort(worker);
        Process calls = ExternalPrograms.program(program, List.of("redis://127.0.0.1:" + port + "/1", DIVISOR))
                .redirectErrorStream(true)
                .start();
        try (LatencyProbe probe = new LatencyProbe(port, neighbor(before));
                BufferedReader output = calls.inputReader(StandardCharsets.UTF_8)) {
            String printed = output.lines()
                    .map(line -> DURATION.matcher(line)
                            .replaceAll(call -> "$0; " + probe.summary(Long.parseLong(call.group(1)))))
                    .collect(Collectors.joining("\n"));
            Files.writeString(Path.of("target", program + ".txt"), printed);

            assertThat(calls.waitFor()).as(printed).isZero();
            // The probe makes its database busy too, so the controller may separate the two.
            assertThat(electionReasons().stream().skip(electionsBefore))
                    .isSubsetOf(
                            "busy partitions are being spread",
                            "leaders are being rebalanced",
                            "leadership returns to the preferred leader",
                            "the leader of a busy partition becomes the preferred one");
        } finally {
            calls.destroyForcibly();
        }
    }

    private static List<String> electionReasons() {
        return CLUSTER.get(CLUSTER.activeController(), "/ui/api/events")
                .json()
                .required("events")
                .valueStream()
                .filter(event -> event.required("kind").asString().equals("election"))
                .map(event -> event.required("why").asString())
                .toList();
    }

    /** Returns a database that shares its leader with database 1, but not its partition. */
    private static int neighbor(JsonNode partitions) {
        return IntStream.range(2, 256)
                .filter(database -> partition(database) != partition(1))
                .filter(database -> partitions
                        .path(partition(database))
                        .path("leader")
                        .equals(partitions.path(partition(1)).path("leader")))
                .findFirst()
                .orElseThrow();
    }

    private static int partition(int database) {
        return ClusterUnderTest.partition(new Database(database).prefix().toString(), PARTITIONS);
    }
}
