package io.quorate.core.redis.command;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;

/** The implementation of a command. It is deterministic, and throws only before it has changed anything. */
public interface LeaderCommand {

    Reply run(Arguments arguments, Keyspace keyspace) throws CommandException;
}
