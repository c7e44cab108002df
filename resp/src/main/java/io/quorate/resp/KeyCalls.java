package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.Values;
import io.quorate.redis.key.CopyCommands;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.PartitionQueues;
import io.quorate.resp.execution.RedisLimits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a connection's commands on keys into {@link Call}s to the partitions that have those keys. */
final class KeyCalls {

    /** The keys or commands that are assigned to partitions before the event loop does other work. */
    private static final int SLICE_ITEMS = 4_096;

    /** A slice also ends after this time, because hashing one long key takes milliseconds. */
    private static final long SLICE_NANOS = 10_000_000;

    /** So few arguments need no slices, whatever their size. */
    private static final int FEW_ARGUMENTS = 8;

    /** The total size of the different scripts in one transaction. */
    private static final int MAX_SCRIPT_BYTES = 4 << 20;

    interface Step {
        void run(int index) throws CommandException;
    }

    interface Continuation {
        Prepared.Work work() throws CommandException;
    }

    private final GatewayClient gateway;
    private final ClientState client;
    private final Pipeline pipeline;
    private final PartitionQueues queues;
    private Call.@Nullable Mode lastMode;

    KeyCalls(ClientState client, Pipeline pipeline) {
        this.gateway = client.gateway;
        this.client = client;
        this.pipeline = pipeline;
        this.queues = pipeline.queues;
    }

    /** Whether the work for a command may run {@linkplain #inSlices in slices}. */
    static boolean isLarge(Arguments arguments) {
        return arguments.count() > RedisLimits.SMALL_ARGUMENTS
                || (arguments.count() > FEW_ARGUMENTS && arguments.bytes() > RedisLimits.SMALL_BYTES);
    }

    /** Validates a command, and returns the work that sends it. */
    Prepared.Work of(Prepared.Keyed command) throws CommandException {
        CommandSpec<?> spec = command.spec();
        Arguments arguments = command.arguments();
        if (isWhole(command)) {
            return whole(command);
        }
        if (spec.step() == 2) {
            // A leader with the same heap would reject such a value.
            int length = Values.longestOfPairs(arguments);
            Errors.checkSetting(length, client.settings.maxValueBytes());
            Errors.checkHeap(length, HeapLimits.MAX_ARGUMENT_BYTES);
        }
        SplitCommand split = new SplitCommand(spec, arguments, client, pipeline);
        Continuation then = () -> {
            if (split.spansPartitions() && client.settings.strictMultikey()) {
                // Throws unless the other partitions have only keys that cannot exist.
                partitions(List.of(command), Set.of());
            }
            return split.isNeeded() ? split::send : whole(command);
        };
        if (isLarge(arguments)) {
            return inSlices(0, split.keys, split::add, then);
        }
        for (int key = 0; key < split.keys; key++) {
            split.add(key);
        }
        return then.work();
    }

    /** Whether the command is certain to be one {@link #call}. */
    boolean isWhole(Prepared.Keyed command) {
        return command.spec().span() != CommandSpec.Span.SPLITTABLE
                || command.arguments().count() <= 1 + command.spec().step()
                || !client.database().isSharded();
    }

    private Prepared.Work whole(Prepared.Keyed command) throws CommandException {
        Call call = call(command);
        return callback -> queues.add(call, callback);
    }

    /**
     * Returns work that runs the step for a range of indexes, over several event loop iterations, and then continues. It
     * must be exclusive, or later commands would overtake it.
     */
    Prepared.Work inSlices(int from, int to, Step step, Continuation then) {
        return callback -> gateway.after(1, () -> {
            int end = Math.min(to, from + SLICE_ITEMS);
            long startNanos = System.nanoTime();
            try {
                int next = from;
                while (next < end && (next == from || System.nanoTime() - startNanos < SLICE_NANOS)) {
                    step.run(next++);
                }
                (next < to ? inSlices(next, to, step, then) : then.work()).start(callback);
                pipeline.advance();
            } catch (CommandException refused) {
                callback.accept(refused.reply());
            }
        });
    }

    /** Returns the call that runs a command atomically. */
    Call call(Prepared.Keyed command) throws CommandException {
        return call(
                partitions(List.of(command), Set.of()), List.of(command), command.arguments(), Call.NEVER_CANCELLED);
    }

    /** The same for a command that {@linkplain CommandSpec#hasOneKey has one key}, with less work. */
    Call callOnKey(CommandSpec<?> spec, Arguments arguments) throws CommandException {
        Database database = client.database();
        Call.Kind kind = kind(Call.Kind.READ, spec);
        if (lastMode == null
                || lastMode.kind() != kind
                || !lastMode.database().equals(database)
                || !lastMode.caller().equals(client.caller())) {
            lastMode = new Call.Mode(database, client.caller(), kind, List.of(), false, Call.NEVER_CANCELLED);
        }
        Bytes key = database.isSharded() ? database.stored(arguments.at(spec.firstKey())) : database.prefix();
        return queues.newCall(gateway.requirePartitioning().of(key), lastMode, arguments);
    }

    /** Returns the kind of a call with one more command. */
    private static Call.Kind kind(Call.Kind before, CommandSpec<?> spec) {
        if (spec.family() == CommandFamily.PUBSUB) {
            return Call.Kind.PUBLISH;
        }
        if (!before.writes() && before != Call.Kind.WATCH && spec.mayWrite()) {
            return Call.Kind.WRITE;
        }
        if (before == Call.Kind.READ && spec.family() == CommandFamily.SEARCH) {
            return Call.Kind.SEARCH;
        }
        return spec.name().equals("WATCH") ? Call.Kind.WATCH : before;
    }

    /** Returns the call that runs these commands atomically. */
    Call call(
            Set<Integer> partitions,
            List<Prepared.Keyed> commands,
            AtomicCommand atomicCommand,
            BooleanSupplier isCancelled)
            throws CommandException {
        Call.Kind kind = Call.Kind.READ;
        List<RedisBatch.Script> scripts = new ArrayList<>(0);
        long scriptBytes = 0;
        for (Prepared.Keyed command : commands) {
            if (command.script().isPresent()
                    && !scripts.contains(command.script().get())) {
                scripts.add(command.script().get());
                scriptBytes += scripts.getLast().source().orElseThrow().length();
            }
            kind = kind(kind, command.spec());
        }
        if (scriptBytes > MAX_SCRIPT_BYTES) {
            throw new CommandException("ERR the scripts of a transaction have at most " + MAX_SCRIPT_BYTES + " bytes");
        }
        return queues.newCall(
                partitions.iterator().next(),
                new Call.Mode(client.database(), client.caller(), kind, scripts, partitions.size() > 1, isCancelled),
                atomicCommand);
    }

    /**
     * Returns the partitions of the watched keys and of the commands' keys, that of the first key first. Without keys,
     * a message goes to the partition of its channel, and anything else to partition 0. A key that cannot exist counts
     * only if there is no other.
     */
    Set<Integer> partitions(List<Prepared.Keyed> commands, Set<Integer> watched) throws CommandException {
        Partitioning partitioning = gateway.requirePartitioning();
        Set<Integer> found = new LinkedHashSet<>(watched);
        Bytes channel = null;
        for (Prepared.Keyed command : commands) {
            addPartitions(command, found);
            channel = command.spec().family() == CommandFamily.PUBSUB
                    ? command.arguments().at(1)
                    : channel;
        }
        if (found.size() > 1 && (!client.database().isSharded() || client.settings.strictMultikey())) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        for (Prepared.Keyed command : commands) {
            CopyCommands.foreignKey(command.spec(), command.arguments(), client.database())
                    .ifPresent(key -> found.add(partitioning.of(key)));
        }
        if (found.size() > 1) {
            requireLevel(commands);
        }
        if (found.isEmpty()) {
            found.add(
                    channel != null
                            ? queues.publishingPartition().orElse(partitioning.of(channel))
                            : commands.stream()
                                    .flatMap(command -> command.spec().keys(command.arguments()).stream())
                                    .findFirst()
                                    .map(partitioning::of)
                                    .orElse(0));
        }
        return found;
    }

    /** Rejects long keys while a node may be unable to decode them in a transaction's messages. */
    void requireLevel(List<Prepared.Keyed> commands) throws CommandException {
        Database database = client.database();
        if (gateway.service().level() < FeatureLevel.V0_7
                && commands.stream()
                        .flatMap(command -> Stream.concat(
                                command.spec().keys(command.arguments()).stream()
                                        .map(database::storedPrefix),
                                CopyCommands.foreignKey(command.spec(), command.arguments(), database).stream()))
                        .anyMatch(LongKeys::isLong)) {
            throw CommandException.limit("ERR " + Errors.LONG_KEY);
        }
    }

    void addPartitions(Prepared.Keyed command, Set<Integer> found) throws CommandException {
        Partitioning partitioning = gateway.requirePartitioning();
        if (!client.database().isSharded()) {
            found.add(client.database().partition(partitioning));
            return;
        }
        int first = -1;
        for (Bytes key : command.spec().keys(command.arguments())) {
            if (!client.database().canHold(key)) {
                continue;
            }
            int partition = partitioning.of(client.database().stored(key));
            first = first < 0 ? partition : first;
            if (partition != first && command.spec().span() == CommandSpec.Span.ONE_PARTITION) {
                throw new CommandException(Errors.CROSS_SLOT);
            }
            found.add(partition);
        }
    }
}
