package io.quorate.server.http.controller;

import io.quorate.api.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a controller's front end asks about the group of controllers. Calls and answers are made on its event loop. */
public interface GroupService {
    /** This controller, whether it is a member or waits to be added. */
    Controller self();

    /** The members, by id. */
    List<Controller> members();

    /** Whether this controller has caught up with the metadata log since its start. Once true, it stays true. */
    default boolean hasCaughtUp() {
        return false;
    }

    /** Adds the controller that waits at an HTTP address, unless it is a member. The answer is empty once it is one. */
    void add(String address, Consumer<Optional<Failure>> callback);

    /** Removes a controller if it is a member. The answer is empty once it is none. */
    void remove(String id, Consumer<Optional<Failure>> callback);

    /**
     * Where a controller is.
     *
     * @param address for HTTP
     * @param peer host and port for the other controllers
     */
    record Controller(String id, String address, String peer) {}

    /** Why a change was not made; with {@link Problem#DEADLINE} it may still take effect. */
    record Failure(Problem problem, String message) {}
}
