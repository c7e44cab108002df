package io.quorate.core.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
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

    /** An eviction measures at most this many collections with pages, because it may have to load some of each. */
    private static final int MAX_MEASURED = 32;

    private static final CommandSpec<LeaderCommand> SWEEP =
            CommandFamily.HASH.keyless("QUORATE.HSWEEP", 2, "", InternalCommands::runSweep);
    private static final CommandSpec<LeaderCommand> FUNCTIONS =
            CommandFamily.KEY.keyless("QUORATE.FUNCTIONS", -2, "", InternalCommands::runFunctions);

    private static final CommandSpec<LeaderCommand> EVICT =
            CommandFamily.KEY.keyless("QUORATE.FREE", -5, "", InternalCommands::runEvict);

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

    /**
     * The reply of {@link #evict}.
     *
     * @param examined how many of the keys it has reached; at least one
     */
    public record Evicted(int examined, long keys, long bytes) {
        /** Returns empty for an error. */
        public static Optional<Evicted> of(Reply reply) {
            return reply instanceof Reply.Array(List<Reply> items)
                            && items.get(0) instanceof Reply.Int(long examined)
                            && items.get(1) instanceof Reply.Int(long keys)
                            && items.get(2) instanceof Reply.Int(long bytes)
                    ? Optional.of(new Evicted((int) examined, keys, bytes))
                    : Optional.empty();
        }
    }

    /** Returns a command that deletes those of the keys that the policy still allows, in order, until it has freed enough. */
    public static AtomicCommand evict(SizeLimit limit, long wantedBytes, List<Bytes> storedKeys) {
        Stream<String> head = Stream.of(
                EVICT.name(), Integer.toString(limit.database()), limit.policy().name(), Long.toString(wantedBytes));
        return new Arguments(Stream.concat(
                        head.map(Bytes::utf8),
                        storedKeys.stream().map(key -> Databases.clientKey(limit.database(), key)))
                .toList());
    }

    private static Reply runEvict(Arguments arguments, Keyspace keyspace) throws CommandException {
        SizeLimit.Policy policy = SizeLimit.Policy.valueOf(arguments.keyword(2));
        long wantedBytes = arguments.integer(3);
        List<Bytes> keys = arguments.from(4);
        return keyspace.inDatabase((int) arguments.integer(1), arguments, (_, selected) -> {
            int examined = 0;
            int measured = 0;
            long evicted = 0;
            long bytes = 0;
            while (examined < keys.size() && bytes < wantedBytes && measured < MAX_MEASURED) {
                Bytes key = keys.get(examined++);
                Value value = selected.stored(key).orElse(null);
                if (value != null && policy.mayEvict(selected.expiresMillis(key) != Record.NEVER)) {
                    measured += StoredCollection.idOf(value).isEmpty() ? 0 : 1;
                    bytes += measure(selected, key, value);
                    selected.delete(key);
                    selected.notifyKeyspaceEvent(KeyspaceEvents.EVICTED, "evicted", key);
                    evicted++;
                }
            }
            reportToMigration(selected, evicted);
            return new Reply.Array(List.of(new Reply.Int(examined), new Reply.Int(evicted), new Reply.Int(bytes)));
        });
    }

    private static long measure(Keyspace keyspace, Bytes key, Value value) {
        try {
            return ObjectCommands.storedBytes(keyspace, key, value, ObjectCommands.MIN_SAMPLES);
        } catch (PageUnavailable unavailable) {
            // The result is discarded. Continuing finds the missing pages of the other keys in the same round.
            return 0;
        }
    }

    /** A migration must not replay a change onto an evicted key, so it learns of an eviction atomically with it. */
    private static void reportToMigration(Keyspace database, long evicted) throws CommandException {
        Bytes key = ReservedKeys.ofMigration(0).getFirst();
        if (evicted > 0 && database.stored(key).flatMap(CollectionType::of).equals(Optional.of(CollectionType.HASH))) {
            StoredHash positions = StoredHash.open(database, key);
            long earlier = positions
                    .get(ReservedKeys.EVICTIONS)
                    .map(Bytes::toString)
                    .filter(count -> count.matches("\\d{1,18}"))
                    .map(Long::valueOf)
                    .orElse(0L);
            positions.put(ReservedKeys.EVICTIONS, Bytes.utf8(Long.toString(earlier + evicted)), false);
            database.save(key, positions.finish());
        }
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
