package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.PartitionQueues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the keys of a command by partition, and further until each part fits into one log entry. The parts are sent as
 * commands of their own, which are not atomic together. Their replies are combined: values by position, and counts by their
 * sum. The first error wins.
 */
final class SplitCommand {
    /** A large command is sent in small parts, a few at a time, or it would occupy the event loops of all leaders. */
    private static final int PACED_PART_KEYS = 1_024;

    private static final int PACED_PARTS = 2;

    /** Some keys of one partition, as indexes into the command's keys. */
    private static final class Part {
        final int partition;
        final List<Integer> indexes = new ArrayList<>();
        final List<Bytes> args = new ArrayList<>();
        long bytes;

        Part(int partition) {
            this.partition = partition;
        }
    }

    final int keys;
    private final boolean isLarge;
    private final CommandSpec<?> spec;
    private final Arguments arguments;
    private final ClientState client;
    private final Pipeline pipeline;
    private final List<Part> parts = new ArrayList<>();
    private final Map<Integer, Part> open = new HashMap<>();
    private int sent;
    private int answered;

    private long count;
    private long heldBytes;
    private Reply.@Nullable ErrorReply failure;

    SplitCommand(CommandSpec<?> spec, Arguments arguments, ClientState client, Pipeline pipeline) {
        this.keys = (arguments.count() + spec.lastKey()) / spec.step();
        this.isLarge = KeyCalls.isLarge(arguments);
        this.spec = spec;
        this.arguments = arguments;
        this.client = client;
        this.pipeline = pipeline;
    }

    void add(int keyIndex) throws CommandException {
        int index = 1 + keyIndex * spec.step();
        if (spec.mayWrite() && (spec.step() == 2 || client.database().isForeign(arguments.at(index)))) {
            // The parts are not atomic together, so none may be sent.
            client.checkName(arguments.at(index));
        }
        Bytes key = client.database().stored(arguments.at(index));
        long valueBytes = spec.step() == 2 ? arguments.at(index + 1).length() : 0;
        // The limits leave room for the marker of the database, and for two keyspace notifications of each key.
        long bytes = spec.mayWrite() ? valueBytes + 3L * key.length() + 4L * Budget.CHANGE_BYTES : 0;
        int partition = client.gateway.requirePartitioning().of(key);
        Part part = open.get(partition);
        if (part == null
                || part.indexes.size() == (isLarge ? PACED_PART_KEYS : Budget.MAX_KEYS - 1)
                || part.bytes + bytes > Budget.MAX_CHANGED_BYTES) {
            part = new Part(partition);
            part.args.add(arguments.at(0));
            open.put(partition, part);
            parts.add(part);
        }
        part.indexes.add(keyIndex);
        for (int offset = 0; offset < spec.step(); offset++) {
            part.args.add(arguments.at(index + offset));
        }
        part.bytes += bytes;
    }

    boolean spansPartitions() {
        return open.size() > 1;
    }

    /** Whether the keys fit neither into one part nor into a transaction. */
    boolean isNeeded() {
        return parts.size() != 1
                && (!client.database().isSharded()
                        || parts.stream().mapToLong(part -> part.bytes).sum() > Budget.MAX_CHANGED_BYTES
                        || !TransactionPlan.fits(keys, parts.size(), arguments.bytes()));
    }

    void send(Consumer<Reply> callback) {
        Call.Kind kind = spec.mayWrite() ? Call.Kind.WRITE : Call.Kind.READ;
        var mode = new Call.Mode(client.database(), client.caller(), kind, List.of(), false, () -> failure != null);
        Reply[] values = new Reply[keys];
        for (int left = isLarge ? PACED_PARTS : parts.size(); left > 0; left--) {
            sendNext(mode, values, callback);
        }
    }

    private void sendNext(Call.Mode mode, Reply[] values, Consumer<Reply> callback) {
        if (sent < parts.size()) {
            Part part = parts.get(sent++);
            // The arguments after the keys, such as the path of JSON.MGET.
            part.args.addAll(arguments.from(arguments.count() + spec.lastKey() + 1));
            PartitionQueues queues = pipeline.queues;
            queues.add(queues.newCall(part.partition, mode, new Arguments(part.args)), reply -> {
                sendNext(mode, values, callback);
                if (failure == null) {
                    collect(part, reply, values);
                }
                if (++answered == parts.size()) {
                    pipeline.hold(-heldBytes);
                    callback.accept(failure != null ? failure : combined(reply, values));
                }
            });
        }
    }

    private void collect(Part part, Reply reply, Reply[] values) {
        long bytes = Reply.memoryBytes(reply);
        if (heldBytes + bytes > client.settings.memory().maxRequestBytes()) {
            failure = Pipeline.REPLY_TOO_LARGE;
            return;
        }
        pipeline.hold(bytes);
        heldBytes += bytes;
        switch (reply) {
            case Reply.ErrorReply first -> failure = first;
            case Reply.Int(long number) -> count += number;
            case Reply.Array(List<Reply> items) ->
                IntStream.range(0, items.size()).forEach(item -> values[part.indexes.get(item)] = items.get(item));
            default -> {}
        }
    }

    private Reply combined(Reply last, Reply[] values) {
        return switch (last) {
            case Reply.Int _ -> new Reply.Int(count);
            case Reply.Array _ -> Reply.array(values);
            default -> last;
        };
    }
}
