package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.key.Database;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.redis.LeaderCommands;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An atomic command on its way to a partition's leader. It is reused after its reply. */
public final class Call {
    public enum Kind {
        READ,
        /** A read whose reply a later call may need, so only other reads follow it in its request. */
        WATCH,
        /** A read that may take long, and so shares no request with other connections. */
        SEARCH,
        /** May change a key, or publish from a script. */
        WRITE,
        /** Publishes a message, and is therefore ordered with the connection's calls to all partitions. */
        PUBLISH;

        public boolean writes() {
            return this == WRITE || this == PUBLISH;
        }
    }

    /**
     * How a call runs. Consecutive calls usually share one.
     *
     * @param scripts the scripts that it calls
     * @param spansPartitions whether it is a transaction across partitions, which its partition coordinates
     * @param isCancelled asked when it is sent, because that can depend on the replies to earlier calls
     */
    public record Mode(
            Database database,
            Caller caller,
            Kind kind,
            List<RedisBatch.Script> scripts,
            boolean spansPartitions,
            BooleanSupplier isCancelled) {}

    public static final BooleanSupplier NEVER_CANCELLED = () -> false;

    private static final Mode UNUSED =
            new Mode(Database.SHARDED, Caller.ANONYMOUS, Kind.READ, List.of(), false, NEVER_CANCELLED);

    int partition;
    Mode mode = UNUSED;
    private AtomicCommand atomicCommand = AtomicCommand.Multi.EMPTY;

    /** The position among all calls of the connection.  */
    long number;

    /** Null once the call has its reply. */
    @Nullable Consumer<Reply> callback;

    /** The next call in its queue. */
    @Nullable Call next;

    private @Nullable List<Bytes> sortedKeys;

    Call set(int newPartition, Mode newMode, AtomicCommand command) {
        partition = newPartition;
        mode = newMode;
        atomicCommand = command;
        sortedKeys = null;
        return this;
    }

    /** Returns a call that does the same. This one must not have been sent. */
    public Call copy() {
        return new Call().set(partition, mode, atomicCommand);
    }

    Call clear() {
        return set(0, UNUSED, AtomicCommand.Multi.EMPTY);
    }

    AtomicCommand atomicCommand() {
        return mode.isCancelled().getAsBoolean() ? AtomicCommand.Multi.EMPTY : atomicCommand;
    }

    boolean mayFollowWatch() {
        return !mode.kind().writes() && !atomicCommand.isTransaction();
    }

    /** The partition, or a negative number for a call across partitions, which has a queue of its own. */
    long queue() {
        return mode.spansPartitions() ? -number : partition;
    }

    /** The keys of a script are not known, and those of a transaction only after the WATCH commands before it. */
    boolean follows(Call earlier) {
        return earlier.number < number
                && (earlier.mode.kind() == Kind.WATCH
                        || !earlier.mode.scripts().isEmpty()
                        || !mode.scripts().isEmpty()
                        || earlier.atomicCommand.isTransaction()
                        || atomicCommand.isTransaction()
                        || intersect(earlier.sortedKeys(), sortedKeys()));
    }

    List<Bytes> sortedKeys() {
        if (sortedKeys == null) {
            sortedKeys = DeclaredKeys.of(LeaderCommands.ENGINE, atomicCommand, mode.database()).stream()
                    .sorted()
                    .toList();
        }
        return sortedKeys;
    }

    private static boolean intersect(List<Bytes> sorted, List<Bytes> other) {
        return sorted.size() < other.size()
                ? intersect(other, sorted)
                : other.stream().anyMatch(key -> Collections.binarySearch(sorted, key) >= 0);
    }
}
