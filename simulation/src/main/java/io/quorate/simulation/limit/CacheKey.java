package io.quorate.simulation.limit;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A key of a cache: mostly small strings, with a few hashes that have pages.
 *
 * @param ttlMillis the shortest TTL, which outlasts a run and its clock steps; 0 for none
 */
record CacheKey(String name, boolean isHash, long ttlMillis) {
    /** Has the token of the last write of a hash. */
    static final String RECEIPT = "receipt";

    private static final long DAY_MILLIS = 86_400_000;
    private static final int FIELDS = 6;
    private static final int MAX_PADDING = 150;
    private static final int MAX_FIELD_BYTES = 300;

    /** The names are not in the order of the TTLs. */
    static final List<CacheKey> ALL = Stream.of(
                    group("login", 6, 700 * DAY_MILLIS), group("page", 16, 7 * DAY_MILLIS), group("setting", 2, 0))
            .flatMap(keys -> keys)
            .toList();

    private static Stream<CacheKey> group(String prefix, int count, long ttlMillis) {
        return IntStream.range(0, count).mapToObj(at -> new CacheKey(prefix + "-" + at, at % 4 == 1, ttlMillis));
    }

    /** Returns a string that begins with the token. */
    static String value(String token, RandomGenerator random) {
        return token + ":" + "v".repeat(random.nextInt(MAX_PADDING));
    }

    /** Returns the commands that store the key, and the token in one string. */
    List<String> write(String token, RandomGenerator random) {
        long ttl = ttlMillis + random.nextLong(ttlMillis + 1);
        if (!isHash) {
            return List.of("SET " + name + " " + value(token, random) + (ttl == 0 ? "" : " PX " + ttl));
        }
        StringBuilder fields = new StringBuilder("HSET " + name);
        for (int field = 0; field < FIELDS; field++) {
            fields.append(" f").append(field).append(' ').append("h".repeat(1 + random.nextInt(MAX_FIELD_BYTES)));
        }
        List<String> commands = new ArrayList<>(List.of(fields.toString(), "SET " + RECEIPT + " " + token + ":"));
        if (ttl > 0) {
            commands.add("PEXPIRE " + name + " " + ttl);
        }
        return List.copyOf(commands);
    }
}
