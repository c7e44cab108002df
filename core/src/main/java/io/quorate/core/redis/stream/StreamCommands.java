package io.quorate.core.redis.stream;

import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.LeaderCommand;
import java.util.List;

/** The commands on streams. */
public final class StreamCommands {

    private StreamCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of();
    }
}
