package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.worker.GatewayRequest.Whereabouts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes clients' requests on any worker, brings each to its partition's leader and answers within its deadline.
 *
 * <p>A request that is in no log waits here and is tried again. A write that was handed to a leader is handed to
 * another one only if it may be repeated. Otherwise its fate is unknown if that leader is lost.
 */
final class Gateway {
    /** How long a deposed leader has to say what became of a write. */
    private static final long DEPOSED_ANSWER_NANOS = 150 * Now.NANOS_PER_MILLI;

    private static final long RETRY_NANOS = 20 * Now.NANOS_PER_MILLI;

    /** The pause before a watch is tried again. Many clients watch all the time, and they wait for news anyway. */
    private static final long PATIENT_RETRY_NANOS = 250 * Now.NANOS_PER_MILLI;

    /** A write that a deposed leader has. It is given up at that time if the leader has not answered. */
    private record Deposed(GatewayRequest request, long giveUpAtNanos) {}

    private final WorkerContext context;
    private final Replicas replicas;
    private final Map<Long, GatewayRequest> requests = new LinkedHashMap<>();

    private final Deadlines deadlines = new Deadlines();
    private final UnderWay underWay;
    private final TreeMap<Long, GatewayRequest> waiting = new TreeMap<>();
    private final Deque<Deposed> deposed = new ArrayDeque<>();
    private final TreeSet<String> linked = new TreeSet<>();
    private final Freshness freshness;
    private ClusterMap map = ClusterMap.EMPTY;
    private @Nullable Partitioning partitioning;
    /** The earliest time at which a waiting request is to be tried again. */
    private long nextRetryNanos = Long.MAX_VALUE;

    Gateway(WorkerContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
        this.freshness = new Freshness(context);
        this.underWay = new UnderWay(context.settings.requestBytes());
    }

    Freshness freshness() {
        return freshness;
    }

    ClusterMap map() {
        return map;
    }

    /** The partition of a key; empty until the map is known. */
    Optional<Integer> partitionOf(Bytes key) {
        return Optional.ofNullable(partitioning).map(known -> known.of(key));
    }

    private Optional<Integer> partitionOf(GatewayRequest request) {
        return partitioning == null ? Optional.empty() : Optional.of(request.partition(partitioning));
    }

    void map(ClusterMap newer) {
        if (!newer.replaces(map)) {
            return;
        }
        map = newer;
        if (partitioning == null && newer.partitions() > 0) {
            partitioning = new Partitioning(newer.partitions());
        }
        for (GatewayRequest request : List.copyOf(requests.values())) {
            if (request.whereabouts instanceof Whereabouts.Forwarded forwarded) {
                leaderChanged(request, forwarded);
            }
        }
        retry();
    }

    private void leaderChanged(GatewayRequest request, Whereabouts.Forwarded forwarded) {
        Optional<PartitionRoute> route = route(request);
        if (route.isEmpty() || route.get().term() <= forwarded.term()) {
            return;
        }
        if (request.request.isRepeatable()) {
            repeat(request, 0);
        } else if (route.get().establishedTerm() > forwarded.term()) {
            awaitDeposed(request, forwarded);
        }
    }

    private Optional<PartitionRoute> route(GatewayRequest request) {
        return partitionOf(request).flatMap(map::route);
    }

    /**
     * Waits for a deposed leader that can be reached, because it will soon say what became of the write. Otherwise
     * nobody can.
     */
    private void awaitDeposed(GatewayRequest request, Whereabouts.Forwarded forwarded) {
        if (!linked.contains(forwarded.worker())) {
            unknown(request);
        } else if (request.giveUpAtNanos == Long.MAX_VALUE) {
            request.giveUpAtNanos = context.nanos() + DEPOSED_ANSWER_NANOS;
            deposed.add(new Deposed(request, request.giveUpAtNanos));
            context.wakeBy(request.giveUpAtNanos);
        }
    }

    private void giveUpDeposed() {
        while (!deposed.isEmpty()) {
            Deposed first = deposed.getFirst();
            boolean waits = first.giveUpAtNanos() == first.request().giveUpAtNanos
                    && requests.containsKey(first.request().ticket);
            if (waits && first.giveUpAtNanos() > context.nanos()) {
                context.wakeBy(first.giveUpAtNanos());
                return;
            }
            deposed.removeFirst();
            if (waits) {
                unknown(first.request());
            }
        }
    }

    /** Hands the request to the next leader, because the last one is lost. */
    private void repeat(GatewayRequest request, long atNanos) {
        request.mayBeInLog |= request.isWrite();
        keep(request, atNanos);
    }

    private void unknown(GatewayRequest request) {
        finish(
                request,
                new Outcome.Unknown("the leader was lost after it was given the write; "
                        + "read the key to see whether it was applied"));
    }

    void linkUp(String worker) {
        linked.add(worker);
        retry();
    }

    void linkDown(String worker) {
        linked.remove(worker);
        for (GatewayRequest request : List.copyOf(requests.values())) {
            boolean lost = request.whereabouts instanceof Whereabouts.Forwarded forwarded
                    && forwarded.worker().equals(worker);
            if (lost && request.giveUpAtNanos != Long.MAX_VALUE) {
                unknown(request);
            } else if (lost && request.request.isRepeatable()) {
                repeat(request, context.nanos() + RETRY_NANOS);
            }
        }
    }

    void take(long ticket, ClientRequest asked, long deadlineNanos) {
        take(ticket, "", asked, deadlineNanos);
    }

    void take(long ticket, String user, ClientRequest asked, long deadlineNanos) {
        admit(ticket, asked, deadlineNanos).ifPresent(request -> {
            request.user = user;
            dispatch(request);
        });
    }

    /** Asks a neighbour. The read waits here meanwhile, and goes to the leader unless a good answer comes first. */
    void takeNear(long ticket, ReadRequest read, long deadlineNanos, String neighbour) {
        admit(ticket, new ClientRequest.Read(read), deadlineNanos).ifPresent(request -> {
            var local = new ClientRequest.Read(ReadRequest.local(read.key()));
            int partition = partitionOf(request).orElseThrow();
            request.askedNeighbour = true;
            keep(request, context.nanos() + NearReads.PATIENCE_NANOS);
            context.emit(new Effect.SendForward(neighbour, new ForwardedRequest(ticket, partition, 0, 0, local)));
        });
    }

    private Optional<GatewayRequest> admit(long ticket, ClientRequest asked, long deadlineNanos) {
        context.noteRequest();
        GatewayRequest request = new GatewayRequest(ticket, asked, context.nanos(), deadlineNanos);
        Optional<String> refusal = underWay.take(request);
        if (refusal.isPresent()) {
            context.emit(new Effect.Answer(ticket, asked.refused(Problem.OVERLOADED, refusal.get())));
            return Optional.empty();
        }
        requests.put(ticket, request);
        request.deadline = deadlines.add(request);
        context.wakeBy(deadlineNanos);
        return Optional.of(request);
    }

    private void dispatch(GatewayRequest request) {
        Optional<PartitionRoute> route = route(request);
        if (route.isEmpty() && tooFewWorkers() && !request.mayBeInLog) {
            refuse(request, Problem.NOT_READY, tooFewWorkersDetail());
            return;
        }
        if (partitioning != null && !request.isOfOnePartition(partitioning)) {
            refuse(request, Problem.BAD_REQUEST, "all keys of an atomic write have to be in one partition");
            return;
        }
        Optional<Member> leader = route.flatMap(PartitionRoute::leader);
        if (leader.isEmpty()) {
            keep(request, Long.MAX_VALUE);
        } else if (leader.get().equals(context.self)) {
            handToOwnLeader(request);
        } else if (linked.contains(leader.get().worker())) {
            forward(request, leader.get().worker(), route.get());
        } else {
            keep(request, Long.MAX_VALUE);
        }
    }

    private boolean tooFewWorkers() {
        return map.version() > 0 && map.workers().size() < map.writeQuorum();
    }

    private String tooFewWorkersDetail() {
        int registered = map.workers().size();
        return "%d worker%s registered, WRITE_QUORUM is %d: start another worker, or create the cluster with WRITE_QUORUM=%d"
                .formatted(registered, registered == 1 ? " is" : "s are", map.writeQuorum(), Math.max(1, registered));
    }

    private void handToOwnLeader(GatewayRequest request) {
        Optional<Leader> leader = partitionOf(request).flatMap(replicas::find).flatMap(ReplicaRoles::leader);
        if (leader.isEmpty()) {
            keep(request, context.nanos() + RETRY_NANOS);
            return;
        }
        waiting.remove(request.ticket);
        request.whereabouts = new Whereabouts.Local();
        leader.get().take(new Origin.Local(request.ticket, request.user), request.request, request.deadlineNanos);
    }

    private void forward(GatewayRequest request, String worker, PartitionRoute route) {
        waiting.remove(request.ticket);
        request.whereabouts = new Whereabouts.Forwarded(worker, route.term());
        request.handedNanos = context.nanos();
        long remaining = Math.max(0, (request.deadlineNanos - context.nanos()) / Now.NANOS_PER_MILLI);
        long margin = Math.min(50, remaining / 8);
        context.emit(new Effect.SendForward(
                worker, request.forwarded(route.partition(), remaining - margin, map.version())));
    }

    /** Takes back a request that is in no log: the other worker returned it, or it could not even be queued. */
    void bounced(long ticket) {
        GatewayRequest request = requests.get(ticket);
        if (request != null) {
            request.giveUpAtNanos = Long.MAX_VALUE;
            keep(request, context.nanos() + (request.isPatient() ? PATIENT_RETRY_NANOS : RETRY_NANOS));
        }
    }

    private void keep(GatewayRequest request, long retryAtNanos) {
        request.whereabouts = new Whereabouts.Waiting(retryAtNanos);
        nextRetryNanos = Math.min(nextRetryNanos, retryAtNanos);
        waiting.put(request.ticket, request);
        context.wakeBy(retryAtNanos);
    }

    void answered(ForwardedReply reply) {
        GatewayRequest request = requests.get(reply.ticket());
        if (request == null || !(request.askedNeighbour || request.whereabouts instanceof Whereabouts.Forwarded)) {
            return;
        }
        switch (reply) {
            case ForwardedReply.Answered(long _, ClientAnswer answer) -> {
                held(request).ifPresent(partition -> freshness.shownBy(request, partition, answer));
                answer(request, request.seenFromHere(answer, context.now(), context.self.worker()));
            }
            case ForwardedReply.NotLeader _ -> bounced(reply.ticket());
        }
    }

    private Optional<Integer> held(GatewayRequest request) {
        return partitionOf(request)
                .filter(partition ->
                        request.askedNeighbour || replicas.find(partition).isPresent());
    }

    /** Takes the answer of the leader on this worker. */
    void answered(long ticket, ClientAnswer answer) {
        GatewayRequest request = requests.get(ticket);
        if (request != null) {
            answer(request, answer);
        }
    }

    private void answer(GatewayRequest request, ClientAnswer answer) {
        switch (answer) {
            case ClientAnswer.Written(Outcome outcome) -> decided(request, outcome);
            case ClientAnswer.Read(ReadOutcome outcome) -> read(request, outcome);
            case ClientAnswer.Scanned _, ClientAnswer.Watched _ -> finish(request, answer);
        }
    }

    private void read(GatewayRequest request, ReadOutcome outcome) {
        Optional<ReadOutcome> told = request.askedNeighbour && request.request instanceof ClientRequest.Read asked
                ? NearReads.judged(
                        asked.request(), outcome, partitionOf(request).orElseThrow(), freshness)
                : Optional.of(outcome);
        if (told.isPresent()) {
            finish(request, request.checked(told.get()));
        } else if (request.whereabouts instanceof Whereabouts.Waiting) {
            dispatch(request);
        }
    }

    /**
     * Takes a leader's answer to a write. If it leaves open what became of a repeatable write, the next leader is
     * asked.
     */
    private void decided(GatewayRequest request, Outcome outcome) {
        if (request.request.isRepeatable() && request.isLeftOpenBy(outcome)) {
            repeat(request, context.nanos() + RETRY_NANOS);
        } else {
            finish(request, request.known(outcome));
        }
    }

    /** Tries all waiting requests again. */
    void retry() {
        List.copyOf(waiting.values()).forEach(this::dispatch);
    }

    void tick() {
        long now = context.nanos();
        giveUpDeposed();
        GatewayRequest first = deadlines.first();
        while (first != null && first.deadlineNanos <= now) {
            finish(first, first.expired());
            first = deadlines.first();
        }
        if (nextRetryNanos <= now) {
            retryDue(now);
        }
        context.wakeBy(nextRetryNanos);
        if (first != null) {
            context.wakeBy(first.deadlineNanos);
        }
    }

    private void retryDue(long now) {
        nextRetryNanos = Long.MAX_VALUE;
        for (GatewayRequest request : List.copyOf(waiting.values())) {
            if (request.whereabouts instanceof Whereabouts.Waiting(long retryAt)) {
                if (retryAt <= now) {
                    dispatch(request);
                } else {
                    nextRetryNanos = Math.min(nextRetryNanos, retryAt);
                }
            }
        }
    }

    private void refuse(GatewayRequest request, Problem problem, String detail) {
        finish(request, request.request.refused(problem, detail));
    }

    private void finish(GatewayRequest request, Outcome outcome) {
        finish(request, new ClientAnswer.Written(outcome));
    }

    private void finish(GatewayRequest request, ClientAnswer answer) {
        forget(request);
        context.emit(new Effect.Answer(request.ticket, answer));
    }

    private void forget(GatewayRequest request) {
        if (requests.remove(request.ticket) != null) {
            underWay.answered(request);
        }
        waiting.remove(request.ticket);
        deadlines.leave(request.deadline);
    }
}
