package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.http.Header;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.routing.Directory;
import io.quorate.client.routing.Directory.Candidates;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.Rotation;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import io.quorate.client.timing.RetryRule;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the request of a call until there is a result: to the best candidate first, to the next ones when one fails, with
 * pauses, until the deadline. What any replica may answer goes to all of them in turn. Blocks the calling thread;
 * thread-safe.
 */
final class Attempts {
    private final Directory directory;
    private final Transport transport;
    private final CallTiming timing;
    private final ClientSettings settings;
    private final AtomicInteger turns = new AtomicInteger();
    private volatile boolean everReached;

    Attempts(Directory directory, Transport transport, CallTiming timing, ClientSettings settings) {
        this.directory = directory;
        this.transport = transport;
        this.timing = timing;
        this.settings = settings;
    }

    /** The result; an interrupt ends the attempts and stays set. */
    <T> T run(Bytes key, Retryable<T> call, Deadline deadline) {
        try {
            return attempt(key, call, deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return call.ended();
        }
    }

    private <T> T attempt(Bytes key, Retryable<T> call, Deadline deadline) throws InterruptedException {
        Rotation rotation = new Rotation();
        int turn = call.isForAnyReplica() ? turns.getAndIncrement() : 0;
        for (int made = 1; made <= settings.maxAttempts() && mayAsk(deadline); made++) {
            List<KnownWorker> workers = List.of();
            boolean hopeful = everReached;
            WireReply reply;
            Candidates candidates = directory.candidates(key, deadline);
            if (candidates instanceof Candidates.Nobody nobody) {
                reply = new WireReply.NotSent(nobody.detail());
                hopeful |= nobody.hopeful();
            } else {
                workers = ((Candidates.Known) candidates).inTurn(turn, call.isForAnyReplica() ? settings.region() : "");
                reply = ask(rotation.next(workers), call, deadline);
            }
            Optional<T> result = call.after(reply);
            if (result.isPresent()) {
                return result.get();
            }
            boolean goesOn = reply instanceof WireReply.NotSent
                    ? !rotation.isRoundOver(workers) || (hopeful && pause(made, reply, deadline))
                    : pause(made, reply, deadline);
            if (!goesOn) {
                break;
            }
        }
        return call.ended();
    }

    private boolean mayAsk(Deadline deadline) {
        return !timing.isClosed()
                && !Thread.currentThread().isInterrupted()
                && deadline.leftMillis(timing.nanoTime()) > 0;
    }

    private WireReply ask(KnownWorker worker, Retryable<?> call, Deadline deadline) throws InterruptedException {
        long leftMillis = Math.max(1, deadline.leftMillis(timing.nanoTime()));
        long limitMillis =
                call.isLong() ? leftMillis : Math.min(settings.attemptLimit().toMillis(), leftMillis);
        WireReply reply;
        try {
            int maxBodyBytes = call.maxBodyBytes(settings.maxResponseBytes());
            reply = transport.send(worker.address(), call.request(), limitMillis, maxBodyBytes);
        } catch (InterruptedException e) {
            call.after(new WireReply.Lost("the thread that waited for the answer was interrupted"));
            throw e;
        }
        everReached |= !(reply instanceof WireReply.NotSent);
        if (showsStaleMap(worker, call, reply)) {
            directory.doubt();
        }
        return reply;
    }

    /** Whether the worker is gone, does not answer or does not lead, or another one answered in its place. */
    private static boolean showsStaleMap(KnownWorker asked, Retryable<?> call, WireReply reply) {
        if (reply instanceof WireReply.Answered answer) {
            return answer.status() >= 500
                    || answer.status() == Problem.MISDIRECTED.httpStatus()
                    || (!call.isForAnyReplica() && isOfAnother(asked, answer));
        }
        return !(reply instanceof WireReply.TooLarge);
    }

    private static boolean isOfAnother(KnownWorker asked, WireReply.Answered answer) {
        return answer.headers()
                .first(Header.SERVED_BY)
                .filter(server -> asked.id().filter(server::equals).isEmpty())
                .isPresent();
    }

    /** Waits before the next attempt; false when the next one would come too late or the client is closed. */
    private boolean pause(int made, WireReply reply, Deadline deadline) throws InterruptedException {
        long pauseMillis = RetryRule.USUAL.pauseMillis(made, RetryRule.retryAfterMillis(reply), timing.chance());
        return pauseMillis + RetryRule.LEAST_ATTEMPT_MILLIS <= deadline.leftMillis(timing.nanoTime())
                && timing.pause(pauseMillis);
    }
}
