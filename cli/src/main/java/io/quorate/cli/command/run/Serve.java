package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.node.EventLoops;
import io.quorate.node.OldGeneration;
import io.quorate.node.Preloading;
import io.quorate.node.RequestClasses;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.node.config.Settings;
import io.quorate.node.serve.Lifecycle;
import io.quorate.node.serve.ServeNode;
import io.quorate.node.serve.ServePlan;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.threads.Pause;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate serve}: runs a node that is both a controller and a worker. */
@Command(
        name = "serve",
        description = {
            "Runs one node, with Redis on port 6379, until SIGTERM or Ctrl-C.",
            "It creates a cluster of its own, or joins the one that --join names."
        })
public final class Serve implements Callable<Integer> {
    private static final long READY_POLL_MILLIS = 20;
    private static final Duration READY_NOTICE = Duration.ofSeconds(30);

    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InvalidSettingsException, StartupException {
        Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), Role.NODE, System.getenv());
        SettingFlags.configureLogging(settings);
        return run(ServePlan.of(settings, Path.of("quorate-data", "node")), output, Lifecycle.NONE);
    }

    /** Returns the exit code if the node fails. After a signal, the shutdown hook exits the process. */
    static int run(ServePlan plan, Output output, Lifecycle lifecycle)
            throws InvalidSettingsException, StartupException {
        CompletableFuture<Void> preloading = Preloading.start();
        ServeNode.Prepared prepared = ServeNode.prepare(plan);
        if (!prepared.isAlone()) {
            preloading.join();
            RequestClasses.initialize();
        }
        Vertx vertx = EventLoops.open(prepared.loops().size());
        OldGeneration.collectEarly();
        NodeRunner runner = new NodeRunner(vertx, output);
        ServeNode node = new ServeNode(vertx, prepared, runner::exited);
        // The shutdown hook stops the node, as after a signal.
        var _ = prepared.loops()
                .getFirst()
                .process()
                .shutdownRequested()
                .thenRunAsync(() -> Runtime.getRuntime().exit(0), Thread::startVirtualThread);
        return runner.run(node, lifecycle, () -> {
            printAddresses(prepared.plan(), node, output);
            awaitReady(node, output, lifecycle);
        });
    }

    private static void printAddresses(ServePlan plan, ServeNode node, Output output) {
        String redis = redisUrls(plan.settings(), node.redisAddress());
        String http = plan.hasNoPorts() ? "off" : node.httpAddress();
        String console = plan.hasNoPorts() ? "off" : plan.address() + "/";
        output.print(
                "node           %s%nredis          %s%nhttp           %s%nweb console    %s%ndata           %s"
                        .formatted(node.id(), redis, http, console, plan.directory()),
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
                        plan.hasNoPorts() ? "off" : plan.address(),
                        "data",
                        plan.directory().toString()));
    }

    /** @param address that of REDIS_PORT, or else of REDIS_TLS_PORT */
    private static String redisUrls(Settings settings, Optional<String> address) {
        String tlsPort = ":" + settings.text(Setting.REDIS_TLS_PORT);
        boolean hasTlsPort =
                Settings.port(settings.text(Setting.REDIS_TLS_PORT)).isPresent();
        List<String> urls = Stream.of(
                        address.filter(first -> !first.endsWith(tlsPort)).map(first -> "redis://" + first),
                        address.filter(_ -> hasTlsPort)
                                .map(first -> "rediss://" + SettingType.Endpoint.host(first) + tlsPort),
                        settings.given(Setting.REDIS_SOCKET)
                                .map(path -> "unix://" + Path.of(path).toAbsolutePath()))
                .flatMap(Optional::stream)
                .toList();
        return urls.isEmpty() ? "off" : String.join(" ", urls);
    }

    private static void awaitReady(ServeNode node, Output output, Lifecycle lifecycle) {
        long noticeNanos = System.nanoTime() + READY_NOTICE.toNanos();
        boolean noticed = false;
        for (List<String> unmet = node.unmetChecks(); !unmet.isEmpty(); unmet = node.unmetChecks()) {
            if (!node.isRunning() || !Pause.millis(READY_POLL_MILLIS)) {
                return;
            }
            if (!noticed && System.nanoTime() - noticeNanos > 0) {
                noticed = true;
                output.print(
                        "Not ready after %d s. Still waiting until: %s."
                                .formatted(READY_NOTICE.toSeconds(), String.join("; ", unmet)),
                        Map.of("event", "waiting", "missing", unmet));
            }
        }
        lifecycle.ready();
        output.event("ready", "ready");
    }
}
