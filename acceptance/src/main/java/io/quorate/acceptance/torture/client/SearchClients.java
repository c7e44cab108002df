package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.client.SearchModel.KeyType;
import io.quorate.acceptance.torture.client.SearchModel.Query;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Redis clients at every worker that take the steps of the {@link SearchModel}, and search. A step runs only directly after its
 * predecessor, whoever sends it and however late it arrives. So a search is linearizable exactly if its whole reply is that
 * after some number of steps: at least as many as any earlier reply has shown, and at most as many as have been sent.
 */
final class SearchClients extends RedisWorkload {
    private static final int DATABASE = 1;
    private static final long PAUSE_MILLIS = 100;
    private static final double WRITES = 0.4;

    /** Takes the number of a step, and then the length and the words of each command. Returns the steps taken so far. */
    private static final String STEP = """
            local taken = tonumber(redis.call('GET', KEYS[1]) or 0)
            if taken + 1 ~= tonumber(ARGV[1]) then return taken end
            local at = 2
            while at <= #ARGV do
                local last = at + tonumber(ARGV[at])
                redis.call(unpack(ARGV, at + 1, last))
                at = last + 1
            end
            return redis.call('INCR', KEYS[1])
            """;

    private final AtomicLong shownSteps = new AtomicLong();
    private final AtomicLong sentSteps = new AtomicLong();
    private volatile boolean hasIndexes;

    SearchClients(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            SplittableRandom random = new SplittableRandom(cluster.plan.seed + worker.hashCode());
            startClient(worker, DATABASE, (connection, _) -> operate(connection, random));
        }
    }

    private void operate(RedisConnection connection, SplittableRandom random) throws IOException {
        while (Pause.millis(PAUSE_MILLIS) && !isStopped()) {
            if (random.nextDouble() < WRITES) {
                step(connection);
            }
            if (hasIndexes) {
                Query query = Query.random(random);
                long minSteps = shownSteps.get();
                call(connection, query.command().toArray(String[]::new))
                        .ifPresent(reply -> compare(query, reply, minSteps));
            } else if (create(connection, KeyType.HASH) && create(connection, KeyType.JSON)) {
                hasIndexes = true;
            }
        }
    }

    private static boolean create(RedisConnection connection, KeyType type) throws IOException {
        String reply = connection.call(type.create().toArray(String[]::new));
        return reply.equals("+OK") || reply.endsWith("Index already exists");
    }

    private void step(RedisConnection connection) throws IOException {
        long step = shownSteps.get() + 1;
        List<String> call = new ArrayList<>(List.of("EVAL", STEP, "1", "search/steps", Long.toString(step)));
        for (List<String> command : SearchModel.commands(step)) {
            call.add(Integer.toString(command.size()));
            call.addAll(command);
        }
        sentSteps.accumulateAndGet(step, Math::max);
        Optional<Long> taken =
                call(connection, call.toArray(String[]::new)).map(reply -> Long.valueOf(reply.substring(1)));
        if (taken.orElse(step) < step) {
            violations.violation(
                    "step %d of the searched keys was seen, but only %d remain".formatted(step - 1, taken.get()));
        }
        taken.ifPresent(steps -> shownSteps.accumulateAndGet(steps, Math::max));
    }

    private void compare(Query query, String reply, long minSteps) {
        long maxSteps = sentSteps.get();
        count("results compared");
        query.explain(reply, minSteps, maxSteps)
                .ifPresentOrElse(
                        steps -> shownSteps.accumulateAndGet(steps, Math::max),
                        () -> violations.violation("between steps %d and %d, %s returned %s, but a scan at its start %s"
                                .formatted(minSteps, maxSteps, query, reply, query.scan(SearchModel.items(minSteps)))));
    }

    @Override
    void check() {
        if (counted("results compared") == 0 || shownSteps.get() == 0) {
            violations.violation("no search was answered, or no change of its keys was acknowledged");
        }
        read("the indexes", DATABASE, connection -> {
            for (KeyType type : KeyType.values()) {
                Query all = Query.all(type);
                compare(all, connection.call(all.command().toArray(String[]::new)), shownSteps.get());
            }
        });
    }
}
