package io.quorate.redis.command;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.SpaceUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One row of a command table.
 *
 * @param name in upper case
 * @param arity the number of arguments, including the name; a negative number is a minimum
 * @param flags as reported by COMMAND
 * @param firstKey the index of the first key, or 0 if there is none
 * @param lastKey the index of the last key; negative to count from the end
 * @param step the distance between keys
 * @param destination the index of the only key that a write command changes, or 0 if it may change all
 * @param movableKeys finds the keys if their positions depend on the arguments; it never throws
 * @param spaceUse for a script, that of the commands that it calls applies
 * @param summary the text for COMMAND DOCS
 */
public record CommandSpec<H>(
        String name,
        int arity,
        CommandFamily family,
        List<String> flags,
        int firstKey,
        int lastKey,
        int step,
        int destination,
        Optional<Function<Arguments, List<Bytes>>> movableKeys,
        SpaceUse spaceUse,
        Span span,
        String summary,
        H handler) {

    /** Whether the keys of one command may be in several partitions. */
    public enum Span {
        ONE_PARTITION,
        /** The command runs as a transaction across partitions. */
        ATOMIC,
        /** Like {@link #ATOMIC}, but the command is split if it exceeds the limits of a transaction. */
        SPLITTABLE
    }

    private static final int MAX_SUBCOMMAND_BYTES = 64;

    public static final String READONLY = "readonly";

    /** The command may change its keys, and requires write permission for them. */
    public static final String WRITE = "write";

    /** The command may add to the log although it does not change the keys that it declares. */
    public static final String MAY_REPLICATE = "may_replicate";

    /** Scripts cannot call the command. */
    public static final String NO_SCRIPT = "noscript";

    /** The positions of the keys depend on the arguments. */
    private static final String MOVABLE_KEYS = "movablekeys";

    /** The command may block the client. */
    public static final String BLOCKING = "blocking";

    public CommandSpec<H> withDestination(int index) {
        return copy(flags, firstKey, lastKey, step, index, movableKeys, spaceUse, span, handler);
    }

    public CommandSpec<H> withKeys(int first, int last, int distance) {
        return withKeys(first, last, distance, span);
    }

    public CommandSpec<H> withKeys(int first, int last, int distance, Span allowed) {
        return copy(flags, first, last, distance, destination, movableKeys, spaceUse, allowed, handler);
    }

    public CommandSpec<H> with(SpaceUse use) {
        return copy(flags, firstKey, lastKey, step, destination, movableKeys, use, span, handler);
    }

    public CommandSpec<H> withFlags(String... others) {
        return copy(List.of(others), firstKey, lastKey, step, destination, movableKeys, spaceUse, span, handler);
    }

    /** Declares the keys that a function finds, in addition to those at fixed positions. Call it after {@link #withFlags}. */
    public CommandSpec<H> withMovableKeys(Function<Arguments, List<Bytes>> finder) {
        List<String> more =
                Stream.concat(flags.stream(), Stream.of(MOVABLE_KEYS)).toList();
        return copy(more, firstKey, lastKey, step, destination, Optional.of(finder), spaceUse, span, handler);
    }

    /** The argument at an index is a number of keys, which follow it at this distance. An invalid number declares none. */
    public record CountedKeys(int index, int step) implements Function<Arguments, List<Bytes>> {
        @Override
        public List<Bytes> apply(Arguments arguments) {
            long count = Arguments.number(arguments.at(index)).orElse(0L);
            if (count < 0 || count > (arguments.count() - index - 1) / step) {
                return List.of();
            }
            return step == 1
                    ? arguments.from(index + 1).subList(0, (int) count)
                    : IntStream.range(0, (int) count)
                            .mapToObj(key -> arguments.at(index + 1 + key * step))
                            .toList();
        }
    }

    /** Declares no other keys than those that follow their number at this index. */
    public CommandSpec<H> withCountedKeys(int index) {
        return withKeys(0, 0, 0).withMovableKeys(new CountedKeys(index, 1));
    }

    /** The use of one call. XGROUP is the only command that writes and has subcommands. */
    public SpaceUse spaceUse(Arguments arguments) {
        if (spaceUse != SpaceUse.CONSUMES || !name.equals("XGROUP") || arguments.count() < 2) {
            return spaceUse;
        }
        return arguments.keyword(1).startsWith("CREATE") ? spaceUse : SpaceUse.REMOVES;
    }

    public boolean hasKeys() {
        return firstKey > 0 || movableKeys.isPresent();
    }

    public <T> CommandSpec<T> withHandler(T other) {
        return copy(flags, firstKey, lastKey, step, destination, movableKeys, spaceUse, span, other);
    }

    private <T> CommandSpec<T> copy(
            List<String> newFlags,
            int first,
            int last,
            int distance,
            int target,
            Optional<Function<Arguments, List<Bytes>>> finder,
            SpaceUse use,
            Span allowed,
            T other) {
        return new CommandSpec<>(
                name, arity, family, newFlags, first, last, distance, target, finder, use, allowed, summary, other);
    }

    public boolean acceptsArity(int argc) {
        return arity >= 0 ? argc == arity : argc >= -arity;
    }

    /** Whether the command may change a key or publish a message. */
    public boolean mayWrite() {
        return flags.contains(WRITE) || flags.contains(MAY_REPLICATE);
    }

    /** Whether the command declares exactly the key at {@link #firstKey}. */
    public boolean hasOneKey(Arguments arguments) {
        return movableKeys.isEmpty() && firstKey > 0 && firstKey == lastKey && firstKey < arguments.count();
    }

    /** Returns the keys that the command declares. */
    public List<Bytes> keys(Arguments arguments) {
        if (hasOneKey(arguments)) {
            return List.of(arguments.at(firstKey));
        }
        if (movableKeys.isEmpty() && firstKey == 1 && lastKey == -1 && step == 1) {
            return arguments.from(1);
        }
        if (movableKeys.isPresent() && firstKey == 0) {
            return movableKeys.get().apply(arguments);
        }
        List<Bytes> keys = new ArrayList<>();
        int last = lastKey < 0 ? arguments.count() + lastKey : lastKey;
        for (int index = firstKey; firstKey > 0 && index <= last && index < arguments.count(); index += step) {
            keys.add(arguments.at(index));
        }
        movableKeys.ifPresent(finder -> keys.addAll(finder.apply(arguments)));
        return List.copyOf(keys);
    }

    /**
     * Whether the caller's Redis rules, if it has any, include the command. It is checked for what a client or a script
     * has sent, not for the commands that a worker derives from that. Quorate's own commands are in no rules.
     */
    public boolean isPermitted(Arguments arguments, Database database, Permissions permissions) {
        if (!permissions.isRedisOnly()) {
            return true;
        }
        String first =
                arguments.count() > 1 && arguments.at(1).length() <= MAX_SUBCOMMAND_BYTES ? arguments.keyword(1) : "";
        // The keys of a single selector are left to isAllowed, so that the error names them.
        return !name.startsWith("QUORATE.")
                && permissions.redisRules().stream()
                        .anyMatch(rules ->
                                rules.allows(name, first, category -> AclCategories.contains(category, this, first))
                                        && (permissions.redisRules().size() == 1
                                                || Selectors.covers(rules, this, arguments, database)));
    }

    /**
     * Whether the permissions cover the command's keys, or its channel. As in Redis, a write command requires write
     * permission even if it ends up changing nothing.
     */
    public boolean isAllowed(Arguments arguments, Database database, Permissions permissions) {
        if (family == CommandFamily.PUBSUB && flags.contains(MAY_REPLICATE)) {
            return permissions.canPublish(arguments.at(1)) || Selectors.allowChannel(permissions, arguments.at(1));
        }
        if (permissions.canWriteAllFrom(database)) {
            return true;
        }
        boolean isLikeRedis = permissions.isRedisOnly();
        if (isLikeRedis && sortsByPattern(arguments) && !permissions.canRead(database.prefix())) {
            return false;
        }
        for (Bytes key : keys(arguments)) {
            Bytes stored = database.stored(key);
            if (!(changes(arguments, key, isLikeRedis) ? permissions.canWrite(stored) : permissions.canRead(stored))) {
                return Selectors.allowKeys(this, arguments, database, permissions);
            }
        }
        return true;
    }

    /** Returns the first key that {@link #isAllowed} has no permission for. */
    public Optional<Bytes> deniedKey(Arguments arguments, Database database, Permissions permissions) {
        return keys(arguments).stream()
                .filter(key -> {
                    boolean writes = changes(arguments, key, permissions.isRedisOnly());
                    Bytes stored = database.stored(key);
                    return !(writes ? permissions.canWrite(stored) : permissions.canRead(stored));
                })
                .findFirst();
    }

    /** @param isLikeRedis whether a script that may write counts as changing its keys, before it has run */
    boolean changes(Arguments arguments, Bytes key, boolean isLikeRedis) {
        return (isLikeRedis && family == CommandFamily.SCRIPT && !flags.contains(READONLY))
                || (flags.contains(WRITE) && (destination == 0 || key.equals(arguments.at(destination))));
    }

    private boolean sortsByPattern(Arguments arguments) {
        return name.startsWith("SORT")
                && IntStream.range(2, arguments.count() - 1)
                        .filter(at -> arguments.at(at).length() <= MAX_SUBCOMMAND_BYTES)
                        .filter(at -> List.of("BY", "GET").contains(arguments.keyword(at)))
                        .mapToObj(at -> arguments.at(at + 1))
                        .anyMatch(
                                pattern -> IntStream.range(0, pattern.length()).anyMatch(at -> pattern.at(at) == '*'));
    }
}
