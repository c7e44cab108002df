package io.quorate.core.controller;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.controller.liveness.Admission;
import io.quorate.core.controller.liveness.Admission.Verdict;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.RedisAdvertised;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.NotActive;
import io.quorate.core.message.HeartbeatResponse.NotReady;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Heartbeats of workers that await registration. Each gets its response once the registration is committed or rejected.
 *
 * <p>Redis endpoints are registered afterwards, because they depend on the cluster's mapping of Redis
 * databases, which a worker learns from its first response.
 */
final class PendingRegistrations {
    private record Waiting(long requestId, Heartbeat heartbeat) {}

    private final ClusterState state;
    private final Admission admission;
    private final SortedMap<String, Waiting> waiting = new TreeMap<>();
    /** The latest reported endpoints of registered workers, until they are in the state. */
    private final SortedMap<String, RedisEndpoints> endpoints = new TreeMap<>();

    PendingRegistrations(ClusterState state, Admission admission) {
        this.state = state;
        this.admission = admission;
    }

    void add(long requestId, Heartbeat heartbeat, Consumer<ControllerEffect> effects) {
        Waiting before = waiting.put(heartbeat.worker(), new Waiting(requestId, heartbeat));
        if (before != null) {
            respond(before.requestId, new NotReady("registration is in progress"), effects);
        }
        if (waiting.size() > SettingRequests.MAX_WAITING) {
            respond(
                    waiting.pollLastEntry().getValue().requestId,
                    new NotReady("too many workers are registering"),
                    effects);
        }
    }

    /** Adds the admissible registrations to the batch, and responds to the others. */
    void propose(Now now, MetadataBatch batch, Consumer<ControllerEffect> effects) {
        boolean quorumUnset =
                state.settings().flatMap(ClusterSettings::writeQuorum).isEmpty();
        Optional<Integer> proposedQuorum = Optional.empty();
        List<Waiting> all = new ArrayList<>(waiting.values());
        for (Waiting each : all) {
            Optional<Integer> requested = each.heartbeat.writeQuorum();
            if (quorumUnset
                    && proposedQuorum.isPresent()
                    && requested.isPresent()
                    && !proposedQuorum.equals(requested)) {
                continue;
            }
            switch (admission.evaluate(each.heartbeat, now)) {
                case Verdict.Register register -> {
                    batch.add(new WorkerRegistered(register.worker()));
                    proposedQuorum = proposedQuorum.or(() -> requested);
                }
                case Verdict.Known known -> drop(each, new NotReady("try again"), effects);
                case Verdict.Wait wait -> drop(each, new NotReady(wait.reason()), effects);
                case Verdict.Reject reject -> drop(each, reject.rejection(), effects);
            }
        }
        if (quorumUnset) {
            proposedQuorum.ifPresent(quorum ->
                    batch.add(new SettingsChanged(state.settings().orElseThrow().replicas(), quorum)));
        }
    }

    /** Notes the Redis endpoints in an accepted heartbeat. */
    void accepted(Heartbeat heartbeat) {
        // Until its first response, a worker does not know the cluster's mapping.
        boolean knowsMapping =
                state.redisConfig().database() == 0 || heartbeat.watermark().confirmed() == heartbeat.incarnation();
        if (knowsMapping) {
            endpoints.put(heartbeat.worker(), heartbeat.address().redis());
        }
    }

    void proposeEndpoints(MetadataBatch batch) {
        endpoints
                .entrySet()
                .removeIf(each -> state.worker(each.getKey()).isEmpty()
                        || state.redisOf(each.getKey()).equals(each.getValue()));
        endpoints.forEach((worker, redis) -> batch.add(new RedisAdvertised(worker, redis)));
    }

    private void drop(Waiting each, HeartbeatResponse response, Consumer<ControllerEffect> effects) {
        waiting.remove(each.heartbeat.worker());
        respond(each.requestId, response, effects);
    }

    /** Calls the consumer for each heartbeat whose registration has been committed. */
    void applied(BiConsumer<Long, Heartbeat> registered) {
        for (Waiting each : new ArrayList<>(waiting.values())) {
            Heartbeat heartbeat = each.heartbeat;
            boolean done = state.worker(heartbeat.worker())
                    .filter(worker -> worker.disk().equals(heartbeat.disk())
                            && worker.incarnation() == heartbeat.incarnation()
                            && worker.address().isSameNode(heartbeat.address()))
                    .isPresent();
            if (done) {
                waiting.remove(heartbeat.worker());
                registered.accept(each.requestId, heartbeat);
            }
        }
    }

    /** Responds to all pending heartbeats, because this controller is no longer active. */
    void close(Optional<String> activeController, Consumer<ControllerEffect> effects) {
        waiting.values().forEach(each -> respond(each.requestId, new NotActive(activeController), effects));
        waiting.clear();
    }

    private static void respond(long requestId, HeartbeatResponse response, Consumer<ControllerEffect> effects) {
        effects.accept(new ControllerEffect.HeartbeatReply(requestId, response));
    }
}
