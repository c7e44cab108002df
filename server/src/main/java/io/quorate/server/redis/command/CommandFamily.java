package io.quorate.server.redis.command;

import java.util.List;
import java.util.Locale;

/** The group of a command, used as a metric label. */
public enum CommandFamily {
    CONNECTION,
    SERVER,
    STRING,
    NUMBER,
    KEY,
    EXPIRY,
    LISTING,
    TRANSACTION,
    /** Commands that are unknown or not supported. */
    OTHER;

    private final String label = name().toLowerCase(Locale.ROOT);

    public boolean accessesKeys() {
        return this != CONNECTION && this != SERVER && this != OTHER;
    }

    /** The name in metrics and in COMMAND DOCS. */
    public String label() {
        return label;
    }

    /** A command that reads one key, which is its first argument. */
    CommandSpec reads(String name, int arity, String summary, CommandSpec.SingleKey byKey) {
        return ofKeys(name, arity, "readonly", 1, 1, summary, byKey.ofFirst());
    }

    /** A command that may change one key, which is its first argument. */
    CommandSpec writes(String name, int arity, String summary, CommandSpec.SingleKey byKey) {
        return ofKeys(name, arity, "write", 1, 1, summary, byKey.ofFirst());
    }

    /** A command that reads several keys, which are all of its arguments. */
    CommandSpec readsAll(String name, int arity, String summary, CommandSpec.MultiKey overKeys) {
        return ofKeys(name, arity, "readonly", -1, 1, summary, overKeys);
    }

    /** A command that may change several keys, one every {@code step} arguments. */
    CommandSpec writesAll(String name, int arity, int step, String summary, CommandSpec.MultiKey overKeys) {
        return ofKeys(name, arity, "write", -1, step, summary, overKeys);
    }

    private CommandSpec ofKeys(
            String name, int arity, String access, int last, int step, String summary, CommandSpec.MultiKey overKeys) {
        return new CommandSpec(
                name,
                arity,
                this,
                List.of(access),
                1,
                last,
                step,
                summary,
                (arguments, client) -> new Prepared.Keyed(overKeys.of(arguments, client)));
    }

    CommandSpec keyless(String name, int arity, String summary, CommandSpec.Preparation preparation) {
        return new CommandSpec(name, arity, this, List.of("fast", "loading", "stale"), 0, 0, 0, summary, preparation);
    }
}
