package io.quorate.http.controller;

import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ResponseJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * {@code GET /ui/api/cluster}: the cluster status that the web UI shows, in one document whose ETag changes only with its
 * visible content.
 *
 * <p>Ages and clock skews are rounded to keep the ETag stable. Partitions are arrays, because there may be thousands: {@code
 * [partition, term, leader, established, state, detail, replicas]}, a replica is {@code [worker, learner, lag, healthy,
 * snapshotPercent]}; workers are positions in {@code workers}, -1 for none, and flags are 0 or 1.
 */
final class ClusterDocument {
    private static final long CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SKEW_STEP_MILLIS = 500;

    private final ControllerService service;
    private final GroupService group;
    private final Supplier<Verdict.Facts> facts;
    private @Nullable TaggedContent cached;
    private long builtNanos;

    ClusterDocument(ControllerService service, GroupService group, Supplier<Verdict.Facts> facts) {
        this.group = group;
        this.facts = facts;
        this.service = service;
    }

    void handle(Exchange exchange) {
        long now = System.nanoTime();
        if (cached == null || now - builtNanos > CACHE_NANOS) {
            cached = new TaggedContent(MediaTypes.JSON, ResponseJson.object(this::write));
            builtNanos = now;
        }
        cached.send(exchange);
    }

    private void write(JsonGenerator json) {
        ControllerStatus status = service.status();
        List<WorkerView> workers = service.workers();
        Verdict.Facts known = facts.get();
        AdminApi.Summary view = known.partitions().summary();
        json.writeObjectPropertyStart("controller");
        json.writeStringProperty("id", status.controller());
        ResponseJson.orNull(json, "cluster", status.cluster());
        json.writeBooleanProperty("ready", status.ready());
        json.writeBooleanProperty("open", status.open());
        json.writeEndObject();
        json.writeObjectPropertyStart("summary");
        json.writeNumberProperty("workersUp", status.workersUp());
        json.writeNumberProperty("workersRegistered", status.workersRegistered());
        json.writeNumberProperty("partitions", view.partitions());
        json.writeNumberProperty("replicas", view.replicas());
        json.writeNumberProperty("writeQuorum", view.writeQuorum());
        json.writeNumberProperty("underReplicated", view.underReplicated());
        json.writeNumberProperty("leaderless", view.leaderless());
        json.writeNumberProperty("moving", view.moving());
        json.writeNumberProperty("mapVersion", view.mapVersion());

        json.writeEndObject();
        json.writeName("verdict");
        json.writeRawValue(AdminJson.write(Verdict.of(known)));
        ResponseJson.objects(json, "consoles", group.members(), member -> {
            json.writeStringProperty("id", member.id());
            json.writeStringProperty("address", member.address());
        });
        view.survival().ifPresent(survival -> {
            json.writeName("survival");
            json.writeRawValue(AdminJson.write(survival));
        });
        json.writeStringProperty("partitioner", service.map().partitioner().toString());
        ResponseJson.objects(json, "workers", workers, worker -> worker(json, worker));
        partitions(json, known.partitions().partitions(), positions(workers));
    }

    private static Map<String, Integer> positions(List<WorkerView> workers) {
        Map<String, Integer> positions = new HashMap<>();
        for (WorkerView worker : workers) {
            positions.put(worker.worker(), positions.size());
        }
        return positions;
    }

    private static void worker(JsonGenerator json, WorkerView worker) {
        json.writeStringProperty("id", worker.worker());
        json.writeStringProperty("address", worker.address().http());
        json.writeStringProperty("zone", worker.zone());
        json.writeStringProperty("status", AdminJson.name(worker.status()));
        json.writeNumberProperty(
                "heartbeatSecondsAgo", TimeUnit.MILLISECONDS.toSeconds(worker.lastHeartbeatMillisAgo()));
        json.writeNumberProperty("clockSkewMillis", worker.clockSkewMillis() / SKEW_STEP_MILLIS * SKEW_STEP_MILLIS);
        worker.voter().ifPresent(votes -> json.writeBooleanProperty("voter", votes));
        worker.degraded().ifPresent(cause -> json.writeStringProperty("degraded", cause));
        json.writeNumberProperty("leads", worker.leads());
        json.writeNumberProperty("holds", worker.holds());
        json.writeName("redis");
        json.writeRawValue(AdminJson.write(worker.address().redis()));
    }

    private static void partitions(JsonGenerator json, List<PartitionView> partitions, Map<String, Integer> positions) {
        json.writeArrayPropertyStart("partitions");
        for (PartitionView partition : partitions) {
            json.writeStartArray();
            json.writeNumber(partition.partition());
            json.writeNumber(partition.term());
            json.writeNumber(partition.leader().map(positions::get).orElse(-1));
            json.writeNumber(flag(partition.established()));
            json.writeString(partition.state());
            json.writeString(partition.detail());
            json.writeStartArray();
            partition.replicas().forEach(replica -> replica(json, replica, false, positions));
            partition.learners().forEach(replica -> replica(json, replica, true, positions));
            json.writeEndArray();
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    private static void replica(
            JsonGenerator json, ReplicaView replica, boolean learner, Map<String, Integer> positions) {
        json.writeStartArray();
        json.writeNumber(positions.getOrDefault(replica.worker(), -1));
        json.writeNumber(flag(learner));
        json.writeNumber(replica.lag());
        json.writeNumber(flag(replica.healthy()));
        json.writeNumber(replica.snapshotPercent());
        json.writeEndArray();
    }

    private static int flag(boolean set) {
        return set ? 1 : 0;
    }
}
