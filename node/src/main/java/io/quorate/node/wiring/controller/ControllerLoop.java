package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.MetadataLog;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.node.metadata.ratis.RatisMetadataLog;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.wiring.Clock;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the controller core on one event loop: delivers its inputs and executes its effects. */
final class ControllerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);

    private final Vertx vertx;
    private final Context context;
    final ControllerCore core;

    private final Consumer<String> onFatalError;
    private final Consumer<AccessRules> access;
    private final Map<Long, Consumer<HeartbeatResponse>> heartbeats = new HashMap<>();
    private final Map<Long, Consumer<Optional<String>>> adminRequests = new HashMap<>();
    private @Nullable MetadataLog metadata;
    private @Nullable PeerLinks links;
    private @Nullable GroupMembership group;
    private final List<ControllerInput> buffered = new ArrayList<>();
    private long lastRequestId;
    private long timer = -1;

    /** The interval of the scheduled tick; 0 if none is scheduled. */
    private long tickMillis;

    private boolean caughtUp;
    private boolean closed;

    /** @param access receives the current access rules after every input */
    ControllerLoop(
            Vertx vertx,
            Context context,
            ControllerCore core,
            Consumer<String> onFatalError,
            Consumer<AccessRules> access) {
        this.vertx = vertx;
        this.context = context;
        this.core = core;

        this.onFatalError = onFatalError;
        this.access = access;
    }

    /** Attaches the metadata log, the peer connections and the group, and delivers the inputs buffered so far. */
    void start(RatisMetadataLog log, PeerLinks peerLinks, GroupMembership membership) {
        group = membership;
        metadata = log;

        links = peerLinks;
        log.recoveredAtMillis.map(ControllerInput.Recovered::new).ifPresent(buffered::addFirst);
        List<ControllerInput> held = List.copyOf(buffered);
        buffered.clear();
        held.forEach(this::input);
        scheduleTick(log);
    }

    private void scheduleTick(MetadataLog log) {
        tickMillis = core.tickMillis();
        timer = vertx.setTimer(AlignedTicks.untilNextMillis(now().monotonicNanos(), tickMillis), _ -> tick(log));
    }

    private void tick(MetadataLog log) {
        tickMillis = 0;
        try {
            if (!caughtUp && log.caughtUp()) {
                caughtUp = true;
                // Posted, so that it follows the log's earlier inputs, which are still queued on this loop.
                post(new ControllerInput.CaughtUp());
            }
            group().observeVoters();
            input(new ControllerInput.Tick());
            if (!closed) {
                scheduleTick(log);
            }
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    private GroupMembership group() {
        return Objects.requireNonNull(group);
    }

    Now now() {
        return Clock.SYSTEM.now();
    }

    /** Schedules a task on the event loop. */
    void run(Runnable task) {
        context.runOnContext(_ -> task.run());
    }

    /** Delivers an input from any thread. */
    void post(ControllerInput input) {
        context.runOnContext(_ -> input(input));
    }

    /** Delivers an input. Must be called on the event loop. */
    void input(ControllerInput input) {
        if (closed) {
            return;
        }
        if (metadata == null) {
            buffered.add(input);
            return;
        }
        try {
            core.handle(input, now(), this::execute);
            if (core.caughtUp()) {
                // Only after catching up: older rules in the log may allow access that has since been revoked.
                access.accept(core.state().access());
            }
            if (core.tickMillis() < tickMillis && vertx.cancelTimer(timer)) {
                scheduleTick(metadata);
            }
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    private void failed(Throwable cause) {
        LOG.error("The controller has failed. Committed metadata is intact; restart the controller.", cause);
        onFatalError.accept("The controller has failed: " + cause.getMessage());
    }

    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        heartbeats.put(++lastRequestId, callback);
        input(new ControllerInput.HeartbeatArrived(lastRequestId, heartbeat));
    }

    /** The callback runs as a separate task, because it may submit another request and the core is not reentrant. */
    void submit(AdminRequest request, Consumer<Optional<String>> callback) {
        adminRequests.put(++lastRequestId, problem -> run(() -> callback.accept(problem)));
        input(new ControllerInput.AdminRequested(lastRequestId, request));
    }

    private void execute(ControllerEffect effect) {
        switch (effect) {
            case ControllerEffect.Propose(long proposal, Bytes command) ->
                Objects.requireNonNull(metadata)
                        .propose(command, outcome -> post(new ControllerInput.ProposalCompleted(proposal, outcome)));
            case ControllerEffect.SendDirectives send -> send(send.worker(), send.directives());
            case ControllerEffect.SendMap send -> {
                Bytes map = MessageCodecV1.encode(send.map());
                send.workers().forEach(worker -> send(worker, map));
            }
            case ControllerEffect.RequestHeartbeats request ->
                request.workers().forEach(worker -> send(worker, group().addresses()));
            case ControllerEffect.HeartbeatReply reply -> complete(heartbeats.remove(reply.requestId()), reply.reply());
            case ControllerEffect.AdminReply reply ->
                complete(adminRequests.remove(reply.requestId()), reply.problem());
            case ControllerEffect.Connect connect -> connect(connect.workers());
            // These deliver further inputs, and the core is not reentrant.
            case ControllerEffect.AddVoter add -> run(() -> group().addVoter(add));
            case ControllerEffect.RemoveVoter remove -> run(() -> group().removeVoter(remove));
            case ControllerEffect.SettingsConflict conflict -> onFatalError.accept(conflict.line());
            case ControllerEffect.Log entry -> log(entry);
        }
    }

    private static <T> void complete(@Nullable Consumer<T> callback, T result) {
        if (callback != null) {
            callback.accept(result);
        }
    }

    void send(String worker, Message message) {
        send(worker, MessageCodecV1.encode(message));
    }

    /** Drops the message if the worker is unreachable. For periodic messages, which must not accumulate. */
    void sendIfConnected(String worker, Message message) {
        if (links != null && links.writable(worker)) {
            send(worker, message);
        }
    }

    private void send(String worker, Bytes encoded) {
        if (links != null) {
            links.request(worker, encoded);
        }
    }

    private void connect(Map<String, WorkerAddress> workers) {
        Map<String, HostPort> peers = new TreeMap<>();
        workers.forEach((id, address) -> HostPort.parse(address.peer()).ifPresent(peer -> peers.put(id, peer)));
        Objects.requireNonNull(links).addresses(peers);
    }

    private static void log(ControllerEffect.Log entry) {
        switch (entry.severity()) {
            case INFO -> LOG.info("{}", entry.line());
            case WARNING -> LOG.warn("{}", entry.line());
        }
    }

    void close() {
        closed = true;
        vertx.cancelTimer(timer);
    }
}
