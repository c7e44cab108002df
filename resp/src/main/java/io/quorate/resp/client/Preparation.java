package io.quorate.resp.client;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.redis.command.CommandSpec;
import java.util.Optional;

/** The gateway's part of a command: validates the arguments and returns the work to do. */
public interface Preparation {

    Prepared of(Arguments arguments, ClientState client) throws CommandException;

    /** The command goes to a leader as it is. */
    record None(CommandSpec<LeaderCommand> spec) implements Preparation {
        @Override
        public Prepared of(Arguments arguments, ClientState client) {
            return new Prepared.Keyed(spec, arguments, Optional.empty());
        }
    }
}
