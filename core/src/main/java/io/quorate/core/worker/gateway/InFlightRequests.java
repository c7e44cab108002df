package io.quorate.core.worker.gateway;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.worker.gateway.GatewayRequest.Location;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The gateway's requests from their admission until their responses, which come by their deadlines at the latest. */
public final class InFlightRequests {
    public final SlowRequests slowRequests;
    private final WorkerContext context;
    private final InFlightLimiter limiter;
    private final RetrySessions sessions;
    private final Map<Long, GatewayRequest> requests = new LinkedHashMap<>();
    private final TreeMap<Long, GatewayRequest> waiting = new TreeMap<>();
    private final Deadlines deadlines = new Deadlines();

    /** Starts at a pseudorandom number, so that it collides with no request ID of a client or of another incarnation. */
    private long lastRequestId;

    private long count;

    InFlightRequests(WorkerContext context) {
        this.context = context;
        this.slowRequests = new SlowRequests(context.commands);
        this.limiter = new InFlightLimiter(context.settings.requestBytes());
        this.sessions = new RetrySessions(context.self, context.incarnation);
        this.lastRequestId =
                Bytes.utf8(context.self.disk() + "/" + context.incarnation).hash(1) >>> 2;
    }

    /** Returns an ID for a request that no client has sent. */
    long nextRequestId() {
        return ++lastRequestId;
    }

    /** The number of requests received, including rejected ones. */
    public long count() {
        return count;
    }

    /** Adds a request, or rejects it and returns false. */
    boolean admit(GatewayRequest request) {
        count++;
        Optional<String> rejection = limiter.acquire(request);
        if (rejection.isPresent()) {
            respond(request, request.request.rejected(Problem.OVERLOADED, rejection.get()));
            return false;
        }
        requests.put(request.requestId, request);
        request.deadline = deadlines.add(request);
        context.wakeBy(request.deadlineNanos);
        if (request.request instanceof ClientRequest.Redis(RedisBatch batch) && batch.writes()) {
            request.session = Optional.of(sessions.acquire(batch.partition()));
        }
        return true;
    }

    @Nullable GatewayRequest find(long requestId) {
        return requests.get(requestId);
    }

    /** A view of all requests, in the order of their admission. */
    Collection<GatewayRequest> all() {
        return requests.values();
    }

    /** A copy of the requests that no leader has, in the order of their IDs. */
    List<GatewayRequest> waiting() {
        return List.copyOf(waiting.values());
    }

    /** Whether a request may change something even if it is abandoned now. */
    boolean mayTakeEffect(long requestId) {
        GatewayRequest request = requests.get(requestId);
        return request != null
                && request.isWrite()
                && (request.mayBeInLog || !(request.location instanceof Location.Waiting));
    }

    void move(GatewayRequest request, Location next) {
        request.moveTo(next, context.nanos());
        if (next instanceof Location.Waiting) {
            waiting.put(request.requestId, request);
        } else {
            stopWaiting(request);
        }
    }

    private void stopWaiting(GatewayRequest request) {
        if (!waiting.isEmpty()) {
            waiting.remove(request.requestId);
        }
    }

    void refused(GatewayRequest request, boolean isRefused) {
        limiter.refused(request, isRefused);
    }

    void extendDeadline(GatewayRequest request) {
        deadlines.remove(request.deadline);
        request.extendDeadline(context.nanos(), context.settings.idempotencyMillis());
        request.deadline = deadlines.add(request);
    }

    /** Finishes the requests whose deadlines have passed, and returns the next one to expire. */
    @Nullable GatewayRequest expire() {
        GatewayRequest first = deadlines.first();
        while (first != null && first.deadlineNanos <= context.nanos()) {
            finish(first, first.expired());
            first = deadlines.first();
        }
        return first;
    }

    void finish(GatewayRequest request, ClientReply response) {
        remove(request);
        if (slowRequests.admits(context.nanos() - request.receivedNanos, context.nanos())) {
            context.partitioning()
                    .map(request::partition)
                    .ifPresent(partition -> slowRequests.add(
                            request.request,
                            partition,
                            request.timing(context.self.worker(), context.nanos()),
                            context.now()));
        }
        respond(request, response);
    }

    private void respond(GatewayRequest request, ClientReply response) {
        if (request.callback != null) {
            request.callback.accept(response);
        } else {
            context.emit(new Effect.Respond(request.requestId, response));
        }
    }

    /** Ends a request, if it is in flight, without a response. */
    void abandon(long requestId) {
        Optional.ofNullable(requests.get(requestId)).ifPresent(this::remove);
    }

    private void remove(GatewayRequest request) {
        if (requests.remove(request.requestId) != null) {
            limiter.release(request);
            if (request.request instanceof ClientRequest.Redis(RedisBatch batch)) {
                request.session.ifPresent(session -> sessions.release(batch.partition(), session));
            }
        }
        stopWaiting(request);
        deadlines.remove(request.deadline);
    }
}
