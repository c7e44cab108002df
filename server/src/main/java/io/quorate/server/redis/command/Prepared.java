package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.server.redis.execution.AckTracker;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A command whose arguments are in order: what there is to do. */
public sealed interface Prepared {
    /** What this process answers by itself; within a transaction at its end. */
    record Immediate(Supplier<Reply> reply) implements Prepared {}

    /** An operation on keys. */
    record Keyed(KeyOperation operation) implements Prepared {}

    /** A task over the whole cluster, or about the connection's earlier commands: it runs alone. */
    record Exclusive(Task task) implements Prepared {}

    /**
     * A sign-in, which may take a while: it runs alone, also when nothing is known of the cluster yet.
     *
     * @param protocol the version in which it is answered
     */
    record Authentication(int protocol, Consumer<Consumer<Reply>> work) implements Prepared {}

    /** The keys are watched until the next transaction ends. */
    record Watch(List<Bytes> keys) implements Prepared {
        public Watch {
            keys = List.copyOf(keys);
        }
    }

    /** A change of the conversation itself. */
    record Control(Action action) implements Prepared {}

    /** The changes of a conversation. */
    enum Action {
        MULTI,
        EXEC,
        DISCARD,
        UNWATCH,
        RESET,
        QUIT
    }

    /** Work that takes a while. */
    interface Task {
        /** Does the work and answers exactly once. */
        void run(Cluster cluster, AckTracker ackTracker, Consumer<Reply> callback);
    }

    /** Answers a reply that is known already. */
    static Prepared known(Reply reply) {
        return new Immediate(() -> reply);
    }
}
