package io.quorate.simulation.recording;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.recording.Film.Flight.Fate;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Listens to a simulated cluster, and puts on a reel what happens to one of its partitions. It changes nothing. */
public final class Camera implements Consumer<Event> {
    /** How long a message is shown, besides the lag of its link, if the run draws no time for it. */
    private static final long NOMINAL_MICROS = 1_000;

    private final SimulatedCluster world;
    private final int partition;
    private final Reel reel;
    private final Scenes scenes;
    private final Narrator narrator;
    private final IdentityHashMap<Event.Sent, Integer> underWay = new IdentityHashMap<>();
    /** A reply does not name its partition: it is known by the worker and ticket of its request, which may be forwarded and answered more than once. */
    private final Set<String> forwarded = new HashSet<>();

    /** @param key whose value is shown */
    public Camera(SimulatedCluster world, int partition, Optional<Bytes> key, Reel reel) {
        this.world = world;
        this.partition = partition;
        this.reel = reel;
        this.scenes = new Scenes(world, partition, key, reel);
        this.narrator = new Narrator(reel);
    }

    @Override
    public void accept(Event event) {
        switch (event) {
            case Event.Stepped _ -> look();
            case Event.Sent sent ->
                label(sent.from(), sent.to(), sent.message())
                        .ifPresent(label -> underWay.put(
                                sent, reel.fly(sent.from(), sent.to(), label, sent.nanos(), Fate.ARRIVES)));
            case Event.Blocked(String from, String to, Message message) ->
                label(from, to, message).ifPresent(label -> fly(from, to, label, Fate.BLOCKED));
            case Event.Arrived(Event.Sent sent) -> {
                if (underWay.remove(sent) != null
                        && sent.message() instanceof Message.Forward(ForwardedRequest forward)) {
                    narrator.asked(sent.to(), forward.request());
                }
            }
            case Event.Called called
            when concerns(called.request()) -> narrator.asked(called.worker(), called.request());
            case Event.Missed missed ->
                Optional.ofNullable(underWay.remove(missed.sent())).ifPresent(reel::miss);
            case Event.Beat(String from, String to) ->
                fly(from, to, "", world.network.isCut(from, to) ? Fate.BLOCKED : Fate.ARRIVES);
            case Event.Struck struck ->
                reel.fault(
                        struck.worker().orElse(Film.CONTROLLER),
                        "Planned " + struck.line().orElseThrow() + ".");
            case Event.Called _, Event.Answered _, Event.Said _ -> {}
        }
    }

    boolean concerns(ClientRequest request) {
        return request.partition(new Partitioning(world.shape().partitions())) == partition;
    }

    /** Takes a picture; only what has changed is kept. */
    public void look() {
        ClusterScene cluster = scenes.ofCluster();
        reel.show(cluster).ifPresent(before -> narrator.changed(before, cluster, scenes.reason()));
        for (SimulatedWorker worker : world.workers()) {
            WorkerScene scene = scenes.of(worker);
            reel.show(worker.id, scene).ifPresent(before -> narrator.changed(worker.id, before, scene));
        }
    }

    private Optional<String> label(String from, String to, Message message) {
        if (message instanceof Message.ForwardReply(ForwardedReply reply)
                && !forwarded.contains(to + "#" + reply.ticket())) {
            return Optional.empty();
        }
        Optional<String> label = Captions.message(message, partition);
        if (label.isPresent() && message instanceof Message.Forward(ForwardedRequest request)) {
            forwarded.add(from + "#" + request.ticket());
        }
        label.filter(text -> !text.isEmpty()).ifPresent(_ -> narrator.sent(from, to, message));
        return label;
    }

    private void fly(String from, String to, String label, Fate fate) {
        reel.fly(from, to, label, (world.network.lagMicros(from, to) + NOMINAL_MICROS) * 1_000, fate);
    }
}
