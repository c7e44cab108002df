package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.TorturedCluster.PowerFailure;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Redis clients at every worker that append each token to two shared lists with one script. The lists must stay equal, and an
 * acknowledged token must be at the position of its reply, so that no token outlives an earlier one. Only a relaxed database may
 * lack tokens, and only those of one second in each power failure of all machines.
 */
final class Journals extends RedisWorkload {
    private static final String APPEND =
            "redis.call('RPUSH', KEYS[2], ARGV[1]) return redis.call('RPUSH', KEYS[1], ARGV[1])";
    private static final long PAUSE_MILLIS = 50;
    private static final int TOKENS_PER_LIST = 1_000;

    /** One second, and a margin for the leader's timer. */
    private static final long MAX_LOSS_NANOS = 1_500_000_000L;

    private record Append(String token, int position, long sentNanos, long repliedNanos) {}

    private final int database;
    private final boolean isRelaxed;
    private final AtomicLong lastToken = new AtomicLong();
    private final Map<String, Queue<Append>> acknowledged = new ConcurrentHashMap<>();

    Journals(TorturedCluster cluster, int database) {
        super(cluster);
        this.database = database;
        this.isRelaxed = database == RunPlan.RELAXED_DATABASE;
        RunPlan.WORKERS.forEach(worker -> startClient(worker, database, (connection, _) -> append(connection)));
    }

    private void append(RedisConnection connection) throws IOException {
        while (Pause.millis(PAUSE_MILLIS) && !isStopped()) {
            long number = lastToken.incrementAndGet();
            String token = Long.toString(number);
            String key = "journal/" + number / TOKENS_PER_LIST;
            long sentNanos = System.nanoTime();
            call(connection, "EVAL", APPEND, "2", key, key + "/copy", token)
                    .map(length ->
                            new Append(token, Integer.parseInt(length.substring(1)), sentNanos, System.nanoTime()))
                    .ifPresent(acknowledged.computeIfAbsent(key, _ -> new ConcurrentLinkedQueue<>())::add);
        }
    }

    @Override
    void check() {
        String name = "the " + (isRelaxed ? "relaxed" : "durable") + " database " + database;
        List<Append> lost = new ArrayList<>();
        acknowledged.forEach((key, appends) -> read(key + " of " + name, database, connection -> {
            String list = connection.call("LRANGE", key, "0", "-1");
            List<String> tokens = List.of(list.replaceAll("[\\[\\]]", "").split(", ", -1));
            violations.require(
                    list.equals(connection.call("LRANGE", key + "/copy", "0", "-1")),
                    "%s of %s has a part of a script",
                    key,
                    name);
            violations.require(new HashSet<>(tokens).size() == tokens.size(), "%s of %s has a token twice", key, name);
            for (Append append : appends) {
                int position = tokens.indexOf(append.token()) + 1;
                violations.require(
                        position == 0 || position == append.position(),
                        "%s of %s has %s at position %d",
                        key,
                        name,
                        append,
                        position);
                if (position == 0) {
                    lost.add(append);
                }
            }
        }));
        if (isRelaxed) {
            cluster.powerFailures().forEach(failure -> excuse(lost, failure));
        }
        violations.require(lost.isEmpty(), "%s has lost %d acknowledged writes", name, lost.size());
        violations.require(counted("applied") > 0, "no write to %s was acknowledged", name);
    }

    /** Removes the writes that the failure may have lost. Replies stop a second after the syncs, whenever the power fails. */
    private void excuse(List<Append> lost, PowerFailure failure) {
        long firstNanos = lost.stream()
                .mapToLong(Append::repliedNanos)
                .filter(nanos -> nanos > failure.syncsStoppedNanos() - MAX_LOSS_NANOS)
                .min()
                .orElse(failure.nanos());
        int before = lost.size();
        lost.removeIf(append -> append.repliedNanos() >= firstNanos
                && append.sentNanos() < Math.min(firstNanos + MAX_LOSS_NANOS, failure.nanos()));
        count("lost with the power", before - lost.size());
    }
}
