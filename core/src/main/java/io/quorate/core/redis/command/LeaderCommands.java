package io.quorate.core.redis.command;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandFamily;
import io.quorate.core.redis.CommandIndex;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.collection.GeoCommands;
import io.quorate.core.redis.collection.HashCommands;
import io.quorate.core.redis.collection.ListCommands;
import io.quorate.core.redis.collection.SetCommands;
import io.quorate.core.redis.collection.SortCommand;
import io.quorate.core.redis.collection.SortedSetCommands;
import io.quorate.core.redis.delivery.DeliveryCommands;
import io.quorate.core.redis.rdb.DumpCommands;
import io.quorate.core.redis.stream.StreamCommands;
import io.quorate.core.redis.transfer.TransferCommands;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of the commands that a leader runs. */
public final class LeaderCommands {

    private static final List<String> BLIND = List.of(
            "SETEX", "PSETEX", "SETNX", "MSET", "MSETNX", "MSETEX", "DEL", "UNLINK", "EXISTS", "TOUCH", "WATCH");

    private static final List<CommandSpec<LeaderCommand>> ALL = Stream.of(
                    StringCommands.all(),
                    AssignmentCommands.all(),
                    NumberCommands.all(),
                    BitmapCommands.all(),
                    HashCommands.all(),
                    ListCommands.all(),
                    SetCommands.all(),
                    SortedSetCommands.all(),
                    StreamCommands.all(),
                    FieldExpiryCommands.all(),
                    GeoCommands.all(),
                    HyperLogLogCommands.all(),
                    SortCommand.all(),
                    KeyCommands.all(),
                    CopyCommands.all(),
                    DumpCommands.all(),
                    ObjectCommands.all(),
                    ExpiryCommands.all(),
                    KeylessCommands.all(),
                    ListingCalls.all(),
                    ScriptCalls.all())
            .flatMap(List::stream)
            .map(spec -> spec.withHandler(releasingMemory(spec.handler())))
            .toList();

    private static final CommandIndex<LeaderCommand> INDEX = new CommandIndex<>(ALL);

    private LeaderCommands() {}

    private static LeaderCommand releasingMemory(LeaderCommand command) {
        return (arguments, keyspace) -> keyspace.budget().endCommand(command.run(arguments, keyspace));
    }

    public static Optional<CommandSpec<LeaderCommand>> find(Arguments command) {
        return INDEX.find(command.at(0));
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        return ALL;
    }

    /** Returns the stored keys that an atomic command watches or declares. */
    public static List<Bytes> storedKeys(AtomicCommand atomicCommand, int database) {
        return storedKeys(atomicCommand, database, Integer.MAX_VALUE);
    }

    /** Returns the watched keys, and further ones up to the limit. */
    public static List<Bytes> storedKeys(AtomicCommand atomicCommand, int database, int limit) {
        ArrayList<Bytes> keys = new ArrayList<>(atomicCommand.watched().keySet());
        for (Arguments sent : atomicCommand.commands()) {
            Arguments command = DeliveryCommands.unwrap(sent);
            List<Bytes> named = find(command)
                    .or(() -> TransferCommands.find(command))
                    .map(spec -> spec.keys(command))
                    .orElse(List.of());
            find(command)
                    .flatMap(spec -> CopyCommands.foreignKey(spec, command, database))
                    .ifPresent(keys::add);
            keys.ensureCapacity(Math.min(limit, keys.size() + named.size()));
            for (Bytes key : named) {
                if (keys.size() >= limit) {
                    return keys;
                }
                keys.add(Databases.stored(database, key));
            }
        }
        return keys;
    }

    /** Returns the stored keys that a command declares, and may change. */
    public static List<Bytes> destinations(Arguments sent, int database) {
        Arguments command = DeliveryCommands.unwrap(sent);
        CommandSpec<LeaderCommand> spec =
                find(command).or(() -> TransferCommands.find(command)).orElse(null);
        if (spec == null || !spec.mayWrite()) {
            return List.of();
        }
        return spec.destination() == 0 || spec.destination() >= command.count()
                ? storedKeys(command, database)
                : List.of(CopyCommands.foreignKey(spec, command, database)
                        .orElse(Databases.stored(database, command.at(spec.destination()))));
    }

    public static boolean readsUndeclaredKeys(CommandSpec<?> spec) {
        return spec.family() == CommandFamily.SCRIPT || spec.name().startsWith("SORT");
    }

    /** Whether the command never looks at a stored string, but at most at its existence, revision and TTL. */
    public static boolean isBlind(Arguments command) {
        String name = command.keyword(0);
        return name.equals("SET")
                ? IntStream.range(3, command.count())
                        .noneMatch(index -> command.keyword(index).equals("GET")
                                || ValueCondition.named(command.keyword(index)).isPresent())
                : BLIND.contains(name);
    }

    /** Returns the stored keys that an atomic command only watches, or uses in {@linkplain #isBlind blind} commands. */
    public static Set<Bytes> blindKeys(AtomicCommand atomicCommand, int database) {
        if (atomicCommand instanceof Arguments alone && !isBlind(alone)) {
            return new LinkedHashSet<>();
        }
        Set<Bytes> blind = new LinkedHashSet<>(atomicCommand.watched().keySet());
        Set<Bytes> others = new LinkedHashSet<>();
        for (Arguments command : atomicCommand.commands()) {
            CommandSpec<LeaderCommand> spec = find(command).orElse(null);
            if (spec == null || readsUndeclaredKeys(spec)) {
                return new LinkedHashSet<>();
            }
            Set<Bytes> keys = isBlind(command) ? blind : others;
            spec.keys(command).forEach(key -> keys.add(Databases.stored(database, key)));
        }
        blind.removeAll(others);
        return blind;
    }
}
