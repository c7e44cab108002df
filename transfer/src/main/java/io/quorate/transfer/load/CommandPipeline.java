package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.platform.text.Printable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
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

    /** The databases that may have keys. */
    final BitSet written = new BitSet();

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
        written.set(database);
        open.add(command);
        openBytes += command.bytes();
        if (open.size() >= BATCH_COMMANDS || openBytes >= BATCH_BYTES) {
            send();
            while (sent.size() > MAX_BATCHES || sentBytes > MAX_BATCHES * BATCH_BYTES) {
                receive();
            }
        }
    }

    /** Returns the replies to one command for each of a few items, once all earlier ones have succeeded. */
    <T> List<Reply> call(int database, Collection<T> items, Function<T, Arguments> command) throws IOException {
        send();
        selected = database;
        open.add(arguments("SELECT", database));
        items.forEach(item -> open.add(command.apply(item)));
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

    /** Names the command of a file, and the remedy for its error. */
    static LoadException explain(Path file, Arguments command, String error) {
        String name = Errors.abbreviate(command.at(0));
        int keyIndex = name.matches("(?i)XGROUP|BITOP") ? 2 : 1;
        boolean isOnKey = command.count() > keyIndex && !name.matches("(?i)EVAL.*|FUNCTION|SCAN|SELECT|FLUSH.*");
        String subject = isOnKey ? name + " of the key '" + Errors.abbreviate(command.at(keyIndex)) + "'" : name;
        String remedy = switch (error.split(" ", 2)[0]) {
            case "MISCONF" -> "free disk space";
            case "OOM" -> "raise the heap (QUORATE_JAVA_OPTS=-Xmx)";
            case "TRYAGAIN", "UNKNOWN", "NOREPLICAS", "LOADING" ->
                "start again, on a slow disk with a higher REDIS_TIMEOUT";
            case "CROSSSLOT" -> "set REDIS_DATABASE to a database that Redis did not use";
            // Redis gets the same error when it loads the files, and ignores it.
            case "WRONGTYPE", "BUSYGROUP", "NOGROUP" -> LoadException.REWRITE;
            case "AMBIGUOUS" -> LoadException.REWRITE_AS_SNAPSHOT;
            default ->
                isOnKey && name.matches("(?i)JSON\\..*")
                        ? LoadException.REWRITE_AS_SNAPSHOT
                        : isOnKey
                                ? "raise a limit that this names, or " + LoadException.REMOVE
                                : name.equalsIgnoreCase("FUNCTION")
                                        ? "start Redis on these files, delete that library, and run SAVE and BGREWRITEAOF"
                                        : LoadException.REWRITE;
        };
        return new LoadException(file, subject + " failed with '" + Printable.of(error) + "'", remedy);
    }
}
