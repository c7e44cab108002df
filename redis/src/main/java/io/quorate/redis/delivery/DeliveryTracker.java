package io.quorate.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One gateway's deliveries from one database. The caller sends every {@link #next} request, and looks for more after every
 * other call and at least every {@link #SWEEP_MILLIS}.
 *
 * <p>Renewals, confirmations and sweeps do not wait for each other. The last two can wait for a locked key, for memory or
 * for their turn as long requests. A renewal uses only what every sweep uses too, so while it waits, no lease runs out.
 */
public final class DeliveryTracker {

    /** How often the gateway renews its deliveries, and looks for lost ones. */
    public static final long SWEEP_MILLIS = 1_000;

    /**
     * A delivery is undone if it is not renewed while another gateway completes this many sweeps. So the lease does not run
     * while the partition is unavailable.
     */
    public static final int LEASE_SWEEPS = 5;

    /** A longer wait is a stall, during which clients may time out. */
    public static final long STALL_MILLIS = 750;

    private static final int MAX_CONFIRMED = 512;

    /** The renewals in flight. There are several, so that one whose reply is delayed does not hold up the next. */
    private static final int MAX_RENEWALS = LEASE_SWEEPS;

    /** Far more than a lease, so that one command is enough to undo the deliveries of a failed gateway. */
    static final int IDLE_SWEEPS = 60;

    /** A command to send. Its outcome goes to {@link #ended}. */
    public sealed interface Request {
        Arguments command();
    }

    /** A period of more than {@link #STALL_MILLIS} without progress. */
    public record Stall(long startMillis, long endMillis) {}

    private record Renewal(Arguments command) implements Request {}

    private record Confirmation(Arguments command, List<Long> numbers) implements Request {}

    private record Sweep(Arguments command) implements Request {}

    private final long gateway;
    private final int leaseSweeps;

    /** The sequence numbers that the latest sweeps have returned, oldest first. */
    private final Deque<Long> sequences = new ArrayDeque<>();

    /** The pops that are running, unconfirmed, or confirmed but still stored. */
    private final Set<Long> open = new LinkedHashSet<>();

    private final Set<Long> confirmed = new LinkedHashSet<>();

    private long lastNumber;

    // When each request is due. That is never while a sweep, or a confirmation, is in flight.
    private long sweepAtMillis = Long.MIN_VALUE;
    private long confirmAtMillis = Long.MIN_VALUE;
    private long renewAtMillis = Long.MIN_VALUE;

    private int renewals;

    /** When the first renewal after the last successful one was sent. */
    private long awaitedSinceMillis = Long.MAX_VALUE;

    private Optional<Stall> lastStall = Optional.empty();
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
                new ArrayList<>(command(InternalCommands.POP, Stream.of(number)).argv());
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

    /** Returns a request that is due at this monotonic time. */
    public Optional<Request> next(long nowMillis) {
        if (open.isEmpty()) {
            awaitedSinceMillis = Long.MAX_VALUE;
        } else if (nowMillis >= renewAtMillis && renewals < MAX_RENEWALS) {
            renewals++;
            renewAtMillis = nowMillis + SWEEP_MILLIS;
            awaitedSinceMillis = Math.min(awaitedSinceMillis, nowMillis);
            return Optional.of(new Renewal(command(InternalCommands.CONFIRM, Stream.empty())));
        }
        if (nowMillis >= confirmAtMillis && !confirmed.isEmpty()) {
            confirmAtMillis = Long.MAX_VALUE;
            List<Long> numbers = confirmed.stream().limit(MAX_CONFIRMED).toList();
            return Optional.of(new Confirmation(command(InternalCommands.CONFIRM, numbers.stream()), numbers));
        }
        if (nowMillis >= sweepAtMillis) {
            sweepAtMillis = Long.MAX_VALUE;
            long expired = sequences.size() < leaseSweeps ? 0 : sequences.removeFirst();
            return Optional.of(new Sweep(
                    command(InternalCommands.SWEEP, Stream.concat(Stream.of(lastNumber, expired), open.stream()))));
        }
        return Optional.empty();
    }

    /** Returns the key of each pop that the request has moved aside, because it was undone too often. */
    public List<Bytes> ended(Request request, RedisOutcome outcome, long nowMillis) {
        Reply reply = outcome instanceof RedisOutcome.Done done ? done.replies().getFirst() : Reply.NULL;
        switch (request) {
            case Renewal _ -> {
                renewals--;
                if (outcome instanceof RedisOutcome.Done) {
                    lastStall = stall(nowMillis);
                    awaitedSinceMillis = Long.MAX_VALUE;
                }
            }
            case Confirmation(Arguments _, List<Long> numbers)
            when reply instanceof Reply.Simple -> {
                numbers.forEach(confirmed::remove);
                numbers.forEach(open::remove);
                confirmAtMillis = nowMillis;
            }
            case Confirmation _ -> confirmAtMillis = nowMillis + SWEEP_MILLIS;
            case Sweep _ -> {
                sweepAtMillis = nowMillis + SWEEP_MILLIS;
                if (reply instanceof Reply.Array(List<Reply> items)) {
                    swept(((Reply.Int) items.getFirst()).number(), ((Reply.Int) items.getLast()).number());
                    return Popped.flatten(reply).toList();
                }
            }
        }
        return List.of();
    }

    private void swept(long undone, long sequence) {
        redelivered += undone;
        idleSweeps = undone == 0 && open.isEmpty() ? Math.min(IDLE_SWEEPS, idleSweeps + 1) : 0;
        // The numbers have begun again, as after a flush. The higher ones would end leases that are being renewed.
        sequences.removeIf(earlier -> earlier > sequence);
        sequences.add(sequence);
    }

    /** Returns the latest period in which the database did not answer renewals. It may last until now. */
    public Optional<Stall> stall(long nowMillis) {
        return awaitedSinceMillis < nowMillis - STALL_MILLIS
                ? Optional.of(new Stall(awaitedSinceMillis, nowMillis))
                : lastStall;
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
