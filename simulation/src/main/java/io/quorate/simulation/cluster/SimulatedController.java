package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.core.port.AdminRequest;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.SimulatedNetwork;
import io.quorate.simulation.machine.Timeline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the production controller core against the simulated metadata log and network. */
public final class SimulatedController implements SimulatedNetwork.Receiver {
    public final String id;
    private final SimulatedCluster cluster;
    private final SimulatedControllers group;
    private final Timeline time;
    private final Map<Long, Consumer<HeartbeatResponse>> heartbeats = new HashMap<>();
    private final TreeSet<String> connected = new TreeSet<>();
    private @Nullable ControllerCore core;
    private int appliedCommands;
    private OptionalLong recoveredMillis = OptionalLong.empty();
    private long incarnation;
    private long lastRequestId;
    private long pausedUntilNanos;
    private long lastTickNanos = -Now.NANOS_PER_MILLI * 1_000;
    private long lastInboxNanos;

    SimulatedController(String id, SimulatedCluster cluster, SimulatedControllers group) {
        this.id = id;
        this.cluster = cluster;
        this.group = group;
        this.time = cluster.time;
    }

    public boolean isPaused() {
        return time.nanos() < pausedUntilNanos;
    }

    public boolean isUp() {
        return core != null;
    }

    public Optional<ControllerCore> core() {
        return Optional.ofNullable(core);
    }

    public void start() {
        incarnation++;
        appliedCommands = 0;
        connected.clear();
        heartbeats.clear();
        pausedUntilNanos = 0;
        SimulatedCluster.Topology topology = cluster.topology;
        boolean first = group.committedState().settings().isEmpty();
        core = new ControllerCore(
                new ControllerSettings(
                        id,
                        first ? Optional.of(topology.partitions()) : Optional.empty(),
                        first && !topology.grows() ? Optional.of(topology.replicas()) : Optional.empty(),
                        first && !topology.grows() ? Optional.of(topology.writeQuorum()) : Optional.empty(),
                        0,
                        200,
                        6_000,
                        2_000,
                        2,
                        Zones.region(cluster.zone("w1")),
                        Optional.of(topology.partitioner()),
                        cluster.monitorsHealth() && !cluster.hasBug(InjectedBug.IGNORE_SICK_WORKERS),
                        topology.grows()),
                new UUID(topology.replicas(), time.random.nextLong()),
                cluster.controllerRules());
        cluster.network.connect(id, this);
        recoveredMillis.ifPresent(millis -> handle(new ControllerInput.Recovered(millis)));
        deliverLater(1, new ControllerInput.CaughtUp());
        whileAlive(Now.NANOS_PER_MILLI, this::tick);
    }

    /** Makes this controller start as a recovered single-member group from now on. */
    void markRecovered() {
        recoveredMillis = OptionalLong.of(time.now().wallMillis());
    }

    public void crash() {
        core = null;
        incarnation++;
        cluster.network.disconnect(id);
    }

    /** Pauses the process and queues its inputs. A pause is never extended, so that the inputs stay in order. */
    public void pause(long nanos) {
        if (time.nanos() >= pausedUntilNanos) {
            pausedUntilNanos = time.nanos() + nanos;
        }
    }

    private void tick() {
        ControllerCore running = core().orElseThrow();
        boolean due = time.nanos() - lastTickNanos >= running.tickMillis() * Now.NANOS_PER_MILLI;
        if (time.nanos() >= pausedUntilNanos && due) {
            lastTickNanos = time.nanos();
            if (!running.controllers().equals(group.releases())) {
                handle(new ControllerInput.ControllersProbed(group.releases()));
            }
            if (cluster.topology.grows()
                    && running.active()
                    && !running.voters().equals(group.ids())) {
                handle(new ControllerInput.VotersObserved(new TreeSet<>(group.ids())));
            }
            handle(new ControllerInput.Tick());
        }
        whileAlive(ControllerCore.TICK_MILLIS * Now.NANOS_PER_MILLI, this::tick);
    }

    /** Applies the committed commands in order, after a delay. */
    void catchUp(long micros) {
        whileAlive(micros * 1_000, this::catchUpNow);
    }

    /** Delivers an input from the metadata log, preserving the order. */
    void deliverLater(long micros, ControllerInput input) {
        lastInboxNanos = Math.max(lastInboxNanos + 1, time.nanos() + micros * 1_000);
        whileAlive(lastInboxNanos - time.nanos(), () -> {
            catchUpNow();
            handle(input);
        });
    }

    /** Schedules an action that is cancelled if the process stops or restarts first. */
    private void whileAlive(long nanos, Runnable action) {
        long scheduledIn = incarnation;
        time.after(nanos, () -> {
            if (scheduledIn == incarnation) {
                action.run();
            }
        });
    }

    /** Treats a command as committed although no other controller has it (an injected bug). */
    void commitLocally(SimulatedControllers.Command command, long proposal) {
        handle(new ControllerInput.Committed(command.index(), command.epoch(), command.bytes()));
        handle(new ControllerInput.ProposalCompleted(proposal, new ProposalOutcome.Committed(command.index())));
    }

    void submit(AdminRequest request) {
        handle(new ControllerInput.AdminRequested(++lastRequestId, request));
    }

    private void catchUpNow() {
        while (appliedCommands < group.committed.size()) {
            SimulatedControllers.Command command = group.committed.get(appliedCommands++);
            handle(new ControllerInput.Committed(command.index(), command.epoch(), command.bytes()));
        }
    }

    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        heartbeats.put(++lastRequestId, callback);
        handle(new ControllerInput.HeartbeatArrived(lastRequestId, heartbeat));
    }

    @Override
    public void receive(String from, Message message) {
        if (message instanceof Message.DirectiveReplies responses) {
            handle(new ControllerInput.RepliesArrived(from, responses.replies()));
        }
    }

    public void link(String worker, Link link) {
        if (connected.contains(worker)) {
            handle(new ControllerInput.LinkChanged(worker, link));
        }
    }

    private void handle(ControllerInput input) {
        if (time.nanos() < pausedUntilNanos) {
            whileAlive(pausedUntilNanos - time.nanos(), () -> handle(input));
            return;
        }
        ControllerCore running = core;
        if (running != null) {
            cluster.observer().runController(() -> running.handle(input, time.now(), this::execute));
        }
    }

    private void execute(ControllerEffect effect) {
        switch (effect) {
            case ControllerEffect.Propose propose -> group.propose(this, propose.proposal(), propose.command());
            case ControllerEffect.SendDirectives send -> cluster.network.send(id, send.worker(), send.directives());
            case ControllerEffect.SendMap send ->
                send.workers().forEach(worker -> cluster.network.send(id, worker, send.map()));
            case ControllerEffect.HeartbeatReply response -> {
                Consumer<HeartbeatResponse> waiting = heartbeats.remove(response.requestId());
                if (waiting != null) {
                    waiting.accept(response.reply());
                }
            }
            case ControllerEffect.Connect connect -> connect(connect);
            case ControllerEffect.SettingsConflict conflict ->
                throw new IllegalStateException(
                        "controller %s rejected valid settings: %s".formatted(id, conflict.line()));
            case ControllerEffect.Log log -> time.publish(new Event.ControllerLogged(id, log));
            case ControllerEffect.AddVoter add -> cluster.nodes.orElseThrow().addVoter(this, add);
            case ControllerEffect.RemoveVoter remove ->
                cluster.nodes.orElseThrow().removeVoter(this, remove);
            case ControllerEffect.RequestHeartbeats _, ControllerEffect.AdminReply _ -> {}
        }
    }

    private void connect(ControllerEffect.Connect connect) {
        if (cluster.monitorsHealth()) {
            connected.retainAll(connect.workers().keySet());
        }
        for (String worker : connect.workers().keySet()) {
            if (connected.add(worker)) {
                whileAlive(500_000, () -> link(worker, cluster.worker(worker).isUp() ? Link.CONNECTED : Link.REFUSED));
            }
        }
    }
}
