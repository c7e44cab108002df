package io.quorate.redis.command;

import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandSpec.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The group of a command, used as a metric label. Its methods create the rows of the command tables. */
public enum CommandFamily {
    CONNECTION,
    SERVER,
    STRING,
    NUMBER,
    KEY,
    EXPIRY,
    LISTING,
    TRANSACTION,
    BITMAP,
    SCRIPT,
    PUBSUB,
    HASH,
    LIST,
    SET,
    ZSET,
    STREAM,
    GEO,
    HYPERLOGLOG,
    JSON,
    SEARCH,
    /** Commands that are unknown or not supported. */
    OTHER;

    private final String label = name().toLowerCase(Locale.ROOT);

    public boolean accessesKeys() {
        return this != CONNECTION && this != SERVER && this != PUBSUB && this != OTHER;
    }

    public boolean usesCollections() {
        return this == HASH || this == LIST || this == SET || this == ZSET || this == STREAM || this == GEO;
    }

    /** The name in metrics and in COMMAND DOCS. */
    public String label() {
        return label;
    }

    /** A command that reads one key, which is its first argument. */
    public CommandSpec<LeaderCommand> reads(String name, int arity, String summary, LeaderCommand command) {
        return row(name, arity, List.of(CommandSpec.READONLY), 1, summary, command);
    }

    /** A command that may change one key, which is its first argument. */
    public CommandSpec<LeaderCommand> writes(String name, int arity, String summary, LeaderCommand command) {
        return row(name, arity, List.of(CommandSpec.WRITE), 1, summary, command);
    }

    /** Like {@link #writes}, for a command that only removes data, and so runs on a full disk. */
    public CommandSpec<LeaderCommand> removes(String name, int arity, String summary, LeaderCommand command) {
        return writes(name, arity, summary, command).with(SpaceUse.REMOVES);
    }

    /** Like {@link #removes}, for a command that only deletes keys or changes TTLs. */
    public CommandSpec<LeaderCommand> discards(String name, int arity, String summary, LeaderCommand command) {
        return writes(name, arity, summary, command).with(SpaceUse.NONE);
    }

    /** Like {@link #writes}, for a command that moves or hands out data, and so runs at a database's size limit. */
    public CommandSpec<LeaderCommand> rearranges(String name, int arity, String summary, LeaderCommand command) {
        return writes(name, arity, summary, command).with(SpaceUse.REARRANGES);
    }

    public <H> CommandSpec<H> keyless(String name, int arity, String summary, H handler) {
        return row(name, arity, List.of("fast", "loading", "stale"), 0, summary, handler);
    }

    /** @param key the index of the only key, or 0 if there is none */
    public <H> CommandSpec<H> row(String name, int arity, List<String> flags, int key, String summary, H handler) {
        int step = Math.min(key, 1);
        SpaceUse use = flags.contains(CommandSpec.WRITE) ? SpaceUse.ADDS : SpaceUse.NONE;
        return new CommandSpec<>(
                name,
                arity,
                this,
                flags,
                key,
                key,
                step,
                0,
                Optional.empty(),
                use,
                Span.ONE_PARTITION,
                summary,
                handler);
    }
}
