package io.quorate.acceptance.torture;

import io.quorate.acceptance.torture.client.Availability;
import io.quorate.acceptance.torture.client.ClientWorkload;
import io.quorate.acceptance.torture.client.FinalCheck;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryRecorder;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.client.KvClient;
import io.quorate.acceptance.torture.cluster.ControllerView;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.FaultInjector;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.acceptance.torture.machine.StallDetector;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** One torture run: starts a cluster, injects faults under client load, heals the cluster and verifies the history. */
final class Torture {
    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(1);
    private static final JsonMapper MAPPER = new JsonMapper();

    private final RunPlan plan;
    private final Consumer<String> events;
    private final Violations findings;

    /** @param events receives one line per event */
    Torture(RunPlan plan, Consumer<String> events) {
        this.plan = plan;
        this.events = events;
        this.findings = new Violations(events);
    }

    /** Runs the test. Everything it creates outside its directory is removed on return, or when the JVM exits. */
    Report run() {
        RunCleanup.remove(plan.directory());
        TortureEnvironment stage = new TortureEnvironment(plan, findings::violation);
        Thread atExit = new Thread(stage::close, "end-of-torture");
        Runtime.getRuntime().addShutdownHook(atExit);
        Report report;
        try (stage) {
            report = run(stage);
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        RunCleanup.markFinished(plan.directory());
        write(report);
        return report;
    }

    private Report run(TortureEnvironment stage) {
        TorturedCluster cluster = stage.cluster();
        Availability availability = new Availability(RunPlan.PARTITIONS);
        HistoryRecorder journal = new HistoryRecorder(plan.history());
        StallDetector machine = StallDetector.start();
        FaultScheduler scheduler;
        Optional<BackupReport> restores;
        HttpClient.Builder plain =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT);
        HttpClient.Builder http =
                cluster.secure().map(run -> run.authenticated(plain)).orElse(plain);
        try (HttpClient adminHttp = http.build();
                HttpClient clientHttp = http.build();
                machine;
                journal) {
            ControllerView view = new ControllerView(cluster, adminHttp);
            KvClient kv = new KvClient(cluster::address, clientHttp);
            events.accept("starting " + cluster.nodes().size() + " processes, seed " + plan.seed());
            cluster.startAll();
            awaitStart(view);
            Optional<RunBackup> backup =
                    plan.restores() > 0 ? Optional.of(new RunBackup(plan, view, findings)) : Optional.empty();
            backup.ifPresent(RunBackup::start);
            ClientWorkload workload = new ClientWorkload(kv, journal, availability);
            FaultInjector faults = new FaultInjector(cluster, view, stage.network(), stage.smallDisk(), findings);
            scheduler =
                    new FaultScheduler(faults, enabledFaults(stage), view, workload, availability, findings, events);
            try (workload) {
                workload.start(plan.seed(), plan.clients());
                Optional<Thread> moves = cluster.secure()
                        .map(run -> Thread.ofVirtual()
                                .start(() -> run.switchModes(cluster, adminHttp, plan.faultDuration(), events)));
                scheduler.run(plan.seed(), plan.faultDuration());
                moves.ifPresent(Torture::join);
            }
            backup.ifPresent(RunBackup::catchUp);
            events.accept("healed; reading " + workload.allKeys().size() + " keys from all their replicas");
            finish(stage, view, new FinalCheck(kv, journal, view, findings), workload.allKeys());
            kv.unexpectedResponses()
                    .forEach((response, times) -> findings.violation(times + " unexpected responses: " + response));
            stage.close();
            restores = backup.map(made -> made.restore(journal, workload.allKeys(), events));
        }
        return report(stage, journal, scheduler, machine, restores);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Set<FaultType> enabledFaults(TortureEnvironment stage) {
        Set<FaultType> made = new TreeSet<>(plan.faults());
        made.removeAll(stage.unsupportedFaults().keySet());
        return made;
    }

    private void awaitStart(ControllerView view) {
        String missing = view.awaitHealthy(START_LIMIT);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The cluster is not ready after " + START_LIMIT.toSeconds() + " s ("
                    + missing + "). See the logs in " + plan.directory() + ".");
        }
    }

    private void finish(TortureEnvironment stage, ControllerView view, FinalCheck check, List<String> keys) {
        stage.heal();
        String missing = view.awaitHealthy(FaultScheduler.HEALTHY_LIMIT);
        if (!missing.isEmpty()) {
            findings.violation("the cluster is not healthy " + FaultScheduler.HEALTHY_LIMIT.toSeconds()
                    + " s after the last fault: " + missing);
        }
        check.run(keys, plan.clients() + RunPlan.PARTITIONS);
    }

    private Report report(
            TortureEnvironment stage,
            HistoryRecorder journal,
            FaultScheduler scheduler,
            StallDetector machine,
            Optional<BackupReport> backup) {
        HistoryVerdict verdict = HistoryCheck.of(plan.history());
        verdict.violations().forEach(findings::violation);
        return new Report(
                plan.seed(),
                command(),
                stage.network().canCut() ? "network namespaces" : "loopback",
                machine.longestPauseMillis(),
                journal.tally(),
                scheduler.reports(),
                notMade(stage),
                backup,
                verdict,
                findings.violations(),
                plan.directory().toString(),
                plan.history().toString());
    }

    private static Map<String, String> notMade(TortureEnvironment stage) {
        Map<String, String> words = new TreeMap<>();
        stage.unsupportedFaults().forEach((kind, why) -> words.put(kind.written(), why));
        return words;
    }

    private String command() {
        String all = Arrays.stream(FaultType.values())
                .filter(plan.faults()::contains)
                .map(FaultType::written)
                .collect(Collectors.joining(","));
        return "./quorate torture --minutes %s --seed %d --clients %d --faults %s%s%s"
                .formatted(
                        plan.faultDuration().toMillis() / 60_000.0,
                        plan.seed(),
                        plan.clients(),
                        all,
                        plan.secure() ? " --secure" : "",
                        plan.restores() > 0 ? " --backup " + plan.restores() : "");
    }

    private void write(Report report) {
        try {
            Files.writeString(
                    plan.directory().resolve("report.json"),
                    MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report.json()) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
