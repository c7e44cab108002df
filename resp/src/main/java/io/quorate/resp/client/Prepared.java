package io.quorate.resp.client;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.scan.ScanQueue;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A validated command, classified by how it is executed. */
public sealed interface Prepared {
    /**
     * Served locally; inside a transaction, evaluated at EXEC.
     *
     * @param replyBytes counts toward the limits of a transaction
     */
    record Immediate(Supplier<Reply> reply, long replyBytes) implements Prepared {

        /** For a reply of a few hundred bytes at most. */
        public Immediate(Supplier<Reply> reply) {
            this(reply, 0);
        }
    }

    /** Runs at the leader of its keys. */
    record Keyed(CommandSpec<LeaderCommand> spec, Arguments arguments, Optional<RedisBatch.Script> script)
            implements Prepared {}

    /** Runs with no other command of the connection, because it spans the cluster or depends on earlier commands. */
    record Exclusive(Work work) implements Prepared {}

    /**
     * Runs exclusively because it may be slow, but does not need the partition map.
     *
     * @param protocol the RESP version of the reply
     */
    record Authentication(int protocol, Work work) implements Prepared {}

    /**
     * Needs the replies of other workers first, and then becomes an {@link Immediate} or a {@link Keyed} command. The
     * connection's later commands wait for that, also inside a transaction.
     */
    record Deferred(Consumer<Consumer<Prepared>> work) implements Prepared {}

    /** Changes the state of the connection. */
    enum Control implements Prepared {
        MULTI,
        EXEC,
        DISCARD,
        RESET,
        QUIT
    }

    /** Asynchronous work that must call back exactly once. */
    interface Work {
        void start(Consumer<Reply> callback);
    }

    /** Returns a command whose reply needs other workers. In a transaction, it runs when it is queued. */
    static Prepared deferredReply(Work work) {
        return new Deferred(callback -> work.start(reply -> callback.accept(ofReply(reply))));
    }

    /** Returns a local command that replies with OK. */
    static Prepared ofAction(Runnable action) {
        return new Immediate(() -> {
            action.run();
            return Reply.OK;
        });
    }

    static Prepared ofReply(Reply reply) {
        return new Immediate(() -> reply, Reply.size(reply));
    }

    /** Returns a command that runs the scan in its turn. */
    static Exclusive inTurn(ScanQueue queue, ClientState client, Work scan) {
        return new Exclusive(callback -> queue.run(client.id, scan::start, callback));
    }
}
