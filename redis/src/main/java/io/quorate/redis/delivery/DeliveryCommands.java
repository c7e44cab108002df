package io.quorate.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The commands that a {@link DeliveryTracker} sends. They are in no command table, so neither a client nor a script can
 * call them.
 * <pre>
 * QUORATE.POP     gateway number pop...
 * QUORATE.CONFIRM gateway number...
 * QUORATE.SWEEP   gateway lastNumber sequence openNumber...
 * </pre>
 */
public final class DeliveryCommands {

    /** A pop is undone this often. The next time, its elements go to the key with the {@link #UNDELIVERED} suffix. */
    public static final int MAX_RETURNS = 5;

    public static final Bytes UNDELIVERED = Bytes.utf8(":quorate-undelivered");

    /** A sweep puts back this much, or else one larger pop, and leaves further deliveries to the next one. */
    private static final long MAX_SWEPT_BYTES = 4 << 20;

    /** The memory for the pending deliveries' own pages, which a long request is not charged for; see {@link #pop}. */
    private static final long BOOKKEEPING_BYTES = 2 << 20;

    private final Function<Arguments, Optional<CommandSpec<LeaderCommand>>> table;

    /** @param table finds the pops and pushes */
    public DeliveryCommands(Function<Arguments, Optional<CommandSpec<LeaderCommand>>> table) {
        this.table = table;
    }

    public List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                spec(InternalCommands.POP, -5, this::pop)
                        .withMovableKeys(wrapped ->
                                specOf(InternalCommands.unwrap(wrapped)).keys(InternalCommands.unwrap(wrapped))),
                spec(InternalCommands.CONFIRM, -2, DeliveryCommands::confirm),
                spec(InternalCommands.SWEEP, -4, this::sweep));
    }

    /** They only move or remove data, and so run on a full disk. */
    private static CommandSpec<LeaderCommand> spec(String name, int arity, LeaderCommand command) {
        return CommandFamily.LIST.removes(name, arity, "", command).withKeys(0, 0, 0);
    }

    /** Returns a sweep for which every delivery is lost. */
    public static Arguments sweepAll() {
        return new Arguments(Stream.of(InternalCommands.SWEEP, "0", "0", Long.toString(Long.MAX_VALUE))
                .map(Bytes::utf8)
                .toList());
    }

    private CommandSpec<LeaderCommand> specOf(Arguments command) {
        return table.apply(command).orElseThrow();
    }

    /**
     * Whatever a push has stored must be able to leave, so a pop of one element is charged no more memory than its push.
     * Both store the element once. The push was not charged for its argument, and so the pop is not for the largest element
     * in its reply.
     */
    private Reply pop(Arguments arguments, Keyspace keyspace) throws CommandException {
        Arguments pop = InternalCommands.unwrap(arguments);
        CommandSpec<LeaderCommand> spec = specOf(pop);
        List<Bytes> keys = spec.keys(pop);
        long[] expiries = keys.stream().mapToLong(keyspace::expiresMillis).toArray();
        PendingDeliveries pending = new PendingDeliveries(keyspace);
        keyspace.budget().retain(-BOOKKEEPING_BYTES);
        Reply reply = spec.handler().run(pop, keyspace);
        List<Bytes> taken = Popped.flatten(reply).toList();
        long largest = taken.stream().mapToLong(Bytes::length).max().orElse(0);
        // The pop's handler has counted the whole reply, and the interpreter will count it again.
        if (!taken.isEmpty()
                && keyspace.budget().retain(2 * (Reply.size(reply) - largest) - largest)
                && !keyspace.budget().isExceeded()) {
            Arguments undo = Popped.undoOf(pop, taken);
            pending.add(arguments.integer(1), arguments.integer(2), undo, expiries[keys.indexOf(undo.at(1))]);
            pending.save();
            keyspace.budget().retain(-largest);
        }
        return reply;
    }

    /** Removes these deliveries, if any, and renews the gateway's others. */
    private static Reply confirm(Arguments arguments, Keyspace keyspace) throws CommandException {
        long gateway = arguments.integer(1);
        PendingDeliveries pending = new PendingDeliveries(keyspace);
        PageUnavailable.forEach(numbers(arguments, 2), number -> pending.remove(gateway, number));
        pending.renewSharedLease(gateway);
        pending.save();
        return Reply.OK;
    }

    /**
     * Undoes the gateway's deliveries up to the last number that are not open, and those of other gateways that were last
     * renewed by that sequence number.  Replies with the number of pops
     * undone, the key that has got each pop beyond {@link #MAX_RETURNS}, and the last sequence number.
     */
    private Reply sweep(Arguments arguments, Keyspace keyspace) throws CommandException {
        Set<Long> open = numbers(arguments, 4);
        PendingDeliveries pending = new PendingDeliveries(keyspace);
        keyspace.budget().retain(-BOOKKEEPING_BYTES);
        long undone = 0;
        List<Reply> reply = new ArrayList<>();
        boolean isFull = false;
        for (PendingDeliveries.Lease lease : pending.collect()) {
            boolean isOwn = lease.gateway() == arguments.integer(1);
            boolean isLost = isOwn
                    ? lease.number() <= arguments.integer(2) && !open.contains(lease.number())
                    : lease.renewed() <= arguments.integer(3);
            if (isLost && !isFull) {
                Optional<Popped> popped = pending.popped(lease);
                long bytes = popped.map(each -> each.undo().bytes()).orElse(0L);
                isFull = undone > 0 && keyspace.budget().changedBytes() + bytes > MAX_SWEPT_BYTES;
                if (!isFull
                        && popped.map(each -> putBack(destined(each), keyspace)).orElse(true)) {
                    pending.remove(lease.gateway(), lease.number());
                    popped.filter(each -> each.returns() < MAX_RETURNS).ifPresent(pending::returned);
                    popped.filter(each -> each.returns() >= MAX_RETURNS)
                            .ifPresent(each -> reply.add(
                                    new Reply.Bulk(destined(each).undo().at(1))));
                    undone++;
                    isFull = keyspace.budget().changedBytes() > MAX_SWEPT_BYTES;
                }
            }
        }
        pending.save();
        reply.addFirst(new Reply.Int(undone));
        reply.add(new Reply.Int(pending.lastSequence()));
        return new Reply.Array(reply);
    }

    private static Popped destined(Popped popped) {
        Bytes key = popped.undo().at(1);
        Bytes start = key.view(0, Math.min(key.length(), Limits.MAX_KEY_BYTES - UNDELIVERED.length()));
        return popped.returns() < MAX_RETURNS ? popped : popped.into(BytePacker.join(List.of(start, UNDELIVERED)));
    }

    /** Returns false if the key cannot take the elements at present, such as when it has another type. */
    private boolean putBack(Popped popped, Keyspace keyspace) {
        Bytes key = popped.undo().at(1);
        CommandSpec<LeaderCommand> push = specOf(popped.undo());
        if (!keyspace.context().database().canHold(key)) {
            return false;
        }
        try {
            boolean existed = keyspace.exists(key);
            push.handler().run(popped.undo(), keyspace);
            if (!existed && popped.expiresMillis() != Record.NEVER) {
                keyspace.stored(key)
                        .ifPresent(value -> keyspace.put(key, value, new Lifetime.Until(popped.expiresMillis())));
            }
            return true;
        } catch (CommandException refused) {
            return false;
        }
    }

    private static Set<Long> numbers(Arguments arguments, int from) throws CommandException {
        Set<Long> numbers = new LinkedHashSet<>();
        for (int index = from; index < arguments.count(); index++) {
            numbers.add(arguments.integer(index));
        }
        return numbers;
    }
}
