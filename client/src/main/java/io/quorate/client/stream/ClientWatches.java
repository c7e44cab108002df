package io.quorate.client.stream;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchOptions;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.StreamTransport;
import io.quorate.client.http.WireRequest;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.SystemTiming;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tracks the open watches of a client, so that they are closed with it. Thread-safe. */
public final class ClientWatches implements AutoCloseable {
    /** The limit of open watches per client. Each has its own connection. */
    public static final int MAX_WATCHES = 256;

    private final ResumingWatch.Context context;
    private final ClientWatches root;

    private final Set<ResumingWatch> open = new HashSet<>();
    private boolean closed;

    public ClientWatches(Router router, StreamTransport transport, ClientSettings settings) {
        this.context = new ResumingWatch.Context(router, transport, settings, WireRequest.DEFAULT_DATABASE);
        this.root = this;
    }

    private ClientWatches(ClientWatches root, ResumingWatch.Context context) {
        this.context = context;
        this.root = root;
    }

    /** Returns the watches of a database, which count toward this client's limit, and are closed with it. */
    public ClientWatches in(int database) {
        return new ClientWatches(
                this,
                new ResumingWatch.Context(
                        context.router().in(database), context.transport(), context.settings(), database));
    }

    /**
     * Starts a watch.
     *
     * @param onClose runs when the watch is closed, possibly more than once
     * @throws WatchEndedException if the limit of watches is reached
     * @throws IllegalStateException if the client is closed
     */
    public ResumingWatch start(WatchOptions options, Runnable onClose) {
        return root.start(context, options, onClose);
    }

    private synchronized ResumingWatch start(ResumingWatch.Context selected, WatchOptions options, Runnable onClose) {
        if (closed) {
            throw new IllegalStateException("this client is closed");
        }
        if (open.size() >= MAX_WATCHES) {
            throw new WatchEndedException(
                    Refusal.of(Problem.OVERLOADED, "This client has reached its limit of " + MAX_WATCHES + " watches."),
                    options.from());
        }
        ResumingWatch watch = new ResumingWatch(
                selected, new SystemTiming(), options, ClientCalls.routeOf(options.prefix()), ended -> {
                    remove(ended);
                    onClose.run();
                });
        open.add(watch);
        return watch;
    }

    private synchronized void remove(ResumingWatch watch) {
        open.remove(watch);
    }

    @Override
    public void close() {
        List<ResumingWatch> ending;
        synchronized (this) {
            closed = true;
            ending = new ArrayList<>(open);
        }
        ending.forEach(ResumingWatch::close);
    }
}
