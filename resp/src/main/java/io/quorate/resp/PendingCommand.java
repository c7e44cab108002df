package io.quorate.resp;

import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.pubsub.Tracker;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A command's place among the replies of a {@link Pipeline}, which sets its fields and reuses it after the reply. */
final class PendingCommand implements Consumer<Reply> {
    /** Null once the command has its reply. */
    @Nullable Pipeline pipeline;

    /** Null for an unknown command. */
    @Nullable CommandSpec<?> spec;

    /** Null if the slow log ignores the command. */
    @Nullable Arguments arguments;

    /** The name that the client used, which differs from that of the spec for a script. */
    String name = "";

    /** Null unless the client tracks keys. */
    Tracker.@Nullable Use tracked;

    /** Set while an exclusive command waits for the earlier ones. */
    Prepared.@Nullable Work work;

    boolean isSilent;
    Database database = Database.SHARDED;
    int bytes;

    /** The RESP version of the reply. */
    int version;

    /** When it arrived, plus the time for which it was blocked. */
    long startNanos;

    @Nullable Reply reply;

    long replyBytes;

    @Override
    public void accept(Reply given) {
        Objects.requireNonNull(pipeline, "a command has two replies").done(this, given);
    }
}
