package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * A list with redelivery, from which no acknowledged job may be lost. Some pushes are long requests, which change one
 * counter in their first entry and another in their last.
 */
final class ReliableQueue extends RedisWorkload {

    private static final String PUSH = """
            local first = redis.call('INCR', 'first')
            for i = 1, ARGV[2] do redis.call('SET', 'padding' .. i, string.rep('x', 450000)) end
            redis.call('RPUSH', 'jobs', ARGV[1])
            return first - redis.call('INCR', 'last')""";

    private static final Pattern JOB = Pattern.compile("job-\\d+");
    private static final long PUSH_PAUSE_MILLIS = 400;
    private static final int JOBS_PER_LONG_REQUEST = 50;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);

    private final AtomicLong jobs = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();

    ReliableQueue(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            startClient(worker, TorturedCluster.REDELIVERED_DATABASE, (connection, _) -> produce(connection));
            startClient(worker, TorturedCluster.REDELIVERED_DATABASE, (connection, _) -> {
                while (!isStopped()) {
                    call(connection, "BLPOP", "jobs", "1").ifPresent(this::receive);
                }
            });
        }
    }

    private void produce(RedisConnection connection) throws IOException {
        while (!isStopped() && Pause.millis(PUSH_PAUSE_MILLIS)) {
            long number = jobs.getAndIncrement();
            boolean isLong = number % JOBS_PER_LONG_REQUEST == 0;
            call(connection, "EVAL", PUSH, "0", "job-" + number, isLong ? "6" : "0")
                    .ifPresent(difference -> {
                        acknowledged.add("job-" + number);
                        count("long requests", isLong ? 1 : 0);
                        violations.require(
                                difference.equals(":0"),
                                "a script saw part of a long request: its counters differ by %s",
                                difference);
                    });
        }
    }

    private void receive(String reply) {
        JOB.matcher(reply).results().forEach(job -> count(received.add(job.group()) ? "delivered" : "duplicates"));
    }

    /** Takes the remaining jobs. */
    @Override
    void check() {
        long endNanos = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        read("the queue with redelivery", TorturedCluster.REDELIVERED_DATABASE, connection -> {
            while (!received.containsAll(acknowledged) && System.nanoTime() - endNanos < 0) {
                receive(connection.call("BLPOP", "jobs", "1"));
            }
        });
        List<String> lost =
                acknowledged.stream().filter(job -> !received.contains(job)).toList();
        violations.require(lost.isEmpty(), "the queue with redelivery lost %s", lost);
    }
}
