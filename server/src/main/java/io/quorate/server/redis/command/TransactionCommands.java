package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.TRANSACTION;

import io.quorate.server.redis.protocol.CommandException;
import java.util.List;

/** MULTI and what belongs to it, and WAIT. */
final class TransactionCommands {
    private TransactionCommands() {}

    static List<CommandSpec> all() {
        return List.of(
                control("MULTI", Prepared.Action.MULTI, "Begins a transaction."),
                control("EXEC", Prepared.Action.EXEC, "Executes a transaction."),
                control("DISCARD", Prepared.Action.DISCARD, "Gives a transaction up."),
                control("UNWATCH", Prepared.Action.UNWATCH, "Watches no key any more."),
                new CommandSpec(
                        "WATCH",
                        -2,
                        CommandFamily.TRANSACTION,
                        List.of("noscript", "loading", "stale", "fast"),
                        1,
                        -1,
                        1,
                        "Lets the next transaction fail if a key changes.",
                        (arguments, client) -> new Prepared.Watch(arguments.from(1))),
                TRANSACTION.keyless(
                        "WAIT",
                        3,
                        "Waits until replicas have this connection's writes on disk.",
                        (arguments, client) -> {
                            long replicas = arguments.integer(1);
                            long timeoutMillis = arguments.integer(2);
                            if (timeoutMillis < 0) {
                                throw new CommandException("ERR timeout is negative");
                            }
                            return new Prepared.Exclusive((cluster, ackTracker, callback) ->
                                    new AckWait(cluster, ackTracker, replicas, timeoutMillis, callback).start());
                        }));
    }

    private static CommandSpec control(String name, Prepared.Action action, String summary) {
        return TRANSACTION.keyless(name, 1, summary, (arguments, client) -> new Prepared.Control(action));
    }
}
