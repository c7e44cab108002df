package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.simulation.client.RedisModel;
import io.quorate.simulation.client.RedisModel.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The random steps of one client on collections of every type, and their results. They are determined by the seed. */
final class CollectionSteps {
    /** The name prefix of keys that expire during the run, and are therefore not compared. */
    static final String EXPIRING = "expiring";

    private static final List<String> TYPES = List.of("hash", "list", "set", "zset", "stream");
    private static final int MAX_ELEMENTS_PER_STEP = 30;
    private static final int NAMES = 500;

    /** Makes a few elements fill a page. */
    private static final String PADDING = "-" + "x".repeat(40);

    /** By how much log time may fall behind real time, over all changes of leader (CONTRIBUTING.md#verification). */
    private static final long MAX_CLOCK_OFFSET_MILLIS = 10_000;

    /** Keeps the expiry times apart, so that one does not pass for an earlier one that is late. */
    private static final long EXPIRY_SPACING_MILLIS = 2 * MAX_CLOCK_OFFSET_MILLIS;

    /** @param expiresMillis {@code Record.NEVER} without a TTL */
    record KeyState(List<String> elements, long expiresMillis) {
        static KeyState of(String name, Stream<String> elements, long expiresMillis) {
            return new KeyState((isOrdered(name) ? elements : elements.sorted()).toList(), expiresMillis);
        }

        /**
         * All nodes share a clock that no fault steps, so only the delay of an append before a change of leader moves an
         * expiry time, and never to an earlier one. Leaders report such delays once they exceed a second (ADR 31).
         */
        Optional<String> differenceFrom(KeyState expected) {
            if (!elements.equals(expected.elements)) {
                return Optional.of("has the wrong elements");
            }
            long lateMillis = expiresMillis - expected.expiresMillis;
            return lateMillis == 0
                            || (lateMillis > SteadyClock.TOLERANCE_MILLIS && lateMillis <= MAX_CLOCK_OFFSET_MILLIS)
                    ? Optional.empty()
                    : Optional.of("expires at " + expiresMillis + " instead of " + expected.expiresMillis);
        }
    }

    /** @param reply the replies to all commands, as {@link RedisConnection#read} returns an array */
    record Step(List<String> commands, String reply) {}

    private final SplittableRandom random;
    private final String prefix;
    private final long farFutureMillis;
    private final RedisModel model = new RedisModel(Map.of(), 0);
    private final List<String> commands = new ArrayList<>();
    private final List<String> replies = new ArrayList<>();
    private int serial;

    /** @param farFutureMillis a time after the end of the run */
    CollectionSteps(long seed, String prefix, long farFutureMillis) {
        this.random = new SplittableRandom(seed);
        this.prefix = prefix;
        this.farFutureMillis = farFutureMillis;
    }

    Step next() {
        commands.clear();
        replies.clear();
        String type = TYPES.get(random.nextInt(TYPES.size()));
        String key = prefix + type;
        String old = prefix + "old-" + type;
        switch (model.keys.containsKey(key) ? random.nextInt(30) : -1) {
            case 0 -> send("DEL", key);
            case 1 -> send("RENAME", key, old);
            case 2 -> send("COPY", key, old, "REPLACE");
            case 3 -> send("SET", old, "string");
            case 4 -> send("PEXPIREAT", key, Long.toString(farFutureMillis + serial * EXPIRY_SPACING_MILLIS));
            case 5 -> {
                String expiring = prefix + EXPIRING + type;
                send("RENAME", key, expiring);
                send("PEXPIRE", expiring, Integer.toString(random.nextInt(1, 3_000)));
                model.keys.remove(expiring);
            }
            case 6, 7, 8, 9, 10, 11, 12, 13 -> repeat(() -> remove(key));
            default -> repeat(() -> add(type));
        }
        return new Step(List.copyOf(commands), replies.toString());
    }

    private void repeat(Runnable change) {
        for (int left = random.nextInt(MAX_ELEMENTS_PER_STEP); left >= 0; left--) {
            change.run();
        }
    }

    private void add(String type) {
        String number = Integer.toString(++serial);
        String element = RedisModel.ELEMENT_PREFIX + (isOrdered(type) ? serial : random.nextInt(NAMES)) + PADDING;
        String key = prefix + type;
        switch (type) {
            case "hash" -> send("HSET", key, element, number);
            case "list" -> send("RPUSH", key, element);
            case "set" -> send("SADD", key, element);
            case "zset" -> send("ZADD", key, number, element);
            default -> send("XADD", key, number + "-0", "field", element);
        }
    }

    /** Leaves one element, so that the key stays. */
    private void remove(String key) {
        Stored stored = Objects.requireNonNull(model.keys.get(key));
        if (stored.elements().size() > 1) {
            String element =
                    stored.elements().get(random.nextInt(stored.elements().size()));
            switch (stored.type()) {
                case "hash" -> send("HDEL", key, element);
                case "list" -> send("LPOP", key);
                case "set" -> send("SREM", key, element);
                case "zset" -> send("ZREM", key, element);
                default ->
                    send("XDEL", key, Objects.requireNonNull(stored.values().get(element)));
            }
        }
    }

    private void send(String... command) {
        commands.add(String.join(" ", command));
        List<String> reply = model.run(List.of(command));
        replies.add(
                switch (command[0]) {
                    case "XADD" -> command[2];
                    case "LPOP" -> reply.getFirst();
                    case "SET", "RENAME" -> "+" + reply.getFirst();
                    default -> ":" + reply.getFirst();
                });
    }

    /** Returns the state of each key, by its name without the prefix. */
    Map<String, KeyState> state() {
        Map<String, KeyState> state = new TreeMap<>();
        model.keys.forEach((key, stored) ->
                state.put(key.substring(prefix.length()), KeyState.of(key, texts(stored), stored.expiresMillis())));
        return state;
    }

    private static Stream<String> texts(Stored stored) {
        Stream<String> elements = stored.elements().stream();
        return switch (stored.type()) {
            case "string" -> Stream.of("string");
            case "hash", "zset" ->
                elements.map(each -> each + " " + stored.values().get(each));
            case "stream" -> elements.map(each -> stored.values().get(each) + " field " + each);
            default -> elements;
        };
    }

    private static boolean isOrdered(String name) {
        return name.endsWith("list") || name.endsWith("stream");
    }
}
