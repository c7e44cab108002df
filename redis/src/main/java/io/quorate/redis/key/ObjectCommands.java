package io.quorate.redis.key;

import static io.quorate.redis.command.CommandFamily.KEY;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import java.util.List;
import java.util.Optional;

/** OBJECT and MEMORY USAGE, which key browsers send for every key that they show. */
public final class ObjectCommands {

    /** The longest value that Redis encodes as {@code embstr}. */
    private static final int MAX_EMBEDDED_BYTES = 44;

    /** An estimate of a record's revision, times and lengths. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    /** The leaves that an estimate reads. SAMPLES chooses within this range, and 0 stands for its end. */
    public static final int MIN_SAMPLES = 16;

    private static final int MAX_SAMPLES = 4_096;

    private ObjectCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                KEY.reads("OBJECT", -2, "Returns the encoding of a value, or how it is used.", ObjectCommands::object)
                        .withKeys(2, 2, 1),
                KEY.reads("MEMORY", -2, "Estimates the size of a key and its value.", ObjectCommands::usage)
                        .withKeys(2, 2, 1));
    }

    private static Reply object(Arguments arguments, Keyspace keyspace) throws CommandException {
        String subcommand = arguments.keyword(1);
        if (!List.of("ENCODING", "REFCOUNT", "FREQ", "IDLETIME").contains(subcommand)) {
            throw Errors.subcommand("OBJECT", arguments.at(1));
        }
        if (arguments.count() != 3) {
            throw Errors.arity("object|" + subcommand);
        }
        if (subcommand.equals("ENCODING")) {
            return encoding(arguments, keyspace);
        }
        if (!keyspace.exists(arguments.at(2))) {
            return Reply.NULL;
        }
        Bytes stored = keyspace.storedKey(arguments.at(2));
        RedisEnvironment.KeyUse use = keyspace.context().environment().useOf(stored);
        // A write over HTTP shows only in the record.
        long unchangedMillis = keyspace.partition()
                .unexpired(stored)
                .map(record -> keyspace.context().nowMillis() - record.modifiedMillis())
                .orElse(0L);
        return new Reply.Int(
                switch (subcommand) {
                    case "FREQ" -> use.frequency();
                    case "IDLETIME" -> Math.clamp(unchangedMillis / 1_000, 0, use.idleSeconds());
                    default -> 1;
                });
    }

    /** Replies with the encoding that Redis would choose for the value in SET. */
    private static Reply encoding(Arguments arguments, Keyspace keyspace) {
        return keyspace.stored(arguments.at(2))
                .map(value -> Reply.bulk(open(value, keyspace)
                        .map(ObjectCommands::encoding)
                        .orElseGet(() -> value.isDocument() ? "raw" : encoding(value.bytes()))))
                .orElse(Reply.NULL);
    }

    private static Optional<StoredCollection> open(Value value, Keyspace keyspace) {
        return CollectionType.of(value)
                .map(_ -> StoredCollection.open(value, keyspace.changes().pages()));
    }

    /** A collection without pages has the name of Redis's compact encoding. */
    private static String encoding(StoredCollection collection) {
        boolean isCompact = !collection.hasPages();
        return switch (collection.type()) {
            case HASH -> isCompact ? "listpack" : "hashtable";
            case LIST -> isCompact ? "listpack" : "quicklist";
            case SET -> !isCompact ? "hashtable" : hasOnlyIntegers(collection) ? "intset" : "listpack";
            case ZSET -> isCompact ? "listpack" : "skiplist";
            case STREAM -> "stream";
            default -> "raw";
        };
    }

    private static boolean hasOnlyIntegers(StoredCollection set) {
        return set.dictionary().range(0, set.length()).stream()
                .allMatch(member -> Arguments.number(member.key()).isPresent());
    }

    private static String encoding(Bytes value) {
        if (Arguments.number(value).isPresent()) {
            return "int";
        }
        return value.length() <= MAX_EMBEDDED_BYTES ? "embstr" : "raw";
    }

    private static Reply usage(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() == 2 && arguments.keyword(1).equals("PURGE")) {
            // The JVM returns unused memory by itself.
            return Reply.OK;
        }
        if (!arguments.keyword(1).equals("USAGE")) {
            throw Errors.subcommand("MEMORY", arguments.at(1));
        }
        if (arguments.count() < 3) {
            throw Errors.arity("memory|usage");
        }
        int samples = MIN_SAMPLES;
        for (int index = 3; index < arguments.count(); index += 2) {
            if (!arguments.keyword(index).equals("SAMPLES")
                    || index + 1 == arguments.count()
                    || arguments.integer(index + 1) < 0) {
                throw Errors.syntax();
            }
            long wanted = arguments.integer(index + 1);
            samples = wanted == 0 ? MAX_SAMPLES : Math.clamp(wanted, MIN_SAMPLES, MAX_SAMPLES);
        }
        Optional<Value> value = keyspace.stored(arguments.at(2));
        return value.isEmpty()
                ? Reply.NULL
                : new Reply.Int(storedBytes(keyspace, arguments.at(2), value.get(), samples));
    }

    /** Estimates what a key adds to the size of its database. */
    public static long storedBytes(Keyspace keyspace, Bytes key, Value value, int samples) {
        boolean isCompact = keyspace.partition().level() >= FeatureLevel.V0_7;
        long record = isCompact
                ? CompactSize.KEY_BYTES + key.length() + CompactSize.ofValue(value)
                : (long) RECORD_OVERHEAD_BYTES
                        + keyspace.storedKey(key).length()
                        + value.bytes().length();
        return record
                + open(value, keyspace)
                        .map(collection -> collection.pageBytes(samples, isCompact))
                        .orElse(0L);
    }
}
