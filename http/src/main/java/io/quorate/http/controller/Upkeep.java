package io.quorate.http.controller;

import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.controller.liveness.ClockEvents;
import io.quorate.core.message.HealthReport;
import io.quorate.http.controller.Verdict.Finding;
import io.quorate.http.controller.Verdict.Severity;
import io.quorate.http.monitor.ClusterMonitor;
import io.quorate.platform.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The part of a {@link Verdict} about nodes that run: their disks, clocks and releases, refusals, and the backup. */
final class Upkeep {
    /** A backup normally lags by a few seconds. */
    private static final long MAX_BACKUP_LAG_MILLIS = 60_000;

    private static final long MAX_INTENT_MILLIS = 5_000;
    private static final long REFUSAL_SHOWN_MILLIS = 3_600_000;
    private static final double MIN_FREE_SHARE = 0.1;
    private static final int MAX_BACKLOG_PERCENT = 25;
    private static final String FREE_SPACE =
            "Enlarge the disk, or delete keys: 'quorate top --largest' and the view Activity list the largest.";

    private final Verdict.Facts facts;
    private final Findings findings = new Findings();

    Upkeep(Verdict.Facts facts) {
        this.facts = facts;
    }

    List<Finding> findings() {
        workers();
        facts.overview().ifPresent(this::samples);
        facts.overview().ifPresent(this::refusals);
        facts.backup().ifPresent(this::backup);
        releases();
        AdminApi.Summary summary = facts.partitions().summary();
        summary.warnings()
                .forEach(line -> findings.add("warning", Severity.WARN, "Warning", Sentence.terminated(line)));
        summary.draining()
                .forEach(id -> findings.add(
                        "drain", Severity.BUSY, "Draining: " + id, "'quorate drain " + id + "' shows the progress."));
        summary.drained()
                .forEach(id -> findings.add(
                        "drain",
                        Severity.BUSY,
                        "Drained: " + id,
                        "Stop it, or use it again with 'quorate drain " + id + " --cancel'."));
        return findings.list();
    }

    private List<String> ids(Predicate<AdminApi.Worker> condition) {
        return facts.workers().stream()
                .filter(condition)
                .map(AdminApi.Worker::id)
                .toList();
    }

    private void workers() {
        findings.about(ids(worker -> worker.diskLow().orElse(false)), "disk", Severity.BAD, "Disk full", FREE_SPACE);
        for (AdminApi.Worker worker : facts.workers()) {
            worker.degraded()
                    .ifPresent(cause -> findings.add(
                            "degraded",
                            Severity.WARN,
                            worker.id() + " is degraded: " + cause,
                            "Repair the fault, or drain it."));
            if (worker.up() && Math.abs(worker.clockSkewMillis()) > SteadyClock.TOLERANCE_MILLIS) {
                findings.add(
                        "clock",
                        Severity.WARN,
                        "Clock skew: " + ClockEvents.skew(worker.id(), worker.clockSkewMillis()),
                        "Synchronize the clocks with NTP. Until then, expiry times can be off by as much.");
            }
            worker.busy().orElse(List.of()).forEach(load -> busy(worker, load));
        }
    }

    private void busy(AdminApi.Worker leader, HealthReport.PartitionLoad load) {
        String databases = load.databases().stream().map(String::valueOf).collect(Collectors.joining(" and "));
        findings.add(
                "busy",
                Severity.BUSY,
                "Partition " + load.partition() + " on " + leader.id() + " is busy: " + load.commands()
                        + " commands a second",
                switch (load.databases().size()) {
                    case 0 -> "";
                    case 1 -> "They are for Redis database " + databases + ".";
                    default ->
                        "Redis databases " + databases
                                + " share it. To spread their load, use another database number.";
                });
    }

    private static List<String> ids(ClusterMonitor.Overview overview, Predicate<WorkerSample> condition) {
        return overview.workers().entrySet().stream()
                .filter(each -> each.getValue().ageMillis() < 2 * overview.intervalMillis()
                        && condition.test(each.getValue().sample()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void samples(ClusterMonitor.Overview overview) {
        List<String> filling = new ArrayList<>(ids(
                overview,
                sample -> sample.freeBytes() >= 0 && sample.freeBytes() < MIN_FREE_SHARE * sample.totalBytes()));
        filling.removeAll(overview.diskLow());
        findings.about(filling, "disk", Severity.WARN, "Disk over 90% full", FREE_SPACE);
        findings.about(
                ids(overview, sample -> sample.backlogPercent().orElse(0L) > MAX_BACKLOG_PERCENT),
                "store",
                Severity.WARN,
                "The store is behind",
                "Large writes are throttled. Unless this is a bulk load, add cores or nodes.");
        findings.about(
                ids(overview, sample -> sample.transactions().oldestMillis() > MAX_INTENT_MILLIS),
                "locks",
                Severity.WARN,
                "Keys stay locked by a transaction",
                "They are released once every partition has a leader.");
        List<String> expiring = new ArrayList<>();
        overview.certificateEndMillis()
                .ifPresent(end -> expiring.add(facts.health().id() + " (" + Instant.ofEpochMilli(end) + ")"));
        overview.workers()
                .forEach((id, last) -> last.sample()
                        .certificateEndMillis()
                        .ifPresent(end -> expiring.add(id + " (" + Instant.ofEpochMilli(end) + ")")));
        findings.about(
                expiring,
                "certificate",
                Severity.WARN,
                "Certificate about to expire",
                "Replace its file. No restart is needed.");
    }

    private void refusals(ClusterMonitor.Overview overview) {
        List<String> commands = overview.workers().values().stream()
                .flatMap(last -> last.sample().redis().refusals().orElse(List.of()).stream())
                .filter(refusal -> overview.nowMillis() - refusal.lastMillis() < REFUSAL_SHOWN_MILLIS)
                .sorted(Comparator.comparingLong(Refusal::lastMillis).reversed())
                .map(Refusal::command)
                .distinct()
                .toList();
        findings.about(
                commands,
                "refusals",
                Severity.WARN,
                "Refused in the last hour, unlike in Redis",
                "'quorate top' and the view Activity show the clients and the reasons. CONFIG RESETSTAT clears a node's list.");
    }

    private void backup(AdminApi.BackupStatus status) {
        Optional<AdminApi.Restore> restore = status.restore().filter(last -> !last.finished());
        if (restore.isPresent()) {
            findings.add(
                    "restore",
                    Severity.BUSY,
                    "A restore is running: " + Findings.counted(restore.get().replicasLeft(), "replica") + " left",
                    String.join("; ", status.problems()));
            return;
        }
        status.backup()
                .filter(backup -> !status.problems().isEmpty()
                        || (backup.lagMillis() >= MAX_BACKUP_LAG_MILLIS
                                && backup.newest().isPresent()))
                .ifPresent(_ -> findings.add(
                        "backup",
                        Severity.BAD,
                        "The backup has stalled",
                        status.problems().isEmpty()
                                ? "Check the speed of the target, and the nodes' logs."
                                : "Cause: "
                                        + Sentence.terminated(status.problems().getFirst())));
    }

    private void releases() {
        int level = facts.health().clusterLevel().orElse(FeatureLevel.FIRST);
        List<AdminApi.Node> nodes = new ArrayList<>(facts.health().controllers().orElse(List.of()));
        nodes.addAll(facts.workers());
        List<AdminApi.Node> behind = nodes.stream()
                .filter(node -> node.level().orElse(FeatureLevel.FIRST) <= level)
                .toList();
        if (!behind.isEmpty() && behind.size() < nodes.size()) {
            String stays = "The cluster stays at feature level " + level;
            String named = behind.stream().map(AdminApi.Node::describe).collect(Collectors.joining(", ")) + ".";
            if (behind.stream().allMatch(AdminApi.Node::isUnreachable)) {
                findings.add(
                        "upgrade",
                        Severity.BUSY,
                        stays,
                        "It waits until these nodes respond or are removed ('quorate controller remove ID', 'quorate forget ID'): "
                                + named);
            } else {
                findings.add(
                        "upgrade",
                        Severity.BUSY,
                        "An upgrade is in progress",
                        stays + " until these nodes are upgraded or removed: " + named);
            }
        }
    }
}
