package io.quorate.server.redis.command;

import static io.quorate.core.redis.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.execution.RedisLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Server management commands. */
final class ServerCommands {
    /** Clients choose commands by this version. A later one would promise the expiry of hash fields. */
    static final String REDIS_VERSION = "7.2.0";

    private ServerCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless("INFO", -1, "Returns information about this worker.", InfoCommand::of),
                SERVER.keyless("CONFIG", -2, "Returns or sets configuration parameters.", ServerCommands::config));
    }

    private static Prepared config(Arguments arguments, ClientState client) throws CommandException {
        return switch (arguments.keyword(1)) {
            case "GET" -> configGet(arguments, client);
            case "SET" -> configSet(arguments, client);
            default -> throw Errors.subcommand("CONFIG", arguments.at(1));
        };
    }

    private static Prepared configSet(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() < 4) {
            throw Errors.arity("config|set");
        }
        if (!client.permissions().admin()) {
            client.auditDenial("CONFIG SET");
            throw Errors.notAllowed("config|set");
        }
        if (arguments.count() % 2 == 1) {
            throw Errors.syntax();
        }
        int unknown = arguments.keyword(2).equalsIgnoreCase(NotificationConfig.NAME) ? 4 : 2;
        if (unknown < arguments.count()) {
            throw new CommandException("ERR Unknown option or number of arguments for CONFIG SET - '"
                    + Errors.abbreviate(arguments.at(unknown)) + "'");
        }
        String flags = arguments
                .at(3)
                .asUtf8()
                .flatMap(KeyspaceEvents::parse)
                .orElseThrow(() -> new CommandException("ERR CONFIG SET failed (possibly related to argument '"
                        + NotificationConfig.NAME + "') - Invalid event class character. Use 'Ag$lshzxeKEtmdn'."));
        return new Prepared.Exclusive((_, _, callback) -> new NotificationConfig(client, callback).set(flags));
    }

    private static Prepared configGet(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() < 3) {
            throw Errors.arity("config|get");
        }
        Map<String, String> values = new TreeMap<>(Map.of(
                "appendonly",
                "yes",
                "databases",
                Integer.toString(Databases.COUNT),
                "maxclients",
                Integer.toString(RedisLimits.DEFAULT.connections()),
                "maxmemory",
                "0",
                "maxmemory-policy",
                "noeviction",
                "port",
                Integer.toString(client.settings().port()),
                "proto-max-bulk-len",
                Integer.toString(client.settings().maxValueBytes()),
                "save",
                "",
                "tcp-keepalive",
                Integer.toString(client.settings().keepAliveSeconds()),
                "timeout",
                "0"));
        List<Glob> patterns = arguments.from(2).stream()
                .map(each -> new Glob(Bytes.utf8(Arguments.keyword(each).toLowerCase(Locale.ROOT))))
                .toList();
        Predicate<String> isWanted = name -> {
            Bytes text = Bytes.utf8(name);
            return patterns.stream().anyMatch(pattern -> pattern.matches(text));
        };
        values.keySet().removeIf(isWanted.negate());
        if (!isWanted.test(NotificationConfig.NAME)
                || client.cluster().partitioning().isEmpty()
                || client.transaction().isPresent()) {
            return Prepared.ofReply(pairs(values));
        }
        return new Prepared.Exclusive((_, _, callback) -> new NotificationConfig(client, callback).get(events -> {
            values.put(NotificationConfig.NAME, events.text());
            return pairs(values);
        }));
    }

    private static Reply pairs(Map<String, String> values) {
        return new Reply.MapReply(values.entrySet().stream()
                .map(each -> ConnectionCommands.pair(each.getKey(), Reply.bulk(each.getValue())))
                .toList());
    }
}
