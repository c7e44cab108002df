package io.quorate.client.stream;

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
import io.quorate.client.protocol.Scope;
import io.quorate.client.protocol.Target;
import io.quorate.client.protocol.WatchLine;
import io.quorate.client.protocol.WatchLineReader;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.Rotation;
import io.quorate.client.routing.RouteTable;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Backoff;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that survives connection failures by resuming on the next worker from the position of the last event.
 *
 * <p>Until the first event, it retries within the client's deadline; after that, until it is closed or receives an
 * error that is not retryable. It reads only when an event is requested. One thread reads it; any thread may call
 * {@link #close}.
 */
public final class ResumingWatch implements AutoCloseable, DemandSubscription.Source<WatchEvent> {
    /** The idle timeout of a connection. A worker sends a heartbeat every five seconds. */
    static final long IDLE_TIMEOUT_MILLIS = 15_000;

    /** The size limit of a line, as a multiple of the limit for one read. JSON escaping can expand a byte to six. */
    static final int LINE_FACTOR = 8;

    record Context(Router router, StreamTransport transport, ClientSettings settings) {}

    private final Context context;
    private final CallTiming timing;
    private final WatchOptions options;
    private final Scope scope;
    private final Target route;
    private final Consumer<ResumingWatch> onClose;
    private final Rotation rotation = new Rotation();
    private Optional<String> position;
    private @Nullable Deadline startDeadline;
    private boolean started;
    private boolean reached;
    private int failures;
    private int linesOfConnection;
    private Refusal last = Refusal.unreached("The deadline expired before a worker could be contacted.");
    private volatile @Nullable LineStream lines;

    /**
     * @param timing owned by this watch, and closed with it
     * @param onClose receives this watch when it is closed, possibly more than once
     */
    ResumingWatch(
            Context context, CallTiming timing, Scope scope, WatchOptions options, Consumer<ResumingWatch> onClose) {
        this.context = context;
        this.timing = timing;
        this.options = options;
        this.scope = scope;
        this.route = scope.ofPrefix(options.prefix());
        this.onClose = onClose;
        this.position = options.from();
    }

    /**
     * Blocks until the next event; returns empty once the watch is closed.
     *
     * @throws WatchEndedException if the watch cannot continue, which also closes it
     */
    @Override
    public Optional<WatchEvent> take() throws InterruptedException {
        Optional<WatchEvent> event = Optional.empty();
        while (event.isEmpty() && !timing.isClosed()) {
            LineStream open = lines;
            if (open == null) {
                connect();
            } else {
                event = handle(open.next(IDLE_TIMEOUT_MILLIS));
            }
        }
        return event;
    }

    @Override
    public boolean isExhausted() {
        return timing.isClosed();
    }

    private void connect() throws InterruptedException {
        long timeoutMillis = Math.min(context.settings().attemptTimeout().toMillis(), remainingMillis());
        if (timeoutMillis == 0) {
            throw ended(last);
        }
        Deadline limit = Deadline.in(Duration.ofMillis(timeoutMillis), timing.nanoTime());
        Router.Routes routes = context.router().routes(limit);
        if (routes instanceof Router.Unavailable none) {
            failed(new WireReply.NotSent(none.detail()), reached || none.mayRecover());
        } else if (routes instanceof RouteTable table) {
            connect(table.candidates(route, 0, ""), timeoutMillis);
        }
    }

    private void connect(List<KnownWorker> workers, long timeoutMillis) throws InterruptedException {
        KnownWorker worker = rotation.next(workers);
        OpenResult result = open(worker, timeoutMillis);
        if (result instanceof OpenResult.Lines opened) {
            attach(opened.lines());
        } else if (result instanceof OpenResult.Failed failure) {
            WireReply reply = rotation.judged(failure.reply(), worker, workers);
            boolean reachable = !(reply instanceof WireReply.NotSent);
            if (reachable || rotation.isRoundComplete(workers)) {
                failed(reply, reached || reachable);
            } else {
                context.router().invalidate();
            }
        }
    }

    /** Returns the time left for starting the watch; unlimited once it has started. */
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
                        scope.select(KeyRequests.watch(options.prefix(), position, options.values())),
                        timeoutMillis,
                        maxBytes,
                        (int) Math.min(Integer.MAX_VALUE, (long) maxBytes * LINE_FACTOR));
    }

    /**
     * With a concurrent {@link #close}, either that call sees the stream, or this one sees that the watch is closed.
     */
    private void attach(LineStream opened) {
        reached = true;
        linesOfConnection = 0;
        lines = opened;
        if (timing.isClosed()) {
            opened.close();
        }
    }

    private Optional<WatchEvent> handle(Line line) throws InterruptedException {
        if (line instanceof Line.Complete complete) {
            return handle(WatchLineReader.read(scope, complete.bytes()));
        }
        if (line instanceof Line.TooLong tooLong) {
            throw ended(Refusal.of(
                    Problem.VALUE_TOO_LARGE,
                    "An event exceeds this client's limit of " + tooLong.limitBytes()
                            + " bytes. Raise maxResponseBytes, or watch without values."));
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
            throw ended(new Refusal(Problem.INTERNAL.type(), false, "The watch received a line that is not an event."));
        }
        return Optional.empty();
    }

    /** The backoff is reset only by a connection's second line, since every connection starts with a heartbeat. */
    private void advancePosition(WatchEvent event) {
        position = Optional.of(event.position());
        started = true;
        if (linesOfConnection++ > 0) {
            failures = 0;
        }
    }

    private void failed(WireReply reply, boolean mayRecover) throws InterruptedException {
        reached |= !(reply instanceof WireReply.NotSent);
        failed(ProblemBody.refusalOf(reply), Backoff.retryAfterMillis(reply), mayRecover);
    }

    /** Backs off before the next attempt, or ends the watch if there is none. */
    private void failed(Refusal why, long retryAfterMillis, boolean mayRecover) throws InterruptedException {
        disconnect();
        if (timing.isClosed()) {
            return;
        }
        context.router().invalidate();
        // Among consecutive failures, an error from a worker is more informative than a connection failure.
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
