package io.quorate.node.wiring.controller;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Software;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.Survival;
import io.quorate.core.port.Survival.Failures;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/**
 * Registers the controller's {@code quorate_…} gauges. Cluster-wide gauges exist only on the active controller, so that
 * a sum over all controllers is correct.
 */
public final class ControllerMeters {
    private final MeterRegistry registry;
    private final List<Meter> clusterMeters = new ArrayList<>();
    private final MultiGauge degraded;
    private final MultiGauge databaseBytes;
    private final MultiGauge databaseLimits;
    private final MultiGauge relaxed;
    private final MultiGauge findings;
    private Optional<ControllerMetrics> latest = Optional.empty();

    public ControllerMeters(MeterRegistry registry) {
        this.registry = registry;
        this.degraded = MultiGauge.builder("quorate.worker.degraded")
                .description("1 for each degraded worker; the cause is its disk or its network.")
                .register(registry);
        this.databaseBytes = MultiGauge.builder("quorate.redis.database.bytes")
                .description("Size of each Redis database, by its clients' number. Reported while any has a limit.")
                .register(registry);
        this.databaseLimits = MultiGauge.builder("quorate.redis.database.limit.bytes")
                .description("Size limit of each Redis database that has one.")
                .register(registry);
        this.relaxed = MultiGauge.builder("quorate.database.relaxed")
                .description("1 for each relaxed database; the others are durable.")
                .register(registry);
        this.findings = MultiGauge.builder("quorate.finding")
                .description("1 for each problem that 'quorate status' reports, with its remedy.")
                .register(registry);
        gauge("quorate.controller.active", "1 if this controller is the active one.", _ -> 1);
    }

    /** Sets the values for the next scrape; empty on a standby. */
    public synchronized void update(Optional<ControllerMetrics> metrics) {
        latest = metrics;
        degraded.register(metrics.map(ControllerMetrics::workers).orElse(List.of()).stream()
                .filter(worker -> worker.degraded().isPresent()
                        && LoopId.of(worker.worker()).isFirst())
                .map(worker -> MultiGauge.Row.of(
                        Tags.of("worker", worker.worker(), "cause", worker.diskIsSlow() ? "disk" : "network"), 1))
                .toList());
        updateDatabases(metrics.map(ControllerMetrics::databases).orElse(List.of()));
        relaxed.register(metrics.map(ControllerMetrics::relaxed).orElse(List.of()).stream()
                .map(number -> MultiGauge.Row.of(Tags.of("database", number.toString()), 1))
                .toList());
        findings.register(metrics.map(ControllerMetrics::findings).orElse(List.of()).stream()
                .filter(finding -> finding.severity() != Verdict.Severity.BUSY)
                .map(finding -> Tags.of("kind", finding.kind(), "action", finding.action()))
                .distinct()
                .map(tags -> MultiGauge.Row.of(tags, 1))
                .toList());
        if (metrics.isEmpty()) {
            clusterMeters.forEach(registry::remove);
            clusterMeters.clear();
        } else if (clusterMeters.isEmpty()) {
            addClusterMeters();
            addMaintenanceMeters();
            addSurvivalMeters("available", Survival::available);
            addSurvivalMeters("durable", Survival::durable);
        }
    }

    private void updateDatabases(List<AdminApi.Database> databases) {
        List<MultiGauge.Row<?>> sizes = new ArrayList<>();
        List<MultiGauge.Row<?>> limits = new ArrayList<>();
        for (AdminApi.Database each : databases) {
            Tags tags = Tags.of("database", Integer.toString(each.database()));
            each.bytes().ifPresent(bytes -> sizes.add(MultiGauge.Row.of(tags, bytes)));
            if (each.maxBytes() > 0) {
                limits.add(MultiGauge.Row.of(tags.and("policy", each.policy()), each.maxBytes()));
            }
        }
        databaseBytes.register(sizes, true);
        databaseLimits.register(limits, true);
    }

    private void addClusterMeters() {
        add(
                "quorate.workers.registered",
                "Registered workers, whether up or down.",
                now -> now.status().workersRegistered());
        add(
                "quorate.workers.up",
                "Workers that are sending heartbeats.",
                now -> now.status().workersUp());
        add(
                "quorate.partitions",
                "Partitions in the cluster.",
                now -> now.view().partitions().size());
        add(
                "quorate.partitions.under.replicated",
                "Partitions with too few healthy replicas.",
                now -> now.view().underReplicated());
        add(
                "quorate.partitions.leaderless",
                "Partitions without a serving leader.",
                now -> now.view().leaderless());
        add(
                "quorate.partitions.busy",
                "Partitions with far more than their share of the commands.",
                now -> now.workers().stream()
                        .mapToInt(worker -> worker.busy().size())
                        .sum());
        add(
                "quorate.partitions.moving",
                "Partitions whose replicas are being moved.",
                now -> now.view().moving());
    }

    private void addSurvivalMeters(String guarantee, Function<Survival, Failures> failures) {
        Map.<String, ToIntFunction<Failures>>of(
                        "node", Failures::nodes, "machine", Failures::machines, "zone", Failures::zones)
                .forEach((domain, count) -> add(
                        "quorate.failures.tolerated",
                        "Nodes, machines or zones that may fail now while the cluster stays available, or durable.",
                        now -> count.applyAsInt(failures.apply(now.survival())),
                        Tag.of("domain", domain),
                        Tag.of("guarantee", guarantee)));
    }

    private void addMaintenanceMeters() {
        add(
                "quorate.backup.running",
                "1 while continuous backup is running.",
                now -> now.backup().state().plan().isPresent() ? 1 : 0);
        add(
                "quorate.backup.lag.seconds",
                "Age of the newest restore point; 0 without a backup.",
                now -> now.backup().lagMillis() / 1e3);
        add(
                "quorate.backup.copies.due",
                "Partitions that need a full backup.",
                now -> now.backup().copiesDue());
        add(
                "quorate.backup.spooled.bytes",
                "Backup data on the workers' disks that has not been uploaded.",
                now -> now.backup().spooledBytes());
        add(
                "quorate.clock.skew.seconds",
                "Largest clock difference between a worker and this controller.",
                now -> now.workers().stream()
                        .filter(worker -> worker.status() == WorkerView.Status.UP)
                        .mapToDouble(worker -> Math.abs(worker.clockSkewMillis()) / 1e3)
                        .max()
                        .orElse(0));
        add(
                "quorate.warnings",
                "Conditions that persist until an operator acts; 'quorate status' lists them.",
                now -> now.maintenance().warnings().size());
        add(
                "quorate.controllers",
                "Members of the controller group.",
                now -> now.status().controllers().size());
        add(
                "quorate.controllers.up",
                "Controllers that responded to the last probe.",
                now -> now.status().controllers().values().stream()
                        .filter(software -> !software.equals(Software.UNKNOWN))
                        .count());
        add(
                "quorate.workers.draining",
                "Workers that are being drained and still hold replicas.",
                now -> now.maintenance().draining().size());
        add(
                "quorate.salvages",
                "Salvages (unsafe recoveries) performed on this cluster.",
                now -> now.maintenance().salvages().size());
        add(
                "quorate.salvage.awaited",
                "1 while a recovered controller is waiting for 'quorate salvage'.",
                now -> now.maintenance().awaitsSalvage() ? 1 : 0);
    }

    private void add(String name, String description, ToDoubleFunction<ControllerMetrics> value, Tag... tags) {
        clusterMeters.add(gauge(name, description, value, tags));
    }

    /** The gauge is 0 on a standby. */
    private Gauge gauge(String name, String description, ToDoubleFunction<ControllerMetrics> value, Tag... tags) {
        return Gauge.builder(name, () -> latest().map(value::applyAsDouble).orElse(0.0))
                .description(description)
                .tags(List.of(tags))
                .register(registry);
    }

    private synchronized Optional<ControllerMetrics> latest() {
        return latest;
    }
}
