package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.client.CollectionSteps.KeyState;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Redis clients, one at each worker, that run {@link CollectionSteps} on their own keys and check every
 * reply. A client starts again with new keys after a step with an unknown outcome.
 *
 * <p>Each step is a script that also increments a counter, so the counter in a cluster or a restore determines which
 * state of the model its collections must have.
 */
final class CollectionClients extends RedisWorkload {
    static final String KEY_PREFIX = "{collections/";

    private static final String COUNTER = "steps";
    private static final String SCRIPT = """
        local replies = {}
        for i, command in ipairs(ARGV) do
          local words = {}
          for word in string.gmatch(command, '%S+') do words[#words + 1] = word end
          replies[i] = redis.call(unpack(words))
        end
        redis.call('INCR', KEYS[1])
        return replies\
        """;
    private static final long PAUSE_MILLIS = 100;
    private static final int PAGE_ELEMENTS = 10_000;

    /** The steps of one model. Confined to its client's thread until that has ended. */
    private record Sequence(
            long seed, int database, String prefix, List<Long> sentNanos, List<Long> acknowledgedNanos) {}

    private final long farFutureMillis =
            System.currentTimeMillis() + Duration.ofDays(365).toMillis();
    private final Queue<Sequence> sequences = new ConcurrentLinkedQueue<>();

    CollectionClients(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            int database = RunPlan.WORKERS.indexOf(worker) % 2;
            startClient(worker, database, (connection, generation) -> {
                String prefix = KEY_PREFIX + worker + "/" + generation + "}";
                var sequence = new Sequence(
                        cluster.plan.seed + prefix.hashCode(), database, prefix, new ArrayList<>(), new ArrayList<>());
                sequences.add(sequence);
                run(connection, sequence);
            });
        }
    }

    private void run(RedisConnection connection, Sequence sequence) throws IOException {
        CollectionSteps model = new CollectionSteps(sequence.seed(), sequence.prefix(), farFutureMillis);
        while (!isStopped()) {
            CollectionSteps.Step step = model.next();
            String[] arguments = Stream.concat(
                            Stream.of("EVAL", SCRIPT, "1", sequence.prefix() + COUNTER), step.commands().stream())
                    .toArray(String[]::new);
            sequence.sentNanos().add(System.nanoTime());
            Optional<String> reply = call(connection, arguments);
            if (reply.isEmpty()) {
                return;
            }
            if (!reply.get().equals(step.reply())) {
                violations.violation(step.commands() + " returned " + reply.get() + " instead of " + step.reply());
                return;
            }
            sequence.acknowledgedNanos().add(System.nanoTime());
            Pause.millis(PAUSE_MILLIS);
        }
    }

    @Override
    void check() {
        try (QuorateClient client = cluster.builder(RunPlan.WORKERS)
                .deadline(QuorateClientBuilder.MAX_DEADLINE)
                .build()) {
            int checked = check("the cluster", client, System.nanoTime(), System.nanoTime());
            violations.require(checked > 0, "no collection was written");
        }
    }

    /** Checks that the keys are exactly as they were at some time in an interval; returns the number of keys. */
    int check(String name, QuorateClient client, long startNanos, long endNanos) {
        int checked = 0;
        for (Sequence sequence : sequences) {
            Map<String, KeyState> found = keys(client.database(sequence.database()), sequence);
            KeyState counter = found.remove(COUNTER);
            int steps =
                    counter == null ? 0 : Integer.parseInt(counter.elements().getFirst());
            long least = before(startNanos, sequence.acknowledgedNanos());
            long most = before(endNanos, sequence.sentNanos());
            if (steps < least || steps > most) {
                violations.violation("%s has %d steps of %s instead of %d to %d"
                        .formatted(name, steps, sequence.prefix(), least, most));
            }
            CollectionSteps model = new CollectionSteps(sequence.seed(), sequence.prefix(), farFutureMillis);
            for (int step = 0; step < steps; step++) {
                model.next();
            }
            compare("%s, after %d steps of %s,".formatted(name, steps, sequence.prefix()), found, model.state());
            checked += found.size();
        }
        return checked;
    }

    private void compare(String where, Map<String, KeyState> found, Map<String, KeyState> expected) {
        violations.require(
                found.keySet().equals(expected.keySet()),
                "%s has the keys %s instead of %s",
                where,
                found.keySet(),
                expected.keySet());
        expected.forEach((key, state) -> Optional.ofNullable(found.get(key))
                .flatMap(actual -> actual.differenceFrom(state))
                .ifPresent(difference -> violations.violation(where + " has a " + key + " that " + difference)));
    }

    private static long before(long nanos, List<Long> times) {
        return times.stream().filter(time -> time - nanos < 0).count();
    }

    private static Map<String, KeyState> keys(QuorateClient client, Sequence sequence) {
        Bytes prefix = Bytes.utf8(sequence.prefix());
        Map<String, KeyState> state = new TreeMap<>();
        client.list(ListOptions.of(prefix).withValues()).forEach(key -> {
            String name = text(key.key()).substring(prefix.length());
            long expiresMillis = key.expiresMillis().orElse(Record.NEVER);
            if (!name.startsWith(CollectionSteps.EXPIRING)) {
                state.put(name, KeyState.of(name, elements(client, key).stream(), expiresMillis));
            }
        });
        return state;
    }

    /** Returns the text of each element, or the value of a string. */
    private static List<String> elements(QuorateClient client, ListedKey key) {
        if (key.collection().isEmpty()) {
            return List.of(text(key.value().orElseThrow().bytes()));
        }
        List<String> elements = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        do {
            ElementsResult result = client.elements(key.key(), cursor, PAGE_ELEMENTS);
            if (!(result instanceof ElementsResult.Page page)) {
                return List.of(result.toString());
            }
            page.elements().stream()
                    .filter(element -> element.kind() != Element.Kind.STREAM_STATE)
                    .map(element -> element.parts().stream()
                            .map(CollectionClients::text)
                            .collect(Collectors.joining(" ")))
                    .forEach(elements::add);
            cursor = page.cursor();
        } while (cursor.isPresent());
        return List.copyOf(elements);
    }

    private static String text(Bytes bytes) {
        return bytes.asUtf8().orElseThrow();
    }
}
