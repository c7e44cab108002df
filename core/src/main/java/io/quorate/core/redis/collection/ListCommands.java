package io.quorate.core.redis.collection;

import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.LeaderCommand;
import java.util.List;

/** The commands on lists. */
public final class ListCommands {

    private ListCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of();
    }
}
