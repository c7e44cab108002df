package io.quorate.cli.command.run;

import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterPlan;
import io.quorate.node.cluster.ClusterRequest;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.RedisPorts;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.Occupant;
import io.quorate.node.jvm.IdleMemory;
import io.quorate.node.jvm.RequestClasses;
import io.quorate.node.logging.LogSetup;
import io.quorate.node.training.NodeTraining;
import io.quorate.node.training.TrainingLoad;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.resp.discovery.ServerMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate up}: runs a whole cluster on this machine. */
@Command(
        name = "up",
        description = {
            "Starts a local cluster and runs it until Ctrl-C or 'quorate down'.",
            "Restarting with the same data directory resumes the same cluster with its data."
        })
public final class Up extends PrintingCommand implements RunningCluster.Events {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FOREVER = Duration.ofDays(36_500);

    @Mixin
    private DataDirectoryOption data = new DataDirectoryOption();

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "Number of workers, 1 to 99. Default: 4, or the previous number.")
    private @Nullable Integer workers;

    @Option(
            names = "--controllers",
            paramLabel = "N",
            description = "Number of controllers: 1, 3 or 5. Cannot be changed later. Default: 1.")
    private @Nullable Integer controllers;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "HTTP port of the first controller. Other controllers use PORT+100, +200, ... and"
                    + " workers PORT+1, +2, ... Each node's peer port is 1000 higher, and each worker's"
                    + " Redis port 1000 lower. Default: 8000.")
    private @Nullable Integer port;

    @Option(
            names = "--processes",
            description = "Runs each node in its own process, which can be killed or paused. Each logs to"
                    + " DIR/<id>/log.txt.")
    private boolean processes;

    @Option(
            names = "--secure",
            description = "Requires authentication and TLS. The first run creates the certificates and the"
                    + " user admin, and prints the password. The cluster stays secure on later runs.")
    private boolean secure;

    @Option(
            names = "--until-ready",
            description = "Shuts down as soon as the cluster is ready; useful for measuring startup time.")
    private boolean untilReady;

    /** Used when building a distribution; see {@link TrainingLoad}. */
    @Option(names = "--rehearse", hidden = true, paramLabel = "S")
    private @Nullable Integer trainingSeconds;

    @Override
    public Integer call() throws CommandFailedException {
        Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), Role.CLUSTER, System.getenv());
        // The log must not be created in the directory of another command.
        Occupant.check(data.directory().root(), Role.CLUSTER);
        LogSetup.selectWithFile(
                settings.lowerCase(Setting.LOG_FORMAT),
                settings.lowerCase(Setting.LOG_LEVEL),
                data.directory().logFile());

        ClusterRequest request = new ClusterRequest(
                Optional.ofNullable(controllers),
                Optional.ofNullable(workers),
                Optional.ofNullable(port),
                settings,
                secure);
        long startNanos = System.nanoTime();
        RunningCluster cluster = RunningCluster.prepare(data.directory(), request, processes, this);
        ShutdownHook hook = ShutdownHook.graceful(() -> shutDown(cluster));
        try {
            warnIfLowMemory(cluster.plan().workers(), settings);
            if (trainingSeconds != null) {
                // Puts them into the AOT cache.
                RequestClasses.initialize(Runnable::run);
            }
            cluster.start();
            printAddresses(data.directory(), cluster);
            awaitReady(cluster, startNanos);
            if (trainingSeconds != null) {
                TrainingLoad.run(cluster.configs(), Duration.ofSeconds(trainingSeconds));
            } else if (!untilReady) {
                IdleMemory.start();
                cluster.awaitShutdown(FOREVER);
            }
            hook.close();
            cluster.failure().ifPresent(out::note);
            shutDown(cluster);
            if (trainingSeconds != null && cluster.failure().isEmpty()) {
                return NodeTraining.run(cluster.plan().port(), data.directory().root(), RedisServer::execute)
                        ? ExitCode.OK
                        : ExitCode.FAILED;
            }
            return cluster.failure().isPresent() ? ExitCode.FAILED : ExitCode.OK;
        } finally {
            hook.close();
            cluster.stopAll();
        }
    }

    private void warnIfLowMemory(int workers, Settings settings) throws InvalidSettingsException {
        Optional<Long> memory = settings.givenBytes(Setting.MEMORY);
        MemoryBudget budget =
                processes ? MemoryBudget.ofProcess(workers, memory) : MemoryBudget.inThisProcess(workers, 1, memory);
        budget.warning(processes ? 1 : workers, memory).ifPresent(out::note);
    }

    private void shutDown(RunningCluster cluster) {
        out.event("stopping", "Stopping…");
        cluster.stopAll();
        out.event("stopped", "Stopped.");
    }

    private void awaitReady(RunningCluster cluster, long startNanos) {
        List<String> missing = cluster.awaitReady(READY_TIMEOUT);
        while (!missing.isEmpty() && !cluster.awaitShutdown(Duration.ZERO)) {
            String line = "Not ready after " + READY_TIMEOUT.toSeconds() + " s: " + String.join("; ", missing)
                    + ". Still waiting.";
            out.print(line, Map.of("event", "waiting", "missing", missing));
            missing = cluster.awaitReady(FOREVER);
        }
        if (missing.isEmpty()) {
            long millis = (System.nanoTime() - startNanos) / 1_000_000;
            out.print("ready", Map.of("event", "ready", "millis", millis));
            if (cluster.plan().secure()) {
                new SecureQuickStart(cluster, data.directory()).print(out, cluster.newPassword());
            }
        }
    }

    private void printAddresses(ClusterDirectory directory, RunningCluster cluster) {
        ClusterPlan plan = cluster.plan();
        Map<String, String> addresses = new LinkedHashMap<>();
        Map<String, String> redisAddresses = new LinkedHashMap<>();
        Map<String, String> sentinelAddresses = addresses(cluster, ServerMode.SENTINEL);
        Map<String, String> clusterAddresses = addresses(cluster, ServerMode.CLUSTER);
        StringBuilder text = new StringBuilder();
        for (NodeConfig node : cluster.configs()) {
            String id = node.id().orElseThrow();
            addresses.put(id, plan.http(id));
            plan.redis(node).ifPresent(address -> redisAddresses.put(id, address));
            text.append(node.role().hasWorker() ? "worker     " : "controller ")
                    .append(String.format("%-4s", id))
                    .append(plan.http(id))
                    .append(plan.redis(node).map(address -> "   " + address).orElse(""))
                    .append(System.lineSeparator());
        }
        if (plan.hasProfile()) {
            redisAddresses.values().stream()
                    .findFirst()
                    .ifPresent(url -> text.append("redis          %s%n".formatted(url)));
        }
        if (!sentinelAddresses.isEmpty()) {
            text.append("sentinel       %s   masters: %s%n"
                    .formatted(String.join(",", sentinelAddresses.values()), plan.setting(Setting.SENTINEL_MASTERS)));
        }
        if (!clusterAddresses.isEmpty()) {
            text.append("redis cluster  %s%n".formatted(String.join(",", clusterAddresses.values())));
        }
        text.append("web console    ")
                .append(plan.controllerAddresses().getFirst())
                .append('/');
        text.append(System.lineSeparator()).append("data           ").append(directory.root());
        text.append(System.lineSeparator()).append("log            ").append(directory.logFile());
        out.print(
                text.toString(),
                Map.of(
                        "event",
                        "started",
                        "addresses",
                        addresses,
                        "redisAddresses",
                        redisAddresses,
                        "sentinelAddresses",
                        sentinelAddresses,
                        "clusterAddresses",
                        clusterAddresses,
                        "data",
                        directory.root().toString(),
                        "log",
                        directory.logFile().toString()));
    }

    private static Map<String, String> addresses(RunningCluster cluster, ServerMode mode) {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (NodeConfig node : cluster.configs()) {
            RedisPorts ports = node.worker().redisPorts();
            if (node.role().hasWorker() && ports.discovery().containsKey(mode)) {
                addresses.put(
                        node.id().orElseThrow(),
                        ports.host() + ":" + ports.discovery().get(mode));
            }
        }
        return addresses;
    }

    @Override
    public void nodeExited(String id, String line) {
        out.print(
                id + " exited: " + line + " Restart it with 'quorate start " + id + "'.",
                Map.of("event", "partEnded", "id", id, "line", line));
    }

    @Override
    public void changed(String line) {
        out.event("changed", line);
    }
}
