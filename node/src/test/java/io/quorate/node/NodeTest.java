package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.metadata.ratis.RatisGroups;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A controller whose Raft server fails reports its exit, and can be started again in the same process. */
@Tag("slow")
class NodeTest {
    private static final long TIMEOUT_SECONDS = 30;

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<String> exit = new CompletableFuture<>();
    private final Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    private Node controller;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Map<String, String> variables = Map.of(
                "DATA_DIR",
                directory.toString(),
                "PORT",
                "" + RatisGroups.freePort(),
                "PEER_PORT",
                "" + RatisGroups.freePort());
        controller = Node.sharingProcess(TestConfigs.of(Role.CONTROLLER, variables), vertx, 1, exit::complete);
        controller.start();
    }

    @AfterEach
    void stop() {
        controller.stop();
        vertx.close().await();
    }

    private Thread updater() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !earlier.contains(thread) && thread.getName().endsWith("StateMachineUpdater"))
                .findFirst()
                .orElseThrow();
    }

    private void assertExitsAndRestarts(String reason) throws Exception {
        assertThat(exit.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)).contains(reason);
        assertThat(controller.isRunning()).isFalse();
        controller.start();
    }

    @Test
    void whenRatisClosesItself() throws Exception {
        updater().interrupt();
        assertExitsAndRestarts("The Raft server has stopped");
    }

    @Test
    void whenAnExceptionEndsAThreadOfRatis() throws Exception {
        Thread.ofPlatform().group(updater().getThreadGroup()).start(() -> {
            throw new IllegalStateException("injected");
        });
        assertExitsAndRestarts("injected");
    }
}
