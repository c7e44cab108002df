package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.key.ObjectCommands;
import java.util.List;
import java.util.Optional;

/** Runs the {@link InternalCommands} for expiry, eviction, functions and the markers of release 0.6.0. */
final class MaintenanceCommands {
    /** An eviction measures at most this many collections with pages, because it may have to load some of each. */
    private static final int MAX_MEASURED = 32;

    private MaintenanceCommands() {}

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                CommandFamily.HASH.keyless(InternalCommands.SWEEP_FIELDS, 2, "", MaintenanceCommands::runSweep),
                CommandFamily.KEY.keyless(InternalCommands.FUNCTIONS, -2, "", MaintenanceCommands::runFunctions),
                CommandFamily.KEY.keyless(InternalCommands.EVICT, -5, "", MaintenanceCommands::runEvict),
                CommandFamily.HASH.keyless(InternalCommands.UNMARK, -2, "", MaintenanceCommands::runUnmark));
    }

    private static Reply runSweep(Arguments arguments, Keyspace named) throws CommandException {
        Keyspace keyspace = named.byStoredKey();
        StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
        long removed = hash.removeExpired(InternalCommands.MAX_SWEPT_FIELDS);
        if (removed > 0) {
            keyspace.save(arguments.at(1), hash.finish(), "hexpired");
        }
        return new Reply.Int(removed);
    }

    private static Reply runUnmark(Arguments arguments, Keyspace keyspace) {
        arguments.from(1).forEach(marker -> unmark(marker, keyspace.byStoredKey()));
        return Reply.OK;
    }

    /** Deletes a marker. Another value in its place becomes the empty key of the database, unless that exists. */
    private static void unmark(Bytes marker, Keyspace keyspace) {
        Bytes empty = Database.of(marker).stored(Bytes.EMPTY);
        Value value = keyspace.stored(marker).orElse(InternalRecord.MARKER_VALUE);
        if (InternalRecord.isMarker(marker, value)) {
            keyspace.delete(marker);
        } else if (!keyspace.exists(empty)) {
            long expires = keyspace.expiresMillis(marker);
            Lifetime lifetime = expires == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(expires);
            keyspace.put(empty, keyspace.valueFor(empty, value, marker), lifetime);
            keyspace.delete(marker);
        }
    }

    private static Reply runEvict(Arguments arguments, Keyspace keyspace) throws CommandException {
        SizeLimit.Policy policy = SizeLimit.Policy.valueOf(arguments.keyword(2));
        long wantedBytes = arguments.integer(3);
        List<Bytes> keys = arguments.from(4);
        return keyspace.inDatabase(new Database((int) arguments.integer(1)), arguments, (_, selected) -> {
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
        Bytes key = InternalRecord.ofMigration(0).getFirst();
        if (evicted > 0 && database.stored(key).flatMap(CollectionType::of).equals(Optional.of(CollectionType.HASH))) {
            StoredHash positions = StoredHash.open(database, key);
            long earlier = positions
                    .get(InternalRecord.EVICTIONS)
                    .map(Bytes::toString)
                    .filter(count -> count.matches("\\d{1,18}"))
                    .map(Long::valueOf)
                    .orElse(0L);
            positions.put(InternalRecord.EVICTIONS, Bytes.utf8(Long.toString(earlier + evicted)), false);
            database.save(key, positions.finish());
        }
    }

    private static Reply runFunctions(Arguments arguments, Keyspace named) throws CommandException {
        Keyspace keyspace = named.byStoredKey();
        Bytes key = InternalRecord.FUNCTIONS.in(Database.SHARDED);
        Bytes revision = Bytes.utf8(keyspace.revision(key).toString());
        if (!revision.equals(arguments.at(1))) {
            return Reply.array(
                    new Reply.Bulk(revision),
                    new Reply.Bulk(keyspace.stored(key).map(Value::bytes).orElse(Bytes.EMPTY)));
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
