package io.quorate.core.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandFamily;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.core.redis.collection.StoredHash;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Commands with which workers maintain their own state. They are in no command table, so no client can call them. */
public final class InternalCommands {
    /** The pages of this many fields fit into a short budget. */
    public static final int MAX_SWEPT_FIELDS = 256;

    private static final CommandSpec<LeaderCommand> SWEEP =
            CommandFamily.HASH.keyless("QUORATE.HSWEEP", 2, "", InternalCommands::runSweep);
    private static final CommandSpec<LeaderCommand> FUNCTIONS =
            CommandFamily.KEY.keyless("QUORATE.FUNCTIONS", -2, "", InternalCommands::runFunctions);

    private static final CommandSpec<LeaderCommand> EVICT =
            CommandFamily.KEY.keyless("QUORATE.EVICT", -4, "", InternalCommands::runEvict);

    private InternalCommands() {}

    public static Optional<CommandSpec<LeaderCommand>> find(Arguments command) {
        return Stream.of(SWEEP, FUNCTIONS, EVICT)
                .filter(spec -> spec.name().equals(command.keyword(0)))
                .findFirst();
    }

    /** Returns a command that removes some expired fields of a hash, and replies with their number. */
    public static AtomicCommand sweepFields(Bytes storedKey) {
        return new Arguments(List.of(Bytes.utf8(SWEEP.name()), storedKey));
    }

    private static Reply runSweep(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes marker = Databases.prefix(Databases.of(arguments.at(1)));
        boolean isMarked = !marker.isEmpty()
                && keyspace.stored(marker)
                        .filter(value -> Databases.isMarker(marker, value))
                        .isPresent();
        int database = isMarked ? Databases.of(marker) : 0;
        Bytes key = Databases.clientKey(database, arguments.at(1));
        return keyspace.inDatabase(database, arguments, (_, selected) -> {
            StoredHash hash = StoredHash.open(selected, key);
            long removed = hash.removeExpired(MAX_SWEPT_FIELDS);
            if (removed > 0) {
                selected.save(key, hash.finish(), "hexpired");
            }
            return new Reply.Int(removed);
        });
    }

    /** Returns a command that deletes those of the keys that the policy still allows, and replies with their number. */
    public static AtomicCommand evict(SizeLimit limit, List<Bytes> storedKeys) {
        Stream<String> head = Stream.of(
                EVICT.name(), Integer.toString(limit.database()), limit.policy().name());
        return new Arguments(Stream.concat(
                        head.map(Bytes::utf8),
                        storedKeys.stream().map(key -> Databases.clientKey(limit.database(), key)))
                .toList());
    }

    private static Reply runEvict(Arguments arguments, Keyspace keyspace) throws CommandException {
        SizeLimit.Policy policy = SizeLimit.Policy.valueOf(arguments.keyword(2));
        return keyspace.inDatabase((int) arguments.integer(1), arguments, (_, selected) -> {
            long evicted = 0;
            for (Bytes key : arguments.from(3)) {
                if (policy.mayEvict(selected.expiresMillis(key) != Record.NEVER) && selected.delete(key)) {
                    selected.notifyKeyspaceEvent(KeyspaceEvents.EVICTED, "evicted", key);
                    evicted++;
                }
            }
            return new Reply.Int(evicted);
        });
    }

    /**
     * Returns a command that replaces the libraries of functions if they have a revision. It then replies with OK, and
     * otherwise with their revision and content.
     *
     * @param replacement nothing to keep them; no bytes for no libraries
     */
    public static AtomicCommand swapFunctions(Bytes revision, Optional<Bytes> replacement) {
        return new Arguments(Stream.concat(Stream.of(Bytes.utf8(FUNCTIONS.name()), revision), replacement.stream())
                .toList());
    }

    private static Reply runFunctions(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = ReservedKeys.FUNCTIONS;
        Bytes revision = Bytes.utf8(keyspace.revision(key).toString());
        if (!revision.equals(arguments.at(1))) {
            return new Reply.Array(List.of(
                    new Reply.Bulk(revision),
                    new Reply.Bulk(keyspace.stored(key).map(Value::bytes).orElse(Bytes.EMPTY))));
        }
        if (arguments.count() > 2) {
            keyspace.guard().admit(key, true);
            if (arguments.at(2).isEmpty()) {
                keyspace.delete(key);
            } else {
                keyspace.put(key, Value.raw(arguments.at(2), Value.OCTET_STREAM), Lifetime.FOREVER);
            }
        }
        return Reply.OK;
    }
}
