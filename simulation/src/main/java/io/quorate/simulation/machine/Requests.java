package io.quorate.simulation.machine;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The requests of all clients. Passes each response to the client that waits for it, and notices those that hang. */
public final class Requests {
    /** How long after its timeout a request may still be answered. */
    public static final long GRACE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private record Deadline(long nanos, BooleanSupplier isConnected, Supplier<String> message) {}

    private final Timeline time;
    private final Map<Long, Consumer<ClientReply>> callbacks = new HashMap<>();
    private final Map<Long, Deadline> deadlines = new TreeMap<>();
    private long lastId;

    public Requests(Timeline time) {
        this.time = time;
    }

    public long nextId() {
        return ++lastId;
    }

    /** Returns the ID for a new request whose response goes to the callback. */
    public long expect(Consumer<ClientReply> callback) {
        expect(nextId(), callback);
        return lastId;
    }

    /** Call it before the request is sent, because a worker may respond at once. */
    public void expect(long id, Consumer<ClientReply> callback) {
        callbacks.put(id, callback);
    }

    /** Makes {@link #check} fail with the message if the request outlasts its timeout while it is connected. */
    public void require(long id, long timeoutNanos, BooleanSupplier isConnected, Supplier<String> message) {
        deadlines.put(id, new Deadline(time.nanos() + timeoutNanos + GRACE_NANOS, isConnected, message));
    }

    public boolean isPending(long id) {
        return callbacks.containsKey(id);
    }

    public void respond(long id, ClientReply reply) {
        deadlines.remove(id);
        Consumer<ClientReply> callback = callbacks.remove(id);
        if (callback != null) {
            callback.accept(reply);
        } else if (reply instanceof ClientReply.Executed) {
            throw new IllegalStateException("request " + id + " has two responses");
        }
    }

    public void check() {
        for (Deadline deadline : deadlines.values()) {
            if (time.nanos() > deadline.nanos() && deadline.isConnected().getAsBoolean()) {
                throw new Violation(
                        Invariant.ANSWERED_IN_TIME, deadline.message().get());
            }
        }
    }
}
