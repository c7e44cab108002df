package io.quorate.server.wiring.controller;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A controller's figures as meters, all named {@code quorate_…}. Those of the cluster are there only while the
 * controller is active, so that a sum over all controllers is right.
 */
public final class ControllerMeters {
    private final MeterRegistry registry;
    private final List<Meter> clusterMeters = new ArrayList<>();
    private ControllerMetrics latest = ControllerMetrics.STANDBY;

    public ControllerMeters(MeterRegistry registry) {
        this.registry = registry;
        gauge("quorate.controller.active", "1 while this controller decides.", now -> now.active() ? 1 : 0);
    }

    /** Takes the figures for the next scrape. */
    public synchronized void update(ControllerMetrics metrics) {
        latest = metrics;
        if (!metrics.active()) {
            clusterMeters.forEach(registry::remove);
            clusterMeters.clear();
        } else if (clusterMeters.isEmpty()) {
            addClusterMeters();
        }
    }

    private void addClusterMeters() {
        add("quorate.workers.registered", "Registered workers, up or not.", ControllerMetrics::workersRegistered);
        add("quorate.workers.up", "Workers that are heard.", ControllerMetrics::workersUp);
        add("quorate.partitions", "Partitions of the cluster.", ControllerMetrics::partitions);
        add(
                "quorate.partitions.under.replicated",
                "Partitions that lack replicas.",
                ControllerMetrics::underReplicated);
        add("quorate.partitions.leaderless", "Partitions without a leader that serves.", ControllerMetrics::leaderless);
        add("quorate.partitions.moving", "Partitions of which replicas are being replaced.", ControllerMetrics::moving);
        add(
                "quorate.backup.running",
                "1 while the cluster backs itself up.",
                now -> now.backup().state().plan().isPresent() ? 1 : 0);
        add(
                "quorate.backup.lag.seconds",
                "Age of the newest moment that can be restored; 0 without a backup.",
                now -> now.backup().lagMillis() / 1e3);
        add(
                "quorate.backup.copies.due",
                "Partitions that wait for a full copy.",
                now -> now.backup().copiesDue());
        add(
                "quorate.backup.spooled.bytes",
                "What waits for the target on the workers' disks.",
                now -> now.backup().spooledBytes());
        add(
                "quorate.clock.skew.seconds",
                "Largest difference between the clock of a worker and this controller's.",
                now -> now.clockSkewMillis() / 1e3);
        add(
                "quorate.warnings",
                "Conditions that last until an operator acts; 'quorate status' lists them.",
                now -> now.maintenance().warnings().size());
        add("quorate.controllers", "Members of the group of controllers.", ControllerMetrics::controllers);
        add("quorate.controllers.up", "Controllers that answer.", ControllerMetrics::controllersUp);
        add(
                "quorate.workers.draining",
                "Workers that are to leave and still hold replicas.",
                now -> now.maintenance().draining().size());
        add(
                "quorate.salvages",
                "Losses that the cluster was told to go on after.",
                now -> now.maintenance().salvages().size());
        add(
                "quorate.salvage.awaited",
                "1 while a recovered controller decides nothing.",
                now -> now.maintenance().awaitsSalvage() ? 1 : 0);
    }

    private void add(String name, String description, ToDoubleFunction<ControllerMetrics> value) {
        clusterMeters.add(gauge(name, description, value));
    }

    private Gauge gauge(String name, String description, ToDoubleFunction<ControllerMetrics> value) {
        return Gauge.builder(name, () -> value.applyAsDouble(latest()))
                .description(description)
                .register(registry);
    }

    private synchronized ControllerMetrics latest() {
        return latest;
    }
}
