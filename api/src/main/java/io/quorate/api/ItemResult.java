package io.quorate.api;

import java.util.Optional;

/**
 * The result of one command of an atomic write.
 *
 * @param existed whether the key existed before the command
 * @param result the command's return value: the new number for {@link Command.Add}
 * @param found the record read by {@link Command.Get}; it has this write's revision if an earlier command wrote it
 */
public record ItemResult(boolean existed, Optional<Bytes> result, Optional<Record> found) {
    /** The result of a command other than {@link Command.Get}. */
    public ItemResult(boolean existed, Optional<Bytes> result) {
        this(existed, result, Optional.empty());
    }

    /** The result of a {@link Command.Get}. */
    public static ItemResult of(Optional<Record> found) {
        return new ItemResult(found.isPresent(), Optional.empty(), found);
    }
}
