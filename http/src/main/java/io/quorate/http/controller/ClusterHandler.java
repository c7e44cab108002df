package io.quorate.http.controller;

import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Software;
import io.quorate.core.port.ClusterEvent;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.ControllerService.Maintenance;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.controller.AdminApi.Health;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.monitor.ClusterMonitor;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Handles the read-only views of the cluster: health, workers, partitions and events. */
final class ClusterHandler {
    private static final DateTimeFormatter WITH_MILLIS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final ControllerService service;
    private final GroupService group;

    ClusterHandler(ControllerService service, GroupService group) {
        this.service = service;
        this.group = group;
    }

    void health(Exchange exchange) {
        exchange.respond(health());
    }

    private Health health() {
        ControllerStatus status = service.status();
        List<Health.Release> controllers = new ArrayList<>();
        status.controllers()
                .forEach((id, software) -> controllers.add(new Health.Release(
                        id, Optional.of(software.version()), Optional.of(software.level()), software.certified())));
        return new Health(
                "controller up",
                status.workersUp(),
                status.workersRegistered(),
                status.controller(),
                Optional.of(group.self().address()),
                Optional.of(group.self().peer()),
                Optional.of(group.members().contains(group.self())),
                status.active(),
                status.activeController(),
                status.cluster().map(UUID::toString),
                status.ready(),
                Optional.of(status.software().version()),
                Optional.of(status.software().level()),
                Optional.of(status.software().certified()),
                Optional.of(status.clusterLevel()),
                Optional.of(service.maintenance().rollbacks()),
                Optional.of(System.currentTimeMillis()),
                Optional.of(status.open()),
                Optional.of(controllers),
                service.redisConfig().profile() ? Optional.of(true) : Optional.empty(),
                machine(status.software()));
    }

    void workers(Exchange exchange) {
        exchange.respond(new AdminApi.Workers(workers(exchange::forClient)));
    }

    private List<AdminApi.Worker> workers(UnaryOperator<String> forClient) {
        return service.workers().stream().map(view -> worker(view, forClient)).toList();
    }

    Verdict.Facts facts(AdminApi.BackupStatus backup, ClusterMonitor.Overview overview) {
        return new Verdict.Facts(
                health(), workers(UnaryOperator.identity()), partitions(), Optional.of(backup), Optional.of(overview));
    }

    private static AdminApi.Worker worker(WorkerView view, UnaryOperator<String> forClient) {
        return new AdminApi.Worker(
                view.worker(),
                forClient.apply(view.address().http()),
                AdminJson.name(view.status()),
                view.lastHeartbeatMillisAgo(),
                view.address().peer(),
                view.zone(),
                view.disk().toString(),
                Incarnation.starts(view.incarnation()),
                // JSON cannot represent infinity.
                Double.isFinite(view.phi()) ? view.phi() : Double.MAX_VALUE,
                view.clockSkewMillis(),
                view.leads(),
                view.holds(),
                Optional.of(view.diskLow()),
                Optional.of(view.software().version()),
                Optional.of(view.software().level()),
                Optional.of(view.software().certified()),
                Optional.of(view.address().redis()),
                view.degraded(),
                Optional.of(view.busy()).filter(busy -> !busy.isEmpty()),
                machine(view.software()),
                view.voter());
    }

    private static Optional<String> machine(Software software) {
        return Optional.of(software.machine()).filter(machine -> !machine.isEmpty());
    }

    void partitions(Exchange exchange) {
        exchange.respond(partitions());
    }

    private AdminApi.Partitions partitions() {
        ClusterView view = service.partitions();
        SettingsProgress rollout = service.settingsProgress();
        Maintenance maintenance = service.maintenance();
        AdminApi.Summary summary = new AdminApi.Summary(
                view.partitions().size(),
                view.replicas(),
                view.writeQuorum(),
                view.underReplicated(),
                view.leaderless(),
                view.moving(),
                view.mapVersion(),
                rollout.inForce(),
                rollout.behind(),
                rollout.waitsFor(),
                maintenance.draining(),
                maintenance.drained(),
                maintenance.warnings(),
                maintenance.awaitsSalvage(),
                maintenance.salvages().stream().map(ClusterHandler::salvage).toList(),
                service.map().partitioner().toString(),
                service.survival(view));
        return new AdminApi.Partitions(summary, view.partitions());
    }

    private static AdminApi.PastSalvage salvage(SalvageRecord salvage) {
        String time = Instant.ofEpochSecond(salvage.atMillis() / 1_000).toString();
        return new AdminApi.PastSalvage(
                AdminJson.name(salvage.kind()), time, salvage.lostWorkers(), salvage.partitions());
    }

    void events(Exchange exchange, List<ClusterEvent> events) {
        exchange.respond(
                new AdminApi.Events(events.stream().map(ClusterHandler::event).toList()));
    }

    private static AdminApi.Event event(ClusterEvent event) {
        String time = WITH_MILLIS.format(Instant.ofEpochMilli(event.atMillis()));
        return new AdminApi.Event(
                time, AdminJson.name(event.kind()), event.who(), event.partitions(), event.what(), event.why());
    }
}
