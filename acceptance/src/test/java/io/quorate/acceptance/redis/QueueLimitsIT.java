package io.quorate.acceptance.redis;

import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** BullMQ at the limits that Redis does not have. */
class QueueLimitsIT {

    @Test
    void anOversizedResultCompletesNoJobAndAQueueDrainsOnANearlyFullDisk() throws Exception {
        Path directory;
        try (ClusterUnderTest cluster =
                ClusterUnderTest.inOneProcess("queue-limits", "--partitions=4", "--max-value-bytes=1MiB")) {
            directory = cluster.directory();
            run("fill", cluster);
        }
        try (ClusterUnderTest cluster = ClusterUnderTest.of(directory, "--disk-reserve=1048576GiB")) {
            await().until(() -> cluster.workers().stream()
                    .allMatch(worker -> cluster.get(worker, "/metrics").body().contains("quorate_disk_low 1")));
            run("drain", cluster);
        }
    }

    private static void run(String step, ClusterUnderTest cluster) throws Exception {
        ExternalPrograms.run("bullmq-limits.cjs", List.of(step, "redis://127.0.0.1:" + (cluster.port() - 999) + "/1"));
    }
}
