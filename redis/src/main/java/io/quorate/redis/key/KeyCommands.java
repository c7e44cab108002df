package io.quorate.redis.key;

import static io.quorate.redis.command.CommandFamily.KEY;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.CommandSpec.Span;
import io.quorate.redis.json.JsonCommands;
import java.util.ArrayList;
import java.util.List;

/** Commands on keys of any type. */
public final class KeyCommands {

    /** Added to the index of a watched revision that is no version of the key, but precedes its next removal. */
    private static final long ABSENT = 1L << 62;

    private static final int MAX_UNSORTED_KEYS = 4_096;

    private KeyCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                KEY.discards("DEL", -2, "Deletes keys.", KeyCommands::delete).withKeys(1, -1, 1, Span.SPLITTABLE),
                KEY.discards("UNLINK", -2, "Deletes keys.", KeyCommands::delete).withKeys(1, -1, 1, Span.SPLITTABLE),
                KEY.reads("EXISTS", -2, "Counts the keys that exist.", KeyCommands::count)
                        .withKeys(1, -1, 1, Span.SPLITTABLE),
                KEY.reads("TOUCH", -2, "Counts the keys that exist.", KeyCommands::count)
                        .withKeys(1, -1, 1, Span.SPLITTABLE),
                KEY.reads("TYPE", 2, "Returns the type of a value.", KeyCommands::type),
                CommandFamily.TRANSACTION
                        .reads(
                                "WATCH",
                                -2,
                                "Aborts the next transaction if one of the keys changes.",
                                KeyCommands::revisions)
                        .withKeys(1, -1, 1, Span.ATOMIC)
                        .withFlags(CommandSpec.NO_SCRIPT, "loading", "stale", "fast"));
    }

    private static Reply type(Arguments arguments, Keyspace keyspace) {
        return new Reply.Simple(
                keyspace.stored(arguments.at(1)).map(KeyCommands::typeName).orElse("none"));
    }

    static String typeName(Value value) {
        if (StoredCollection.isDocument(value)
                || CollectionSummary.of(value)
                        .filter(summary -> summary.type().equals(CollectionSummary.DOCUMENT))
                        .isPresent()) {
            return JsonCommands.TYPE;
        }
        return CollectionType.of(value)
                .or(() -> StoredCollection.summarizedType(value))
                .map(CollectionType::label)
                .orElse("string");
    }

    private static Reply delete(Arguments arguments, Keyspace keyspace) {
        long deleted = 0;
        for (Bytes key : inStoredOrder(arguments.from(1), keyspace)) {
            deleted += delete(keyspace, key) ? 1 : 0;
        }
        return new Reply.Int(deleted);
    }

    /**
     * Sorts many keys, so that each replica reads and writes its store sequentially. Keyspace events keep the client's
     * order, and an attempt that is going to exceed its budget does not sort in vain.
     */
    private static List<Bytes> inStoredOrder(List<Bytes> keys, Keyspace keyspace) {
        return keys.size() > MAX_UNSORTED_KEYS
                        && keyspace.budget().cap(Budget.Usage.KEYS, keys.size()) == keys.size()
                        && !keyspace.context().events().has(KeyspaceEvents.GENERIC)
                ? keys.stream().sorted().toList()
                : keys;
    }

    /** Deletes a key and publishes the keyspace event; returns whether it existed. */
    public static boolean delete(Keyspace keyspace, Bytes key) {
        boolean existed = keyspace.delete(key);
        if (existed) {
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "del", key);
        }
        return existed;
    }

    private static Reply count(Arguments arguments, Keyspace keyspace) {
        long found = 0;
        for (Bytes key : arguments.from(1)) {
            found += keyspace.exists(key) ? 1 : 0;
        }
        return new Reply.Int(found);
    }

    /** The leader's part of WATCH: replies with the term and index of each key's revision, which the gateway keeps. */
    private static Reply revisions(Arguments arguments, Keyspace keyspace) {
        List<Reply> numbers = new ArrayList<>();
        for (Bytes key : arguments.from(1)) {
            Bytes stored = keyspace.storedKey(key);
            Revision revision = keyspace.revision(stored);
            if (revision.equals(Revision.NONE)) {
                Revision removal = latest(keyspace.partition().watchRemoval(stored), keyspace, stored);
                revision = removal.equals(Revision.NONE)
                        ? removal
                        : new Revision(removal.term(), ABSENT + removal.index());
            }
            numbers.add(new Reply.Int(revision.term()));
            numbers.add(new Reply.Int(revision.index()));
        }
        return new Reply.Array(numbers);
    }

    /** Whether a stored key is still as WATCH has found it. */
    public static boolean isUnchanged(Keyspace keyspace, Bytes key, Revision watched) {
        return watched.index() < ABSENT
                ? keyspace.revision(key).equals(watched)
                : keyspace.revision(key).equals(Revision.NONE)
                        && latest(keyspace.partition().lastRemoval(key), keyspace, key)
                                        .compareTo(new Revision(watched.term(), watched.index() - ABSENT))
                                <= 0;
    }

    /** An absent key may also have been created and have expired, without having been removed yet. */
    private static Revision latest(Revision removal, Keyspace keyspace, Bytes absentKey) {
        return keyspace.partition()
                .stored(absentKey)
                .map(Record::revision)
                .filter(expired -> expired.compareTo(removal) > 0)
                .orElse(removal);
    }
}
