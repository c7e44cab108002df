package io.quorate.benchmarks.load;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A workload type and its concurrency: {@code put:64x16} means writes over 64 connections, each with 16 requests in
 * flight.
 *
 * @param connections 1 to {@link #MAX_CONNECTIONS}
 * @param depth 1 to {@link #MAX_DEPTH}
 */
public record Load(Action kind, int connections, int depth) {
    /** The connection limit of a worker. */
    public static final int MAX_CONNECTIONS = 10_000;

    /** The number of commands that a worker queues per connection. */
    public static final int MAX_DEPTH = 1_024;

    private static final Pattern SYNTAX = Pattern.compile("(put|get):(\\d{1,5})(?:x(\\d{1,5}))?");

    public Load {
        if (connections < 1 || connections > MAX_CONNECTIONS || depth < 1 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException("A workload must have 1 to " + MAX_CONNECTIONS
                    + " connections and a depth of 1 to " + MAX_DEPTH + ".");
        }
    }

    /**
     * Reads {@code KIND:CONNECTIONS} or {@code KIND:CONNECTIONSxDEPTH}.
     *
     * @throws IllegalArgumentException when it is neither
     */
    public static Load parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("Invalid workload '" + text
                    + "': expected KIND:CONNECTIONS or KIND:CONNECTIONSxDEPTH, such as put:64x16 or get:64.");
        }
        Action kind = Action.valueOf(matcher.group(1).toUpperCase(Locale.ROOT));
        String depth = matcher.group(3);
        return new Load(kind, Integer.parseInt(matcher.group(2)), depth == null ? 1 : Integer.parseInt(depth));
    }

    @Override
    public String toString() {
        return kind + ":" + connections + (depth == 1 ? "" : "x" + depth);
    }
}
