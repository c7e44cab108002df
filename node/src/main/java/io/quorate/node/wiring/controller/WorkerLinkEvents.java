package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.message.Message;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands the messages and the connection events of workers to a controller, on its event loop. */
record WorkerLinkEvents(
        ControllerLoop loop, LocalControllerService service, BackupCoordinator backups, GroupMembership group)
        implements PeerEvents {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerLinkEvents.class);

    @Override
    public void received(PeerIdentity from, boolean isReply, Bytes payload) {
        try {
            Message message = MessageCodecV1.decode(payload);
            if (message instanceof Message.DirectiveReplies replies) {
                loop.input(new ControllerInput.RepliesArrived(from.id(), replies.replies()));
            } else if (message instanceof Message.IdleHeartbeat idle) {
                service.idleWorkers.received(from, new Message.BusyHeartbeat(idle, 0));
            } else if (message instanceof Message.BusyHeartbeat busy) {
                service.idleWorkers.received(from, busy);
            } else if (message instanceof Message.Backup backup) {
                backups.received(from.id(), backup.content());
            }
        } catch (MalformedException e) {
            LOG.warn("Ignoring a malformed message from {}: {}", from.id(), e.getMessage());
        }
    }

    @Override
    public void linkChanged(String peerId, LinkState state) {
        Link link = switch (state) {
            case LinkState.Connected _ -> Link.CONNECTED;
            case LinkState.Disconnected _, LinkState.Rejected _ -> Link.DISCONNECTED;
            case LinkState.TimedOut _ -> Link.TIMED_OUT;
            case LinkState.Refused _ -> Link.REFUSED;
        };
        loop.input(new ControllerInput.LinkChanged(peerId, link));
        if (link == Link.CONNECTED) {
            loop.send(peerId, group.addresses());
        }
    }
}
