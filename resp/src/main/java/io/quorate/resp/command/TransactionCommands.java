package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.TRANSACTION;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import java.util.List;
import java.util.function.LongFunction;

/** MULTI, EXEC, DISCARD, WATCH, UNWATCH, WAIT and WAITAOF. */
final class TransactionCommands {
    private TransactionCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                control("MULTI", Prepared.Control.MULTI, "Starts a transaction."),
                control("EXEC", Prepared.Control.EXEC, "Executes a transaction."),
                control("DISCARD", Prepared.Control.DISCARD, "Discards a transaction."),
                // Inside a transaction it has no effect, because EXEC clears all watches anyway.
                TRANSACTION.keyless(
                        "UNWATCH",
                        1,
                        "Stops watching all keys.",
                        (_, client) -> client.transaction().isPresent()
                                ? Prepared.ofReply(Reply.OK)
                                : Prepared.ofAction(client::end)),
                blocking(
                        "WAIT",
                        3,
                        "Waits until replicas have persisted this connection's writes.",
                        TransactionCommands::waitForReplicas),
                blocking(
                        "WAITAOF",
                        4,
                        "Waits until the leader and replicas have persisted this connection's writes.",
                        TransactionCommands::waitForDisks));
    }

    private static Prepared waitForReplicas(Arguments arguments, ClientState client) throws CommandException {
        return await(client, arguments.integer(1), arguments.at(2), TransactionCommands::followers);
    }

    private static Reply followers(long acks) {
        return new Reply.Int(Math.max(0, acks - 1));
    }

    /** WAIT also waits for disks, so this differs only in its reply. */
    private static Prepared waitForDisks(Arguments arguments, ClientState client) throws CommandException {
        long local = arguments.integer(1);
        if (local != 0 && local != 1) {
            throw new CommandException("ERR value is out of range, value must between 0 and 1");
        }
        long replicas = Arguments.number(arguments.at(2))
                .filter(number -> number >= 0)
                .orElseThrow(() -> new CommandException("ERR value is out of range, must be positive"));
        return await(
                client,
                replicas,
                arguments.at(3),
                acks -> Reply.array(new Reply.Int(Math.min(1, acks)), followers(acks)));
    }

    private static Prepared await(ClientState client, long replicas, Bytes timeout, LongFunction<Reply> reply)
            throws CommandException {
        long timeoutMillis = Arguments.number(timeout)
                .orElseThrow(() -> new CommandException("ERR timeout is not an integer or out of range"));
        if (timeoutMillis < 0) {
            throw new CommandException("ERR timeout is negative");
        }
        // As in Redis, it does not wait inside a transaction.
        long wanted = client.transaction().isPresent() ? 0 : replicas;
        client.gateway.requirePartitioning();
        return Prepared.deferredReply(callback ->
                new AckWait(client, wanted, timeoutMillis, acks -> callback.accept(reply.apply(acks))).start());
    }

    private static CommandSpec<Preparation> blocking(String name, int arity, String summary, Preparation handler) {
        return TRANSACTION.keyless(name, arity, summary, handler).withFlags(CommandSpec.BLOCKING);
    }

    private static CommandSpec<Preparation> control(String name, Prepared.Control action, String summary) {
        return TRANSACTION.keyless(name, 1, summary, (_, _) -> action);
    }
}
