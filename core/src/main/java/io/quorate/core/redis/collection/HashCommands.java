package io.quorate.core.redis.collection;

import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.LeaderCommand;
import java.util.List;

/** The commands on hashes. */
public final class HashCommands {

    private HashCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of();
    }
}
