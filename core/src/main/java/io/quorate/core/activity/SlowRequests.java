package io.quorate.core.activity;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.CommandEngine;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Keeps a gateway's slowest requests of the last one to two minutes. Not thread-safe. */
public final class SlowRequests {
    static final int MAX_PER_WINDOW = 16;
    static final long WINDOW_NANOS = 60_000 * Now.NANOS_PER_MILLI;

    /** Faster requests are not worth a look. */
    static final long MIN_NANOS = Now.NANOS_PER_MILLI;

    /**
     * Where a request's time went.
     *
     * @param waitingNanos at the gateway, for a leader or for the next attempt
     * @param retriedNanos in attempts that had to be repeated
     * @param leaderNanos in the last attempt: on the network and at the leader, including the commit of a write
     * @param leader the worker of the last attempt; empty if the request ended while it was waiting
     */
    public record Timing(long waitingNanos, long retriedNanos, long leaderNanos, String leader) {
        long nanos() {
            return waitingNanos + retriedNanos + leaderNanos;
        }
    }

    /**
     * A finished request, without its values.
     *
     * @param operation that of its first command
     * @param key the first stored key of that command, {@linkplain HotKeys#shortened shortened}
     * @param commands the commands that were sent together
     */
    public record Request(
            Now endedAt, String operation, Optional<Bytes> key, int commands, int partition, Timing timing) {}

    private static final Comparator<Request> FASTEST_FIRST =
            Comparator.comparingLong(request -> request.timing().nanos());

    private final CommandEngine engine;
    private List<Request> previous = List.of();
    private final PriorityQueue<Request> current = new PriorityQueue<>(FASTEST_FIRST);
    private long windowEndNanos = Long.MIN_VALUE;

    public SlowRequests(CommandEngine engine) {
        this.engine = engine;
    }

    /** Whether a request that took this long would be kept. */
    public boolean admits(long tookNanos, long nowNanos) {
        return tookNanos >= MIN_NANOS
                && (nowNanos >= windowEndNanos
                        || current.size() < MAX_PER_WINDOW
                        || tookNanos > current.element().timing().nanos());
    }

    public void add(ClientRequest request, int partition, Timing timing, Now now) {
        int commands = RequestCommands.count(request);
        if (commands == 0 || RequestCommands.isMaintenance(request)) {
            return;
        }
        if (now.monotonicNanos() >= windowEndNanos) {
            previous = List.copyOf(current);
            current.clear();
            windowEndNanos = now.monotonicNanos() + WINDOW_NANOS;
        }
        Optional<Bytes> key =
                RequestCommands.keys(engine, request, 0).stream().findFirst().map(HotKeys::shortened);
        current.add(new Request(now, RequestCommands.name(request), key, commands, partition, timing));
        if (current.size() > MAX_PER_WINDOW) {
            current.remove();
        }
    }

    /** Slowest first. */
    public List<Request> recent(long nowNanos) {
        return Stream.concat(previous.stream(), current.stream())
                .filter(request -> nowNanos - request.endedAt().monotonicNanos() < 2 * WINDOW_NANOS)
                .sorted(FASTEST_FIRST.reversed())
                .toList();
    }
}
