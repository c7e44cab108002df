package io.quorate.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SyncLatencyTest {
    private static final SyncLatency LATENCY = new SyncLatency(200, false);

    @TempDir
    Path directory;

    @Test
    void everySyncOfAProcessIsDelayed() {
        try (Workspace workspace = new Workspace(directory, new Content(16), 1, LATENCY)) {
            long startNanos = System.nanoTime();
            workspace.start("sync", List.of("sync", "sync.log", ".")).awaitSuccess(Duration.ofSeconds(30));

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(400));
        }
    }

    @Test
    void aServerWithoutTheLibraryIsRejected() {
        try (Workspace workspace = new Workspace(directory, new Content(16), 1, SyncLatency.NONE)) {
            ChildProcess server = workspace.start("server", List.of("sh", "-c", "echo ready; sleep 60"));
            server.await(Duration.ofSeconds(30), () -> server.output().contains("ready"));
            Store store = ExternalStore.ofRedis(workspace, "the server", List.of(server), 1, Wait.NOTHING);

            assertThatThrownBy(() -> LATENCY.verify(store, false))
                    .hasMessage("--sync-latency has no effect on the server.");
        }
    }
}
