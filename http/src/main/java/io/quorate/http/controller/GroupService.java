package io.quorate.http.controller;

import io.quorate.api.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The membership of the controller group. Calls and callbacks run on the controller's event loop. */
public interface GroupService {
    /** Returns this controller, whether it is a member or is waiting to be added. */
    Controller self();

    /** Returns the members, sorted by ID. */
    List<Controller> members();

    /** Whether this controller has caught up with the metadata log since startup. Once true, it stays true. */
    default boolean hasCaughtUp() {
        return false;
    }

    /** Adds the controller at this HTTP address. Idempotent. The callback receives empty on success. */
    void add(String address, Consumer<Optional<Failure>> callback);

    /** Removes a controller. Idempotent. The callback receives empty on success. */
    void remove(String id, Consumer<Optional<Failure>> callback);

    /**
     * The addresses of a controller.
     *
     * @param address its HTTP address
     * @param peer its host and port for Raft traffic
     */
    record Controller(String id, String address, String peer) {}

    /** Why a change failed. With {@link Problem#DEADLINE} it may still take effect. */
    record Failure(Problem problem, String message) {}
}
