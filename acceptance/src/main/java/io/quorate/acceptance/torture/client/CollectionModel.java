package io.quorate.acceptance.torture.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The random steps of one client on collections of every type, and their results. They are determined by the seed. */
final class CollectionModel {
    /** The name prefix of keys that expire during the run, and are therefore not compared. */
    static final String EXPIRING = "expiring";

    private static final List<String> TYPES = List.of("hash", "list", "set", "zset", "stream");
    private static final int MAX_ELEMENTS_PER_STEP = 30;
    private static final int NAMES = 500;

    /** Makes a few elements fill a page. */
    private static final String PADDING = "-" + "x".repeat(40);

    /** @param reply the replies to all commands, as {@link RedisConnection#read} returns an array */
    record Step(List<String> commands, String reply) {}

    /** @param elements their text, by the number that identifies and orders them */
    private record Key(TreeMap<Integer, String> elements, long expiresMillis) {}

    private final SplittableRandom random;
    private final String prefix;
    private final long farFutureMillis;
    private final Map<String, Key> keys = new HashMap<>();
    private final List<String> commands = new ArrayList<>();
    private final List<String> replies = new ArrayList<>();
    private int serial;

    /** @param farFutureMillis a time after the end of the run */
    CollectionModel(long seed, String prefix, long farFutureMillis) {
        this.random = new SplittableRandom(seed);
        this.prefix = prefix;
        this.farFutureMillis = farFutureMillis;
    }

    Step next() {
        commands.clear();
        replies.clear();
        String type = TYPES.get(random.nextInt(TYPES.size()));
        String old = "old-" + type;
        Key key = keys.get(type);
        int choice = random.nextInt(30);
        if (key == null || choice < 16) {
            repeat(() -> add(type));
        } else if (choice < 24) {
            repeat(() -> remove(type, key.elements()));
        } else if (choice == 24) {
            keys.remove(type);
            send(":1", "DEL", type, "");
        } else if (choice == 25) {
            keys.put(old, keys.remove(type));
            send("+OK", "RENAME", type, prefix + old);
        } else if (choice == 26) {
            keys.put(old, new Key(new TreeMap<>(key.elements()), key.expiresMillis()));
            send(":1", "COPY", type, prefix + old + " REPLACE");
        } else if (choice == 27) {
            keys.put(old, new Key(new TreeMap<>(Map.of(0, "string")), 0));
            send("+OK", "SET", old, "string");
        } else if (choice == 28) {
            keys.put(type, new Key(key.elements(), farFutureMillis + serial));
            send(":1", "PEXPIREAT", type, Long.toString(farFutureMillis + serial));
        } else {
            keys.remove(type);
            send("+OK", "RENAME", type, prefix + EXPIRING + type);
            send(":1", "PEXPIRE", EXPIRING + type, Integer.toString(random.nextInt(1, 3_000)));
        }
        return new Step(List.copyOf(commands), replies.toString());
    }

    private void repeat(Runnable change) {
        for (int left = random.nextInt(MAX_ELEMENTS_PER_STEP); left >= 0; left--) {
            change.run();
        }
    }

    private void add(String type) {
        TreeMap<Integer, String> elements =
                keys.computeIfAbsent(type, _ -> new Key(new TreeMap<>(), 0)).elements();
        serial++;
        int number = type.equals("list") || type.equals("stream") ? serial : random.nextInt(NAMES);
        String name = number + PADDING;
        String text = switch (type) {
            case "hash", "zset" -> name + " " + serial;
            case "stream" -> number + "-0 field " + name;
            default -> name;
        };
        String added = elements.put(number, text) == null ? ":1" : ":0";
        switch (type) {
            case "hash" -> send(added, "HSET", type, text);
            case "list" -> send(":" + elements.size(), "RPUSH", type, text);
            case "set" -> send(added, "SADD", type, text);
            case "zset" -> send(added, "ZADD", type, serial + " " + name);
            default -> send(number + "-0", "XADD", type, text);
        }
    }

    /** Leaves one element, so that the key stays. */
    private void remove(String type, SortedMap<Integer, String> elements) {
        if (elements.size() > 1) {
            int number = type.equals("list")
                    ? elements.firstKey()
                    : elements.tailMap(random.nextInt(elements.lastKey() + 1)).firstKey();
            elements.remove(number);
            switch (type) {
                case "hash" -> send(":1", "HDEL", type, number + PADDING);
                case "list" -> send(number + PADDING, "LPOP", type, "");
                case "set" -> send(":1", "SREM", type, number + PADDING);
                case "zset" -> send(":1", "ZREM", type, number + PADDING);
                default -> send(":1", "XDEL", type, number + "-0");
            }
        }
    }

    private void send(String reply, String command, String name, String arguments) {
        commands.add(command + " " + prefix + name + " " + arguments);
        replies.add(reply);
    }

    /** Returns the {@linkplain #describe description} of each key, by its name without the prefix. */
    Map<String, String> state() {
        Map<String, String> state = new TreeMap<>();
        keys.forEach(
                (name, key) -> state.put(name, describe(name, key.elements().values().stream(), key.expiresMillis())));
        return state;
    }

    /**
     * Returns a canonical description of a key.
     *
     * @param expiresMillis 0 without a TTL
     */
    static String describe(String name, Stream<String> elements, long expiresMillis) {
        boolean isOrdered = name.endsWith("list") || name.endsWith("stream");
        return (isOrdered ? elements : elements.sorted())
                .collect(Collectors.joining(",", "", " until " + expiresMillis));
    }
}
