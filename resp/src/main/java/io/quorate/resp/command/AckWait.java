package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.LongKeys;
import io.quorate.core.scan.FanOut;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.WriteTracker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * WAIT and WAITAOF: finds the number of replicas that have persisted this connection's writes, as the minimum over its
 * partitions. Where too few have acknowledged, it writes a no-op entry and waits for that, because a replica that has
 * an entry has all earlier ones. Without a write since the last such command, only these entries count, so that a follower
 * that has failed meanwhile does not.
 */
final class AckWait {
    private static final int MAX_IN_FLIGHT = 16;
    private static final long PAUSE_MILLIS = 20;

    /** Random keys miss a partition this many times per partition with a probability below 10^-13. */
    private static final int CANDIDATES_PER_PARTITION = 32;

    private final ClientState client;
    private final GatewayClient gateway;

    private final long wanted;
    private final boolean hasTimeout;
    private final long deadlineNanos;
    private final LongConsumer callback;

    private final Map<Integer, Optional<Bytes>> probeKeys = new HashMap<>();
    private WriteTracker writes;

    /**
     * @param wanted the number of replicas, excluding the leader
     * @param timeoutMillis 0 to wait indefinitely
     * @param callback receives the number of replicas, including the leader
     */
    AckWait(ClientState client, long wanted, long timeoutMillis, LongConsumer callback) {
        this.client = client;
        this.gateway = client.gateway;
        this.writes = gateway.writes;
        this.wanted = Math.min(wanted, Integer.MAX_VALUE);
        this.hasTimeout = timeoutMillis > 0;
        this.deadlineNanos =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(timeoutMillis, TimeUnit.DAYS.toMillis(1)));
        this.callback = callback;
    }

    void start() {
        if (writes.takeHasWritten()) {
            repeat();
            return;
        }
        IntStream partitions = writes.all().isEmpty()
                ? partitionsOfDatabase()
                : writes.all().stream().mapToInt(WriteTracker.LastWrite::partition);
        writes = new WriteTracker();
        partitions.filter(each -> probeKey(each).isPresent()).forEach(each -> writes.applied(each, 1, gateway.map()));
        probeEach(write -> write.replicas() > 1, this::repeat);
    }

    private IntStream partitionsOfDatabase() {
        Partitioning partitioning = gateway.partitioning().orElseThrow();
        return client.database().isSharded()
                ? IntStream.range(0, partitioning.partitions())
                : IntStream.of(client.database().partition(partitioning));
    }

    private void repeat() {
        probeEach(this::needsMoreAcks, () -> {
            if (remainingMillis() > 0
                    && !writes.mayHaveLost()
                    && gateway.disconnect.isOpen()
                    && (hasTimeout || !gateway.disconnect.isInputClosed())
                    && writes.all().stream().anyMatch(this::needsMoreAcks)) {
                gateway.after(Math.min(PAUSE_MILLIS, remainingMillis()), this::repeat);
            } else {
                callback.accept(minAcks());
            }
        });
    }

    /** The requested number is capped at the number of replicas. Without a key to probe, no more can be learned. */
    private boolean needsMoreAcks(WriteTracker.LastWrite write) {
        return write.acks() < Math.min(wanted + 1, write.replicas())
                && probeKey(write.partition()).isPresent();
    }

    private long minAcks() {
        return writes.mayHaveLost()
                ? 0
                : writes.all().stream()
                        .mapToLong(WriteTracker.LastWrite::acks)
                        .min()
                        .orElse(1);
    }

    private long remainingMillis() {
        return hasTimeout
                ? TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime())
                : gateway.settings.requestTimeoutMillis();
    }

    private void probeEach(Predicate<WriteTracker.LastWrite> isWanted, Runnable then) {
        List<WriteTracker.LastWrite> probed =
                writes.all().stream().filter(isWanted).toList();
        FanOut.run(probed.stream().takeWhile(_ -> remainingMillis() > 0), MAX_IN_FLIGHT, this::probe, then);
    }

    private void probe(WriteTracker.LastWrite write, Runnable done) {
        // The quorum comes first, because a request for more may have no outcome before the timeout.
        int acks = write.acks() < write.quorum()
                ? write.quorum()
                : wanted + 1 >= write.replicas() ? WriteRequest.ALL : (int) wanted + 1;
        Bytes key = probeKey(write.partition()).orElseThrow();
        WriteRequest request = WriteRequest.of(new Command.Get(key)).withAcks(acks);
        long timeoutMillis = Math.min(remainingMillis(), gateway.settings.requestTimeoutMillis());
        gateway.write(request, timeoutMillis, outcome -> {
            if (outcome instanceof Outcome.Applied applied) {
                writes.applied(write.partition(), applied);
            } else if (!client.permissions().canRead(key)) {
                probeKeys.remove(write.partition());
            }
            done.run();
        });
    }

    private Optional<Bytes> probeKey(int partition) {
        return probeKeys.computeIfAbsent(
                partition,
                _ -> client.permissions().readablePrefixes().stream()
                        .flatMap(prefix -> keyIn(partition, prefix).stream())
                        .findFirst());
    }

    /** Returns a key of the partition with this prefix. It is unlikely to exist, so that no value is transferred. */
    private Optional<Bytes> keyIn(int partition, Bytes prefix) {
        Partitioning partitioning = gateway.partitioning().orElseThrow();
        String start = prefix.asUtf8().orElseThrow() + "\0wait";
        int candidates = partitioning.ofAll(prefix).isPresent()
                ? 1
                : CANDIDATES_PER_PARTITION * gateway.map().partitions();
        return IntStream.range(0, candidates)
                .mapToObj(number -> Bytes.utf8(start + number))
                .filter(key -> !LongKeys.isLong(key) && partitioning.of(key) == partition)
                .findFirst();
    }
}
