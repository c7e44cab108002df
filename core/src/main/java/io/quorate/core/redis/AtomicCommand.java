package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.List;
import java.util.Map;

/** What runs atomically and has one reply: a command, which may call a script by its SHA-1, or a transaction. */
public sealed interface AtomicCommand permits Arguments, AtomicCommand.Multi {

    /** The commands between MULTI and EXEC. */
    record Multi(List<Arguments> commands, Map<Bytes, Revision> watched, long bytes, long argumentCount)
            implements AtomicCommand {
        /** Takes the place of an atomic command that must not run after all. */
        public static final Multi EMPTY = new Multi(List.of(), Map.of(), 0, 0);

        @Override
        public long memoryBytes() {
            long sum = bytes + (argumentCount + commands.size()) * Reply.ELEMENT_BYTES;
            for (Bytes key : watched.keySet()) {
                sum += key.length() + 2L * Reply.ELEMENT_BYTES;
            }
            return sum;
        }
    }

    static AtomicCommand transaction(List<Arguments> commands, Map<Bytes, Revision> watched) {
        return new Multi(
                commands,
                watched,
                commands.stream().mapToLong(Arguments::bytes).sum(),
                commands.stream().mapToLong(Arguments::count).sum());
    }

    default boolean isTransaction() {
        return this instanceof Multi;
    }

    /** Exactly one, unless this is a transaction. */
    List<Arguments> commands();

    /** The revisions that a transaction requires, by stored key. */
    Map<Bytes, Revision> watched();

    /** The size of the arguments and of their lengths. */
    long bytes();

    /** The number of arguments in all commands. */
    long argumentCount();

    /** Estimates the heap memory that it takes. */
    long memoryBytes();
}
