package io.quorate.acceptance.torture;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.client.Availability;
import io.quorate.acceptance.torture.client.CheckedWorkloads;
import io.quorate.acceptance.torture.client.ClientWorkload;
import io.quorate.acceptance.torture.client.FinalCheck;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryRecorder;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.client.KvClient;
import io.quorate.acceptance.torture.client.MastersCheck;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.FaultInjector;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.acceptance.torture.machine.StallDetector;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** One torture run: starts a cluster, injects faults under client load, heals the cluster and verifies the history. */
final class Torture {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final RunPlan plan;
    private final Consumer<String> events;
    private final Violations violations;

    /** @param events receives one line per event */
    Torture(RunPlan plan, Consumer<String> events) {
        this.plan = plan;
        this.events = events;
        this.violations = new Violations(events);
    }

    /** Runs the test. Everything it creates outside its directory is removed on return, or when the JVM exits. */
    Report run() {
        RunCleanup.remove(plan.directory());
        TortureEnvironment environment = new TortureEnvironment(plan, violations::violation);
        Thread atExit = new Thread(environment::close, "torture-cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
        Report report;
        try (environment) {
            report = run(environment);
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        RunCleanup.markFinished(plan.directory());
        write(report);
        return report;
    }

    private Report run(TortureEnvironment environment) {
        TorturedCluster cluster = environment.cluster();
        Availability availability = new Availability(RunPlan.PARTITIONS);
        HistoryRecorder recorder = new HistoryRecorder(plan.history());
        CheckedWorkloads checked = new CheckedWorkloads(plan, cluster, violations);
        StallDetector stalls = new StallDetector();
        FaultScheduler scheduler;
        Optional<BackupReport> restores;
        HttpClient.Builder unauthenticated =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        HttpClient.Builder http =
                cluster.secure().map(run -> run.authenticated(unauthenticated)).orElse(unauthenticated);
        try (HttpClient clientHttp = http.build();
                stalls;
                recorder) {
            ControllerView view = cluster.view();
            KvClient kv = new KvClient(cluster::address, clientHttp);
            events.accept("starting " + cluster.nodes().size() + " processes, seed " + plan.seed());
            cluster.startAll();
            awaitStart(cluster);
            Optional<RunBackup> backup = plan.restores() > 0
                    ? Optional.of(new RunBackup(plan, view, checked, violations))
                    : Optional.empty();
            backup.ifPresent(RunBackup::start);
            ClientWorkload workload = new ClientWorkload(kv, recorder, availability);
            FaultInjector faults =
                    new FaultInjector(cluster, environment.network(), environment.smallDisk(), violations);
            scheduler = new FaultScheduler(
                    faults, enabledFaults(environment), cluster, workload, availability, violations, events);
            try (workload;
                    checked) {
                checked.start(plan.seed());
                workload.start(plan.seed(), plan.clients());
                Optional<CompletableFuture<Void>> modeSwitcher = cluster.secure()
                        .map(run -> Tasks.run(() -> run.switchModes(view, plan.faultDuration(), events)));
                scheduler.run(plan.seed(), plan.faultDuration(), new MastersCheck(cluster, violations));
                modeSwitcher.ifPresent(Tasks::join);
            }
            backup.ifPresent(RunBackup::catchUp);
            events.accept("healed; reading " + workload.allKeys().size() + " keys from all their replicas");
            finish(environment, new FinalCheck(kv, recorder, view, violations), workload.allKeys());
            checked.check();
            kv.unexpectedResponses()
                    .forEach((response, times) -> violations.violation(times + " unexpected responses: " + response));
            environment.close();
            restores = backup.map(each -> each.restore(recorder, workload.allKeys(), events));
        }
        Map<String, Map<String, Long>> operations = new TreeMap<>(recorder.counts());
        operations.putAll(checked.counts());
        return report(environment, operations, scheduler, stalls, restores);
    }

    private Set<FaultType> enabledFaults(TortureEnvironment environment) {
        Set<FaultType> enabled = new TreeSet<>(plan.faults());
        enabled.removeAll(environment.unsupportedFaults().keySet());
        return enabled;
    }

    private void awaitStart(TorturedCluster cluster) {
        cluster.awaitHealthy(START_TIMEOUT).ifPresent(problem -> {
            throw new IllegalStateException("The cluster is not ready after %d s (%s). See the logs in %s."
                    .formatted(START_TIMEOUT.toSeconds(), problem, plan.directory()));
        });
    }

    private void finish(TortureEnvironment environment, FinalCheck check, List<String> keys) {
        environment.heal();
        environment
                .cluster()
                .awaitHealthy(FaultScheduler.HEALTHY_TIMEOUT)
                .ifPresent(problem -> violations.violation("the cluster is not healthy "
                        + FaultScheduler.HEALTHY_TIMEOUT.toSeconds() + " s after the last fault: " + problem));
        check.run(keys, plan.clients() + RunPlan.PARTITIONS);
    }

    private Report report(
            TortureEnvironment environment,
            Map<String, Map<String, Long>> operations,
            FaultScheduler scheduler,
            StallDetector stalls,
            Optional<BackupReport> backup) {
        HistoryVerdict verdict = HistoryCheck.of(plan.history());
        verdict.violations().forEach(violations::violation);
        return new Report(
                plan.seed(),
                command(),
                environment.network() instanceof Namespaces ? "network namespaces" : "loopback",
                stalls.longestPauseMillis(),
                operations,
                scheduler.reports(),
                skippedFaults(environment, scheduler),
                backup,
                verdict,
                violations.violations(),
                plan.directory().toString(),
                plan.history().toString());
    }

    private static Map<String, String> skippedFaults(TortureEnvironment environment, FaultScheduler scheduler) {
        Map<String, String> reasons = new TreeMap<>();
        environment.unsupportedFaults().forEach((kind, why) -> reasons.put(kind.toString(), why));
        scheduler.notInjected().forEach(kind -> reasons.put(kind.toString(), "the run ended before its turn"));
        return reasons;
    }

    private String command() {
        String all = Arrays.stream(FaultType.values())
                .filter(plan.faults()::contains)
                .map(FaultType::toString)
                .collect(Collectors.joining(","));
        return "./quorate torture --minutes %s --seed %d --clients %d --faults %s%s%s%s%s"
                .formatted(
                        plan.faultDuration().toMillis() / 60_000.0,
                        plan.seed(),
                        plan.clients(),
                        all,
                        plan.loops() > 1 ? " --loops " + plan.loops() : "",
                        plan.secure() ? " --secure" : "",
                        plan.longRequests() ? " --long-requests" : "",
                        plan.restores() > 0 ? " --backup " + plan.restores() : "");
    }

    private void write(Report report) {
        Unchecked.io(() -> Files.writeString(
                plan.directory().resolve("report.json"),
                JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(report) + "\n"));
    }
}
