package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.client.Transaction;
import io.quorate.resp.client.WatchedKeys;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.PartitionQueues;
import io.quorate.resp.execution.RedisLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The transaction handling of one connection: WATCH, MULTI, EXEC, DISCARD and the queued commands. */
record Transactions(ClientState client, KeyCalls calls, PartitionQueues queues) {
    private static final String NO_MEMORY =
            "OOM the open transactions and requests of this worker's clients exceed CLIENT_MEMORY; nothing was changed";

    /** The commands of a longer transaction are assigned to partitions over several event loop iterations. */
    private static final int MAX_UNSLICED_COMMANDS = 16_384;

    Reply begin() {
        if (client.transaction().isPresent()) {
            return Errors.failure("ERR MULTI calls can not be nested");
        }
        client.begin();
        return Reply.OK;
    }

    Reply discard() {
        if (client.transaction().isEmpty()) {
            return Errors.failure("ERR DISCARD without MULTI");
        }
        client.end();
        return Reply.OK;
    }

    Reply queue(Transaction transaction, CommandSpec<?> spec, Prepared prepared, Arguments arguments) {
        if (spec.name().equals("WATCH")) {
            return Errors.failure("ERR WATCH inside MULTI is not allowed");
        }
        Optional<String> error = prepared instanceof Prepared.Immediate || prepared instanceof Prepared.Keyed
                ? transaction.add(prepared, arguments)
                : Optional.of("ERR " + spec.name()
                        + " is not possible in a transaction here: it is not about keys of one partition");
        if (error.isEmpty() && (transaction.isAborted() || client.memory.mayKeep())) {
            return Reply.QUEUED;
        }
        transaction.abort();
        return Errors.failure(error.orElse(NO_MEMORY));
    }

    /** Returns the work that reads the revisions of the keys. Those that are too long to exist never change. */
    Prepared.Work watch(Prepared.Keyed given) throws CommandException {
        List<Bytes> argv = new ArrayList<>(given.arguments().argv());
        for (Bytes key : given.arguments().from(1)) {
            if (client.database().isForeign(key)) {
                client.checkName(key);
            }
        }
        argv.subList(1, argv.size()).removeIf(key -> !client.database().canHold(key));
        if (argv.size() == 1) {
            return callback -> callback.accept(Reply.OK);
        }
        var command = new Prepared.Keyed(given.spec(), new Arguments(argv), Optional.empty());
        calls.requireLevel(List.of(command));
        WatchedKeys watched = client.watched();
        calls.partitions(List.of(command), watched.partitions);
        Set<Integer> partitions = calls.partitions(List.of(command), Set.of());
        AtomicCommand atomicCommand = command.arguments();
        List<Bytes> keys = DeclaredKeys.of(LeaderCommands.ENGINE, atomicCommand, client.database());
        watched.add(partitions, keys);
        if (!client.memory.mayKeep()) {
            watched.fail();
            throw new CommandException(NO_MEMORY);
        }
        Call call = calls.call(partitions, List.of(command), atomicCommand, Call.NEVER_CANCELLED);
        return callback -> queues.add(call, reply -> {
            if (!(reply instanceof Reply.Array(List<Reply> numbers))) {
                watched.fail();
                callback.accept(reply);
                return;
            }
            for (int key = 0; key < keys.size(); key++) {
                long term = ((Reply.Int) numbers.get(2 * key)).number();
                watched.revisions.putIfAbsent(
                        keys.get(key), new Revision(term, ((Reply.Int) numbers.get(2 * key + 1)).number()));
            }
            callback.accept(Reply.OK);
        });
    }

    /** Whether the work of {@link #exec} will run {@linkplain KeyCalls#inSlices in slices}, or decides the database of later commands. */
    boolean runsAlone() {
        return client.transaction()
                .filter(open -> isLarge(open) || open.selects())
                .isPresent();
    }

    private static boolean isLarge(Transaction transaction) {
        return transaction.commands.size() > MAX_UNSLICED_COMMANDS
                || transaction.memoryBytes() > RedisLimits.SMALL_BYTES;
    }

    /** Ends the transaction, and returns the work that executes it. */
    Prepared.Work exec() {
        Optional<Transaction> transaction = client.transaction();
        if (transaction.isEmpty()) {
            return callback -> callback.accept(Errors.failure("ERR EXEC without MULTI"));
        }
        int selected = client.selected();
        WatchedKeys watched = client.end();
        if (transaction.get().isAborted()) {
            return callback -> callback.accept(Errors.failure(Errors.ABORTED));
        }
        try {
            Prepared.Work work = exec(transaction.get(), watched);
            return transaction.get().selects() ? thenSelect(work, selected) : work;
        } catch (CommandException rejected) {
            return callback -> callback.accept(rejected.reply());
        }
    }

    private Prepared.Work thenSelect(Prepared.Work transaction, int database) {
        return callback -> transaction.start(reply -> {
            if (reply instanceof Reply.Array) {
                client.select(database);
            }
            callback.accept(reply);
        });
    }

    private Prepared.Work exec(Transaction transaction, WatchedKeys watched) throws CommandException {
        List<Prepared> commands = transaction.commands;
        List<Prepared.Keyed> keyed = commands.stream()
                .filter(Prepared.Keyed.class::isInstance)
                .map(Prepared.Keyed.class::cast)
                .toList();
        if (keyed.isEmpty() && watched.partitions.isEmpty()) {
            return callback -> callback.accept(combine(commands, List.of()));
        }
        if (!isLarge(transaction)) {
            return send(commands, keyed, watched, calls.partitions(keyed, watched.partitions));
        }
        Set<Integer> found = new LinkedHashSet<>(watched.partitions);
        return calls.inSlices(
                0,
                keyed.size(),
                index -> calls.addPartitions(keyed.get(index), found),
                () -> send(commands, keyed, watched, calls.partitions(found.isEmpty() ? keyed : List.of(), found)));
    }

    private Prepared.Work send(
            List<Prepared> commands, List<Prepared.Keyed> keyed, WatchedKeys watched, Set<Integer> partitions)
            throws CommandException {
        // The WATCH commands that are still in flight add their revisions before this is sent.
        var atomicCommand = AtomicCommand.transaction(
                keyed.stream().map(Prepared.Keyed::arguments).toList(), watched.revisions);
        Call call = calls.call(partitions, keyed, atomicCommand, watched::hasFailed);
        return callback -> queues.add(call, reply -> {
            if (watched.hasFailed()) {
                callback.accept(Errors.failure(Errors.ABORTED));
            } else {
                callback.accept(reply instanceof Reply.Array(List<Reply> replies) ? combine(commands, replies) : reply);
            }
        });
    }

    private static Reply combine(List<Prepared> commands, List<Reply> ofOperations) {
        Iterator<Reply> next = ofOperations.iterator();
        return Reply.array(
                commands,
                each -> each instanceof Prepared.Immediate local ? local.reply().get() : next.next());
    }
}
