package io.quorate.server.redis.command;

import static io.quorate.core.redis.command.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.CommandSpec;
import io.quorate.server.redis.execution.RedisLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Server management commands. */
final class ServerCommands {
    /** The Redis version whose behaviour the supported commands follow. */
    static final String REDIS_VERSION = "7.4.0";

    private ServerCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless("INFO", -1, "Returns information about this worker.", InfoCommand::of),
                SERVER.keyless("CONFIG", -2, "Returns configuration parameters.", ServerCommands::config));
    }

    private static Prepared config(Arguments arguments, ClientState client) throws CommandException {
        if (!arguments.word(1).equals("GET")) {
            throw Errors.subcommand("CONFIG", arguments.at(1));
        }
        if (arguments.count() < 3) {
            throw Errors.arity("config|get");
        }
        Map<String, String> values = new TreeMap<>(Map.of(
                "appendonly", "yes",
                "databases", Integer.toString(Databases.COUNT),
                "maxclients", Integer.toString(RedisLimits.DEFAULT.connections()),
                "maxmemory", "0",
                "maxmemory-policy", "noeviction",
                "port", Integer.toString(client.settings().port()),
                "proto-max-bulk-len", Integer.toString(client.settings().maxValueBytes()),
                "save", "",
                "timeout", "0"));
        List<Glob> patterns = arguments.from(2).stream()
                .map(each -> new Glob(Bytes.utf8(Arguments.word(each).toLowerCase(Locale.ROOT))))
                .toList();
        return Prepared.known(new Reply.Pairs(values.entrySet().stream()
                .filter(each -> patterns.stream().anyMatch(pattern -> pattern.matches(Bytes.utf8(each.getKey()))))
                .map(each -> ConnectionCommands.pair(each.getKey(), Reply.bulk(each.getValue())))
                .toList()));
    }
}
