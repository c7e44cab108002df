package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.server.fault.InjectedFaults;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Server management commands. */
final class ServerCommands {
    /** The Redis version whose behaviour the supported commands follow. */
    static final String REDIS_VERSION = "7.4.0";

    private static final long MICROS = 1_000;
    private static final long MILLIS = 1_000;

    private ServerCommands() {}

    static List<CommandSpec> all() {
        return List.of(
                SERVER.keyless("INFO", -1, "Returns information about this worker.", InfoCommand::of),
                SERVER.keyless("CONFIG", -2, "Returns configuration parameters.", ServerCommands::config),
                SERVER.keyless(
                        "TIME",
                        1,
                        "Returns the time.",
                        (arguments, client) -> new Prepared.Immediate(ServerCommands::time)));
    }

    private static Reply time() {
        long millis = InjectedFaults.wallMillis();
        return new Reply.Array(List.of(
                Reply.bulk(Long.toString(millis / MILLIS)), Reply.bulk(Long.toString(millis % MILLIS * MICROS))));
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
                "databases", "1",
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
