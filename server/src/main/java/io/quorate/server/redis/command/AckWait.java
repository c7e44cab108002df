package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.execution.AckTracker;
import io.quorate.server.redis.execution.Cluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * WAIT: replies with the number of followers that have persisted this connection's writes, as the minimum over its
 * partitions. Where too few have acknowledged, it writes a no-op entry and waits for that, because a replica that has
 * an entry has all earlier ones.
 */
final class AckWait {
    private static final int MAX_IN_FLIGHT = 16;
    private static final long PAUSE_MILLIS = 20;

    private final Cluster cluster;
    private final AckTracker ackTracker;
    private final long wanted;
    private final boolean hasTimeout;
    private final long deadlineNanos;
    private final Consumer<Reply> callback;
    private final Deque<AckTracker.LastWrite> remaining = new ArrayDeque<>();
    private int inFlight;

    /**
     * @param wanted the number of replicas, excluding the leader
     * @param timeoutMillis 0 to wait indefinitely
     */
    AckWait(Cluster cluster, AckTracker ackTracker, long wanted, long timeoutMillis, Consumer<Reply> callback) {
        this.cluster = cluster;
        this.ackTracker = ackTracker;
        this.wanted = wanted;
        this.hasTimeout = timeoutMillis > 0;
        this.deadlineNanos =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(timeoutMillis, TimeUnit.DAYS.toMillis(1)));
        this.callback = callback;
    }

    void start() {
        ackTracker.all().stream().filter(this::needsMoreAcks).forEach(remaining::addLast);
        if (remaining.isEmpty() || remainingMillis() <= 0) {
            callback.accept(new Reply.Int(minAcks()));
        } else {
            advance();
        }
    }

    /** The requested number is capped at the number of replicas. */
    private boolean needsMoreAcks(AckTracker.LastWrite write) {
        return write.acks() < Math.min(wanted + 1, write.replicas());
    }

    private long minAcks() {
        return ackTracker.all().stream()
                .mapToLong(write -> write.acks() - 1L)
                .min()
                .orElseGet(() -> Math.max(0, cluster.map().replicas() - 1L));
    }

    private long remainingMillis() {
        return hasTimeout
                ? TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime())
                : cluster.settings().requestTimeoutMillis();
    }

    private void advance() {
        while (inFlight < MAX_IN_FLIGHT && !remaining.isEmpty() && remainingMillis() > 0) {
            inFlight++;
            probe(remaining.removeFirst());
        }
        if (inFlight == 0) {
            remaining.clear();
            if (remainingMillis() > 0 && ackTracker.all().stream().anyMatch(this::needsMoreAcks)) {
                cluster.after(Math.min(PAUSE_MILLIS, remainingMillis()), this::start);
            } else {
                callback.accept(new Reply.Int(minAcks()));
            }
        }
    }

    private void probe(AckTracker.LastWrite write) {
        int acks = wanted + 1 >= write.replicas() ? WriteRequest.ALL : Math.max((int) wanted + 1, write.quorum());
        Bytes key = probeKey(write.key());
        WriteRequest request = WriteRequest.of(new Command.Get(key)).withAcks(acks);
        long timeoutMillis = Math.min(remainingMillis(), cluster.settings().requestTimeoutMillis());
        cluster.write(request, timeoutMillis, outcome -> {
            inFlight--;
            if (outcome instanceof Outcome.Applied applied) {
                ackTracker.applied(write.partition(), write.key(), applied);
            }
            advance();
        });
    }

    /** Returns a key in the same partition that is unlikely to exist, so that no value is transferred. */
    private static Bytes probeKey(Bytes key) {
        Optional<String> text = key.asUtf8().filter(name -> name.indexOf('{') < 0 && name.indexOf('}') < 0);
        return text.filter(_ -> key.length() < Limits.MAX_KEY_BYTES - 8)
                .map(name -> Bytes.utf8("{" + name + "}\0wait"))
                .orElse(key);
    }
}
