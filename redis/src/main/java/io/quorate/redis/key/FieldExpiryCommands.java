package io.quorate.redis.key;

import static io.quorate.redis.command.CommandFamily.HASH;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Elements;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.ExpiryOption;
import io.quorate.redis.command.ExpiryOption.Form;
import io.quorate.redis.command.WriteOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The commands on hashes that have {@code FIELDS count field...}. Errors are checked in Valkey's order. */
public final class FieldExpiryCommands {
    private static final String FIELDS = "FIELDS";
    private static final Reply NO_FIELD = new Reply.Int(-2);
    private static final Reply NO_TTL = new Reply.Int(-1);
    private static final Reply DELETED = new Reply.Int(2);
    private static final String WRONG_COUNT =
            "ERR numfields should be greater than 0 and match the provided number of fields";

    private static final List<String> OPTIONS =
            List.of("NX", "XX", "GT", "LT", "FNX", "FXX", "EX", "PX", "EXAT", "PXAT", "KEEPTTL", "PERSIST");

    private FieldExpiryCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                expire("HEXPIRE", Form.EX, "Sets the TTL of fields in seconds."),
                expire("HPEXPIRE", Form.PX, "Sets the TTL of fields in milliseconds."),
                expire("HEXPIREAT", Form.EXAT, "Sets the expiry of fields as a Unix time in seconds."),
                expire("HPEXPIREAT", Form.PXAT, "Sets the expiry of fields as a Unix time in milliseconds."),
                ttl("HTTL", Form.EX, "Returns the remaining TTL of fields in seconds."),
                ttl("HPTTL", Form.PX, "Returns the remaining TTL of fields in milliseconds."),
                ttl("HEXPIRETIME", Form.EXAT, "Returns the expiry of fields as a Unix time in seconds."),
                ttl("HPEXPIRETIME", Form.PXAT, "Returns the expiry of fields as a Unix time in milliseconds."),
                HASH.discards("HPERSIST", -5, "Removes the TTL of fields.", FieldExpiryCommands::persist),
                HASH.discards(
                        "HGETEX",
                        -5,
                        "Returns fields and changes their TTL.",
                        inAnyOrder(2, 1, FieldExpiryCommands::getAndExpire)),
                HASH.removes(
                        "HGETDEL", -5, "Deletes fields and returns their values.", FieldExpiryCommands::getAndDelete),
                HASH.writes("HSETEX", -6, "Sets fields with a TTL.", inAnyOrder(2, 2, FieldExpiryCommands::set)));
    }

    /**
     * Moves options that follow the fields, as Redis 8 allows, before them.
     *
     * @param from the index of the first option
     * @param width the arguments for each field
     */
    private static LeaderCommand inAnyOrder(int from, int width, LeaderCommand command) {
        return (arguments, keyspace) -> {
            int start = indexOfFields(arguments, from);
            long count = Arguments.number(arguments.at(start + 1)).orElse(0L);
            long end = start + 2L + Math.clamp(count, 0, arguments.count()) * (long) width;
            if (end >= arguments.count() || !OPTIONS.contains(arguments.keyword((int) end))) {
                return command.run(arguments, keyspace);
            }
            List<Bytes> argv = new ArrayList<>(arguments.argv());
            Collections.rotate(argv.subList(start, argv.size()), argv.size() - (int) end);
            return command.run(new Arguments(argv), keyspace);
        };
    }

    private static int indexOfFields(Arguments arguments, int from) throws CommandException {
        for (int index = from; index < arguments.count() - 1; index++) {
            if (arguments.at(index).length() == FIELDS.length()
                    && arguments.keyword(index).equals(FIELDS)) {
                return index;
            }
        }
        throw new CommandException(WRONG_COUNT);
    }

    /** @param width the arguments for each field */
    private static List<Bytes> fields(Arguments arguments, int keywordIndex, int width) throws CommandException {
        List<Bytes> rest = arguments.from(keywordIndex + 2);
        if (arguments.integer(keywordIndex + 1) != rest.size() / width || rest.size() % width != 0 || rest.isEmpty()) {
            throw new CommandException(WRONG_COUNT);
        }
        return rest;
    }

    private static long time(Arguments arguments, Form form, int index, Keyspace keyspace) throws CommandException {
        long number = arguments.integer(index);
        if (number < 0) {
            throw Errors.expireTime(arguments.name());
        }
        long now = keyspace.nowMillis();
        return ExpiryOption.lifetime(arguments, form, number, now).expiresMillis(now, Optional.empty());
    }

    private static long time(Arguments arguments, WriteOptions options, Keyspace keyspace) throws CommandException {
        Optional<Form> form = options.form();
        return form.isEmpty()
                ? Record.NEVER
                : time(arguments, form.get(), options.indexOf(form.get().name()), keyspace);
    }

    /** Changes the expiry of an existing field, and returns the reply for it. */
    private static Reply retime(StoredHash hash, Bytes field, long millis, Keyspace keyspace) {
        if (millis <= keyspace.nowMillis()) {
            hash.remove(field);
            return DELETED;
        }
        if (millis == Record.NEVER && hash.expiresMillis(field) == Record.NEVER) {
            return NO_TTL;
        }
        hash.expire(field, millis);
        return Reply.ONE;
    }

    /** Saves the hash if one of the results of {@link #retime} is a change. */
    private static Reply save(Keyspace keyspace, Bytes key, StoredHash hash, long millis, List<Reply> results) {
        if (results.contains(DELETED)) {
            keyspace.save(key, hash.finish(), "hexpired");
        } else if (results.contains(Reply.ONE)) {
            keyspace.save(key, hash.finish(), millis == Record.NEVER ? "hpersist" : "hexpire");
        }
        return new Reply.Array(results);
    }

    private static CommandSpec<LeaderCommand> expire(String name, Form form, String summary) {
        LeaderCommand command = (arguments, keyspace) -> {
            int end = indexOfFields(arguments, 3);
            ExpiryCommands.Conditions conditions = ExpiryCommands.conditions(arguments, end);
            List<Bytes> fields = fields(arguments, end, 1);
            long millis = time(arguments, form, 2, keyspace);
            StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
            return save(keyspace, arguments.at(1), hash, millis, Elements.map(fields, field -> {
                long before = hash.expiresMillis(field);
                if (hash.lacks(field, before)) {
                    return NO_FIELD;
                }
                return conditions.hold(before, millis) ? retime(hash, field, millis, keyspace) : Reply.ZERO;
            }));
        };
        return HASH.discards(name, -6, summary, inAnyOrder(3, 1, command));
    }

    private static CommandSpec<LeaderCommand> ttl(String name, Form form, String summary) {
        return HASH.reads(name, -5, summary, (arguments, keyspace) -> {
            if (arguments.integer(3) != arguments.count() - 4L) {
                throw Errors.syntax();
            }
            StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
            return new Reply.Array(Elements.map(arguments.from(4), field -> {
                long millis = hash.expiresMillis(field);
                return hash.lacks(field, millis)
                        ? NO_FIELD
                        : new Reply.Int(ExpiryOption.ttl(form, millis, hash.nowMillis()));
            }));
        });
    }

    private static Reply persist(Arguments arguments, Keyspace keyspace) throws CommandException {
        List<Bytes> fields = fields(arguments, 2, 1);
        StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
        List<Reply> results = Elements.map(
                fields,
                field -> hash.lacks(field, hash.expiresMillis(field))
                        ? NO_FIELD
                        : retime(hash, field, Record.NEVER, keyspace));
        return save(keyspace, arguments.at(1), hash, Record.NEVER, results);
    }

    /** Replies with the values of fields, and changes each one that exists after reading it. */
    private static Reply take(StoredHash hash, List<Bytes> fields, Keyspace keyspace, Consumer<Bytes> change) {
        Function<Bytes, Optional<Bytes>> read = field -> {
            Optional<Bytes> value = hash.get(field);
            value.ifPresent(_ -> change.accept(field));
            return value;
        };
        return new Reply.Array(Elements.lookUp(read, fields, keyspace, Elements::bulkOrNull));
    }

    private static Reply getAndExpire(Arguments arguments, Keyspace keyspace) throws CommandException {
        int end = indexOfFields(arguments, 2);
        WriteOptions options = WriteOptions.of(arguments, 2, end, List.of("PERSIST"));
        List<Bytes> fields = fields(arguments, end, 1);
        StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
        long millis = time(arguments, options, keyspace);
        List<Reply> results = new ArrayList<>();
        Reply values = take(
                hash,
                fields,
                keyspace,
                field -> results.add(end == 2 ? Reply.ZERO : retime(hash, field, millis, keyspace)));
        save(keyspace, arguments.at(1), hash, millis, results);
        return values;
    }

    private static Reply getAndDelete(Arguments arguments, Keyspace keyspace) throws CommandException {
        List<Bytes> fields = fields(arguments, 2, 1);
        StoredHash hash = StoredHash.open(keyspace, arguments.at(1));
        long before = hash.stored().length();
        Reply values = take(hash, fields, keyspace, hash::remove);
        if (hash.stored().length() < before) {
            keyspace.save(arguments.at(1), hash.finish(), "hdel");
        }
        return values;
    }

    private static Reply set(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        int end = indexOfFields(arguments, 2);
        WriteOptions options = WriteOptions.of(arguments, 2, end, List.of("NX", "XX", "FNX", "FXX", "KEEPTTL"));
        List<Bytes> pairs = fields(arguments, end, 2);
        StoredHash hash = StoredHash.open(keyspace, key);
        Elements.checkLengths(pairs, keyspace);
        if (!options.admits(keyspace, key)) {
            return Reply.ZERO;
        }
        long millis = time(arguments, options, keyspace);
        List<Item> items = IntStream.range(0, pairs.size() / 2)
                .mapToObj(pair -> new Item(pairs.get(2 * pair), pairs.get(2 * pair + 1)))
                .toList();
        if ((options.has("FNX") || options.has("FXX"))
                && Elements.countIf(
                                items, item -> options.has(hash.get(item.key()).isPresent() ? "FNX" : "FXX"))
                        > 0) {
            return Reply.ZERO;
        }
        PageUnavailable.forEach(items, item -> {
            hash.put(item.key(), item.value(), options.has("KEEPTTL") || millis != Record.NEVER);
            if (millis != Record.NEVER) {
                retime(hash, item.key(), millis, keyspace);
            }
        });
        if (millis == Record.NEVER) {
            keyspace.save(key, hash.finish(), "hset");
        } else if (millis > keyspace.nowMillis()) {
            keyspace.save(key, hash.finish(), "hset", "hexpire");
        } else {
            keyspace.save(key, hash.finish(), "hset", "hexpire", "hexpired");
        }
        return Reply.ONE;
    }
}
