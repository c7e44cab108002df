package io.quorate.server.redis.execution;

import io.quorate.core.access.Caller;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import java.util.List;
import java.util.function.Supplier;

/**
 * An atomic command to be sent to a partition's leader.
 *
 * @param atomicCommand called when it is sent, because a transaction needs the results of the WATCH commands before it
 * @param scripts the scripts that it calls
 * @param spansPartitions whether it is a transaction across partitions, with this one as its home
 */
public record Call(
        int partition,
        int database,
        Caller caller,
        Kind kind,
        List<RedisBatch.Script> scripts,
        Supplier<AtomicCommand> atomicCommand,
        boolean spansPartitions) {
    public Call(
            int partition,
            int database,
            Caller caller,
            Kind kind,
            List<RedisBatch.Script> scripts,
            Supplier<AtomicCommand> atomicCommand) {
        this(partition, database, caller, kind, scripts, atomicCommand, false);
    }

    public enum Kind {
        READ,
        /** A read whose reply a later call may need, so it is the last of its request. */
        WATCH,
        /** May change a key, or publish from a script. */
        WRITE,
        /** Publishes a message, and is therefore ordered with the connection's calls to all partitions. */
        PUBLISH;

        public boolean writes() {
            return this == WRITE || this == PUBLISH;
        }
    }
}
