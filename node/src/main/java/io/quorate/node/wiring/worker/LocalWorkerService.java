package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.Gate;
import io.quorate.core.port.WorkerService;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.core.port.WorkerService.PullReport;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.scan.CountRequests;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.store.KeyListing;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.redis.LeaderCommands;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.execution.RedisLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The service behind a worker's HTTP and Redis servers: authorizes and audits requests, and passes them to the core.
 */
record LocalWorkerService(
        WorkerLoop loop,
        StoreExecutor store,
        Supplier<Identity> identity,
        WorkerHealth health,
        SecureLinks secure,
        AccessService access,
        WorkerActivity observer,
        ResourceMonitor monitor,
        Caller caller)
        implements WorkerService {
    private static final long COUNT_TIMEOUT_MILLIS = 1_000;

    @Override
    public WorkerService as(Caller other) {
        return other.equals(caller)
                ? this
                : new LocalWorkerService(loop, store, identity, health, secure, access, observer, monitor, other);
    }

    @Override
    public void send(ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback) {
        if (request instanceof ClientRequest.Redis(RedisBatch own) && InternalCommands.isHousekeeping(own)) {
            loop.request("", request, timeoutMillis, callback);
        } else if (request.isAllowedBy(access.of(caller))) {
            // A sample copies all keys of its command.
            if (!(request instanceof ClientRequest.Redis(RedisBatch batch))
                    || batch.atomicCommands().getFirst().argumentCount() <= RedisLimits.SMALL_ARGUMENTS) {
                observer.count(request);
            }
            loop.request(
                    caller.user(),
                    request,
                    timeoutMillis,
                    access.authenticates() || access.auditsAllRequests() ? audited(request, callback) : callback);
        } else {
            Denial rejection = deny(request);
            loop.post(_ -> callback.accept(request.rejected(rejection.problem(), rejection.detail())));
        }
    }

    private Denial deny(ClientRequest request) {
        Denial denial = access.deny(caller, request.describe(LeaderCommands.ENGINE, numbering()));
        return switch (request) {
            case ClientRequest.Read(ReadRequest read) -> denial.withHint(read.key(), access.of(caller), numbering());
            case ClientRequest.Scan scan -> denial.withHint(scan.request().prefix(), access.of(caller), numbering());
            default -> denial;
        };
    }

    private Consumer<ClientReply> audited(ClientRequest request, Consumer<ClientReply> callback) {
        return new Converting<>(callback, response -> {
            String outcome = outcome(response);
            if (outcome.equals(Problem.FORBIDDEN.type())) {
                access.audit("refused", caller, request.describe(LeaderCommands.ENGINE, numbering()), outcome);
            } else if (access.auditsAllRequests()) {
                access.audit("asked", caller, request.describe(LeaderCommands.ENGINE, numbering()), outcome);
            }
            return response;
        });
    }

    /** Passes a converted response to a callback, which can still withdraw its request. */
    private record Converting<T>(Consumer<T> callback, Function<ClientReply, T> convert)
            implements Withdrawable<ClientReply> {
        @Override
        public void accept(ClientReply response) {
            callback.accept(convert.apply(response));
        }

        @Override
        public boolean withdraws(int command) {
            return callback instanceof Withdrawable<T> client && client.withdraws(command);
        }

        @Override
        public void shortened() {
            if (callback instanceof Withdrawable<T> client) {
                client.shortened();
            }
        }
    }

    @Override
    public void clientLeft() {
        loop.input(core -> core.clientLeft(loop.now()));
    }

    private static String outcome(ClientReply response) {
        return switch (response) {
            case ClientReply.Written(Outcome.Applied _) -> "applied";
            case ClientReply.Written(Outcome.ConditionFailed _) -> Problem.CONDITION_FAILED.type();
            case ClientReply.Written(Outcome.NotApplied(Problem problem, String _)) -> problem.type();
            case ClientReply.Written(Outcome.Unknown _) -> "unknown";
            case ClientReply.Read(ReadOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientReply.Scanned(ScanOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientReply.Watched(WatchOutcome.NotServed(Problem problem, String _), var _) -> problem.type();
            case ClientReply.Executed(RedisOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientReply.Executed(RedisOutcome.Unknown _) -> "unknown";
            case ClientReply.Executed(RedisOutcome.Done done) when done.acks() > 0 -> "applied";
            case ClientReply.Read _,
                    ClientReply.Executed _,
                    ClientReply.Scanned _,
                    ClientReply.Counted _,
                    ClientReply.Watched _,
                    ClientReply.Polled _,
                    ClientReply.Stepped _ -> "served";
        };
    }

    @Override
    public void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback) {
        List<Command> markers = level() < FeatureLevel.V0_7
                ? InternalRecord.markersFor(request, access.of(caller)::canWrite)
                : List.of();
        write(request, markers, timeoutMillis, callback);
    }

    /** Stores the markers first. The leader checks the caller's permission for them. */
    private void write(WriteRequest request, List<Command> markers, long timeoutMillis, Consumer<Outcome> callback) {
        if (markers.isEmpty()) {
            var converting = new Converting<>(callback, response -> ((ClientReply.Written) response).outcome());
            send(new ClientRequest.Write(request), timeoutMillis, converting);
            return;
        }
        long start = loop.now().monotonicNanos();
        loop.request(
                caller.user(),
                new ClientRequest.Write(WriteRequest.of(markers.getFirst())),
                timeoutMillis,
                response -> {
                    long left = timeoutMillis - (loop.now().monotonicNanos() - start) / Now.NANOS_PER_MILLI;
                    switch (((ClientReply.Written) response).outcome()) {
                        case Outcome.NotApplied refused -> callback.accept(refused);
                        case Outcome.Unknown unknown ->
                            callback.accept(new Outcome.NotApplied(Problem.NO_LEADER, unknown.detail()));
                        default -> write(request, markers.subList(1, markers.size()), left, callback);
                    }
                });
    }

    @Override
    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback) {
        send(
                new ClientRequest.Read(request),
                timeoutMillis,
                response -> callback.accept(((ClientReply.Read) response).outcome()));
    }

    @Override
    public void run(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        send(
                new ClientRequest.Redis(request),
                timeoutMillis,
                new Converting<>(callback, response -> ((ClientReply.Executed) response).outcome()));
    }

    @Override
    public BlockedCommand block(RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        var run = new ClientRequest.Redis(request);
        if (!run.isAllowedBy(access.of(caller))) {
            return WorkerService.super.block(request, timeoutMillis, callback);
        }
        observer.count(run);
        return loop.block(
                caller.user(),
                request,
                timeoutMillis,
                audited(run, response -> callback.accept(((ClientReply.Executed) response).outcome())));
    }

    @Override
    public void keys(KeyQuery query, Consumer<KeyPage> callback) {
        loop.input(core -> {
            var ranges = core.ranges(
                    query.prefix(), query.after().map(Bytes::successor).orElse(Bytes.EMPTY), query.limit());
            store.read(stored -> {
                KeyPage page = KeyListing.page(stored, ranges, query);
                loop.post(_ -> callback.accept(page));
            });
        });
    }

    @Override
    public boolean compact(boolean starts) {
        if (starts) {
            monitor.compact();
        }
        return monitor.isCompacting();
    }

    @Override
    public void pull(Consumer<PullReport> callback) {
        loop.pull(callback);
    }

    @Override
    public WorkerSample sample() {
        return observer.sample();
    }

    @Override
    public List<Refusal> refusals(Permissions reader) {
        return observer.refusals(reader);
    }

    @Override
    public Activity activity() {
        return observer.recent();
    }

    @Override
    public RedisConfig redisConfig() {
        return health.redis.current();
    }

    @Override
    public Numbering numbering() {
        return redisConfig().numbering();
    }

    @Override
    public boolean knowsRedisConfig() {
        return health.redis.isKnown();
    }

    @Override
    public void countDatabases(Consumer<Optional<List<KeyCounts>>> callback) {
        if (map().partitions() == 0) {
            callback.accept(Optional.empty());
            return;
        }
        CountRequests.send(
                IntStream.range(0, map().partitions())
                        .mapToObj(partition -> new ClientRequest.Count(partition, Database.SHARDED, false))
                        .toList(),
                (request, done) -> loop.request("", request, COUNT_TIMEOUT_MILLIS, done),
                replies -> callback.accept(replies.counts()));
    }

    @Override
    public int level() {
        return loop.core.level();
    }

    @Override
    public ClusterMap map() {
        return loop.core.map();
    }

    @Override
    public Map<Integer, Long> logEnds() {
        return loop.core.replicas().stream()
                .map(roles -> roles.replica)
                .collect(Collectors.toMap(
                        replica -> replica.partition,
                        replica -> replica.log.last().index()));
    }

    @Override
    public WorkerStatus status() {
        Identity self = identity.get();
        List<PartitionReport.Role> roles = loop.core.roles();
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        checks.put("controller has answered", health.controllerResponded);
        checks.put("map is known", map().version() > 0);
        checks.put("not draining", !health.draining);
        checks.put("disk has room", !health.diskLow);
        checkStartup(checks);
        return new WorkerStatus(
                self.worker(),
                self.cluster(),
                self.incarnation(),
                roles.size(),
                (int) roles.stream()
                        .filter(role -> role == PartitionReport.Role.LEADER)
                        .count(),
                health.draining,
                checks,
                secure.software());
    }

    @Override
    public SequencedMap<String, Boolean> rolloutChecks() {
        Member self = new Member(identity.get().worker(), identity.get().disk());
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        checks.put("controller has answered", health.controllerResponded);
        checks.put("replicas have caught up", health.catchUp.isComplete(self, loop.core, loop.now()));
        checks.put("not draining", !health.draining);
        checkStartup(checks);
        return checks;
    }

    private void checkStartup(Map<String, Boolean> checks) {
        if (!access.isSettled()) {
            checks.put("cluster has this node's password and users", false);
        }
        if (health.redis.awaitsProfile()) {
            checks.put("cluster has the Redis profile", false);
        } else if (!health.redis.isKnown() && health.redis.wantedDatabase().isPresent()) {
            checks.put("cluster has this node's REDIS_DATABASE", false);
        }
        if (access.gate().isLoading()) {
            checks.put(Gate.CHECK, false);
        }
    }

    @Override
    public SequencedMap<String, Boolean> trafficChecks() {
        SequencedMap<String, Boolean> checks = rolloutChecks();
        checks.put("not degraded", !health.monitor.isDegraded());
        checks.put("map is current", !health.monitor.hasStaleMap());
        return checks;
    }

    Discovery.Fitness fitness(ProcessId process) {
        HealthMonitor monitor = health.monitor;
        if (!LoopId.shareProcess(process.id(), identity.get().worker())) {
            return monitor.peers.isFit(process.id()) ? Discovery.Fitness.FIT : Discovery.Fitness.DEGRADED;
        }
        return monitor.hasStaleMap()
                ? Discovery.Fitness.STALE
                : monitor.isDegraded() ? Discovery.Fitness.DEGRADED : Discovery.Fitness.FIT;
    }
}
