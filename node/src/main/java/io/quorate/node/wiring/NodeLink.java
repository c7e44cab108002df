package io.quorate.node.wiring;

import io.quorate.core.cluster.NodeController;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.http.outgoing.HeartbeatClient;
import io.quorate.node.access.DeclaredUser;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What the worker and the controller of one node tell each other, and their node. Thread-safe. */
public final class NodeLink {
    /** The outcome of the worker's last heartbeat. */
    public sealed interface Contact {
        /** No active controller has answered. */
        record None(String failure) implements Contact {}

        /** The active controller does not accept the worker yet. */
        record Held(String reason) implements Contact {}

        record Accepted() implements Contact {}
    }

    /** Completes when the worker has learned that its cluster has another node. */
    public final CompletableFuture<Boolean> hasOthers = new CompletableFuture<>();

    /** Completes when a client has sent SHUTDOWN. */
    public final CompletableFuture<Boolean> shutdownRequested = new CompletableFuture<>();

    private volatile Consumer<List<String>> controllersListener = _ -> {};
    private volatile Consumer<List<DeclaredUser>> usersListener = _ -> {};
    private volatile Contact contact = new Contact.None("none has ended");
    private volatile Optional<NodeController> controller = Optional.empty();
    private volatile Optional<String> activeController = Optional.empty();

    /**
     * Makes the worker announce this controller in its heartbeats. Call it before the worker starts.
     *
     * @param listener receives the URLs of the controllers whenever the active one announces them
     */
    public void announce(NodeController own, Consumer<List<String>> listener) {
        controller = Optional.of(own);
        controllersListener = listener;
    }

    public void learned(List<String> controllers) {
        controllersListener.accept(controllers);
    }

    public void onUsersReread(Consumer<List<DeclaredUser>> listener) {
        usersListener = listener;
    }

    /** Reports the users that the node's configuration has now. It may block. */
    public void usersReread(List<DeclaredUser> users) {
        usersListener.accept(users);
    }

    /** Empty unless the worker is part of a node. */
    public Optional<NodeController> controller() {
        return controller;
    }

    public void acceptedBy(String address) {
        activeController = Optional.of(address);
    }

    /** Returns the URL of the controller that last accepted a heartbeat, which one without a vote cannot know otherwise. */
    public Optional<String> activeController() {
        return activeController;
    }

    public void replied(HeartbeatClient.Reply reply) {
        contact = switch (reply) {
            case HeartbeatClient.Reply.NoResponse(String detail) -> new Contact.None(detail);
            case HeartbeatClient.Reply.Responded(String address, HeartbeatResponse response) ->
                switch (response) {
                    case HeartbeatResponse.NotActive _ ->
                        new Contact.None("the controller at " + address + " is not active");
                    case HeartbeatResponse.NotReady(String reason) -> new Contact.Held(reason);
                    case HeartbeatResponse.Rejected rejected -> new Contact.Held(rejected.detail());
                    case HeartbeatResponse.Accepted _ -> new Contact.Accepted();
                };
        };
    }

    public Contact contact() {
        return contact;
    }
}
