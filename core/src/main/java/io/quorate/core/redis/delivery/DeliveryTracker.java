package io.quorate.core.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One gateway's deliveries from one database. The caller sends the {@link #next} command whenever there is one, and
 * looks for it after every other call and at least every {@link #SWEEP_MILLIS}.
 */
public final class DeliveryTracker {

    /** How often the gateway renews its deliveries, and looks for lost ones. */
    public static final long SWEEP_MILLIS = 1_000;

    /**
     * A delivery is undone if it is not renewed while another gateway completes this many sweeps. So the lease does not run
     * while the partition is unavailable.
     */
    public static final int LEASE_SWEEPS = 5;

    private static final int MAX_CONFIRMED = 512;

    /** Far more than a lease, so that one command is enough to undo the deliveries of a failed gateway. */
    static final int IDLE_SWEEPS = 60;

    private final long gateway;
    private final int leaseSweeps;

    /** The sequence numbers that the latest sweeps have returned, oldest first. */
    private final Deque<Long> sequences = new ArrayDeque<>();

    /** The pops that are running, unconfirmed, or confirmed but still stored. */
    private final Set<Long> open = new LinkedHashSet<>();

    private final Set<Long> confirmed = new LinkedHashSet<>();

    /** The confirmations in flight: none for a sweep, and null if no command is. */
    private @Nullable List<Long> sent;

    private long lastNumber;
    private long sweepAtMillis = Long.MIN_VALUE;
    private boolean hasFailed;
    private int idleSweeps;

    private long redelivered;

    /** @param gateway differs for every run of every worker */
    public DeliveryTracker(long gateway, int leaseSweeps) {
        this.gateway = gateway;
        this.leaseSweeps = leaseSweeps;
    }

    public static boolean isPop(String commandName) {
        return Popped.isPop(commandName);
    }

    /** A client has sent a command to the database. */
    public void used() {
        idleSweeps = 0;
    }

    /** Whether the database has long been unused, and the sweeps have had nothing to do. */
    public boolean isIdle() {
        return idleSweeps >= IDLE_SWEEPS;
    }

    /** Returns the number of a new delivery. */
    public long begin() {
        open.add(++lastNumber);
        return lastNumber;
    }

    /** Returns the command to send in place of a pop. */
    public Arguments wrap(long number, Arguments pop) {
        List<Bytes> argv =
                new ArrayList<>(command(DeliveryCommands.POP, Stream.of(number)).argv());
        argv.addAll(pop.argv());
        return new Arguments(argv);
    }

    /** Returns whether the reply has elements, so that the delivery must be confirmed or abandoned. */
    public boolean popped(long number, Reply reply) {
        boolean hasElements = Popped.flatten(reply).findAny().isPresent();
        if (!hasElements) {
            abandon(number);
        }
        return hasElements;
    }

    /** The client evidently has the reply. */
    public void confirm(long number) {
        confirmed.add(number);
    }

    public boolean isConfirming() {
        return !confirmed.isEmpty();
    }

    /** The client may never get the reply. Whatever the pop takes, now or later, is put back by a sweep. */
    public void abandon(long number) {
        open.remove(number);
    }

    /** Returns a command that is due at this monotonic time, unless one is in flight. Its outcome goes to {@link #ended}. */
    public Optional<Arguments> next(long nowMillis) {
        if (sent == null && nowMillis >= sweepAtMillis) {
            sent = List.of();
            sweepAtMillis = Long.MAX_VALUE;
            long expired = sequences.size() < leaseSweeps ? 0 : sequences.removeFirst();
            return Optional.of(
                    command(DeliveryCommands.SWEEP, Stream.concat(Stream.of(lastNumber, expired), open.stream())));
        }
        if (sent == null && !confirmed.isEmpty() && !hasFailed) {
            sent = confirmed.stream().limit(MAX_CONFIRMED).toList();
            return Optional.of(command(DeliveryCommands.CONFIRM, sent.stream()));
        }
        return Optional.empty();
    }

    public void ended(RedisOutcome outcome, long nowMillis) {
        List<Long> numbers = Objects.requireNonNull(sent);
        sent = null;
        sweepAtMillis = Math.min(sweepAtMillis, nowMillis + SWEEP_MILLIS);
        hasFailed = false;
        switch (outcome instanceof RedisOutcome.Done done ? done.replies().getFirst() : Reply.NULL) {
            case Reply.Simple _ -> {
                numbers.forEach(confirmed::remove);
                numbers.forEach(open::remove);
            }
            case Reply.Array(List<Reply> swept) -> {
                long undone = ((Reply.Int) swept.getFirst()).number();
                redelivered += undone;
                idleSweeps = undone == 0 && open.isEmpty() ? Math.min(IDLE_SWEEPS, idleSweeps + 1) : 0;
                sequences.add(((Reply.Int) swept.getLast()).number());
            }
            // Confirmations need not wait for a sweep that the leader has refused, such as for lack of memory.
            default -> hasFailed = !(numbers.isEmpty() && outcome instanceof RedisOutcome.Done);
        }
    }

    /** The number of pops that this gateway has undone. */
    public long redelivered() {
        return redelivered;
    }

    private Arguments command(String name, Stream<Long> numbers) {
        return new Arguments(Stream.concat(Stream.of(name, Long.toString(gateway)), numbers.map(Object::toString))
                .map(Bytes::utf8)
                .toList());
    }
}
