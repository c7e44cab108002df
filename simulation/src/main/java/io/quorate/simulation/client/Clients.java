package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.copy.ChangeFollower;
import io.quorate.simulation.copy.Exports;
import io.quorate.simulation.copy.WriteBlocks;
import io.quorate.simulation.limit.CacheClients;
import io.quorate.simulation.machine.Requests;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.queue.QueueClients;
import io.quorate.simulation.queue.RelaxedClients;
import io.quorate.simulation.transaction.RestorePoints;
import io.quorate.simulation.transaction.TransactionCalls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Simulated clients that write and read through any worker, and retry idempotent writes. */
public final class Clients {
    private static final long TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;
    private static final double SCANS = 0.05;

    /** The clients of features get at most this share of the operations, and this many per second, which bounds the cost of a run. */
    private static final double MAX_FEATURE_SHARE = 0.35;

    private static final double MAX_FEATURE_RATE = 5.5;

    private static final double READS = 0.4;
    private static final double BURSTS = 0.01;
    private static final int MAX_BURST = 8;

    public final TransactionCalls transactions;
    public final RestorePoints restorePoints;
    public final RelaxedClients relaxed;
    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final Partitioning partitioning;
    private final Workload workload;
    private final ResponseChecks responses;
    private final Retries retries;
    private final ReadCalls reads;
    private final ScanCalls scans;
    private final WatchCalls watches;
    private final SessionCalls sessions;

    private final RedisConnections redis;
    private final List<FeatureClient> features;
    private final CallRecorder recorder;
    private final Map<Long, PendingCall> inFlight = new TreeMap<>();
    private final Map<Bytes, Revision> acknowledged = new HashMap<>();
    private final Set<Long> unappliedProbes = new TreeSet<>();
    private int applied;
    private int served;
    private int operations;

    public Clients(SimulatedCluster cluster, ReplicaChecks invariants, DurabilityCheck durability) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.partitioning = cluster.topology.partitioning();
        this.workload = new Workload(cluster.time.random);
        this.responses = new ResponseChecks(cluster, invariants, durability);
        this.retries = new Retries(cluster, invariants);
        this.reads = new ReadCalls(cluster);
        this.scans = new ScanCalls(cluster, invariants, workload);
        this.watches = new WatchCalls(cluster, invariants);
        this.sessions = new SessionCalls(cluster);
        this.transactions = new TransactionCalls(cluster, invariants);
        this.redis = new RedisConnections(cluster, invariants, durability);
        this.relaxed = new RelaxedClients(cluster, invariants);
        this.features = List.of(
                transactions,
                new QueueClients(cluster, invariants),
                new TransactionWorkload(cluster, redis, Feature.LONG_REQUESTS),
                new TransactionWorkload(cluster, redis, Feature.DOCUMENTS),
                new TransactionWorkload(cluster, redis, Feature.LONG_KEYS),
                new SearchClients(cluster, invariants),
                new WatchedKeys(cluster, redis),
                new Exports(cluster, invariants),
                new ChangeFollower(cluster, invariants),
                new WriteBlocks(cluster, invariants),
                new CacheClients(cluster, invariants),
                new CollectionWorkload(cluster, redis),
                new PipelineWorkload(cluster, redis),
                relaxed);
        this.restorePoints = new RestorePoints(cluster, invariants, transactions, redis::checkRestored);
        this.recorder = new CallRecorder(partitioning);
    }

    public int applied() {
        return applied;
    }

    public int served() {
        return served;
    }

    public int operations() {
        return operations;
    }

    /** Sends one operation, or a burst, to a running worker. If {@code faultFree}, they must succeed. */
    public void operate(boolean faultFree) {
        Optional<SimulatedWorker> up = cluster.anyRunningWorker();
        if (up.isEmpty()) {
            return;
        }
        Timeline time = cluster.time;
        SimulatedWorker worker = up.get();
        watches.maintain(worker);
        Optional<FeatureClient> chosen = chooseClient(worker);
        if (chosen.isPresent()) {
            operations++;
            chosen.get().operate(worker, faultFree);
            return;
        }
        if (time.chance(SCANS)) {
            operations++;
            scans.send(worker, faultFree, TIMEOUT_NANOS);
            return;
        }
        Bytes key = workload.key();
        int partition = partitioning.of(key);
        sessions.ensureSession(worker, key, partition, cluster.requests.nextId(), TIMEOUT_NANOS);
        int calls = 1;
        if (time.chance(BURSTS)) {
            calls = time.random.nextInt(2, MAX_BURST + 1);
            worker.batchNextInputs();
        }
        for (int i = 0; i < calls; i++) {
            operate(worker, key, partition, faultFree);
        }
    }

    private Optional<FeatureClient> chooseClient(SimulatedWorker worker) {
        double requested = features.stream().mapToDouble(client -> client.share).sum();
        double meanPauseSeconds = cluster.profile.maxCallPauseMicros() / 2e6;
        double allowed = Math.min(MAX_FEATURE_SHARE, MAX_FEATURE_RATE * meanPauseSeconds);
        double drawn = cluster.time.random.nextDouble() * Math.max(1, requested / allowed);
        // A worker serves Redis clients only after its first heartbeat response.
        if (!worker.isConfirmed()) {
            return Optional.empty();
        }
        for (FeatureClient client : features) {
            drawn -= client.share;
            if (drawn < 0) {
                return Optional.of(client);
            }
        }
        return Optional.empty();
    }

    private void operate(SimulatedWorker worker, Bytes key, int partition, boolean faultFree) {
        Timeline time = cluster.time;
        long requestId = cluster.requests.nextId();
        double kind = time.random.nextDouble();
        Optional<WriteRequest> write = kind < READS
                ? Optional.empty()
                : Optional.of(workload.write(
                        key,
                        requestId,
                        any -> acknowledged.getOrDefault(any, Revision.NONE),
                        time.now().wallMillis(),
                        content -> sessions.nextWriteId(partition, content)));
        start(requestId, key, write, reads.request(key, partition, kind), worker, faultFree);
    }

    private void start(
            long requestId,
            Bytes key,
            Optional<WriteRequest> write,
            ReadRequest read,
            SimulatedWorker worker,
            boolean faultFree) {
        int partition = partitioning.of(key);
        operations++;
        send(new PendingCall(
                requestId,
                key,
                partition,
                write,
                read,
                worker,
                worker.processEpoch(),
                cluster.time.nanos(),
                cluster.time.nanos(),
                1,
                acknowledged.getOrDefault(key, Revision.NONE),
                invariants.establishedTerm(partition),
                faultFree));
    }

    /** Writes a key of each partition through each worker, lets the time pass, and returns whether all were applied. */
    public boolean allWriteWithin(List<SimulatedWorker> workers, long nanos) {
        Map<Integer, Bytes> keys = new TreeMap<>();
        Workload.plainKeys().forEach(key -> keys.put(partitioning.of(key), key));
        unappliedProbes.clear();
        workers.forEach(worker -> keys.values().forEach(key -> {
            long requestId = cluster.requests.nextId();
            unappliedProbes.add(requestId);
            WriteRequest write = WriteRequest.of(new Command.Put(key, Value.json("value-" + requestId)));
            start(requestId, key, Optional.of(write), ReadRequest.linearizable(key), worker, false);
        }));
        cluster.time.runFor(nanos);
        return unappliedProbes.isEmpty();
    }

    private void send(PendingCall call) {
        inFlight.put(call.requestId(), call);
        ClientRequest request = call.write()
                .<ClientRequest>map(ClientRequest.Write::new)
                .orElseGet(() -> new ClientRequest.Read(call.read()));
        cluster.requests.expect(call.requestId(), response -> onResponse(call, response));
        call.worker().requireResponse(call.requestId(), request, TIMEOUT_NANOS, () -> "no response: " + call);
        if (call.isIdempotent()) {
            cluster.time.after(TIMEOUT_NANOS + Requests.GRACE_NANOS, () -> retryIfWorkerLost(call));
        }
    }

    private void retryIfWorkerLost(PendingCall call) {
        if (call.worker().processEpoch() != call.processEpoch() && inFlight.remove(call.requestId(), call)) {
            retryOrRecord(call, new Outcome.Unknown("the worker stopped"));
        }
    }

    private void record(PendingCall call, Outcome outcome) {
        sessions.onCompleted(call, outcome);
        recorder.written(call, outcome, cluster.time.nanos());
    }

    private void retryOrRecord(PendingCall call, Outcome outcome) {
        if (retries.mayRetry(call)) {
            scheduleRetry(call);
        } else {
            record(call, outcome);
        }
    }

    private void scheduleRetry(PendingCall call) {
        cluster.time.within(
                10_000,
                300_000,
                () -> cluster.anyRunningWorker()
                        .ifPresentOrElse(
                                worker -> send(call.retry(cluster.requests.nextId(), worker, cluster.time.nanos())),
                                () -> scheduleRetry(call)));
    }

    private void onResponse(PendingCall call, ClientReply response) {
        inFlight.remove(call.requestId());
        if (response instanceof ClientReply.Written(Outcome outcome)) {
            written(call, outcome);
        } else {
            read(call, ((ClientReply.Read) response).outcome());
        }
    }

    private void written(PendingCall call, Outcome outcome) {
        if (outcome instanceof Outcome.Applied done) {
            applied++;
            if (cluster.has(Feature.CRC16)) {
                cluster.coverage.used(Feature.CRC16);
            }
            unappliedProbes.remove(call.requestId());
            scans.acknowledged(call.partition(), done.revision().index());
            reads.acknowledged(call.partition(), done.revision());
            call.commands().stream()
                    .filter(command -> !(command instanceof Command.Get))
                    .forEach(command -> acknowledged(command.key(), done.revision()));
        }
        responses.written(call, outcome);
        if (retries.isDuplicate(call)) {
            retries.check(call, outcome);
        } else if (retries.isUnresolved(call, outcome)) {
            retryOrRecord(call, new Outcome.Unknown(outcome.toString()));
        } else {
            record(call, outcome);
            if (retries.shouldDuplicate(call, outcome)) {
                scheduleRetry(call);
            }
        }
    }

    private void acknowledged(Bytes key, Revision revision) {
        acknowledged.merge(key, revision, (one, other) -> one.index() > other.index() ? one : other);
    }

    private void read(PendingCall call, ReadOutcome outcome) {
        if (!(outcome instanceof ReadOutcome.NotServed)) {
            served++;
        }
        responses.read(call, outcome);
        reads.onResponse(call, outcome);
        recorder.read(call, outcome, cluster.time.nanos());
    }

    /** Checks that, without faults, every blocked client, watch and subscriber catches up with the log. */
    public void awaitEnd() {
        features.forEach(FeatureClient::awaitEnd);
        watches.awaitEnd();
    }

    /**
     * Checks at the end of a run that no call hangs, no rejected write was applied, and the history is linearizable.
     */
    public void check() {
        cluster.requests.check();
        inFlight.values().stream().filter(call -> !retries.isDuplicate(call)).forEach(recorder::recordPending);
        responses.checkRejected();
        redis.check();
        features.forEach(FeatureClient::check);
        for (int partition = 0; partition < cluster.topology.partitions(); partition++) {
            invariants.committed(partition).reexecutedKeys.forEach(recorder::exclude);
        }
        recorder.check();
    }
}
