package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.core.key.Key;
import io.quorate.transfer.redis.Resp;
import java.util.List;

/**
 * A step of {@code apply.lua}.
 *
 * @param keys all in one partition and database
 * @param requiredKeys keys that may have expired too early if they are missing
 * @param requiredFields the same for fields of the first key
 */
public record Operation(
        Mode mode, List<Key> keys, List<Bytes> requiredKeys, List<Bytes> requiredFields, List<Bytes> command) {
    /** Lua's {@code unpack} returns at most 8,000 values. */
    public static final int MAX_ARGUMENTS = 7_900;

    public enum Mode {
        /** Depends on its keys. If one is stale or something required is missing, it makes them all stale instead. */
        UPDATE,
        /** Runs whether or not its key is stale. */
        BUILD,
        /** Adds to what {@link #BUILD} has created. If that has been evicted, it does nothing, so the key stays absent. */
        EXTEND,
        /** Determines the whole key, which is then no longer stale. */
        REPLACE,
        /** Only makes its key stale. */
        INVALIDATE,
        /** Only makes the TTL of its key stale. */
        INVALIDATE_TTL,
        /** An update that determines the TTL of its key, which is then no longer stale. */
        REPLACE_TTL
    }

    public static Operation of(Mode mode, Key key, Object... command) {
        return new Operation(mode, List.of(key), List.of(), List.of(), Resp.command(command));
    }

    public static Operation delete(Key key) {
        return of(Mode.REPLACE, key, "DEL", key.name());
    }

    /**
     * @param position what the partition has reached after this operation; empty if it can be repeated
     * @param writtenKeys keys that may have been evicted if they are missing
     */
    public List<Bytes> encode(String position, List<Bytes> writtenKeys) {
        return Resp.command(
                mode,
                position,
                keys.size(),
                requiredKeys.size(),
                writtenKeys.size(),
                requiredFields.size(),
                command.size(),
                keys.stream().map(Key::name).toList(),
                requiredKeys,
                writtenKeys,
                requiredFields,
                command);
    }
}
