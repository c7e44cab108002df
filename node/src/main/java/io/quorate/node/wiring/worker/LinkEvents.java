package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.port.AccessService;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.wire.TransferPacketV1;
import io.quorate.core.worker.health.PeerProbes;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.message.LargeMessageTransfers;
import io.quorate.redis.LeaderCommands;
import io.quorate.resp.peers.PeerQueries;
import io.vertx.core.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches peer messages and link events to the heartbeat sender, the backup tasks, the Redis server or the core. */
final class LinkEvents implements PeerEvents, LargeMessageTransfers.Host {
    private static final Logger LOG = LoggerFactory.getLogger(LinkEvents.class);

    private final WorkerLoop loop;
    private final AccessService access;
    private final PeerProbes peers;
    private final Supplier<Numbering> numbering;
    private List<String> announcedControllers = List.of();
    private @Nullable HealthProbes probes;
    private @Nullable HeartbeatSender heartbeats;
    private @Nullable PeerQueries queries;
    private @Nullable LargeMessageTransfers large;

    LinkEvents(WorkerLoop loop, AccessService access, PeerProbes peers, Supplier<Numbering> numbering) {
        this.numbering = numbering;
        this.peers = peers;
        this.loop = loop;
        this.access = access;
    }

    void attach(PeerQueries peers) {
        queries = peers;
    }

    /** Starts to accept large messages, and returns the means to send them. */
    LargeMessageTransfers startTransfers(Context context, PeerLinks links) {
        large = new LargeMessageTransfers(
                links, step -> context.runOnContext(_ -> step.run()), LargeMessageTransfers.Memory.OF_PROCESS, this);
        return large;
    }

    void start(HeartbeatSender sender, HealthProbes started) {
        heartbeats = sender;
        probes = started;
    }

    void stop() {
        Optional.ofNullable(probes).ifPresent(HealthProbes::stop);
    }

    @Override
    public void received(PeerIdentity from, boolean isReply, Bytes payload) {
        if (isReply) {
            peers.replied(from.id());
        }
        Message message;
        try {
            if (TransferPacketV1.isPacket(payload) && large != null) {
                large.received(from, isReply, TransferPacketV1.decode(payload));
                return;
            }
            message = MessageCodecV1.decode(payload);
        } catch (MalformedException e) {
            LOG.warn("Ignoring a malformed message from {}: {}", from.id(), e.getMessage());
            return;
        }
        deliver(from, message);
    }

    @Override
    public void report(String leader, ForwardedReply reply) {
        toCore(leader, new Message.ForwardReply(reply));
    }

    @Override
    public void deliver(PeerIdentity from, Message message) {
        if (!maySend(from.role(), message)) {
            LOG.warn("Ignoring a message from worker {} that only controllers may send.", from.id());
            return;
        }
        if (probes != null && probes.handle(from.id(), message, loop.core.map().version())) {
            return;
        }
        switch (message) {
            case Message.HeartbeatAck ack when heartbeats != null -> heartbeats.acknowledged(from.id(), ack);
            case Message.Controllers controllers
            when heartbeats != null -> {
                announcedControllers = controllers.addresses();
                heartbeats.controllers(announcedControllers);
            }
            case Message.Query query when queries != null -> queries.received(from.id(), query);
            case Message.QueryReply answer when queries != null -> queries.received(from.id(), answer);
            case Message.Backup backup -> loop.backup(from.id(), backup.content());
            case Message.Forward forward -> forwarded(from, Caller.anonymous(from.id()), forward.request(), message);
            case Message.ForwardAsUser forward ->
                forwarded(from, Caller.delegated(forward.user(), from.id()), forward.request(), message);
            default -> toCore(from.id(), message);
        }
    }

    /** Whether a peer in this role, which its certificate proves, may send the message to a worker. */
    static boolean maySend(PeerRole role, Message message) {
        return switch (message) {
            case Message.Directives _,
                    Message.MapChanged _,
                    Message.MapDelta _,
                    Message.HeartbeatAck _,
                    Message.Controllers _,
                    Message.Backup _ -> role == PeerRole.CONTROLLER;
            default -> true;
        };
    }

    private void toCore(String from, Message message) {
        loop.input(core -> core.received(from, message, loop.now()));
    }

    /** Authorizes a forwarded request again, because the sender's access rules may be stale. */
    private void forwarded(PeerIdentity from, Caller caller, ForwardedRequest request, Message message) {
        // A worker counts the databases for the controller, which is no user.
        boolean isOwnCount = message instanceof Message.Forward && request.request() instanceof ClientRequest.Count;
        if (isOwnCount || request.request().isAllowedBy(access.of(caller))) {
            toCore(from.id(), message);
        } else {
            loop.reject(
                    from.id(),
                    request,
                    access.deny(caller, request.request().describe(LeaderCommands.ENGINE, numbering.get())));
        }
    }

    @Override
    public void linkChanged(String peerId, LinkState state) {
        boolean isUp = state instanceof LinkState.Connected;
        if (queries != null) {
            queries.linkChanged(peerId, isUp);
        }
        if (isUp) {
            if (heartbeats != null) {
                heartbeats.reached(peerId);
            }
            loop.input(core -> core.linkUp(peerId, loop.now()));
        } else {
            peers.linkDown(peerId);
            loop.input(core -> core.linkDown(peerId, loop.now()));
            if (state instanceof LinkState.Refused && heartbeats != null) {
                heartbeats.connectionRefused(peerId);
            }
        }
    }

    /** The URLs of the controllers, the active one first; empty until it has announced them. */
    List<String> controllers() {
        return announcedControllers;
    }
}
