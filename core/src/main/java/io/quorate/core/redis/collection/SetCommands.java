package io.quorate.core.redis.collection;

import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.LeaderCommand;
import java.util.List;

/** The commands on sets. */
public final class SetCommands {

    private SetCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of();
    }
}
