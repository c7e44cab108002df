package io.quorate.simulation.queue;

import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Scripts that read two keys, and write the successor of the larger number to one of them. Two that lock different keys
 * and miss each other's change write the same number, which is write skew.
 */
final class Sequence {
    private static final List<String> KEYS = List.of("left", "right");
    private static final String SCRIPT = """
        local left, right = redis.call('GET', 'left') or 0, redis.call('GET', 'right') or 0
        return redis.call('SET', ARGV[1], math.max(tonumber(left), tonumber(right)) + 1)
        """;

    private final QueueClients clients;

    Sequence(QueueClients clients) {
        this.clients = clients;
    }

    void operate(SimulatedWorker worker) {
        String key = clients.time.any(KEYS);
        String declared = clients.time.chance(0.6) ? "1 " + key : "0";
        boolean isLong = clients.time.chance(0.7);
        clients.send(worker, clients.script(QueueClients.DATABASE, SCRIPT, declared + " " + key, isLong), _ -> {});
    }

    /** Checks that each number in the committed log follows the one before it. */
    void check() {
        for (long index = 1; index <= clients.log.last(); index++) {
            long entry = index;
            long last =
                    KEYS.stream().mapToLong(key -> number(key, entry - 1)).max().orElseThrow();
            long[] written = KEYS.stream()
                    .filter(key -> !clients.log
                            .versions(QueueClients.key(key), entry - 1, entry)
                            .isEmpty())
                    .mapToLong(key -> number(key, entry))
                    .filter(number -> number != 0)
                    .sorted()
                    .toArray();
            if (!Arrays.equals(
                    written,
                    LongStream.rangeClosed(last + 1, last + written.length).toArray())) {
                throw clients.violation(
                        Invariant.LARGE_WRITES_ARE_ATOMIC,
                        "entry %d continues the sequence at %d with %s"
                                .formatted(index, last, Arrays.toString(written)));
            }
        }
    }

    private long number(String key, long index) {
        return clients.log
                .visible(QueueClients.key(key), index)
                .map(record -> Long.parseLong(record.value().bytes().toString()))
                .orElse(0L);
    }
}
