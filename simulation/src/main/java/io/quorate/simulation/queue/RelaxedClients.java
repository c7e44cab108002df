package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients that write and read one key of a relaxed database, through the Redis protocol and HTTP. Each write stores a new
 * token, so the committed log orders all calls. A token may be missing from it only if a power failure has removed its entry
 * from some worker. The partition also has durable databases, whose clients expect what they always do.
 */
public final class RelaxedClients extends DatabaseClient {
    private static final double SHARE = 0.2;
    private static final double FOLLOWING_READS = 0.5;

    /** How often the database is made durable for a moment. */
    private static final double SWITCHES = 0.01;

    /** Longer than a restart takes, so that the restarted worker is the first to reply to a fence. */
    private static final long SLOW_SYNC_MILLIS = 800;

    private static final long CUT_MILLIS = 50;
    private static final long RECOVERY_MILLIS = 5_000;
    private static final int MAX_ATTEMPTS = 10;

    /** An acknowledged call, and the token that it wrote or saw; empty if the key was absent. */
    private record Call(long sentNanos, long endedNanos, boolean writes, String token) {}

    private final Database relaxed;
    private final Database durable;
    private final Bytes key;
    private final List<Call> calls = new ArrayList<>();
    private int lastToken;

    public RelaxedClients(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.RELAXED);
        List<Database> unused = Database.ALL.stream()
                .filter(each ->
                        each.compareTo(neighbor) > 0 && each.partition(cluster.topology.partitioning()) == partition)
                .toList();
        this.relaxed = unused.getLast();
        this.durable = unused.get(unused.size() - 2);
        this.key = key(relaxed, "token");
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        configure(time.chance(SWITCHES) ? Durability.DURABLE : Durability.RELAXED);
        String token = "relaxed-" + ++lastToken;
        long sentNanos = time.nanos();
        boolean isDurable = time.chance(0.2);
        Consumer<Boolean> ended = wasApplied -> {
            if (wasApplied && isDurable && !indexes().containsKey(token)) {
                throw violation(
                        Invariant.ACKNOWLEDGED_IS_COMMITTED,
                        token + " has changed a durable database, and is not committed");
            }
            if (wasApplied) {
                calls.add(new Call(sentNanos, time.nanos(), true, token));
                cluster.anyRunningWorker()
                        .filter(_ -> time.chance(FOLLOWING_READS))
                        .ifPresent(this::read);
            }
        };
        if (time.chance(0.6)) {
            List<String> commands = isDurable
                    ? List.of("SET token " + token, "COPY token token REPLACE DB " + durable.code())
                    : List.of("SET token " + token);
            send(worker, write(relaxed, commands, false), outcome -> ended.accept(isApplied(outcome)));
        } else {
            List<Command> puts = (isDurable ? Stream.of(key, key(durable, "token")) : Stream.of(key))
                    .<Command>map(each ->
                            new Command.Put(each, Value.raw(Bytes.utf8(token), ""), Condition.ALWAYS, Lifetime.FOREVER))
                    .toList();
            request(
                    worker,
                    new ClientRequest.Write(new WriteRequest(puts, Optional.empty())),
                    new ClientReply.Written(new Outcome.Unknown("")),
                    reply -> ended.accept(((ClientReply.Written) reply).outcome() instanceof Outcome.Applied));
        }
    }

    private boolean isApplied(RedisOutcome outcome) {
        if (outcome instanceof RedisOutcome.Done done && done.relaxedTerm() > 0) {
            cluster.coverage.used(Feature.RELAXED);
        }
        return replyOf(outcome).equals(Reply.OK) || replyOf(outcome).equals(Reply.array(Reply.OK, Reply.ONE));
    }

    /** The controller refuses this until the feature level has risen. */
    private void configure(Durability wanted) {
        RedisConfig current = cluster.controllers.committedState().redisConfig();
        if (current.durability().of(relaxed) != wanted) {
            cluster.controllers.configure(current.withDurability(relaxed, Optional.of(wanted)));
        }
    }

    private void read(SimulatedWorker worker) {
        long sentNanos = time.nanos();
        Consumer<String> saw = token -> calls.add(new Call(sentNanos, time.nanos(), false, token));
        ClientRequest request = switch (time.random.nextInt(3)) {
            case 0 -> new ClientRequest.Redis(batch(relaxed, parse("GET token"), false));
            case 1 -> new ClientRequest.Read(ReadRequest.linearizable(key));
            default ->
                new ClientRequest.Scan(
                        new ScanRequest(partition, key, key, 1, ScanRequest.MAX_BYTES, ScanDetail.VALUES));
        };
        request(worker, request, request.rejected(Problem.NO_QUORUM, ""), reply -> {
            switch (reply) {
                case ClientReply.Executed(RedisOutcome.Done done) ->
                    saw.accept(replyOf(done) instanceof Reply.Bulk(Bytes token) ? token.toString() : "");
                case ClientReply.Read(ReadOutcome.Found found) -> saw.accept(text(found.record()));
                case ClientReply.Read(ReadOutcome.Missing _) -> saw.accept("");
                case ClientReply.Scanned(ScanOutcome.Page page) ->
                    saw.accept(
                            page.records().isEmpty()
                                    ? ""
                                    : text(page.records().getFirst().record()));
                default -> {}
            }
        });
    }

    /**
     * Cuts the power of one member just after a write that no disk has synced, and restarts it at once. The cluster must be
     * healthy, with a write quorum above one.
     */
    public void checkOnePowerFailure() {
        if (share == 0 || cluster.controllers.committedState().level() < FeatureLevel.V0_7) {
            return;
        }
        configure(Durability.RELAXED);
        String token = "";
        // The balancer may be moving the leader, and a record may find no room.
        for (int attempt = 0; token.isEmpty() || indexes().containsKey(token); attempt++) {
            if (attempt == MAX_ATTEMPTS) {
                throw violation(Invariant.CALM_SUCCEEDS, "without faults, relaxed writes wait for disks");
            }
            delaySyncs(0);
            run(RECOVERY_MILLIS / 5);
            delaySyncs(SLOW_SYNC_MILLIS);
            token = "relaxed-" + ++lastToken;
            writeAtLeader(token);
        }
        PartitionState state =
                cluster.controllers.committedState().partition(partition).orElseThrow();
        Member any = time.any(state.configuration().members());
        SimulatedWorker victim = cluster.worker(
                state.leader().filter(_ -> time.chance(0.7)).orElse(any).worker());
        victim.losePower();
        victim.delaySyncs(0);
        victim.refuseConnections();
        victim.start();
        run(3 * SLOW_SYNC_MILLIS);
        delaySyncs(0);
        run(RECOVERY_MILLIS);
        if (!indexes().containsKey(token)) {
            throw violation(Invariant.RELAXED_SURVIVES, "the power failure of " + victim.id + " has lost " + token);
        }
    }

    /** Sometimes the leader's first appends are lost, so that only it has the entry for a while. */
    private void writeAtLeader(String token) {
        SimulatedWorker leader = cluster.controllers
                .committedState()
                .partition(partition)
                .flatMap(PartitionState::leader)
                .map(member -> cluster.worker(member.worker()))
                .orElse(cluster.workers.getFirst());
        if (time.chance(0.5)) {
            cluster.workers.forEach(other -> cluster.network.cut(leader.id, other.id));
            after(CUT_MILLIS, cluster.network::healAll);
        }
        await(leader, write(relaxed, List.of("SET token " + token), false));
    }

    private void delaySyncs(long millis) {
        cluster.workers.forEach(worker -> worker.delaySyncs(millis * Now.NANOS_PER_MILLI));
    }

    /** Checks that each call has seen the calls that had ended before it, unless their writes were lost. */
    @Override
    public void check() {
        Map<String, Long> indexes = indexes();
        // A read may have seen such a token before its loss, and a retry may have committed it later.
        Set<String> lost = cluster.lostInPowerFailures.stream()
                .flatMap(entry -> entry.changes().stream())
                .flatMap(change -> change instanceof Change.Put put ? Stream.of(text(put.record())) : Stream.empty())
                .collect(Collectors.toSet());
        TreeMap<Long, Long> seenByNanos = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        for (Call call : calls) {
            long seen = seenByNanos.lowerEntry(call.sentNanos()).getValue();
            Long index = indexes.get(call.token());
            if (index == null && !call.token().isEmpty()) {
                if (!lost.contains(call.token())) {
                    throw violation(Invariant.RELAXED_SURVIVES, call + " was lost without a power failure");
                }
                cluster.coverage.record(Coverage.RareEvent.RELAXED_WRITE_LOST);
            } else if (index == null ? !log.wasAbsent(key, seen) : index < seen + (call.writes() ? 1 : 0)) {
                throw violation(
                        Invariant.LINEARIZABLE, call + " precedes entry " + seen + ", which an earlier call has seen");
            } else if (index != null && !lost.contains(call.token())) {
                seenByNanos.put(
                        call.endedNanos(),
                        Math.max(index, seenByNanos.lastEntry().getValue()));
            }
        }
    }

    /** Returns the committed entry of each token. */
    private Map<String, Long> indexes() {
        Map<String, Long> indexes = new HashMap<>();
        log.versions(key, 0, log.last())
                .forEach((index, version) -> version.ifPresent(record -> indexes.put(text(record), index)));
        return indexes;
    }

    private static String text(Record record) {
        return record.value().bytes().toString();
    }
}
