package io.quorate.client.stream;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.LineStream;
import io.quorate.client.http.LineStream.Line;
import io.quorate.client.http.StreamTransport;
import io.quorate.client.http.StreamTransport.OpenResult;
import io.quorate.client.http.WireReply;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.WatchLine;
import io.quorate.client.protocol.WatchLineReader;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.Rotation;
import io.quorate.client.routing.Router;
import io.quorate.client.routing.Router.Candidates;
import io.quorate.client.timing.Backoff;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that outlives its connections: it reads line after line, and when a connection ends it goes on at the next worker
 * from the position of the last event.
 *
 * <p>Until the first line it tries for as long as a call may, afterwards until it is closed or told that it cannot go
 * on. It reads when it is asked for an event and at no other time. Used by one thread; {@link #close} by any.
 */
public final class ResumingWatch implements AutoCloseable {
    /** A connection that is silent for this long is given up, as a worker writes something every five seconds. */
    static final long SILENCE_MILLIS = 15_000;

    /** How many times longer a line may be than an answer to a read: JSON takes up to six bytes for one. */
    static final int LINE_FACTOR = 8;

    /** What a watch needs to find workers and to speak to them. */
    record Context(Router router, StreamTransport transport, ClientSettings settings) {}

    private final Context context;
    private final CallTiming timing;
    private final WatchOptions options;
    private final Bytes route;
    private final Consumer<ResumingWatch> onClose;
    private final Rotation rotation = new Rotation();
    private Optional<String> position;
    private @Nullable Deadline startDeadline;
    private boolean started;
    private boolean reached;
    private int failures;
    private int linesOfConnection;
    private Refusal last = Refusal.unreached("There was no time left to ask a worker.");
    private volatile @Nullable LineStream lines;

    /**
     * @param timing of this watch alone, which ends with it
     * @param route the key whose workers are asked first
     * @param onClose is given this one once it is closed, perhaps more than once
     */
    ResumingWatch(
            Context context, CallTiming timing, WatchOptions options, Bytes route, Consumer<ResumingWatch> onClose) {
        this.context = context;
        this.timing = timing;
        this.options = options;
        this.route = route;
        this.onClose = onClose;
        this.position = options.from();
    }

    /**
     * Waits for the next event; empty once it is closed.
     *
     * @throws WatchEndedException when it cannot go on; it is closed then
     */
    public Optional<WatchEvent> next() throws InterruptedException {
        Optional<WatchEvent> event = Optional.empty();
        while (event.isEmpty() && !timing.isClosed()) {
            LineStream open = lines;
            if (open == null) {
                connect();
            } else {
                event = handle(open.next(SILENCE_MILLIS));
            }
        }
        return event;
    }

    private void connect() throws InterruptedException {
        long timeoutMillis = Math.min(context.settings().attemptTimeout().toMillis(), remainingMillis());
        if (timeoutMillis == 0) {
            throw ended(last);
        }
        Deadline limit = Deadline.in(Duration.ofMillis(timeoutMillis), timing.nanoTime());
        Candidates candidates = context.router().candidates(route, limit);
        if (candidates instanceof Candidates.None none) {
            failed(new WireReply.NotSent(none.detail()), reached || none.mayRecover());
        } else if (candidates instanceof Candidates.Known known) {
            connect(known.workers(), timeoutMillis);
        }
    }

    private void connect(List<KnownWorker> workers, long timeoutMillis) throws InterruptedException {
        OpenResult result = open(rotation.next(workers), timeoutMillis);
        if (result instanceof OpenResult.Lines opened) {
            attach(opened.lines());
        } else if (result instanceof OpenResult.Failed failure) {
            boolean reachable = !(failure.reply() instanceof WireReply.NotSent);
            if (reachable || rotation.isRoundComplete(workers)) {
                failed(failure.reply(), reached || reachable);
            } else {
                context.router().invalidate();
            }
        }
    }

    /** How long it may still try to begin; once it has begun, for ever. */
    private long remainingMillis() {
        if (started) {
            return Long.MAX_VALUE;
        }
        if (startDeadline == null) {
            startDeadline = Deadline.in(context.settings().deadline(), timing.nanoTime());
        }
        return startDeadline.remainingMillis(timing.nanoTime());
    }

    private OpenResult open(KnownWorker worker, long timeoutMillis) throws InterruptedException {
        int maxBytes = context.settings().maxResponseBytes();
        return context.transport()
                .open(
                        worker.address(),
                        KeyRequests.watch(options.prefix(), position, options.values()),
                        timeoutMillis,
                        maxBytes,
                        (int) Math.min(Integer.MAX_VALUE, (long) maxBytes * LINE_FACTOR));
    }

    /** A watch that is closed at the same time closes the lines, or sees here that it is. */
    private void attach(LineStream opened) {
        reached = true;
        linesOfConnection = 0;
        lines = opened;
        if (timing.isClosed()) {
            opened.close();
        }
    }

    private Optional<WatchEvent> handle(Line line) throws InterruptedException {
        if (line instanceof Line.Complete whole) {
            return handle(WatchLineReader.read(whole.bytes()));
        }
        if (line instanceof Line.TooLong tooLong) {
            throw ended(Refusal.of(
                    Problem.VALUE_TOO_LARGE,
                    "A change has more than the " + tooLong.limitBytes() + " bytes that this client takes: raise"
                            + " maxResponseBytes, or watch without values."));
        }
        if (line instanceof Line.Ended end) {
            failed(new WireReply.Lost(end.detail()), true);
        }
        return Optional.empty();
    }

    private Optional<WatchEvent> handle(WatchLine line) throws InterruptedException {
        if (line instanceof WatchLine.Event event) {
            advancePosition(event.event());
            return Optional.of(event.event());
        }
        if (line instanceof WatchLine.Problem problem) {
            failed(problem.why(), 0, true);
        } else if (line instanceof WatchLine.Malformed) {
            throw ended(new Refusal(
                    Problem.INTERNAL.type(), false, "The answer to the watch has a line that is not an event."));
        }
        return Optional.empty();
    }

    /** A connection that gives but one line is as good as none. */
    private void advancePosition(WatchEvent event) {
        position = Optional.of(event.position());
        started = true;
        if (linesOfConnection++ > 0) {
            failures = 0;
        }
    }

    private void failed(WireReply reply, boolean mayRecover) throws InterruptedException {
        reached |= !(reply instanceof WireReply.NotSent);
        failed(refusalOf(reply), Backoff.retryAfterMillis(reply), mayRecover);
    }

    private static Refusal refusalOf(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return ProblemBody.of(response).refusal();
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return Refusal.unreached("The answer has more than " + tooLarge.limitBytes() + " bytes.");
        }
        return Refusal.unreached(
                reply instanceof WireReply.Lost lost ? lost.detail() : ((WireReply.NotSent) reply).detail());
    }

    /** Waits before the next attempt, unless there need be none. */
    private void failed(Refusal why, long retryAfterMillis, boolean mayRecover) throws InterruptedException {
        disconnect();
        if (timing.isClosed()) {
            return;
        }
        context.router().invalidate();
        // Among failures in a row, the reason that a worker gave says more than that another was not reached.
        if (failures == 0
                || !why.type().equals(Refusal.UNREACHED)
                || last.type().equals(Refusal.UNREACHED)) {
            last = why;
        }
        failures++;
        long pauseMillis = Backoff.WATCHES.pauseMillis(failures, retryAfterMillis, timing.random());
        boolean inTime = (started || mayRecover) && pauseMillis + Backoff.MIN_ATTEMPT_MILLIS <= remainingMillis();
        if (!why.retryable() || !inTime) {
            throw ended(last);
        }
        timing.pause(pauseMillis);
    }

    private WatchEndedException ended(Refusal why) {
        close();
        return new WatchEndedException(why, position);
    }

    private void disconnect() {
        LineStream open = lines;
        lines = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() {
        timing.close();
        LineStream open = lines;
        if (open != null) {
            open.close();
        }
        onClose.accept(this);
    }
}
