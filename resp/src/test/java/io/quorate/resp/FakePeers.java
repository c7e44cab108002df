package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.resp.execution.ServerParameters;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Workers' shared Redis state on in-memory links, in virtual time. Partition 0 holds all messages. */
final class FakePeers implements Scheduler {
    private static final Map<String, String> PARAMETERS = Map.of(
            ServerParameters.TIMEOUT,
            "0",
            ServerParameters.MAX_CLIENTS,
            "10000",
            ServerParameters.SLOWLOG_MICROS,
            "100000",
            ServerParameters.SLOWLOG_LENGTH,
            "128",
            ServerParameters.DIALECT,
            "1",
            ServerParameters.SCORER,
            "tfidf");

    static final long MAX_UNSENT_BYTES = 64 << 20;

    private record Step(long atNanos, long order, Runnable step) {}

    private record Waiting(FeedRequest.Poll poll, Consumer<FeedOutcome> callback) {}

    /** The workers that are connected but receive nothing. */
    final Set<String> frozen = new HashSet<>();

    boolean dropsQueries;
    int level = FeatureLevel.CURRENT;

    /** Replaces the map that has only {@link #leader}. */
    Optional<ClusterMap> map = Optional.empty();

    Optional<String> leader = Optional.empty();
    int queries;
    int feedRequests;

    /** The waiting polls for changed keys, by partition. */
    final Map<Integer, Consumer<FeedOutcome>> keyPolls = new TreeMap<>();

    private final Map<String, SharedState> workers = new TreeMap<>();
    private final PriorityQueue<Step> steps =
            new PriorityQueue<>(Comparator.comparingLong(Step::atNanos).thenComparingLong(Step::order));
    private final List<FeedOutcome.Published> log = new ArrayList<>();
    private final List<Waiting> polls = new ArrayList<>();
    private long nanos;
    private long order;

    /** Starts a worker, connected to all others. */
    SharedState add(String name, ScriptEngine engine) {
        SharedState state = SharedState.of(
                new PeerQueries(name, new Links(name), this),
                this,
                engine,
                new ServerParameters(PARAMETERS, Map.of()),
                this::feed,
                MAX_UNSENT_BYTES);
        Map<String, SharedState> others = new TreeMap<>(workers);
        workers.put(name, state);
        others.forEach((other, theirs) -> {
            theirs.peers().linkChanged(name, true);
            state.peers().linkChanged(other, true);
        });
        return state;
    }

    void kill(String name) {
        workers.remove(name);
        workers.values().forEach(other -> other.peers().linkChanged(name, false));
    }

    private void feed(FeedRequest request, Consumer<FeedOutcome> callback) {
        feedRequests++;
        long end = request.partition() == 0 ? log.size() : 0;
        switch (request) {
            case FeedRequest.ChangedKeys poll -> keyPolls.put(poll.partition(), callback);
            case FeedRequest.FindEnd _ -> after(0, () -> callback.accept(new FeedOutcome.End(end, end)));
            case FeedRequest.Poll poll -> {
                Waiting waiting = new Waiting(poll, callback);
                polls.add(waiting);
                after(end > poll.afterIndex() ? 0 : poll.waitMillis(), () -> answer(waiting));
            }
        }
    }

    private void answer(Waiting waiting) {
        if (polls.remove(waiting)) {
            int end = waiting.poll().partition() == 0 ? log.size() : 0;
            waiting.callback()
                    .accept(new FeedOutcome.Messages(
                            List.copyOf(log.subList((int) waiting.poll().afterIndex(), end)), end));
        }
    }

    /** Commits a message. The feeds receive it with the next {@link #run}. */
    void publish(String channel, String message, boolean isShard) {
        log.add(new FeedOutcome.Published(
                log.size() + 1L,
                List.of(new Publication(Bytes.utf8(channel), Bytes.utf8(message), isShard, Optional.empty()))));
        polls.stream().filter(each -> each.poll().partition() == 0).forEach(each -> after(0, () -> answer(each)));
    }

    void loseMessages() {
        List<Waiting> failed = List.copyOf(polls);
        polls.clear();
        failed.forEach(each -> each.callback().accept(new FeedOutcome.NotServed(Problem.POSITION_GONE, "lost")));
    }

    void run(long millis) {
        long untilNanos = nanos + millis * Now.NANOS_PER_MILLI;
        while (!steps.isEmpty() && steps.element().atNanos() <= untilNanos) {
            Step next = steps.remove();
            nanos = next.atNanos();
            next.step().run();
        }
        nanos = untilNanos;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public void after(long millis, Runnable step) {
        steps.add(new Step(nanos + millis * Now.NANOS_PER_MILLI, ++order, step));
    }

    private final class Links implements PeerQueries.Network {
        private final String self;

        Links(String self) {
            this.self = self;
        }

        @Override
        public ClusterMap map() {
            Map<String, WorkerAddress> addresses = new TreeMap<>();
            workers.keySet().forEach(name -> addresses.put(name, new WorkerAddress(name, name)));
            Map<Integer, PartitionRoute> routes = new TreeMap<>();
            leader.map(name -> new Member(name, new UUID(1, 1)))
                    .ifPresent(member -> routes.put(
                            0,
                            new PartitionRoute(
                                    0, 1, Optional.of(member), 1, new Configuration(List.of(member), 1), List.of())));
            return map.orElse(new ClusterMap(1, Optional.empty(), 1, 1, 1, routes, addresses));
        }

        @Override
        public int level() {
            return level;
        }

        @Override
        public boolean send(String worker, Message.Query query) {
            queries++;
            if (!dropsQueries) {
                deliver(worker, peers -> peers.received(self, query));
            }
            return !dropsQueries;
        }

        @Override
        public void send(String worker, Message.QueryReply answer) {
            deliver(worker, peers -> peers.received(self, answer));
        }

        private void deliver(String worker, Consumer<PeerQueries> receive) {
            after(
                    0,
                    () -> Optional.ofNullable(workers.get(worker))
                            .filter(_ -> !frozen.contains(worker))
                            .ifPresent(state -> receive.accept(state.peers())));
        }
    }
}
