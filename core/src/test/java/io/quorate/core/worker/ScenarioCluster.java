package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.NoCommands;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.wire.MessageCodecV1;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The workers of a scenario, their in-flight messages, and the virtual clock. */
final class ScenarioCluster {
    static final int PARTITION = 0;

    private static final UUID CLUSTER = new UUID(7, 7);
    private static final long WALL_START_MILLIS = 1_000_000;
    private static final int MAX_STEPS = 10_000;

    private record Sent(String from, String to, Message message) {}

    final CommandEngine commands;
    private final Map<String, ScenarioWorker> workers = new TreeMap<>();
    private List<Sent> held = new ArrayList<>();
    private final List<Sent> delivered = new ArrayList<>();
    private final Set<Set<String>> cuts = new HashSet<>();
    private final Map<Bytes, Map<ScenarioKey, Record>> chunks = new HashMap<>();

    /** Added to the size of each chunk of a snapshot. */
    int chunkPadding;

    private final Map<Long, String> names = new HashMap<>();
    private final Map<String, String> results = new HashMap<>();
    private final Map<String, Outcome> outcomes = new HashMap<>();
    private final Map<String, ClientReply> responses = new HashMap<>();
    private long lastRequestId;
    private long nanos = 1_000 * Now.NANOS_PER_MILLI;
    private ClusterMap map = ClusterMap.EMPTY;

    /** The partitions in the map. Only the first has replicas. */
    int partitions = 1;

    ScenarioCluster() {
        this(NoCommands.ENGINE);
    }

    ScenarioCluster(CommandEngine commands) {
        this.commands = commands;
    }

    Now now() {
        return new Now(nanos, WALL_START_MILLIS + nanos / Now.NANOS_PER_MILLI);
    }

    ScenarioWorker worker(String id) {
        return Optional.ofNullable(workers.get(id))
                .orElseThrow(() -> new IllegalArgumentException("unknown worker " + id));
    }

    boolean hasWorker(String id) {
        return workers.containsKey(id);
    }

    List<ScenarioWorker> all() {
        return List.copyOf(workers.values());
    }

    void add(String id, WorkerSettings settings) {
        workers.put(id, new ScenarioWorker(new Member(id, new UUID(1, workers.size())), settings, this));
        start(id);
    }

    void start(String id) {
        startUnregistered(id);
        register(id);
    }

    void register(String id) {
        worker(id).act(core -> core.registered(worker(id).now()));
    }

    void startUnregistered(String id) {
        ScenarioWorker started = worker(id);
        started.start();
        started.act(core -> core.map(map, started.now()));
        for (ScenarioWorker other : all()) {
            if (other != started && other.isUp() && !cuts.contains(Set.of(id, other.id()))) {
                linkUp(started, other);
            }
        }
    }

    void crash(String id) {
        worker(id).crash();
        held.removeIf(sent -> sent.from().equals(id) || sent.to().equals(id));
        all().forEach(other -> other.act(core -> core.linkDown(id, other.now())));
    }

    void cut(String one, String other) {
        cuts.add(Set.of(one, other));
        held.removeIf(sent -> Set.of(sent.from(), sent.to()).equals(Set.of(one, other)));
        act(one, (core, now) -> core.linkDown(other, now));
        act(other, (core, now) -> core.linkDown(one, now));
    }

    void join(String one, String other) {
        cuts.remove(Set.of(one, other));
        linkUp(worker(one), worker(other));
    }

    private void linkUp(ScenarioWorker one, ScenarioWorker other) {
        one.act(core -> core.linkUp(other.id(), one.now()));
        other.act(core -> core.linkUp(one.id(), other.now()));
    }

    /** Gives every worker a partition map with this leader and established term. */
    void route(long term, Optional<Member> leader, long established, Configuration configuration) {
        Map<String, WorkerAddress> addresses = new TreeMap<>();
        workers.keySet().forEach(id -> addresses.put(id, new WorkerAddress("http://" + id, id)));
        PartitionRoute route = new PartitionRoute(PARTITION, term, leader, established, configuration, List.of());
        map = new ClusterMap(
                map.version() + 1,
                Optional.of(CLUSTER),
                partitions,
                configuration.members().size(),
                configuration.writeQuorum(),
                Map.of(PARTITION, route),
                addresses);
        settings(map.replicas(), map.writeQuorum());
    }

    /** Gives every worker a partition map with these settings for new configurations. */
    void settings(int replicas, int writeQuorum) {
        map = new ClusterMap(
                map.version() + 1, map.cluster(), partitions, replicas, writeQuorum, map.routes(), map.workers());
        all().forEach(worker -> worker.act(core -> core.map(map, worker.now())));
    }

    Optional<PartitionRoute> route() {
        return map.route(PARTITION);
    }

    private void act(String id, BiConsumer<WorkerCore, Now> input) {
        ScenarioWorker acting = worker(id);
        acting.act(core -> input.accept(core, acting.now()));
    }

    void order(String id, Directive order) {
        worker(id).responses.clear();
        act(id, (core, now) -> core.received("controller", new Message.Directives(List.of(order), RoundId.NONE), now));
    }

    void write(String name, String at, WriteRequest request, long timeoutNanos) {
        submit(name, at, new ClientRequest.Write(request), timeoutNanos);
    }

    void read(String at, ReadRequest request, long timeoutNanos) {
        submit("read", at, new ClientRequest.Read(request), timeoutNanos);
    }

    void scan(String at, ScanRequest request, long timeoutNanos) {
        submit("scan", at, new ClientRequest.Scan(request), timeoutNanos);
    }

    void watch(String at, WatchRequest request, long timeoutNanos) {
        submit("watch", at, new ClientRequest.Watch(request), timeoutNanos);
    }

    void submit(String name, String at, ClientRequest request, long timeoutNanos) {
        long requestId = requestId(name);
        act(at, (core, now) -> core.request(requestId, request, now.monotonicNanos() + timeoutNanos, now));
    }

    String peek(String at, Bytes key) {
        submit("peek", at, new ClientRequest.Read(ReadRequest.local(key)), 0);
        return result("peek");
    }

    /** Returns the ID for a new request with that name. */
    long requestId(String name) {
        names.put(++lastRequestId, name);
        results.put(name, "pending");
        return lastRequestId;
    }

    void answered(long requestId, ClientReply response) {
        String name = names.getOrDefault(requestId, "");
        results.put(name, ScenarioText.of(response));
        responses.put(name, response);
        if (response instanceof ClientReply.Written(Outcome outcome)) {
            outcomes.put(name, outcome);
        }
    }

    /** Returns the last response to the request with that name. */
    ClientReply response(String name) {
        return Objects.requireNonNull(responses.get(name), name);
    }

    /** The outcome of a write; empty while it is pending. */
    Optional<Outcome> outcome(String name) {
        return Optional.ofNullable(outcomes.get(name));
    }

    /** Returns the response to a request, in script notation. */
    String result(String name) {
        return Optional.ofNullable(results.get(name))
                .orElseThrow(() -> new IllegalArgumentException("no request has the name " + name));
    }

    void send(String from, String to, Message message) {
        Message read = MessageCodecV1.decode(MessageCodecV1.encode(message));
        if (!cuts.contains(Set.of(from, to))
                && workers.containsKey(to)
                && worker(to).isUp()) {
            held.add(new Sent(from, to, read));
        }
    }

    /** Delivers the in-flight messages from one worker to another, but not the resulting ones. */
    void deliver(String from, String to) {
        intercept(from, to).forEach(message -> deliver(from, to, message));
    }

    /** Removes the in-flight messages from one worker to another, which the caller may deliver later. */
    List<Message> intercept(String from, String to) {
        List<Sent> taken = held.stream()
                .filter(sent -> sent.from().equals(from) && sent.to().equals(to))
                .toList();
        held.removeAll(taken);
        return taken.stream().map(Sent::message).toList();
    }

    void deliver(String from, String to, Message message) {
        dispatch(new Sent(from, to, message));
    }

    /** Delivers all messages, including resulting ones; returns whether there were any. */
    boolean deliver() {
        int steps = 0;
        while (!held.isEmpty()) {
            Invariants.check(steps++ < MAX_STEPS, "the messages never end");
            List<Sent> taken = held;
            held = new ArrayList<>();
            taken.forEach(this::dispatch);
        }
        return steps > 0;
    }

    /** Loses the entries after that index in all appends that are in flight. */
    void truncateAppends(long lastIndex) {
        held.replaceAll(sent -> {
            if (!(sent.message() instanceof Message.ReplicationRequests batch
                    && batch.requests().getFirst() instanceof Replication.Append append)) {
                return sent;
            }
            var entries = append.entries().stream()
                    .filter(entry -> entry.index() <= lastIndex)
                    .toList();
            var shorter = new Replication.Append(
                    append.partition(),
                    append.term(),
                    append.leader(),
                    append.previous(),
                    append.commitIndex(),
                    entries,
                    append.logTimeMillis());
            return new Sent(sent.from(), sent.to(), new Message.ReplicationRequests(List.of(shorter)));
        });
    }

    /** Redelivers, in order, all messages or all snapshots from one worker to another. */
    void repeat(String from, String to, boolean snapshotsOnly) {
        List.copyOf(delivered).stream()
                .filter(sent -> sent.from().equals(from) && sent.to().equals(to))
                .filter(sent -> !snapshotsOnly || isSnapshot(sent.message()))
                .forEach(this::dispatch);
    }

    private static boolean isSnapshot(Message message) {
        return message instanceof Message.ReplicationRequests batch
                && batch.requests().getFirst() instanceof Replication.SnapshotChunk;
    }

    private void dispatch(Sent sent) {
        delivered.add(sent);
        act(sent.to(), (core, now) -> core.received(sent.from(), sent.message(), now));
    }

    /** Delivers and syncs until the cluster is quiescent. */
    void settle() {
        boolean more = true;
        for (int step = 0; more; step++) {
            Invariants.check(step < MAX_STEPS, "the workers never come to rest");
            more = deliver();
            for (ScenarioWorker worker : all()) {
                more |= worker.syncLog();
            }
        }
    }

    /** Advances time. Timers fire; messages and disk syncs stay pending. */
    void pass(long duration) {
        long end = nanos + duration;
        for (int step = 0; earliestWake() <= end; step++) {
            Invariants.check(step < MAX_STEPS, "the workers keep waking up");
            nanos = Math.max(nanos, earliestWake());
            for (ScenarioWorker worker : all()) {
                if (worker.wakeAtNanos() <= nanos) {
                    worker.act(core -> core.tick(worker.now()));
                }
            }
        }
        nanos = end;
    }

    private long earliestWake() {
        return all().stream().mapToLong(ScenarioWorker::wakeAtNanos).min().orElse(Long.MAX_VALUE);
    }

    Bytes nameChunk(Map<ScenarioKey, Record> content) {
        Bytes name = Bytes.utf8("piece " + chunks.size() + " ".repeat(chunkPadding));
        chunks.put(name, content);
        return name;
    }

    Map<ScenarioKey, Record> chunk(Bytes name) {
        return chunks.getOrDefault(name, Map.of());
    }
}
