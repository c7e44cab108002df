package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * A write: one command, or several commands that are applied atomically.
 *
 * @param commands executed in order, each seeing the effects of the previous ones; 1 to {@link #MAX_COMMANDS}
 * @param name the write ID: the idempotency key or session sequence number that makes retries safe
 * @param acks the number of replicas that must persist the write before the response, from the write quorum to N;
 *     {@link #AS_THE_CLUSTER} for the write quorum, {@link #ALL} for N
 * @param explain whether to return a timing trace
 */
public record WriteRequest(List<Command> commands, Optional<WriteName> name, int acks, boolean explain) {
    /** Wait for the cluster's write quorum. */
    public static final int AS_THE_CLUSTER = 0;

    /** Wait for all replicas. */
    public static final int ALL = Integer.MAX_VALUE;

    /** The maximum number of commands in one write. */
    public static final int MAX_COMMANDS = 128;

    public WriteRequest {
        commands = List.copyOf(commands);
        if (commands.isEmpty() || commands.size() > MAX_COMMANDS) {
            throw new IllegalArgumentException("invalid number of commands in a write: " + commands.size());
        }
        if (acks < 0) {
            throw new IllegalArgumentException("acks must not be negative: " + acks);
        }
        boolean isPlain = commands.size() == 1 && name.isEmpty();
        if (!isPlain && commands.stream().anyMatch(WriteRequest::isOfWholePartition)) {
            throw new IllegalArgumentException(
                    "OpenSession and Clear must be the only command of a write and cannot be made idempotent");
        }
    }

    /** Whether the command applies to a whole partition and therefore must be the only command of its write. */
    public static boolean isOfWholePartition(Command command) {
        return command instanceof Command.OpenSession || command instanceof Command.Clear;
    }

    /** A write of several commands that waits for the write quorum. */
    public WriteRequest(List<Command> commands, Optional<WriteName> name) {
        this(commands, name, AS_THE_CLUSTER, false);
    }

    /** A write of one command. */
    public WriteRequest(Command command, Optional<? extends WriteName> name) {
        this(List.of(command), name.map(any -> any));
    }

    /** Returns a copy that waits until the given number of replicas have persisted the write. */
    public WriteRequest withAcks(int replicas) {
        return new WriteRequest(commands, name, replicas, explain);
    }

    /** Returns a copy that requests a timing trace, or does not. */
    public WriteRequest explained(boolean enabled) {
        return new WriteRequest(commands, name, acks, enabled);
    }

    /** Returns a non-idempotent write of one command. */
    public static WriteRequest of(Command command) {
        return new WriteRequest(List.of(command), Optional.empty());
    }

    /** Returns the first command, which is the only one unless the write {@link #isAtomic}. */
    public Command command() {
        return commands.get(0);
    }

    /** Whether the outcome has per-command results: the write has several commands, or it reads. */
    public boolean isAtomic() {
        return commands.size() > 1 || command() instanceof Command.Get;
    }

    /** Returns the key of the first command, whose partition decides the write. */
    public Bytes key() {
        return command().key();
    }

    /** Whether the write can safely be retried on a new leader although the previous one may have accepted it. */
    public boolean isRepeatable() {
        return name.isPresent() || opensSession();
    }

    /** Whether the write deletes all keys of a partition. */
    public boolean clears() {
        return command() instanceof Command.Clear;
    }

    /** Whether the write opens a session, which its revision then identifies. */
    public boolean opensSession() {
        return command() instanceof Command.OpenSession;
    }
}
