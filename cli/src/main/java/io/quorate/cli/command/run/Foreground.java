package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.node.Lifecycle;
import io.quorate.node.Node;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.RedisPorts;
import io.quorate.node.config.Role;
import io.quorate.node.jvm.IdleMemory;
import io.quorate.node.training.WarmUp;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.StartupException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Runs the one node of this process until a signal shuts it down or it fails, and prints its progress. */
final class Foreground {
    private static final Duration READY_NOTICE = Duration.ofSeconds(30);

    private Foreground() {}

    /** Whether the process runs in the container image, which sets {@code QUORATE_IMAGE}. */
    static boolean inImage() {
        return "1".equals(System.getenv("QUORATE_IMAGE"));
    }

    /** Returns the exit code if the node fails. After a signal, the shutdown hook exits the process. */
    static int run(NodeConfig config, Output output, Lifecycle lifecycle)
            throws InvalidSettingsException, StartupException {
        CompletableFuture<String> failure = new CompletableFuture<>();
        Node node = Node.owningProcess(config, failure::complete);
        node.memoryNote().filter(_ -> config.role() == Role.WORKER).ifPresent(output::note);
        ShutdownHook hook = ShutdownHook.graceful(() -> {
            node.stop();
            lifecycle.stopped();
        });
        try (hook) {
            start(node, lifecycle);
            printAddresses(node, output);
            if (config.role() == Role.NODE && node.awaitReady(READY_NOTICE, unmet -> printWaiting(unmet, output))) {
                lifecycle.ready();
                output.event("ready", "ready");
                WarmUp.start();
            }
            IdleMemory.start();
            failure.join();
        }
        output.note(lifecycle.explain(failure.join()));
        lifecycle.stopped();
        return ExitCode.FAILED;
    }

    private static void start(Node node, Lifecycle lifecycle) throws StartupException {
        node.start();
        try {
            lifecycle.started();
        } catch (StartupException e) {
            node.stop();
            throw e;
        }
    }

    private static void printAddresses(Node node, Output output) {
        NodeConfig config = node.config();
        RedisPorts ports = config.worker().redisPorts();
        if (config.role() != Role.NODE) {
            boolean isWorker = config.role().hasWorker();
            String redis = ports.address()
                    .filter(_ -> isWorker)
                    .map(address -> ", Redis protocol on " + address)
                    .orElse("");
            output.event(
                    "started",
                    (isWorker ? "Worker " : "Controller ") + node.id() + " is listening on " + node.url() + redis);
            return;
        }
        boolean isOff = config.member().hasNoPorts();
        String redis = ports.urls().isEmpty() ? "off" : String.join(" ", ports.urls());
        String http = isOff ? "off" : node.url();
        String controller = isOff ? "off" : config.network().url();
        String data = config.directory().toString();
        output.print(
                "node           %s%nredis          %s%nhttp           %s%nweb console    %s%ndata           %s"
                        .formatted(node.id(), redis, http, isOff ? "off" : controller + "/", data),
                Map.of(
                        "event",
                        "started",
                        "id",
                        node.id(),
                        "redis",
                        redis,
                        "http",
                        http,
                        "controller",
                        controller,
                        "data",
                        data));
    }

    private static void printWaiting(List<String> unmet, Output output) {
        output.print(
                "Not ready after %d s. Still waiting until: %s."
                        .formatted(READY_NOTICE.toSeconds(), String.join("; ", unmet)),
                Map.of("event", "waiting", "missing", unmet));
    }
}
