package io.quorate.server.redis.command;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;

/** The gateway's part of a command: validates the arguments and returns the work to do. */
public interface Preparation {

    Prepared of(Arguments arguments, ClientState client) throws CommandException;
}
