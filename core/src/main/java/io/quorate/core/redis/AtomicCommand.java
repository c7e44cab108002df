package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What runs atomically and has one reply: a command, which may be a script, or a transaction.
 *
 * @param commands exactly one, unless this is a transaction. A script is always called by its SHA-1
 * @param watched the revisions that a transaction requires, by stored key
 * @param bytes the size of the arguments
 * @param argumentCount their number in all commands
 */
public record AtomicCommand(
        List<Arguments> commands, boolean isTransaction, Map<Bytes, Revision> watched, long bytes, long argumentCount) {

    /** Takes the place of an atomic command that must not run after all. */
    public static final AtomicCommand EMPTY = new AtomicCommand(List.of(), true, Map.of());

    public AtomicCommand(List<Arguments> commands, boolean isTransaction, Map<Bytes, Revision> watched) {
        this(commands, isTransaction, watched, sum(commands, Arguments::bytes), sum(commands, Arguments::count));
    }

    public static AtomicCommand of(Arguments command) {
        return new AtomicCommand(List.of(command), false, Map.of());
    }

    /** Estimates the heap memory that it takes. */
    public long memoryBytes() {
        long sum = bytes + (argumentCount + commands.size()) * Reply.ELEMENT_BYTES;
        if (isTransaction) {
            for (Bytes key : watched.keySet()) {
                sum += key.length() + 2L * Reply.ELEMENT_BYTES;
            }
        }
        return sum;
    }

    private static long sum(List<Arguments> commands, ToLongFunction<Arguments> measure) {
        long sum = 0;
        for (Arguments command : commands) {
            sum += measure.applyAsLong(command);
        }
        return sum;
    }
}
