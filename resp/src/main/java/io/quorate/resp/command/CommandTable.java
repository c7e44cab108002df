package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.platform.fault.InjectedFaults;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandIndex;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.key.CopyCommands;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.keyspace.ListingCommands;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All supported commands, by name: those that {@link LeaderCommands a leader runs}, and those that the gateway serves. */
public final class CommandTable {

    private static final List<CommandSpec<Preparation>> SORTED = List.copyOf(byName().values());

    private static final CommandIndex<Preparation> INDEX = new CommandIndex<>(
            Stream.concat(SORTED.stream(), MigrationCommands.all().stream()).toList());
    private static final CommandIndex<Preparation> SENTINEL = new CommandIndex<>(SentinelCommands.all(SORTED));

    private CommandTable() {}

    /** A gateway's command replaces the leader's command of the same name. */
    private static Map<String, CommandSpec<Preparation>> byName() {
        Map<String, CommandSpec<Preparation>> byName = new TreeMap<>();
        LeaderCommands.all().forEach(spec -> byName.put(spec.name(), spec.withHandler(forwarded(spec))));
        Stream.of(
                        ConnectionCommands.all(),
                        AuthCommands.all(),
                        ClientCommands.all(),
                        ServerCommands.all(),
                        SnapshotCommands.all(),
                        ClusterCommands.all(),
                        CatalogCommands.all(),
                        ListingCommands.all(),
                        ScriptCommands.all(),
                        FunctionCommands.all(),
                        PubSubCommands.all(),
                        SlowLogCommands.all(),
                        TransactionCommands.all())
                .flatMap(List::stream)
                .forEach(spec -> byName.put(spec.name(), spec));
        byName.replaceAll((_, spec) -> Subcommands.withHelp(spec));
        return byName;
    }

    /** A command such as PING, which needs no partition, runs at the gateway. */
    private static Preparation forwarded(CommandSpec<LeaderCommand> spec) {
        if (spec.name().equals("MOVE") || spec.name().equals("COPY")) {
            // They can name another database, so their keys do not tell all their partitions.
            return (arguments, client) -> new Prepared.Keyed(
                    spec, CopyCommands.withCodes(arguments, client.settings.numbering()), Optional.empty());
        }
        if (spec.name().equals("MEMORY")) {
            return (arguments, client) -> ServerCommands.memoryReport(arguments, client)
                    .orElseGet(() -> new Prepared.Keyed(spec, arguments, Optional.empty()));
        }
        if (spec.hasKeys() || spec.mayWrite() || spec.family() == CommandFamily.SEARCH) {
            return new Preparation.None(spec);
        }
        return (arguments, client) -> {
            var context = new Keyspace.Context(
                    Database.SHARDED,
                    InjectedFaults.wallMillis(),
                    client.settings.maxValueBytes(),
                    KeyspaceEvents.NONE,
                    RedisEnvironment.NONE);
            return Prepared.ofReply(spec.handler().run(arguments, new Keyspace(context, _ -> Optional.empty())));
        };
    }

    public static Optional<CommandSpec<Preparation>> find(Bytes name) {
        return INDEX.find(name);
    }

    /** Finds a command that this kind of port serves. */
    public static Optional<CommandSpec<Preparation>> find(ServerMode mode, Bytes name) {
        return (mode == ServerMode.SENTINEL ? SENTINEL : INDEX).find(name);
    }

    public static Collection<CommandSpec<Preparation>> all() {
        return SORTED;
    }
}
