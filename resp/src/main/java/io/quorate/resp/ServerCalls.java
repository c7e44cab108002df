package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.RedisEnvironment.ServerReply;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.command.CatalogCommands;
import io.quorate.resp.command.CommandTable;
import io.quorate.resp.command.Subcommands;
import io.quorate.resp.pubsub.SubscriptionCounts;
import io.quorate.resp.pubsub.Topic;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The commands about the server that a script calls. The leader's worker answers them at once from what it knows,
 * without a connection and without asking other workers. Confined to the event loop.
 */
public record ServerCalls(
        SubscriptionCounts counts, Supplier<ClusterMap> map, Supplier<RedisConfig> config, String version) {
    private static final String NOT_ALLOWED = "ERR This Redis command is not allowed from script";

    /** The work for each command of the table that COMMAND looks at, and for each topic that PUBSUB does. */
    private static final int ITEM_WORK = 20;

    /** Returns empty for an unknown command. */
    public Optional<ServerReply> serve(Arguments command, Permissions permissions) {
        return CommandTable.find(command.at(0)).map(spec -> {
            Budget budget = new Budget();
            try {
                Reply reply = reply(spec, command, permissions, budget);
                return new ServerReply(reply, budget.work());
            } catch (CommandException refused) {
                return new ServerReply(refused.reply(), budget.work());
            }
        });
    }

    private Reply reply(CommandSpec<?> spec, Arguments command, Permissions permissions, Budget budget)
            throws CommandException {
        if (!spec.acceptsArity(command.count())) {
            throw new CommandException("ERR Wrong number of args calling Redis command from script");
        }
        if (!spec.isPermitted(command, Database.SHARDED, permissions)) {
            throw Errors.notAllowed(spec.name());
        }
        if (command.count() == 2 && command.keyword(1).equals("HELP")) {
            return Subcommands.help(spec.name()).orElse(Errors.failure(NOT_ALLOWED));
        }
        return switch (spec.name()) {
            case "WAIT" -> followers(command);
            case "WAITAOF" -> Reply.array(new Reply.Int(config.get().hasRelaxed() ? 0 : 1), followers(command));
            case "LOLWUT" -> new Reply.Verbatim("Quorate ver. " + version + "\n");
            case "PUBSUB" -> pubSub(command, permissions, budget);
            case "COMMAND" -> {
                if (!budget.charge(ITEM_WORK * (CommandTable.all().size() + command.bytes()))) {
                    throw new CommandException("ERR COMMAND has too many arguments for a script");
                }
                yield CatalogCommands.reply(command);
            }
            case "CLUSTER" ->
                command.count() == 3 && command.keyword(1).equals("KEYSLOT")
                        ? new Reply.Int(Partitioning.slot(command.at(2)))
                        : Errors.failure(NOT_ALLOWED);
            default -> Errors.failure(NOT_ALLOWED);
        };
    }

    /** This many have every write of the connection before the script's reply is sent, unless a database is relaxed. */
    private Reply followers(Arguments command) throws CommandException {
        for (int index = 1; index < command.count(); index++) {
            command.integer(index);
        }
        return new Reply.Int(
                config.get().hasRelaxed() ? 0 : Math.max(0, map.get().writeQuorum() - 1));
    }

    private Reply pubSub(Arguments command, Permissions permissions, Budget budget) throws CommandException {
        String subcommand = command.keyword(1);
        Topic.Kind kind = subcommand.startsWith("SHARD") ? Topic.Kind.SHARD_CHANNEL : Topic.Kind.CHANNEL;
        Glob pattern = new Glob(command.count() == 3 ? command.at(2) : Bytes.utf8("*"));
        if (subcommand.equals("NUMSUB") || subcommand.equals("SHARDNUMSUB")) {
            List<Reply> pairs = new ArrayList<>();
            for (Bytes channel : command.from(2)) {
                if (!permissions.canSubscribe(channel)) {
                    throw Errors.channelNotAllowed();
                }
                pairs.add(new Reply.Bulk(channel));
                pairs.add(new Reply.Int(counts.countKnown(new Topic(kind, channel))));
            }
            return new Reply.Array(pairs);
        }
        if (subcommand.equals("NUMPAT") && command.count() == 2) {
            return new Reply.Int(names(Topic.Kind.PATTERN, pattern, budget).size());
        }
        if ((subcommand.equals("CHANNELS") || subcommand.equals("SHARDCHANNELS")) && command.count() <= 3) {
            return new Reply.Array(names(kind, pattern, budget).stream()
                    .filter(permissions::canSubscribe)
                    .<Reply>map(Reply.Bulk::new)
                    .toList());
        }
        throw Errors.subcommand("PUBSUB", command.at(1));
    }

    private SortedSet<Bytes> names(Topic.Kind kind, Glob pattern, Budget budget) throws CommandException {
        SortedSet<Bytes> names = new TreeSet<>();
        for (Iterator<Topic> each = counts.known(kind).iterator(); each.hasNext() && budget.charge(ITEM_WORK); ) {
            Topic topic = each.next();
            if (topic.kind() == kind && pattern.matches(topic.name(), budget)) {
                names.add(topic.name());
            }
        }
        if (budget.isExceeded()) {
            throw new CommandException("ERR there are too many channels for a script to list");
        }
        return names;
    }
}
