package io.quorate.core.replica.lock;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.core.key.Database;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.transaction.TransactionRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys that a request needs from the {@link Locks} and the {@link LongLocks}.
 *
 * @param prefix stands for all keys that start with it
 * @param isTransaction whether the request will hold the locks. Any other only passes them
 */
public record Claim(Map<Bytes, Mode> keys, Optional<Prefix> prefix, boolean isTransaction) {
    public enum Mode {
        SHARED,
        EXCLUSIVE,
        /**
         * A key in a transaction's coordinating partition. It only keeps intents away, because it is evaluated at the
         * commit.
         */
        RESERVED;

        boolean conflictsWith(Mode other) {
            return this != other || this == EXCLUSIVE;
        }
    }

    public record Prefix(Bytes start, Mode mode) {
        boolean conflictsWith(Bytes key, Mode other) {
            return key.startsWith(start) && mode.conflictsWith(other);
        }
    }

    /** Only the keys of a claim up to this size are searched for a prefix. */
    private static final int MAX_SEARCHED_KEYS = Budget.MAX_KEYS;

    /** Whether this claims every key exclusively. */
    public boolean isPartition() {
        return prefix.isPresent()
                && prefix.get().start().isEmpty()
                && prefix.get().mode() == Mode.EXCLUSIVE;
    }

    boolean conflictsWith(Bytes key, Mode mode) {
        Mode own = keys.get(key);
        return (own != null && own.conflictsWith(mode))
                || (prefix.isPresent() && prefix.get().conflictsWith(key, mode));
    }

    /** Takes time for the keys of the smaller claim only, and errs toward a conflict. */
    boolean conflictsWith(Claim other) {
        if (keys.size() > other.keys.size()) {
            return other.conflictsWith(this);
        }
        return keys.entrySet().stream().anyMatch(each -> other.conflictsWith(each.getKey(), each.getValue()))
                || prefix.filter(other::conflictsWith).isPresent();
    }

    private boolean conflictsWith(Prefix other) {
        return keys.size() > MAX_SEARCHED_KEYS
                || keys.entrySet().stream().anyMatch(each -> other.conflictsWith(each.getKey(), each.getValue()))
                || prefix.filter(own -> own.conflictsWith(other.start(), other.mode())
                                || other.conflictsWith(own.start(), own.mode()))
                        .isPresent();
    }

    /** Returns the part of a long request's claim that it locks. It reads the other keys from its snapshot. */
    public Claim exclusivePart() {
        Map<Bytes, Mode> exclusive = new LinkedHashMap<>(keys);
        exclusive.values().removeIf(mode -> mode != Mode.EXCLUSIVE);
        return new Claim(exclusive, prefix.filter(_ -> isPartition()), isTransaction);
    }

    /** Returns the keys that a long request declares; none if they are too many to be collected on the event loop. */
    public static Claim declaredBy(CommandEngine commands, AtomicCommand command, Database database) {
        List<Bytes> declared = DeclaredKeys.of(commands, command, database, Budget.MAX_KEYS + 1);
        Map<Bytes, Mode> keys = new LinkedHashMap<>();
        if (declared.size() <= Budget.MAX_KEYS) {
            declared.forEach(key -> keys.put(key, Mode.SHARED));
            command.commands()
                    .forEach(each -> DeclaredKeys.destinations(commands, each, database)
                            .forEach(key -> keys.put(key, Mode.EXCLUSIVE)));
        }
        return new Claim(keys, Optional.empty(), keys.containsValue(Mode.EXCLUSIVE));
    }

    public static Claim toRead(Bytes key) {
        return new Claim(Map.of(key, Mode.SHARED), Optional.empty(), false);
    }

    public static Claim toPass(Map<Bytes, Mode> keys) {
        return new Claim(keys, Optional.empty(), false);
    }

    public static Claim toList(Bytes prefix) {
        return new Claim(Map.of(), Optional.of(new Prefix(prefix, Mode.SHARED)), false);
    }

    public static Claim toClear() {
        return new Claim(Map.of(), Optional.of(new Prefix(Bytes.EMPTY, Mode.EXCLUSIVE)), false);
    }

    /** Returns what a Redis atomic command has used. */
    public static Claim of(Keyspace keyspace, boolean hasListed) {
        if (!keyspace.changes().cleared().isEmpty()) {
            return toClear();
        }
        Map<Bytes, Mode> keys = new LinkedHashMap<>();
        keyspace.changes()
                .usedKeys
                .forEach(used -> keys.put(used.storedKey(), used.isChanged() ? Mode.EXCLUSIVE : Mode.SHARED));
        Prefix database = new Prefix(keyspace.context().database().prefix(), Mode.SHARED);
        return new Claim(keys, hasListed ? Optional.of(database) : Optional.empty(), false);
    }

    public static Claim of(List<Command> commands) {
        Map<Bytes, Mode> keys = new LinkedHashMap<>();
        for (Command command : commands) {
            if (command instanceof Command.Get) {
                keys.putIfAbsent(command.key(), Mode.SHARED);
            } else {
                keys.put(command.key(), Mode.EXCLUSIVE);
            }
        }
        return toPass(keys);
    }

    public static Claim toHold(Map<Bytes, Mode> keys) {
        return new Claim(keys, Optional.empty(), true);
    }

    public static Claim of(TransactionRecord.Intent intent) {
        Map<Bytes, Mode> keys = new LinkedHashMap<>();
        intent.shared().forEach(key -> keys.put(key, Mode.SHARED));
        intent.exclusive().forEach(key -> keys.put(key, Mode.EXCLUSIVE));
        return toHold(keys);
    }
}
