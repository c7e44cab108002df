package io.quorate.server.redis.command;

import static io.quorate.core.redis.command.CommandFamily.TRANSACTION;

import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.command.CommandSpec;
import java.util.List;

/** MULTI, EXEC, DISCARD, WATCH, UNWATCH and WAIT. */
final class TransactionCommands {
    private TransactionCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                control("MULTI", Prepared.Action.MULTI, "Starts a transaction."),
                control("EXEC", Prepared.Action.EXEC, "Executes a transaction."),
                control("DISCARD", Prepared.Action.DISCARD, "Discards a transaction."),
                control("UNWATCH", Prepared.Action.UNWATCH, "Stops watching all keys."),
                TRANSACTION.keyless(
                        "WAIT",
                        3,
                        "Waits until replicas have persisted this connection's writes.",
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

    private static CommandSpec<Preparation> control(String name, Prepared.Action action, String summary) {
        return TRANSACTION.keyless(name, 1, summary, (arguments, client) -> new Prepared.Control(action));
    }
}
