package io.quorate.server.http.controller;

import io.quorate.core.cluster.Incarnation;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.server.http.exchange.ClientAddresses;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ResponseJson;
import java.util.Locale;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonGenerator;

/** The controller's {@code /health}, {@code /workers} and {@code /partitions}. */
final class ClusterHandler {
    private final ControllerService service;
    private final GroupService group;
    private final ClientAddresses addresses;

    ClusterHandler(ControllerService service, GroupService group, AccessService access) {
        this.addresses = new ClientAddresses(access);
        this.service = service;
        this.group = group;
    }

    void health(Exchange exchange) {
        ControllerStatus status = service.status();
        exchange.json(200, json -> {
            json.writeStringProperty("status", "controller up");
            json.writeNumberProperty("workers_count", status.workersUp());
            json.writeNumberProperty("workers_registered", status.workersRegistered());
            json.writeStringProperty("id", status.controller());
            json.writeStringProperty("address", group.self().address());
            json.writeStringProperty("peer", group.self().peer());
            json.writeBooleanProperty("member", group.members().contains(group.self()));
            json.writeBooleanProperty("active", status.active());
            ResponseJson.orNull(json, "activeController", status.activeController());
            ResponseJson.orNull(json, "cluster", status.cluster());
            json.writeBooleanProperty("ready", status.ready());
            ResponseJson.software(json, status.software());
            json.writeNumberProperty("clusterLevel", status.clusterLevel());
            ResponseJson.strings(json, "rollbacks", service.maintenance().rollbacks());
            json.writeNumberProperty("wallMillis", System.currentTimeMillis());
            json.writeBooleanProperty("open", status.open());
            ResponseJson.objects(json, "controllers", status.controllers().entrySet(), controller -> {
                json.writeStringProperty("id", controller.getKey());
                ResponseJson.software(json, controller.getValue());
            });
        });
    }

    void workers(Exchange exchange) {
        UnaryOperator<String> usable = addresses.of(exchange);
        exchange.json(
                200, json -> ResponseJson.objects(json, "workers", service.workers(), w -> worker(json, w, usable)));
    }

    private static void worker(JsonGenerator json, WorkerView worker, UnaryOperator<String> usable) {
        json.writeStringProperty("id", worker.worker());
        json.writeStringProperty("address", usable.apply(worker.address().http()));
        json.writeStringProperty("status", statusName(worker));
        json.writeNumberProperty("lastHeartbeatMillisAgo", worker.lastHeartbeatMillisAgo());
        json.writeStringProperty("peer", worker.address().peer());
        json.writeStringProperty("zone", worker.zone());
        json.writeStringProperty("disk", worker.disk().toString());
        json.writeNumberProperty("incarnation", Incarnation.starts(worker.incarnation()));
        json.writeNumberProperty("phi", finite(worker.phi()));
        json.writeNumberProperty("clockSkewMillis", worker.clockSkewMillis());
        json.writeNumberProperty("leads", worker.leads());
        json.writeNumberProperty("holds", worker.holds());
        json.writeBooleanProperty("diskLow", worker.diskLow());
        ResponseJson.software(json, worker.software());
    }

    static String statusName(WorkerView worker) {
        return worker.status().name().toLowerCase(Locale.ROOT);
    }

    /** JSON has no infinity, which the suspicion of a worker that is long gone reaches. */
    private static double finite(double phi) {
        return Double.isFinite(phi) ? phi : Double.MAX_VALUE;
    }

    void partitions(Exchange exchange) {
        ClusterView view = service.partitions();
        SettingsProgress progress = service.settingsProgress();
        exchange.json(200, json -> {
            json.writeObjectPropertyStart("summary");
            summary(json, view);
            progress(json, progress);
            MaintenanceHandler.write(json, service.maintenance());
            json.writeEndObject();
            ResponseJson.objects(json, "partitions", view.partitions(), p -> partition(json, p));
        });
    }

    /** Writes the figures of all partitions together. */
    static void summary(JsonGenerator json, ClusterView view) {
        json.writeNumberProperty("partitions", view.partitions().size());
        json.writeNumberProperty("replicas", view.replicas());
        json.writeNumberProperty("writeQuorum", view.writeQuorum());
        json.writeNumberProperty("underReplicated", view.underReplicated());
        json.writeNumberProperty("leaderless", view.leaderless());
        json.writeNumberProperty("moving", view.moving());
        json.writeNumberProperty("mapVersion", view.mapVersion());
    }

    /** Writes how far the settings are in force, as partitions take them over one by one. */
    static void progress(JsonGenerator json, SettingsProgress progress) {
        ResponseJson.objects(json, "inForce", progress.inForce(), each -> {
            json.writeNumberProperty("replicas", each.replicas());
            json.writeNumberProperty("writeQuorum", each.writeQuorum());
            json.writeNumberProperty("partitions", each.partitions());
        });
        json.writeNumberProperty("behind", progress.behind());
        json.writeStringProperty("waitsFor", progress.waitsFor());
    }

    private static void partition(JsonGenerator json, PartitionView partition) {
        json.writeNumberProperty("partition", partition.partition());
        json.writeNumberProperty("term", partition.term());
        ResponseJson.orNull(json, "leader", partition.leader());
        json.writeBooleanProperty("established", partition.established());
        json.writeStringProperty("state", partition.state());
        json.writeStringProperty("detail", partition.detail());
        ResponseJson.objects(json, "replicas", partition.replicas(), r -> replica(json, r));
        ResponseJson.objects(json, "learners", partition.learners(), r -> replica(json, r));
    }

    private static void replica(JsonGenerator json, ReplicaView replica) {
        json.writeStringProperty("worker", replica.worker());
        json.writeNumberProperty("commitIndex", replica.commitIndex());
        json.writeNumberProperty("lag", replica.lag());
        json.writeBooleanProperty("healthy", replica.healthy());
        json.writeNumberProperty("snapshotPercent", replica.snapshotPercent());
    }
}
