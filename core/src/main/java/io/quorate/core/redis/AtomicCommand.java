package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.List;
import java.util.Map;

/**
 * What runs atomically and has one reply: a command, which may be a script, or a transaction.
 *
 * @param commands exactly one, unless this is a transaction. A script is always called by its SHA-1
 * @param watched the revisions that a transaction requires, by stored key
 */
public record AtomicCommand(List<Arguments> commands, boolean isTransaction, Map<Bytes, Revision> watched) {

    /** The maximum number of commands in a transaction. */
    public static final int MAX_COMMANDS = 16_384;

    /** Takes the place of an atomic command that must not run after all. */
    public static final AtomicCommand EMPTY = new AtomicCommand(List.of(), true, Map.of());

    public static AtomicCommand of(Arguments command) {
        return new AtomicCommand(List.of(command), false, Map.of());
    }

    /** The size of the arguments. */
    public long bytes() {
        long sum = 0;
        for (Arguments command : commands) {
            for (Bytes argument : command.argv()) {
                sum += argument.length() + Integer.BYTES;
            }
        }
        return sum;
    }
}
