package io.quorate.acceptance.torture;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.client.CheckedWorkloads;
import io.quorate.acceptance.torture.client.ClientWorkload;
import io.quorate.acceptance.torture.client.FinalCheck;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryRecorder;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.client.KvClient;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.acceptance.torture.machine.StallDetector;
import io.quorate.cli.command.ShutdownHook;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * One torture run: starts a cluster, injects faults under client load, heals the cluster and verifies the history.
 *
 * @param events receives one line per event
 */
record Torture(RunPlan plan, TortureEnvironment environment, Violations violations, Consumer<String> events) {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** Runs the test. Everything it creates outside its directory is removed on return, or when the JVM exits. */
    static Report run(RunPlan plan, Consumer<String> events) {
        RunCleanup.remove(plan.directory());
        Violations violations = new Violations(events);
        TortureEnvironment environment = new TortureEnvironment(plan, violations);
        Report report;
        try (ShutdownHook _ = ShutdownHook.beforeExit(environment::close);
                environment) {
            report = new Torture(plan, environment, violations, events).run(environment.cluster());
        }
        RunCleanup.markFinished(plan.directory());
        Unchecked.io(() -> Files.writeString(
                plan.directory().resolve("report.json"),
                JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(report) + "\n"));
        return report;
    }

    private Report run(TorturedCluster cluster) {
        HistoryRecorder recorder = new HistoryRecorder(plan.history());
        StallDetector stalls = new StallDetector();
        CheckedWorkloads checked;
        FaultScheduler scheduler;
        Optional<BackupReport> restores;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        try (HttpClient http = cluster.secure()
                        .map(run -> run.authenticated(builder))
                        .orElse(builder)
                        .build();
                stalls;
                recorder) {
            start(cluster);
            Optional<RunBackup> backup = plan.restores > 0 ? Optional.of(new RunBackup(cluster)) : Optional.empty();
            checked = new CheckedWorkloads(cluster);
            KvClient kv = new KvClient(cluster::address, http);
            ClientWorkload workload = new ClientWorkload(kv, recorder, plan.seed, plan.clients);
            scheduler = new FaultScheduler(environment, workload, events);
            try (workload;
                    checked) {
                Optional<CompletableFuture<Void>> modeSwitcher = cluster.secure()
                        .map(run -> Tasks.run(() -> run.switchModes(cluster.view(), plan.faultDuration(), events)));
                scheduler.run();
                modeSwitcher.ifPresent(Tasks::join);
            }
            backup.ifPresent(RunBackup::catchUp);
            events.accept("healed; reading " + workload.allKeys().size() + " keys from all their replicas");
            environment.heal();
            cluster.awaitHealthy(FaultScheduler.HEALTHY_TIMEOUT)
                    .ifPresent(problem -> violations.violation("the cluster is not healthy "
                            + FaultScheduler.HEALTHY_TIMEOUT.toSeconds() + " s after the last fault: " + problem));
            new FinalCheck(cluster, kv, recorder).run(workload.allKeys());
            checked.check();
            kv.unexpectedResponses()
                    .forEach((response, times) -> violations.violation(times + " unexpected responses: " + response));
            environment.close();
            restores = backup.map(each -> each.restore(recorder, workload.allKeys(), checked, events));
        }
        Map<String, Map<String, Long>> operations = recorder.counts();
        checked.addCounts(operations);
        HistoryVerdict verdict = HistoryCheck.of(plan.history());
        verdict.violations().forEach(violations::violation);
        return new Report(
                plan.seed,
                plan.command(),
                environment.network() instanceof Namespaces ? "network namespaces" : "loopback",
                stalls.longestPauseMillis(),
                operations,
                scheduler.reports(),
                scheduler.notInjected(),
                restores,
                verdict,
                violations.violations(),
                plan.directory().toString(),
                plan.history().toString());
    }

    private void start(TorturedCluster cluster) {
        events.accept("starting " + cluster.nodes().size() + " processes, seed " + plan.seed);
        cluster.startAll();
        cluster.awaitHealthy(START_TIMEOUT)
                .or(() -> cluster.relax(RunPlan.RELAXED_DATABASE, START_TIMEOUT))
                .or(() -> plan.plants.contains(RunPlan.Plant.EARLY_REPLY)
                        ? cluster.relax(RunPlan.DURABLE_NEIGHBOR, START_TIMEOUT)
                        : Optional.empty())
                .ifPresent(problem -> {
                    throw new IllegalStateException("The cluster is not ready after %d s (%s). See the logs in %s."
                            .formatted(START_TIMEOUT.toSeconds(), problem, plan.directory()));
                });
    }
}
