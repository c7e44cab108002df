package io.quorate.http.watch;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.watch.ClusterWatch;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.ResponseStream;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One client's watch. It long-polls the partitions and streams their changes as fast as the client reads them. The
 * response headers are sent only after every partition has reported its position, so no later write can be missed.
 */
final class WatchStream {
    /** The target size of one write to the client. */
    private static final int CHUNK_BYTES = 64 << 10;

    private static final int HEARTBEAT_TICKS = 20;

    /** @param durationMillis the time after which the watch ends */
    record Options(RequestKeys keys, KeyPrefix prefix, WatchFormat format, boolean withValues, long durationMillis) {}

    private final WorkerCalls calls;
    private final Exchange exchange;
    private final ClusterWatch watch;
    private final Options options;
    private final WatchScheduler scheduler;
    private final long startedNanos = System.nanoTime();
    private @Nullable ResponseStream stream;
    private int idleTicks;
    private boolean ended;

    WatchStream(WorkerCalls calls, ClusterWatch watch, Options options, WatchScheduler scheduler) {
        this.calls = calls;
        this.exchange = calls.exchange();
        this.watch = watch;
        this.options = options;
        this.scheduler = scheduler;
    }

    /** Polls the partitions that have no request in flight. */
    void advance() {
        if (ended) {
            return;
        }
        if (!exchange.isOpen()) {
            end();
            return;
        }
        for (WatchRequest request : watch.nextRequests()) {
            scheduler.requestsInFlight(1);
            calls.send(
                    new ClientRequest.Watch(request),
                    calls.settings().requestTimeoutMillis() + request.waitMillis(),
                    reply -> handleReply(request.partition(), (ClientReply.Watched) reply));
        }
    }

    private void handleReply(int partition, ClientReply.Watched reply) {
        scheduler.requestsInFlight(-1);
        if (ended) {
            return;
        }
        long bufferedBefore = watch.bufferedBytes();
        watch.onReply(partition, reply, scheduler.canBuffer());
        scheduler.addBufferedBytes(watch.bufferedBytes() - bufferedBefore);
        if (stream == null && watch.failure().isPresent()) {
            endWith(watch.failure().get());
            return;
        }
        if (stream == null && watch.hasStarted()) {
            startStream();
        }
        scheduler.scheduleWrite(this);
        advance();
    }

    private void startStream() {
        exchange.with(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        ResponseStream started = exchange.stream(options.format().mediaType());
        started.onClose(this::end);
        started.onDrain(() -> scheduler.scheduleWrite(this));
        stream = started;
        heartbeat(started);
    }

    /** Writes one chunk of buffered changes. Returns its size, or 0 if there are no changes or the stream is full. */
    int write() {
        ResponseStream to = stream;
        if (to == null || ended || to.isFull()) {
            return 0;
        }
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        long bufferedBefore = watch.bufferedBytes();
        int changes = 0;
        Optional<ClusterWatch.Delivery> next = watch.next();
        while (next.isPresent()) {
            if (options.prefix().contains(next.get().change().key())) {
                chunk.writeBytes(options.format()
                        .change(next.get(), options.keys(), options.withValues())
                        .toArray());
                changes++;
            }
            next = chunk.size() < CHUNK_BYTES ? watch.next() : Optional.empty();
        }
        scheduler.addBufferedBytes(watch.bufferedBytes() - bufferedBefore);
        if (changes == 0) {
            watch.failure().ifPresentOrElse(this::endWith, this::advance);
            return 0;
        }
        idleTicks = 0;
        scheduler.written(changes);
        to.write(Bytes.wrap(chunk.toByteArray()));
        advance();
        return chunk.size();
    }

    private void endWith(WatchOutcome.NotServed failure) {
        ResponseStream to = stream;
        if (to == null) {
            exchange.reject(problem(failure));
        } else {
            to.write(options.format().problem(problem(failure)));
            to.end();
        }
        end();
    }

    private static ProblemException problem(WatchOutcome.NotServed failure) {
        String what = failure.problem() == Problem.POSITION_GONE
                ? "Changes after this position are no longer retained. Read the keys again and start a new" + " watch ("
                        + failure.detail() + ")."
                : failure.detail();
        return ProblemException.of(failure.problem(), what);
    }

    /**
     * Called a few times a second to retry failed partitions and send heartbeats. An exception fails only this watch.
     */
    void tick() {
        exchange.guarded(WatchStream::pollOrHeartbeat).accept(this);
    }

    private void pollOrHeartbeat() {
        if (!exchange.permissions().canRead(options.prefix())) {
            exchange.auditForbidden();
            endWith(new WatchOutcome.NotServed(
                    Problem.FORBIDDEN, "Permission to read these keys has expired or was revoked."));
            return;
        }
        watch.retry();
        advance();
        ResponseStream to = stream;
        if (ended || to == null || to.isFull()) {
            return;
        }
        boolean hasExpired = (System.nanoTime() - startedNanos) / Now.NANOS_PER_MILLI >= options.durationMillis();
        if (hasExpired || ++idleTicks >= HEARTBEAT_TICKS) {
            heartbeat(to);
        }
        if (hasExpired) {
            to.end();
            end();
        }
    }

    private void heartbeat(ResponseStream to) {
        idleTicks = 0;
        to.write(options.format().heartbeat(watch.position().text(), watch.notServed()));
    }

    int partitions() {
        return watch.position().scope().count();
    }

    /** Ends the watch after an internal error. */
    void failed(RuntimeException failure) {
        exchange.failed(failure);
        end();
    }

    private void end() {
        if (!ended) {
            ended = true;
            scheduler.addBufferedBytes(-watch.bufferedBytes());
            watch.close();
            scheduler.remove(this);
        }
    }
}
