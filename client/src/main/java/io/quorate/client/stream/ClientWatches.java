package io.quorate.client.stream;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchOptions;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.StreamTransport;
import io.quorate.client.protocol.Scope;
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

    private final Set<ResumingWatch> open = new HashSet<>();
    private boolean closed;

    public ClientWatches(Router router, StreamTransport transport, ClientSettings settings) {
        this.context = new ResumingWatch.Context(router, transport, settings);
    }

    /**
     * Starts a watch.
     *
     * @param onClose runs when the watch is closed, possibly more than once
     * @throws WatchEndedException if the limit of watches is reached
     * @throws IllegalStateException if the client is closed
     */
    public synchronized ResumingWatch start(Scope scope, WatchOptions options, Runnable onClose) {
        if (closed) {
            throw new IllegalStateException("this client is closed");
        }
        if (open.size() >= MAX_WATCHES) {
            throw new WatchEndedException(
                    Refusal.of(Problem.OVERLOADED, "This client has reached its limit of " + MAX_WATCHES + " watches."),
                    options.from());
        }
        ResumingWatch watch = new ResumingWatch(context, new SystemTiming(), scope, options, ended -> {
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
