package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The priorities and scheduling classes of a server's threads (ADR 73). */
class SchedulingIT {

    // The numbers of the fields in proc_pid_stat(5), and the values of the second.
    private static final int NICENESS = 19;
    private static final int CLASS = 41;
    private static final int NORMAL = 0;
    private static final int BATCH = 3;

    private static final int MAX_NICENESS = 19;

    @Test
    void atAModerateLoadTheWritePathPreemptsBackgroundWork() {
        Prerequisites.require(Files.exists(Path.of("/proc/thread-self")), "Threads are scheduled only on Linux.");
        try (ClusterUnderTest cluster =
                ClusterUnderTest.inOneProcess("scheduling", "--workers=1", "--replicas=1", "--write-quorum=1")) {
            await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(() -> {
                cluster.putEventually("w1", "key", "value");

                assertThat(stat(cluster, "vert.x-eventloo", CLASS)).contains(NORMAL);
                assertThat(stat(cluster, "quorate-log-wri", CLASS)).contains(NORMAL);
                assertThat(stat(cluster, "rocksdb:low", CLASS)).containsOnly(BATCH);
                int usual = stat(cluster, "quorate-log-wri", NICENESS).getFirst();
                for (String background : List.of("rocksdb:low", "w1-scrub")) {
                    assertThat(stat(cluster, background, NICENESS)).containsOnly(Math.min(MAX_NICENESS, usual + 5));
                }
            });
        }
    }

    /** Returns a field of each thread with this name, which Linux shortens to 15 characters. */
    private static List<Integer> stat(ClusterUnderTest cluster, String name, int field) throws IOException {
        List<Integer> values = new ArrayList<>();
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + cluster.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                String[] parts = Files.readString(thread.resolve("stat")).split("\\(" + name + "\\) ", 2);
                if (parts.length == 2) {
                    values.add(Integer.valueOf(parts[1].split(" ", -1)[field - 3]));
                }
            }
        }
        return values;
    }
}
