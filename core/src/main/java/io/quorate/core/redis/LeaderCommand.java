package io.quorate.core.redis;

/** The implementation of a command. It is deterministic, and throws only before it has changed anything. */
public interface LeaderCommand {

    Reply run(Arguments arguments, Keyspace keyspace) throws CommandException;
}
