package io.quorate.benchmarks.sweep;

import io.quorate.benchmarks.wire.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The keys of one size in one database of a store, and the values of the samples' variables. */
final class Data {
    /** Each has as many elements as the size says, or ten times as many bytes. */
    static final List<String> KEYS =
            List.of("string bits zeros hash volatile list set set2 pool zset scores names places visitors stream KEYS"
                    .split(" "));

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern REPETITION = Pattern.compile("(\\d+)\\*(.+)");
    private static final int VALUE_BYTES = 100;
    private static final int BYTES_PER_ELEMENT = 10;
    private static final int HUGE_BYTES = 16_000_000;
    private static final int LOAD_BATCH = 1_000;
    private static final String SCRIPT = "return redis.call('GET', KEYS[1])";
    private static final String LIBRARY = "#!lua name=bench\nredis.register_function{function_name='read',"
            + " callback=function(keys) return redis.call('GET', keys[1]) end, flags={'no-writes'}}";

    private final int database;
    private final int size;
    private final Map<String, String> constants = new HashMap<>();

    Data(int database, int size) {
        this.database = database;
        this.size = size;
        constants.put("d", Integer.toString(database));
        constants.put("v", text(VALUE_BYTES));
        constants.put("s", text(size * BYTES_PER_ELEMENT));
        constants.put("h", text(HUGE_BYTES));
    }

    int database() {
        return database;
    }

    private static String text(int bytes) {
        return Content.hex(new SplittableRandom(bytes), bytes);
    }

    private static String member(int position) {
        return "member" + (1_000_000_000 + position);
    }

    /** The connection must have selected the database. */
    void load(Connection connection) throws IOException {
        String value = constant("v");
        for (String key : List.of("hash", "volatile")) {
            fill(connection, at -> List.of("HSET", key, member(at), value));
        }
        fill(connection, at -> List.of("SET", "key" + at, value));
        fill(connection, at -> List.of("RPUSH", "list", member(at)));
        fill(connection, at -> List.of("SADD", "set", member(at)));
        fill(connection, at -> List.of("SADD", "set2", member(at + size / 2)));
        fill(connection, at -> List.of("SADD", "pool", member(at)));
        fill(connection, at -> List.of("ZADD", "zset", "" + at, member(at)));
        fill(connection, at -> List.of("ZADD", "scores", "" + at, member(at)));
        fill(connection, at -> List.of("ZADD", "names", "0", member(at)));
        fill(connection, at -> List.of("GEOADD", "places", "13." + at * 7L % size, "52." + at, member(at)));
        fill(connection, at -> List.of("PFADD", "visitors", member(at)));
        fill(connection, at -> List.of("XADD", "stream", (at + 1) + "-1", "field", value));
        connection.run(List.of(
                List.of("SET", "string", constant("s")),
                List.of("SET", "bits", constant("s")),
                List.of("SET", "zeros", "\0".repeat(size * BYTES_PER_ELEMENT)),
                List.of("XGROUP", "CREATE", "stream", "readers", "0"),
                List.of("XGROUP", "CREATE", "stream", "ackers", "0"),
                List.of("XGROUP", "CREATE", "stream", "workers", "0"),
                List.of("FUNCTION", "LOAD", "REPLACE", LIBRARY)));
        fill(connection, _ -> List.of("XREADGROUP GROUP workers c COUNT 1 STREAMS stream >".split(" ")));
        constants.put("sha", connection.bulk(List.of("SCRIPT", "LOAD", SCRIPT)));
        constants.put("dump", connection.bulk(List.of("DUMP", "hash")));
    }

    private void fill(Connection connection, IntFunction<List<String>> command) throws IOException {
        for (int from = 0; from < size; from += LOAD_BATCH) {
            connection.run(IntStream.range(from, Math.min(size, from + LOAD_BATCH))
                    .mapToObj(command)
                    .toList());
        }
    }

    private String constant(String name) {
        return Objects.requireNonNull(constants.get(name), name);
    }

    /** Returns the arguments of a call. With the same seed, a preparation has the same random positions as its call. */
    List<String> expand(String template, int call, long seed) {
        SplittableRandom random = new SplittableRandom(seed * LOAD_BATCH + call);
        List<String> arguments = new ArrayList<>();
        for (String word : template.split(" ", -1)) {
            Matcher repetition = REPETITION.matcher(word);
            List<String> parts =
                    repetition.matches() ? List.of(repetition.group(2).split(",", -1)) : List.of(word);
            for (int times = repetition.matches() ? Integer.parseInt(repetition.group(1)) : 1; times > 0; times--) {
                parts.forEach(part -> arguments.add(substitute(part, call, random)));
            }
        }
        return arguments;
    }

    private String substitute(String word, int call, SplittableRandom random) {
        Matcher variables = VARIABLE.matcher(word);
        if (variables.matches() && constants.containsKey(variables.group(1))) {
            return constant(variables.group(1));
        }
        return variables.replaceAll(variable -> switch (variable.group(1)) {
            case "i" -> Integer.toString(call);
            case "n" -> Integer.toString(random.nextInt(size));
            case "m" -> member(random.nextInt(size));
            case "x" -> (1 + random.nextInt(size)) + "-1";
            default -> throw new IllegalArgumentException("Unknown variable in " + word);
        });
    }
}
