package io.quorate.acceptance.torture;

import io.quorate.acceptance.torture.client.Availability;
import io.quorate.acceptance.torture.client.FinalCheck;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.client.Journal;
import io.quorate.acceptance.torture.client.KvClient;
import io.quorate.acceptance.torture.client.RunClients;
import io.quorate.acceptance.torture.cluster.ControllerView;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.StrikeKind;
import io.quorate.acceptance.torture.cluster.TortureStage;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.Storm;
import io.quorate.acceptance.torture.fault.Strikes;
import io.quorate.acceptance.torture.machine.Leftovers;
import io.quorate.acceptance.torture.machine.MachineWatch;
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
        Leftovers.remove(plan.folder());
        TortureStage stage = new TortureStage(plan, findings::violation);
        Thread atExit = new Thread(stage::close, "end-of-torture");
        Runtime.getRuntime().addShutdownHook(atExit);
        Report report;
        try (stage) {
            report = run(stage);
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        Leftovers.none(plan.folder());
        write(report);
        return report;
    }

    private Report run(TortureStage stage) {
        TorturedCluster cluster = stage.cluster();
        Availability availability = new Availability(plan.partitions());
        Journal journal = new Journal(plan.history());
        MachineWatch machine = MachineWatch.start();
        Storm storm;
        Optional<BackupReport> restores;
        HttpClient.Builder plain =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT);
        HttpClient.Builder http =
                cluster.secure().map(run -> run.signedIn(plain)).orElse(plain);
        try (HttpClient asking = http.build();
                HttpClient calling = http.build();
                machine;
                journal) {
            ControllerView view = new ControllerView(cluster, asking);
            KvClient kv = new KvClient(cluster::address, calling);
            events.accept("starting " + cluster.parts().size() + " processes, seed " + plan.seed());
            cluster.startAll();
            awaitStart(view);
            Optional<RunBackup> backup =
                    plan.restores() > 0 ? Optional.of(new RunBackup(plan, view, findings)) : Optional.empty();
            backup.ifPresent(RunBackup::start);
            RunClients workload = new RunClients(kv, journal, availability, cluster.workerIds(), plan.partitions());
            Strikes faults = new Strikes(cluster, view, stage.network(), stage.smallDisk(), findings);
            storm = new Storm(faults, made(stage), view, workload, availability, plan.partitions(), findings, events);
            try (workload) {
                workload.start(plan.seed(), plan.clients());
                Optional<Thread> moves = cluster.secure()
                        .map(run -> Thread.ofVirtual().start(() -> run.move(cluster, asking, plan.storm(), events)));
                storm.rage(plan.seed(), plan.storm());
                moves.ifPresent(Torture::join);
            }
            backup.ifPresent(RunBackup::catchUp);
            events.accept("healed; reading " + workload.allKeys().size() + " keys from all their replicas");
            finish(stage, view, new FinalCheck(kv, journal, cluster, view, findings), workload.allKeys());
            kv.unforeseen().forEach((answer, times) -> findings.violation(times + " unexpected responses: " + answer));
            stage.close();
            restores = backup.map(made -> made.restore(journal, workload.allKeys(), events));
        }
        return report(stage, journal, storm, machine, restores);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Set<StrikeKind> made(TortureStage stage) {
        Set<StrikeKind> made = new TreeSet<>(plan.faults());
        made.removeAll(stage.notMade().keySet());
        return made;
    }

    private void awaitStart(ControllerView view) {
        String missing = view.awaitHealthy(START_LIMIT);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The cluster is not ready after " + START_LIMIT.toSeconds() + " s ("
                    + missing + "). See the logs in " + plan.folder() + ".");
        }
    }

    private void finish(TortureStage stage, ControllerView view, FinalCheck check, List<String> keys) {
        stage.heal();
        String missing = view.awaitHealthy(Storm.HEALTHY_LIMIT);
        if (!missing.isEmpty()) {
            findings.violation("the cluster is not healthy " + Storm.HEALTHY_LIMIT.toSeconds()
                    + " s after the last fault: " + missing);
        }
        check.run(keys, plan.clients() + plan.partitions());
    }

    private Report report(
            TortureStage stage, Journal journal, Storm storm, MachineWatch machine, Optional<BackupReport> backup) {
        HistoryVerdict verdict = HistoryCheck.of(plan.history());
        verdict.violations().forEach(findings::violation);
        return new Report(
                plan.seed(),
                command(),
                stage.network().canCut() ? "network namespaces" : "loopback",
                machine.longestPauseMillis(),
                journal.tally(),
                storm.strikes(),
                notMade(stage),
                backup,
                verdict,
                findings.violations(),
                plan.folder().toString(),
                plan.history().toString());
    }

    private static Map<String, String> notMade(TortureStage stage) {
        Map<String, String> words = new TreeMap<>();
        stage.notMade().forEach((kind, why) -> words.put(kind.written(), why));
        return words;
    }

    private String command() {
        String all = Arrays.stream(StrikeKind.values())
                .filter(plan.faults()::contains)
                .map(StrikeKind::written)
                .collect(Collectors.joining(","));
        return "./quorate torture --minutes %s --seed %d --clients %d --faults %s%s%s"
                .formatted(
                        plan.storm().toMillis() / 60_000.0,
                        plan.seed(),
                        plan.clients(),
                        all,
                        plan.secure() ? " --secure" : "",
                        plan.restores() > 0 ? " --backup " + plan.restores() : "");
    }

    private void write(Report report) {
        try {
            Files.writeString(
                    plan.folder().resolve("report.json"),
                    MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report.json()) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
