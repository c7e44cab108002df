package io.quorate.node.training;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The keys of one size in one database of a store, and the values of the samples' variables. */
final class Data {
    /** Each has as many elements as the size says, or ten times as many bytes. The index has up to 1,000 documents. */
    static final List<String> KEYS = List.of(
            "string bits zeros hash volatile list set set2 pool zset scores names places visitors stream KEYS documents"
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

    /** What the data is loaded into. */
    interface Server<E extends Exception> {
        void run(List<List<String>> commands) throws E;

        /** Returns the reply of a command that answers with a bulk string. */
        String bulk(List<String> command) throws E;
    }

    private final int database;
    private final int size;
    private final Map<String, String> constants = new HashMap<>();

    Data(int database, int size) {
        this.database = database;
        this.size = size;
        constants.put("d", Integer.toString(database));
        constants.put("v", text(VALUE_BYTES));
        constants.put("s", text(size * BYTES_PER_ELEMENT));
        constants.put("f", vector(size / 2));
        constants.put(
                "j",
                IntStream.range(0, size / BYTES_PER_ELEMENT)
                        .mapToObj(
                                at -> "{\"id\":%d,\"name\":\"%s\",\"price\":%d.5}".formatted(at, member(at), at % 100))
                        .collect(Collectors.joining(
                                ",", "{\"name\":\"shop\",\"count\":1,\"open\":true,\"tags\":[1,2],\"items\":[", "]}")));
    }

    int database() {
        return database;
    }

    private static String text(int bytes) {
        byte[] random = new byte[bytes / 2];
        new SplittableRandom(bytes).nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    private static String member(int position) {
        return "member" + (1_000_000_000 + position);
    }

    /** Four floats, as the bytes of 16 digits. */
    private static String vector(int position) {
        return Long.toString(1_000_000_000_000_000L + position * 7_919_000_113L);
    }

    /** The server must have selected the database. */
    <E extends Exception> void load(Server<E> server) throws E {
        String value = constant("v");
        for (String key : List.of("hash", "volatile")) {
            fill(server, List.of("HSET", key), at -> List.of(member(at), value));
        }
        fill(server, List.of("MSET"), at -> List.of("key" + at, value));
        fill(server, List.of("RPUSH", "list"), at -> List.of(member(at)));
        fill(server, List.of("SADD", "set"), at -> List.of(member(at)));
        fill(server, List.of("SADD", "set2"), at -> List.of(member(at + size / 2)));
        fill(server, List.of("SADD", "pool"), at -> List.of(member(at)));
        fill(server, List.of("ZADD", "zset"), at -> List.of("" + at, member(at)));
        fill(server, List.of("ZADD", "scores"), at -> List.of("" + at, member(at)));
        fill(server, List.of("ZADD", "names"), at -> List.of("0", member(at)));
        fill(server, List.of("GEOADD", "places"), at -> List.of("13." + at * 7L % size, "52." + at, member(at)));
        fill(server, List.of("PFADD", "visitors"), at -> List.of(member(at)));
        fill(server, List.of(), at -> List.of("XADD", "stream", (at + 1) + "-1", "field", value));
        server.run(List.of(
                List.of("SET", "string", constant("s")),
                List.of("SET", "bits", constant("s")),
                List.of("SET", "zeros", "\0".repeat(size * BYTES_PER_ELEMENT)),
                List.of("XGROUP", "CREATE", "stream", "readers", "0"),
                List.of("XGROUP", "CREATE", "stream", "ackers", "0"),
                List.of("XGROUP", "CREATE", "stream", "workers", "0"),
                List.of("FUNCTION", "LOAD", "REPLACE", LIBRARY)));
        server.run(Collections.nCopies(
                Math.ceilDiv(size, LOAD_BATCH),
                List.of("XREADGROUP GROUP workers c COUNT %d STREAMS stream >"
                        .formatted(LOAD_BATCH)
                        .split(" "))));
        server.run(IntStream.range(0, Math.min(size, LOAD_BATCH))
                .mapToObj(at -> List.of(
                        "HSET doc%1$d tag t%2$d year %1$d text running,the,word%2$d place 13.%1$d,52.%1$d vector %3$s"
                                .formatted(at, at % 10, vector(at))
                                .split(" ")))
                .toList());
        constants.put("sha", server.bulk(List.of("SCRIPT", "LOAD", SCRIPT)));
        constants.put("dump", server.bulk(List.of("DUMP", "hash")));
    }

    /** Appends the words of many elements to each command. Without a command, each element is one. */
    private <E extends Exception> void fill(Server<E> server, List<String> command, IntFunction<List<String>> element)
            throws E {
        for (int from = 0; from < size; from += LOAD_BATCH) {
            List<List<String>> elements = IntStream.range(from, Math.min(size, from + LOAD_BATCH))
                    .mapToObj(element)
                    .toList();
            server.run(
                    command.isEmpty()
                            ? elements
                            : List.of(Stream.concat(
                                            command.stream(), elements.stream().flatMap(List::stream))
                                    .toList()));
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
            case "h" -> text(HUGE_BYTES);
            case "_" -> " ";
            case "i" -> Integer.toString(call);
            case "n" -> Integer.toString(random.nextInt(size));
            case "m" -> member(random.nextInt(size));
            case "x" -> (1 + random.nextInt(size)) + "-1";
            default -> throw new IllegalArgumentException("Unknown variable in " + word);
        });
    }
}
