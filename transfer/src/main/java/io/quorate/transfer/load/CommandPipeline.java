package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends commands to the node in order, many at a time. The first error ends it. Not thread-safe. */
final class CommandPipeline {
    private static final int BATCH_COMMANDS = 512;
    private static final int BATCH_BYTES = 256 << 10;
    private static final int MAX_BATCHES = 8;

    /** Outlasts the longest request. */
    private static final long REPLY_TIMEOUT_MINUTES = 15;

    /** The node has rejected a command. */
    static final class RejectedException extends IOException {
        final transient Arguments command;

        RejectedException(Arguments command, String error) {
            super(error);
            this.command = command;
        }
    }

    private record Batch(List<Arguments> commands, long bytes, CompletableFuture<List<Reply>> replies) {}

    private final Function<List<Arguments>, CompletableFuture<List<Reply>>> node;
    private final Deque<Batch> sent = new ArrayDeque<>();
    private List<Arguments> open = new ArrayList<>();
    private long openBytes;
    private long sentBytes;
    private int selected;

    CommandPipeline(Function<List<Arguments>, CompletableFuture<List<Reply>>> node) {
        this.node = node;
    }



    /** @param database its number for clients */
    void add(int database, Arguments command) throws IOException {
        if (database != selected) {
            selected = database;
            open.add(arguments("SELECT", database));
        }
        open.add(command);
        openBytes += command.bytes();
        if (open.size() >= BATCH_COMMANDS || openBytes >= BATCH_BYTES) {
            send();
            while (sent.size() > MAX_BATCHES || sentBytes > MAX_BATCHES * BATCH_BYTES) {
                receive();
            }
        }
    }

    /** Returns the replies to a few commands, once all earlier ones have succeeded. */
    List<Reply> call(int database, List<Arguments> commands) throws IOException {
        send();
        selected = database;
        open.add(arguments("SELECT", database));
        open.addAll(commands);
        List<Reply> replies = flush();
        return replies.subList(1, replies.size());
    }

    /** Waits for all replies, and returns those of the last batch. */
    List<Reply> flush() throws IOException {
        send();
        List<Reply> last = List.of();
        while (!sent.isEmpty()) {
            last = receive();
        }
        return last;
    }

    private void send() {
        if (!open.isEmpty()) {
            sent.add(new Batch(open, openBytes, node.apply(open)));
            sentBytes += openBytes;
            open = new ArrayList<>();
            openBytes = 0;
        }
    }

    private List<Reply> receive() throws IOException {
        Batch batch = sent.remove();
        sentBytes -= batch.bytes();
        List<Reply> replies;
        try {
            replies = batch.replies().get(REPLY_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("the node's worker has stopped, or does not reply", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        for (int index = 0; index < replies.size(); index++) {
            if (replies.get(index) instanceof Reply.ErrorReply(String error)) {
                throw new RejectedException(batch.commands().get(index), error);
            }
        }
        return replies;
    }
}
