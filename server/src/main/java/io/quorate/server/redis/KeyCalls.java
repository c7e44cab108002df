package io.quorate.server.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandFamily;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.Values;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.Prepared;
import io.quorate.server.redis.execution.Call;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.PartitionQueues;
import io.quorate.server.redis.execution.RedisLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns a connection's commands on keys into {@link Call}s to the partitions that have those keys. */
final class KeyCalls {

    /** Some keys of one partition, as indexes into the command's keys. */
    private static final class Part {
        final int partition;
        final List<Integer> indexes = new ArrayList<>();
        long bytes;

        Part(int partition) {
            this.partition = partition;
        }
    }

    private final Cluster cluster;
    private final ClientState client;
    private final Pipeline pipeline;
    private final PartitionQueues queues;

    KeyCalls(Cluster cluster, ClientState client, Pipeline pipeline) {
        this.cluster = cluster;
        this.client = client;
        this.pipeline = pipeline;
        this.queues = pipeline.queues();
    }

    /** Validates a command, and returns the work that sends it. */
    Pipeline.Work of(Prepared.Keyed command) throws CommandException {
        CommandSpec<?> spec = command.spec();
        Arguments arguments = command.arguments();
        if (spec.span() == CommandSpec.Span.SPLITTABLE && arguments.count() > 1 + spec.step()) {
            List<Part> parts = split(spec, arguments);
            if (parts.size() > 1 && !fitsTransaction(spec, arguments, parts)) {
                return callback -> scatter(spec, arguments, parts, callback);
            }
        }
        Call call = call(command);
        return callback -> queues.add(call, callback);
    }

    private boolean fitsTransaction(CommandSpec<?> spec, Arguments arguments, List<Part> parts) {
        return client.database() == 0
                && parts.stream().mapToLong(part -> part.bytes).sum() <= Budget.MAX_CHANGED_BYTES
                && TransactionPlan.fits(
                        (arguments.count() - 1) / spec.step(),
                        parts.size(),
                        AtomicCommand.of(arguments).bytes());
    }

    /** Returns the call that runs a command atomically. */
    Call call(Prepared.Keyed command) throws CommandException {
        AtomicCommand atomicCommand = AtomicCommand.of(command.arguments());
        return call(partitions(List.of(command), Set.of()), List.of(command), () -> atomicCommand);
    }

    /** Returns the call that runs these commands atomically. */
    Call call(Set<Integer> partitions, List<Prepared.Keyed> commands, Supplier<AtomicCommand> atomicCommand)
            throws CommandException {
        Call.Kind kind = Call.Kind.READ;
        List<RedisBatch.Script> scripts = new ArrayList<>(0);
        for (Prepared.Keyed command : commands) {
            command.script().filter(script -> !scripts.contains(script)).ifPresent(scripts::add);
            if (command.spec().family() == CommandFamily.PUBSUB) {
                kind = Call.Kind.PUBLISH;
            } else if (kind == Call.Kind.READ && command.spec().mayWrite()) {
                kind = Call.Kind.WRITE;
            } else if (command.spec().name().equals("WATCH")) {
                kind = Call.Kind.WATCH;
            }
        }
        if (!scripts.isEmpty()
                && scripts.stream()
                                .mapToLong(
                                        script -> script.source().orElseThrow().length())
                                .sum()
                        > RedisLimits.MAX_QUEUED_BYTES) {
            throw new CommandException(
                    "ERR the scripts of a transaction have at most " + RedisLimits.MAX_QUEUED_BYTES + " bytes");
        }
        return new Call(
                partitions.iterator().next(),
                client.database(),
                client.caller(),
                kind,
                scripts,
                atomicCommand,
                partitions.size() > 1);
    }

    /**
     * Returns the partitions of the watched keys and of the commands' keys, that of the first key first. Without keys,
     * a message goes to the partition of its channel, and anything else to partition 0.
     */
    Set<Integer> partitions(List<Prepared.Keyed> commands, Set<Integer> watched) throws CommandException {
        Partitioning partitioning = cluster.requirePartitioning();
        Set<Integer> found = new LinkedHashSet<>(watched);
        Bytes channel = null;
        for (Prepared.Keyed command : commands) {
            List<Bytes> keys = client.database() > 0
                    ? List.of(Databases.prefix(client.database()))
                    : command.spec().keys(command.arguments());
            int first = -1;
            for (Bytes key : keys) {
                int partition = partitioning.of(key);
                first = first < 0 ? partition : first;
                if (partition != first && command.spec().span() == CommandSpec.Span.ONE_PARTITION) {
                    throw new CommandException(Errors.CROSS_SLOT);
                }
                found.add(partition);
            }
            channel = command.spec().family() == CommandFamily.PUBSUB
                    ? command.arguments().at(1)
                    : channel;
        }
        if (found.size() > 1 && (client.database() > 0 || client.settings().strictMultikey())) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        if (found.isEmpty()) {
            found.add(channel == null ? 0 : queues.publishingPartition().orElse(partitioning.of(channel)));
        }
        return found;
    }

    /** Divides the keys by partition, and further until each part fits into one log entry. */
    private List<Part> split(CommandSpec<?> spec, Arguments arguments) throws CommandException {
        if (spec.step() == 2) {
            Values.checkPairs(arguments, client.settings().maxValueBytes());
        }
        Partitioning partitioning = cluster.requirePartitioning();
        // The limits leave room for the marker of the database, and for two keyspace notifications of each key.
        int maxKeys = Budget.MAX_KEYS - 1;
        List<Part> parts = new ArrayList<>();
        Map<Integer, Part> open = new HashMap<>();
        for (int index = 1; index < arguments.count(); index += spec.step()) {
            Bytes key = Databases.stored(client.database(), arguments.at(index));
            long valueBytes = spec.step() == 2 ? arguments.at(index + 1).length() : 0;
            long bytes = spec.mayWrite() ? valueBytes + 3L * key.length() + 4L * Budget.CHANGE_BYTES : 0;
            Part part = open.get(partitioning.of(key));
            if (part == null || part.indexes.size() == maxKeys || part.bytes + bytes > Budget.MAX_CHANGED_BYTES) {
                part = new Part(partitioning.of(key));
                open.put(part.partition, part);
                parts.add(part);
            }
            part.indexes.add((index - 1) / spec.step());
            part.bytes += bytes;
        }
        if (open.size() > 1 && client.settings().strictMultikey()) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        return parts;
    }

    /** Sends each part as a command of its own. The parts are not atomic together. */
    private void scatter(CommandSpec<?> spec, Arguments arguments, List<Part> parts, Consumer<Reply> callback) {
        ReplyAggregator aggregator = new ReplyAggregator((arguments.count() - 1) / spec.step(), parts.size(), callback);
        Call.Kind kind = spec.mayWrite() ? Call.Kind.WRITE : Call.Kind.READ;
        for (Part part : parts) {
            List<Bytes> args = new ArrayList<>(List.of(arguments.at(0)));
            part.indexes.forEach(
                    index -> args.addAll(arguments.from(1 + index * spec.step()).subList(0, spec.step())));
            AtomicCommand atomicCommand = AtomicCommand.of(new Arguments(args));
            Call call = new Call(
                    part.partition,
                    client.database(),
                    client.caller(),
                    kind,
                    List.of(),
                    () -> aggregator.hasFailed() ? AtomicCommand.EMPTY : atomicCommand);
            queues.add(call, reply -> aggregator.add(part.indexes, reply));
        }
    }

    /** Combines the replies of the parts: values by position, and counts by their sum. The first error wins. */
    private final class ReplyAggregator {

        private final Reply[] values;
        private final Consumer<Reply> callback;
        private int remaining;
        private long count;
        private long bytes;
        private long heldBytes;
        private Reply.@Nullable ErrorReply failure;

        ReplyAggregator(int keys, int parts, Consumer<Reply> callback) {
            this.values = new Reply[keys];
            this.remaining = parts;
            this.callback = callback;
        }

        boolean hasFailed() {
            return failure != null;
        }

        void add(List<Integer> indexes, Reply reply) {
            bytes += Reply.size(reply) - (1L + indexes.size()) * Reply.HEADER_BYTES;
            if (failure == null && bytes > Budget.MAX_READ_BYTES) {
                failure = Errors.failure("ERR " + Budget.READS_TOO_MUCH);
            }
            if (failure == null) {
                pipeline.hold(bytes - heldBytes);
                heldBytes = bytes;
                switch (reply) {
                    case Reply.ErrorReply first -> failure = first;
                    case Reply.Int(long number) -> count += number;
                    case Reply.Array(List<Reply> items) ->
                        IntStream.range(0, items.size()).forEach(item -> values[indexes.get(item)] = items.get(item));
                    default -> {}
                }
            }
            if (--remaining == 0) {
                pipeline.hold(-heldBytes);
                callback.accept(
                        failure != null
                                ? failure
                                : switch (reply) {
                                    case Reply.Int _ -> new Reply.Int(count);
                                    case Reply.Array _ -> new Reply.Array(List.of(values));
                                    default -> reply;
                                });
            }
        }
    }
}
