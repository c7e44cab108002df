package io.quorate.redis.key;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * KEYS, SCAN and DBSIZE inside a script or transaction, where they see the atomic command's own changes. They need a
 * database that is in one partition. A gateway serves the direct calls, which have no {@link Budget}.
 */
public final class ListingCalls {
    /** SCAN examines at least this many keys, because each page makes the atomic command run again. */
    private static final int MIN_SCAN_KEYS = 1_000;

    /** Unless the worker keeps positions, a cursor is these bytes and the next key, as a decimal number. */
    private static final Bytes CURSOR_PREFIX = Bytes.utf8("position");

    public static final int MAX_CURSOR_DIGITS = 3 * LongKeys.SHORT_BYTES;

    private static final int RANDOM_SAMPLE_KEYS = 100;
    private static final Bytes ANY = Bytes.utf8("*");

    private ListingCalls() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                CommandFamily.LISTING.keyless("SCAN", -2, "Iterates over keys with a cursor.", ListingCalls::scan),
                CommandFamily.LISTING.keyless(
                        "KEYS",
                        2,
                        "Returns the keys that match a pattern.",
                        (arguments, keyspace) ->
                                new Reply.Array(List.copyOf(matching(new Glob(arguments.at(1)), keyspace)))),
                CommandFamily.LISTING.keyless("DBSIZE", 1, "Counts the keys of the database.", (_, keyspace) -> {
                    checkDatabase(keyspace);
                    return new Reply.Int(keyspace.count());
                }));
    }

    private static void checkDatabase(Keyspace keyspace) throws CommandException {
        if (keyspace.context().database().isSharded()) {
            throw CommandException.limit("ERR a script or transaction cannot list the keys of the sharded database:"
                    + " send the command by itself, or use another database");
        }
    }

    /** As in a direct call, it chooses among the first keys. */
    public static Reply randomKey(Keyspace keyspace) throws CommandException {
        List<Reply.Bulk> found = new ArrayList<>();
        Optional<Bytes> from = Optional.of(Bytes.EMPTY);
        while (from.isPresent() && found.isEmpty()) {
            from = addPage(found, new Glob(ANY), from.get(), RANDOM_SAMPLE_KEYS, keyspace);
        }
        return found.isEmpty() ? Reply.NULL : found.get(Math.floorMod(keyspace.randomSeed(), found.size()));
    }

    public static List<Reply.Bulk> allKeys(Keyspace keyspace) throws CommandException {
        return matching(new Glob(ANY), keyspace);
    }

    /** Returns the prefix of the keys that one of these commands reveals. */
    public static Bytes prefix(Arguments arguments) throws CommandException {
        return switch (arguments.keyword(0)) {
            case "SCAN" -> ScanOptions.of(arguments).glob().prefix();
            case "KEYS" -> new Glob(arguments.at(1)).prefix();
            default -> Bytes.EMPTY;
        };
    }

    private static List<Reply.Bulk> matching(Glob glob, Keyspace keyspace) throws CommandException {
        List<Reply.Bulk> found = new ArrayList<>();
        Optional<Bytes> from = Optional.of(Bytes.EMPTY);
        while (from.isPresent()) {
            from = addPage(found, glob, from.get(), ScanRequest.MAX_LIMIT, keyspace);
        }
        return found;
    }

    private static Reply scan(Arguments arguments, Keyspace keyspace) throws CommandException {
        RedisEnvironment environment = keyspace.context().environment();
        Database database = keyspace.context().database();
        Optional<Bytes> spelled = position(arguments.at(1));
        long cursor = spelled.isPresent() ? 0 : ScanOptions.cursor(arguments.at(1));
        // An unknown cursor starts again, which may repeat keys but misses none.
        Bytes from =
                spelled.or(() -> environment.scanPosition(database, cursor)).orElse(Bytes.EMPTY);
        ScanOptions options = ScanOptions.of(arguments);
        List<Reply.Bulk> found = new ArrayList<>();
        Optional<Bytes> next = addPage(
                found,
                options.glob(),
                from,
                Math.clamp(options.count(), MIN_SCAN_KEYS, ScanRequest.MAX_LIMIT),
                keyspace);
        if (options.type().isPresent()) {
            found.removeIf(
                    key -> keyspace.stored(key.bytes()).filter(options::admits).isEmpty());
        }
        Optional<Long> kept = environment.scanCursor(database, cursor, next);
        if (kept.isEmpty() && next.filter(LongKeys::isLong).isPresent()) {
            throw CommandException.limit("TRYAGAIN the worker has not stored the position of the scan");
        }
        String nextCursor = kept.map(String::valueOf)
                .or(() -> next.map(ListingCalls::cursor))
                .orElse("0");
        return new Reply.Array(List.of(Reply.bulk(nextCursor), new Reply.Array(List.copyOf(found))));
    }

    /** Adds the matching keys of a page; returns the start of the next page. */
    private static Optional<Bytes> addPage(List<Reply.Bulk> found, Glob glob, Bytes from, int limit, Keyspace keyspace)
            throws CommandException {
        checkDatabase(keyspace);
        PartitionView.Page page = keyspace.page(glob.prefix(), from, limit);
        for (Bytes key : page.keys()) {
            if (keyspace.budget().charge(1) && glob.matches(key, keyspace.budget())) {
                keyspace.hold(Budget.CHANGE_BYTES + (long) key.length());
                found.add(new Reply.Bulk(key));
            }
        }
        return page.next();
    }

    private static String cursor(Bytes key) {
        return new BigInteger(BytePacker.join(List.of(CURSOR_PREFIX, key)).toArray()).toString();
    }

    /** Returns the key that a cursor spells out, if it does. */
    public static Optional<Bytes> position(Bytes cursor) {
        String text = Arguments.keyword(cursor);
        if (text.equals("0")) {
            return Optional.of(Bytes.EMPTY);
        }
        Bytes decoded = text.length() <= MAX_CURSOR_DIGITS && text.matches("\\d+")
                ? Bytes.wrap(new BigInteger(text).toByteArray())
                : Bytes.EMPTY;
        return decoded.startsWith(CURSOR_PREFIX)
                ? Optional.of(decoded.slice(CURSOR_PREFIX.length(), decoded.length()))
                : Optional.empty();
    }
}
