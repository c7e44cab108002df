package io.quorate.core.worker.gateway;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderCalls;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.core.worker.gateway.GatewayRequest.Location;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Routes each client request to its partition's leader, on this worker or another, and responds by the deadline.
 *
 * <p>{@link InFlightRequests} holds each request until its response, {@link Retries} decides when it is sent again, and
 * {@link ReplyHandler} whether a reply ends it. A write that reached a leader may be in its log, so it is retried on the
 * next leader only if it is idempotent. Otherwise its outcome is unknown if that leader is lost ({@link DeposedWrites}).
 */
public final class Gateway {
    /** A wait for the registration ends this long before the request's deadline, so that the client learns the reason. */
    private static final long REJECTION_MARGIN_NANOS = 200 * Now.NANOS_PER_MILLI;

    public final InFlightRequests requests;
    public final Retries retries;
    public final BlockedClients blocked;
    private final WorkerContext context;
    private final Replicas replicas;
    private final ReplyHandler replies;
    private final DeposedWrites deposed;
    final Freshness freshness;
    private final TreeSet<String> linked = new TreeSet<>();

    public Gateway(WorkerContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
        this.freshness = new Freshness(context);
        this.requests = new InFlightRequests(context);
        this.retries = new Retries(context, requests, this::dispatch);
        this.replies = new ReplyHandler(context, requests, retries, freshness, this::dispatch);
        this.deposed = new DeposedWrites(context, requests);
        this.blocked = new BlockedClients(context, this, requests);
    }

    /** The partition's term in the map; 0 if it has none. */
    long term(int partition) {
        return context.map().route(partition).map(PartitionRoute::term).orElse(0L);
    }

    /** The partition of a key; empty until the map is known. */
    Optional<Integer> partitionOf(Bytes key) {
        return context.partitioning().map(known -> known.of(key));
    }

    private Optional<Integer> partitionOf(GatewayRequest request) {
        return context.partitioning().isEmpty()
                ? Optional.empty()
                : Optional.of(request.partition(context.partitioning().get()));
    }

    /** Call it once the context has a newer partition map. */
    public void mapChanged() {
        for (GatewayRequest request : List.copyOf(requests.all())) {
            if (request.location instanceof Location.Forwarded forwarded) {
                leaderChanged(request, forwarded);
            }
        }
        retries.retryAll();
        blocked.mapChanged();
    }

    private void leaderChanged(GatewayRequest request, Location.Forwarded forwarded) {
        Optional<PartitionRoute> route = route(request);
        if (route.isEmpty() || route.get().term() <= forwarded.term()) {
            return;
        }
        if (request.request.isRetryable()) {
            retries.retryOnNextLeader(request, 0);
        } else if (route.get().establishedTerm() > forwarded.term()) {
            deposed.add(request, linked.contains(forwarded.worker()));
        }
    }

    private Optional<PartitionRoute> route(GatewayRequest request) {
        return context.partitioning().isEmpty()
                ? Optional.empty()
                : context.map().route(request.partition(context.partitioning().get()));
    }

    public void linkUp(String worker) {
        linked.add(worker);
        retries.retryAll();
    }

    public void linkDown(String worker) {
        linked.remove(worker);
        for (GatewayRequest request : List.copyOf(requests.all())) {
            boolean lost = request.location instanceof Location.Forwarded forwarded
                    && forwarded.worker().equals(worker);
            if (lost && request.abandonAtNanos != Long.MAX_VALUE) {
                deposed.finishUnknown(request);
            } else if (lost && request.request.isRetryable()) {
                retries.retryOnNextLeader(request, context.nanos() + Retries.DELAY_NANOS);
            }
        }
    }

    public void submit(long requestId, String user, ClientRequest clientRequest, long deadlineNanos) {
        submit(new GatewayRequest(requestId, clientRequest, context.nanos(), deadlineNanos), user);
    }

    /** Submits a Redis request whose outcome goes to the callback, which may run before this returns. */
    void submit(long requestId, String user, RedisBatch batch, long deadlineNanos, Consumer<RedisOutcome> callback) {
        var request = new GatewayRequest(requestId, new ClientRequest.Redis(batch), context.nanos(), deadlineNanos);
        request.callback = reply -> callback.accept(((ClientReply.Executed) reply).outcome());
        submit(request, user);
    }

    /** Submits the Redis request of a leader on this worker. */
    public void submit(LeaderCalls.Batch batch) {
        submit(requests.nextRequestId(), "", batch.request(), batch.deadlineNanos(), batch.callback());
    }

    /** Submits the transaction step of a leader on this worker. */
    public void submit(LeaderCalls.Call call) {
        var step = new ClientRequest.Step(call.partition(), context.round(), call.request());
        var request = new GatewayRequest(requests.nextRequestId(), step, context.nanos(), call.deadlineNanos());
        request.callback = reply -> {
            ClientReply.Stepped stepped = (ClientReply.Stepped) reply;
            if (context.rules.enforces(Rule.TRANSACTIONS_CARRY_ROUND)) {
                context.observe(stepped.round());
            }
            call.callback().accept(stepped.reply());
        };
        submit(request, "");
    }

    private void submit(GatewayRequest request, String user) {
        if (requests.admit(request)) {
            request.user = user;
            dispatch(request);
        }
    }

    /** Sends the read to a replica in this region. It goes to the leader unless a usable reply arrives in time. */
    void submitToNearbyReplica(long requestId, ReadRequest read, long deadlineNanos, String nearbyReplica) {
        var request = new GatewayRequest(requestId, new ClientRequest.Read(read), context.nanos(), deadlineNanos);
        if (needsHigherLevel(request.request)) {
            submit(request, "");
        } else if (requests.admit(request)) {
            var local = new ClientRequest.Read(ReadRequest.local(read.key()));
            int partition = partitionOf(request).orElseThrow();
            request.sentToNearbyReplica = true;
            retries.park(request, context.nanos() + RegionalReads.TIMEOUT_NANOS);
            context.emit(
                    new Effect.SendForward(nearbyReplica, "", new ForwardedRequest(requestId, partition, 0, 0, local)));
        }
    }

    private void dispatch(GatewayRequest request) {
        if (request.callback != null && requests.find(request.requestId) == null) {
            // It was abandoned while the requests before it were retried.
            return;
        }
        if (request.openAttempts == 0 && request.request instanceof ClientRequest.Write) {
            // Every earlier attempt was returned or rejected, so a rejection of this one is final.
            request.mayBeInLog = false;
        }
        Optional<PartitionRoute> route = route(request);
        if (route.isEmpty() && tooFewWorkers() && !request.mayBeInLog) {
            rejectAsNotReady(request, tooFewWorkersDetail());
            return;
        }
        boolean needsHigherLevel = needsHigherLevel(request.request);
        if (!context.isRegistered() && (needsHigherLevel || request.request instanceof ClientRequest.Redis)) {
            awaitRegistration(request);
            return;
        }
        if (needsHigherLevel) {
            requests.finish(request, request.request.rejected(Problem.KEY_TOO_LARGE, Errors.LONG_KEY));
            return;
        }
        Optional<Member> leader = route.flatMap(PartitionRoute::leader);
        if (leader.isPresent() && leader.get().equals(context.self)) {
            dispatchLocally(request);
        } else if (leader.isPresent() && linked.contains(leader.get().worker())) {
            forward(request, leader.get().worker(), route.get());
        } else {
            retries.park(request, Long.MAX_VALUE);
        }
    }

    private boolean needsHigherLevel(ClientRequest request) {
        return context.level() < FeatureLevel.V0_7 && encodedKeys(request).anyMatch(LongKeys::isLong);
    }

    /** The keys and prefixes that release 0.6.0 decodes with a limit. The arguments of Redis commands have none. */
    private static Stream<Bytes> encodedKeys(ClientRequest request) {
        return switch (request) {
            case ClientRequest.Write(WriteRequest write) ->
                write.commands().stream().map(Command::key);
            case ClientRequest.Transact(WriteRequest write) ->
                write.commands().stream().map(Command::key);
            case ClientRequest.Read(ReadRequest read) -> Stream.of(read.key());
            // A position can be one byte longer than a key.
            case ClientRequest.Scan(ScanRequest scan, var _, var _) ->
                Stream.of(
                        scan.prefix(),
                        scan.from()
                                .view(
                                        Math.min(1, scan.from().length()),
                                        scan.from().length()));
            case ClientRequest.Watch(WatchRequest watch) -> Stream.of(watch.prefix());
            case ClientRequest.Step(var _, var _, TransactionRequest.Prepare prepare) ->
                prepare.keys().stream().map(KeyUse::key);
            case ClientRequest.Step(var _, var _, TransactionRequest.Read read) ->
                read.keys().stream().map(KeyUse::key);
            default -> Stream.empty();
        };
    }

    /** The first heartbeat response has the cluster's feature level and Redis settings. */
    private void awaitRegistration(GatewayRequest request) {
        long retryAtNanos = context.nanos() + Retries.DELAY_NANOS;
        if (retryAtNanos < request.deadlineNanos - REJECTION_MARGIN_NANOS) {
            retries.park(request, retryAtNanos);
        } else {
            rejectAsNotReady(request, "no controller has accepted this worker since it started; see its log");
        }
    }

    private boolean tooFewWorkers() {
        ClusterMap map = context.map();
        return map.version() > 0 && map.processes() < map.writeQuorum();
    }

    private String tooFewWorkersDetail() {
        ClusterMap map = context.map();
        int registered = map.processes();
        return "%d worker%s registered, WRITE_QUORUM is %d: start another worker, or create the cluster with WRITE_QUORUM=%d"
                .formatted(registered, registered == 1 ? " is" : "s are", map.writeQuorum(), Math.max(1, registered));
    }

    private void dispatchLocally(GatewayRequest request) {
        Optional<Leader> leader = partitionOf(request).flatMap(replicas::leader);
        if (leader.isEmpty()) {
            retries.park(request, context.nanos() + Retries.DELAY_NANOS);
            return;
        }
        requests.move(request, new Location.Local());
        leader.get()
                .handleRequest(
                        new Origin.Local(request.requestId, request.user),
                        request.attempt(true),
                        request.deadlineNanos);
    }

    private void forward(GatewayRequest request, String worker, PartitionRoute route) {
        requests.move(request, new Location.Forwarded(worker, route.term()));
        request.forwardedNanos = context.nanos();
        request.openAttempts++;
        retries.forwarded(request);
        long remaining = Math.max(0, (request.deadlineNanos - context.nanos()) / Now.NANOS_PER_MILLI);
        long margin = Math.min(50, remaining / 8);
        context.emit(new Effect.SendForward(
                worker,
                request.user,
                request.forwarded(
                        route.partition(), remaining - margin, context.map().version())));
    }

    public void handleReply(ForwardedReply reply) {
        if (reply instanceof ForwardedReply.Replied(long requestId, ClientReply.Executed(RedisOutcome.Woken _))) {
            blocked.wake(requestId);
            retries.wake(requestId);
        }
        GatewayRequest request = requests.find(reply.requestId());
        if (request != null && hasLoggedNothing(reply)) {
            request.openAttempts--;
        }
        if (request == null || !(request.sentToNearbyReplica || request.location instanceof Location.Forwarded)) {
            return;
        }
        switch (reply) {
            case ForwardedReply.Replied(long _, ClientReply response) -> {
                held(request).ifPresent(partition -> freshness.observe(request, partition, response));
                replies.complete(request, request.withLocalTimings(response, context.now(), context.self.worker()));
            }
            case ForwardedReply.Busy(long requestId, boolean isRunning) -> retries.busy(requestId, isRunning);
            case ForwardedReply.NotLeader _ -> retries.requeue(reply.requestId());
        }
    }

    private static boolean hasLoggedNothing(ForwardedReply reply) {
        return switch (reply) {
            case ForwardedReply.Replied(long _, ClientReply response) ->
                response instanceof ClientReply.Written(Outcome.NotApplied _);
            case ForwardedReply.Busy(long _, boolean isRunning) -> !isRunning;
            case ForwardedReply.NotLeader _ -> true;
        };
    }

    private Optional<Integer> held(GatewayRequest request) {
        return partitionOf(request)
                .filter(partition ->
                        request.sentToNearbyReplica || replicas.find(partition).isPresent());
    }

    /** Handles the reply of a leader on this worker. */
    void handleReply(long requestId, ClientReply response) {
        GatewayRequest request = requests.find(requestId);
        if (request != null) {
            request.openAttempts += response instanceof ClientReply.Written(Outcome.Unknown _) ? 1 : 0;
            replies.complete(request, response);
        } else if (response instanceof ClientReply.Executed(RedisOutcome.Woken _)) {
            blocked.wake(requestId);
        }
    }

    public void tick() {
        blocked.tick();
        deposed.expire();
        GatewayRequest next = requests.expire();
        retries.tick();
        if (next != null) {
            context.wakeBy(next.deadlineNanos);
        }
    }

    private void rejectAsNotReady(GatewayRequest request, String detail) {
        requests.finish(request, request.request.rejected(Problem.NOT_READY, detail));
    }
}
