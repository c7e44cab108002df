package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * A list with a producer and a blocking consumer at each worker. No job may be popped twice, and an acknowledged one may be
 * missing only for each pop with an unknown outcome.
 */
final class SharedQueue extends RedisWorkload {
    private static final String KEY = CollectionClients.KEY_PREFIX + "queue}";
    private static final Pattern JOB = Pattern.compile("job-\\d+");
    private static final String PADDING = "-" + "x".repeat(200);
    private static final long PUSH_PAUSE_MILLIS = 200;

    /** Consumers pause after this many jobs, so that the list alternates between empty and several pages. */
    private static final int BURST_JOBS = 20;

    private static final long BURST_PAUSE_MILLIS = 3_000;

    private final AtomicLong jobs = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> popped = ConcurrentHashMap.newKeySet();

    SharedQueue(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            startClient(worker, 0, (connection, _) -> produce(connection));
            startClient(worker, 0, (connection, _) -> consume(connection));
        }
    }

    private void produce(RedisConnection connection) throws IOException {
        while (Pause.millis(PUSH_PAUSE_MILLIS)) {
            String job = "job-" + jobs.incrementAndGet();
            // Only the pops are counted.
            if (call(_ -> {}, connection, "RPUSH", KEY, job + PADDING).isEmpty()) {
                return;
            }
            acknowledged.add(job);
        }
    }

    private void consume(RedisConnection connection) throws IOException {
        for (int turn = 1; ; turn++) {
            Optional<String> reply = call(connection, "BLPOP", KEY, "1");
            if (reply.isEmpty()) {
                return;
            }
            received(reply.get());
            Pause.millis(turn % BURST_JOBS == 0 ? BURST_PAUSE_MILLIS : 0);
        }
    }

    private void received(String reply) {
        JOB.matcher(reply)
                .results()
                .forEach(job ->
                        violations.require(popped.add(job.group()), "the queue delivered %s twice", job.group()));
    }

    /** Accounts for every job. */
    @Override
    void check() {
        read("the queue", 0, connection -> received(connection.call("LRANGE", KEY, "0", "-1")));
        List<String> lost =
                acknowledged.stream().filter(job -> !popped.contains(job)).toList();
        long unknown = counted("unknown");
        if (lost.size() > unknown || popped.isEmpty()) {
            violations.violation("the queue delivered %d jobs and lost %s, with %d pops of unknown outcome"
                    .formatted(popped.size(), lost, unknown));
        }
    }
}
