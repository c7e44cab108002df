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

/** The priorities, scheduling classes and time slices of a server's threads (ADR 73). */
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
                for (String background : List.of("rocksdb:low", "rocksdb:high", "w1-store")) {
                    assertThat(stat(cluster, background, CLASS)).as(background).containsOnly(BATCH);
                    assertSlice(cluster, background, 8_000_000);
                }
                assertSlice(cluster, "quorate-log-wri", 300_000);
                int usual = stat(cluster, "quorate-log-wri", NICENESS).getFirst();
                assertThat(stat(cluster, "rocksdb:high", NICENESS)).containsOnly(usual);
                for (String background : List.of("rocksdb:low", "w1-scrub")) {
                    assertThat(stat(cluster, background, NICENESS)).containsOnly(Math.min(MAX_NICENESS, usual + 5));
                }
            });
        }
    }

    /** Linux accepts a slice from version 6.12 on, and shows it only if it was built with scheduler debugging. */
    private static void assertSlice(ClusterUnderTest cluster, String name, long nanos) throws IOException {
        String[] version = System.getProperty("os.version").split("\\D", -1);
        if (100 * Integer.parseInt(version[0]) + Integer.parseInt(version[1]) >= 612
                && Files.exists(Path.of("/proc/self/sched"))) {
            assertThat(files(cluster, name, "sched"))
                    .as(name)
                    .anySatisfy(text -> assertThat(text).containsPattern("se\\.slice +: +" + nanos + "\n"));
        }
    }

    private static List<Integer> stat(ClusterUnderTest cluster, String name, int field) throws IOException {
        return files(cluster, name, "stat").stream()
                .map(text ->
                        Integer.valueOf(text.substring(text.lastIndexOf(')')).split(" ", -1)[field - 2]))
                .toList();
    }

    /** Returns a file of each thread with this name, which Linux shortens to 15 characters. */
    private static List<String> files(ClusterUnderTest cluster, String name, String file) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + cluster.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                if (Files.readString(thread.resolve("comm")).strip().equals(name)) {
                    texts.add(Files.readString(thread.resolve(file)));
                }
            }
        }
        return texts;
    }
}
