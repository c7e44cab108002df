package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Publication;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive commands of one Redis connection for one partition. The leader runs them in order, and may stop after any
 * of them; the gateway then sends the others again in a new request.
 *
 * @param partitions the number of partitions, which the message format requires
 * @param maxValueBytes the gateway's MAX_VALUE_BYTES
 * @param writes whether an atomic command may change a key or publish a message
 * @param scripts the scripts that the atomic commands call
 * @param after the log entry with the connection's previous message, if it has published one
 * @param attempt set by the gateway if the request {@code writes}
 * @param waiting set by the gateway if the only atomic command is a blocking command
 * @param spansPartitions whether the only atomic command has keys in other partitions too
 */
public record RedisBatch(
        int partition,
        int partitions,
        Database database,
        int maxValueBytes,
        boolean writes,
        List<AtomicCommand> atomicCommands,
        List<Script> scripts,
        Optional<Publication.Predecessor> after,
        Optional<Attempt> attempt,
        Optional<Wait> waiting,
        boolean spansPartitions) {

    public static final int MAX_COMMANDS = 1_024;

    /** Creates a request within one partition, without scripts or a preceding message. */
    public RedisBatch(
            int partition,
            int partitions,
            Database database,
            int maxValueBytes,
            boolean writes,
            List<AtomicCommand> atomicCommands) {
        this(
                partition,
                partitions,
                database,
                maxValueBytes,
                writes,
                atomicCommands,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Creates a request of internal commands, which take stored keys. */
    public static RedisBatch of(int partition, int partitions, boolean writes, List<AtomicCommand> commands) {
        return new RedisBatch(partition, partitions, Database.SHARDED, 0, writes, commands);
    }

    /**
     * One step of a blocking command.
     *
     * @param requestId identifies the command at its gateway, and is the request ID of a {@link RedisOutcome.Woken}
     * @param ticket its place among the waiters, lowest first; 0 until a leader has assigned one
     */
    public record Wait(Step step, long requestId, long ticket) {

        /** How often a gateway renews a waiter. */
        public static final long RENEWAL_MILLIS = 5_000;

        /** Their order is part of the message format. */
        public enum Step {
            /** Runs the command, and queues the waiter if no element is available. */
            ATTEMPT,
            /** Queues the waiter, unless it is queued. */
            RENEW,
            /** Removes the waiter. */
            LEAVE
        }
    }

    /**
     * A script that a request calls.
     *
     * @param sha1 40 hexadecimal digits in lower case
     * @param source omitted between workers unless the leader has reported the script as missing
     * @param numbering that of the client, from feature level 8. Without it, the script uses only the request's database.
     */
    public record Script(Bytes sha1, Optional<Bytes> source, Optional<Numbering> numbering) {}

    /**
     * Identifies a request, so that it is applied at most once. Like a session slot of NFSv4.1 (RFC 8881,
     * 2.10.6), a retry session carries one request at a time, and the partition stores only the replies to its latest
     * one.
     *
     * @param gateway identifies one incarnation of a worker
     * @param sequence increases with each request in the retry session
     * @param isRetry whether another attempt of this request may have reached a leader
     */
    public record Attempt(long gateway, int session, long sequence, boolean isRetry) {

        public Attempt retry() {
            return new Attempt(gateway, session, sequence, true);
        }
    }

    /** Returns the request as a gateway sends it to a leader. */
    public RedisBatch sentAs(Optional<Attempt> current, boolean withSources) {
        List<Script> sent = withSources || scripts.isEmpty()
                ? scripts
                : scripts.stream()
                        .map(script -> new Script(script.sha1(), Optional.empty(), script.numbering()))
                        .toList();
        return copy(writes, atomicCommands, sent, current, waiting, spansPartitions);
    }

    /** Returns the request for a step of its blocking command. */
    public RedisBatch as(Wait wait) {
        boolean mayWrite = writes && wait.step() == Wait.Step.ATTEMPT;
        return copy(mayWrite, atomicCommands, scripts, attempt, Optional.of(wait), false);
    }

    public RedisBatch with(List<AtomicCommand> others) {
        return copy(writes, others, scripts, attempt, waiting, spansPartitions);
    }

    /** Replaces the atomic commands at these indexes with empty ones, so that the others still match their retry records. */
    public RedisBatch without(BitSet indexes) {
        List<AtomicCommand> remaining = new ArrayList<>(atomicCommands);
        indexes.stream().forEach(index -> remaining.set(index, AtomicCommand.Multi.EMPTY));
        return copy(writes, remaining, scripts, attempt, Optional.empty(), false);
    }

    public RedisBatch acrossPartitions() {
        return copy(writes, atomicCommands, scripts, attempt, waiting, true);
    }

    private RedisBatch copy(
            boolean mayWrite,
            List<AtomicCommand> commands,
            List<Script> sent,
            Optional<Attempt> current,
            Optional<Wait> wait,
            boolean spans) {
        return new RedisBatch(
                partition, partitions, database, maxValueBytes, mayWrite, commands, sent, after, current, wait, spans);
    }

    /** The first command. */
    public Arguments command() {
        return atomicCommands.getFirst().commands().getFirst();
    }

    public boolean isRetry() {
        return attempt.isPresent() && attempt.get().isRetry();
    }

    /** The size of the arguments. */
    public long bytes() {
        long sum = 0;
        for (AtomicCommand atomicCommand : atomicCommands) {
            sum += atomicCommand.bytes();
        }
        return sum;
    }
}
