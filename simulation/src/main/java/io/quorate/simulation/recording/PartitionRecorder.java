package io.quorate.simulation.recording;

import io.quorate.api.Bytes;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.recording.Recording.Flight.Delivery;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Listens to a simulated cluster and records the activity of one partition, without affecting the run. */
public final class PartitionRecorder implements Consumer<Event> {
    /** The displayed flight time, in addition to the link's latency, of a message that has no delay of its own. */
    private static final long NOMINAL_MICROS = 1_000;

    private final SimulatedCluster cluster;
    private final int partition;
    private final RecordingBuilder recording;
    private final ViewReader views;
    private final Narrator narrator;
    private final IdentityHashMap<Event.Sent, Integer> inFlight = new IdentityHashMap<>();
    /**
     * A reply does not name its partition, so it is matched by the worker and ID of its request. A request may be
     * forwarded, and get a reply, more than once.
     */
    private final Set<String> forwarded = new HashSet<>();

    /** @param key the key whose value is shown */
    public PartitionRecorder(SimulatedCluster cluster, int partition, Optional<Bytes> key, RecordingBuilder recording) {
        this.cluster = cluster;
        this.partition = partition;
        this.recording = recording;
        this.views = new ViewReader(cluster, partition, key, recording);
        this.narrator = new Narrator(recording);
    }

    @Override
    public void accept(Event event) {
        switch (event) {
            case Event.StepCompleted _ -> capture();
            case Event.Sent sent ->
                label(sent.from(), sent.to(), sent.message())
                        .ifPresent(label -> inFlight.put(
                                sent,
                                recording.messageSent(sent.from(), sent.to(), label, sent.nanos(), Delivery.ARRIVES)));
            case Event.Blocked(String from, String to, Message message) ->
                label(from, to, message).ifPresent(label -> recordMessage(from, to, label, Delivery.BLOCKED));
            case Event.Arrived(Event.Sent sent) -> {
                if (inFlight.remove(sent) != null
                        && sent.message() instanceof Message.Forward(ForwardedRequest forward)) {
                    narrator.received(sent.to(), forward.request());
                }
            }
            case Event.RequestReceived received
            when concerns(received.request()) -> narrator.received(received.worker(), received.request());
            case Event.Dropped dropped ->
                Optional.ofNullable(inFlight.remove(dropped.sent())).ifPresent(recording::messageDropped);
            case Event.HeartbeatSent(String from, String to) ->
                recordMessage(from, to, "", cluster.network.isCut(from, to) ? Delivery.BLOCKED : Delivery.ARRIVES);
            case Event.FaultInjected injected ->
                recording.fault(
                        injected.worker().orElse(Recording.CONTROLLER),
                        "Planned " + injected.line().orElseThrow() + ".");
            case Event.RequestReceived _, Event.ResponseSent _, Event.ControllerLogged _ -> {}
        }
    }

    boolean concerns(ClientRequest request) {
        return request.partition(cluster.topology.partitioning()) == partition;
    }

    /** Captures the current state, storing only the views that changed. */
    public void capture() {
        RecordedCluster clusterView = views.ofCluster();
        recording.capture(clusterView).ifPresent(before -> narrator.changed(before, clusterView, views.reason()));
        for (SimulatedWorker worker : cluster.workers) {
            RecordedWorker view = views.of(worker);
            recording.capture(worker.id, view).ifPresent(before -> narrator.changed(worker.id, before, view));
        }
    }

    private Optional<String> label(String from, String to, Message message) {
        if (message instanceof Message.ForwardReply(ForwardedReply reply)
                && !forwarded.contains(to + "#" + reply.requestId())) {
            return Optional.empty();
        }
        Optional<String> label = Captions.message(message, partition);
        if (label.isPresent() && message instanceof Message.Forward(ForwardedRequest request)) {
            forwarded.add(from + "#" + request.requestId());
        }
        label.filter(text -> !text.isEmpty()).ifPresent(_ -> narrator.sent(from, to, message));
        return label;
    }

    private void recordMessage(String from, String to, String label, Delivery outcome) {
        recording.messageSent(from, to, label, (cluster.network.lagMicros(from, to) + NOMINAL_MICROS) * 1_000, outcome);
    }
}
