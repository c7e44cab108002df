package io.quorate.redis;

import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import java.util.List;

/** Commands without keys that a transaction or a script can contain. */
public final class KeylessCommands {

    /** Clients choose commands by this version. */
    public static final String REDIS_VERSION = "7.4.0";

    private static final long MILLIS = 1_000;

    private KeylessCommands() {}

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                CommandFamily.CONNECTION.keyless(
                        "PING", -1, "Returns PONG, or the given message.", KeylessCommands::ping),
                CommandFamily.CONNECTION.keyless(
                        "ECHO", 2, "Returns the given message.", (arguments, _) -> new Reply.Bulk(arguments.at(1))),
                CommandFamily.SERVER.keyless(
                        "TIME", 1, "Returns the time.", (_, keyspace) -> time(keyspace.nowMillis())),
                CommandFamily.SERVER.keyless(
                        "INFO",
                        -1,
                        "Returns what a script can know of its server.",
                        (_, _) -> new Reply.Verbatim("# Server\r\nredis_version:" + REDIS_VERSION
                                + "\r\nredis_mode:standalone\r\nserver_name:quorate\r\n"
                                + "\r\n# Persistence\r\nloading:0\r\n\r\n# Replication\r\nrole:master\r\n")),
                CommandFamily.CONNECTION.keyless("SELECT", 2, "Selects a database.", KeylessCommands::select),
                publish("PUBLISH", false, "Publishes a message on a channel."),
                publish("SPUBLISH", true, "Publishes a message on a shard channel."));
    }

    private static Reply ping(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() > 2) {
            throw Errors.arity("ping");
        }
        return arguments.count() == 1 ? new Reply.Simple("PONG") : new Reply.Bulk(arguments.at(1));
    }

    /** The {@link Interpreter} changes the database. */
    private static Reply select(Arguments arguments, Keyspace keyspace) throws CommandException {
        arguments.integerBetween(1, 0, Database.COUNT - 1, Errors.NO_SUCH_DATABASE);
        return Reply.OK;
    }

    private static Reply time(long millis) {
        return Reply.array(
                Reply.bulk(Long.toString(millis / MILLIS)), Reply.bulk(Long.toString(millis % MILLIS * MILLIS)));
    }

    private static CommandSpec<LeaderCommand> publish(String name, boolean isShard, String summary) {
        LeaderCommand publish = (arguments, keyspace) -> {
            if (arguments.at(1).length() > Limits.MAX_KEY_BYTES) {
                throw CommandException.limit("ERR the channel name is longer than " + Limits.MAX_KEY_BYTES + " bytes");
            }
            keyspace.checkLength(arguments.at(2).length());
            long maxBytes = keyspace.context().environment().maxMessageBytes();
            if (arguments.at(2).length() > maxBytes) {
                throw CommandException.limit("ERR the message is longer than " + maxBytes
                        + " bytes, so no subscriber could receive it: raise CLIENT_MEMORY to twice its size");
            }
            keyspace.budget().admit(Usage.MESSAGE_BYTES, arguments.at(2).length());
            return new Reply.Int(keyspace.publish(arguments.at(1), arguments.at(2), isShard));
        };
        return CommandFamily.PUBSUB.keyless(name, 3, summary, publish).withFlags("pubsub", CommandSpec.MAY_REPLICATE);
    }
}
