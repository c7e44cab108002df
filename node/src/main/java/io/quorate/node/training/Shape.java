package io.quorate.node.training;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** How a batch of calls is sent. */
public enum Shape {
    ALONE,
    PIPELINE,
    TRANSACTION,
    SCRIPT;

    /** Its arguments are the calls, each after the number of its own arguments. */
    private static final String CALLS = "local at, last = 1, #ARGV while at <= last do local count = tonumber(ARGV[at])"
            + " redis.call(unpack(ARGV, at + 1, at + count)) at = at + count + 1 end";

    /** Returns the time from the first request to the last reply. */
    long nanos(Connection connection, List<List<String>> calls) throws IOException {
        List<List<List<String>>> requests = switch (this) {
            case ALONE -> calls.stream().map(List::of).toList();
            case PIPELINE -> List.of(calls);
            case TRANSACTION -> List.of(transaction(calls));
            case SCRIPT -> List.of(List.of(script(calls)));
        };
        List<byte[]> encoded = requests.stream().map(Connection::encode).toList();
        int replies = requests.getFirst().size();
        long startNanos = System.nanoTime();
        for (byte[] request : encoded) {
            connection.exchange(request, replies);
        }
        return System.nanoTime() - startNanos;
    }

    private static List<List<String>> transaction(List<List<String>> calls) {
        List<List<String>> commands = new ArrayList<>(calls);
        commands.addFirst(List.of("MULTI"));
        commands.add(List.of("EXEC"));
        return commands;
    }

    private static List<String> script(List<List<String>> calls) {
        List<String> command = new ArrayList<>(List.of("EVAL", CALLS, "0"));
        for (List<String> call : calls) {
            command.add(Integer.toString(call.size()));
            command.addAll(call);
        }
        return command;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
