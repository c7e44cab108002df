package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Revision;
import io.quorate.core.Checksums;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.redis.LeaderCommands;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedRedis;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Clients of two Redis databases in one partition. Queues, size limits and copies all use these two, so that they meet.
 * Every request ends with its callback: the outcome is unknown if its worker has stopped.
 */
public abstract class DatabaseClient extends FeatureClient {
    public static final Database DATABASE = new Database(9);

    /** Long enough for several retries, and short enough that some requests time out. */
    public static final long TIMEOUT_NANOS = 6_000 * Now.NANOS_PER_MILLI;

    private static final long POLL_MILLIS = 20;
    private static final long MAX_WAIT_MILLIS = 30_000;
    private static final int MAX_VALUE_BYTES = 4_096;

    public final CommittedLog log;
    public final int partition;

    /** The other database. */
    public final Database neighbor;

    /** For each write with a token and a known outcome, whether it was applied. */
    public final Map<String, Boolean> outcomes = new TreeMap<>();

    private final ReplicaChecks invariants;

    protected DatabaseClient(SimulatedCluster cluster, ReplicaChecks invariants, double share, Feature... features) {
        super(cluster, share, features);
        Partitioning partitioning = cluster.topology.partitioning();
        this.partition = DATABASE.partition(partitioning);
        this.neighbor = Database.ALL.stream()
                .filter(database -> database.compareTo(DATABASE) > 0 && database.partition(partitioning) == partition)
                .findFirst()
                .orElseThrow();
        this.log = invariants.committed(partition);
        this.invariants = invariants;
    }

    /** Sends a batch through any running worker. */
    public void send(RedisBatch batch, Consumer<RedisOutcome> callback) {
        cluster.anyRunningWorker()
                .ifPresentOrElse(
                        worker -> send(worker, batch, callback), () -> after(1_000, () -> send(batch, callback)));
    }

    public void send(SimulatedWorker worker, RedisBatch batch, Consumer<RedisOutcome> callback) {
        var request = new ClientRequest.Redis(batch);
        long requestId = register(
                worker,
                new ClientReply.Executed(new RedisOutcome.Unknown()),
                reply -> callback.accept(((ClientReply.Executed) reply).outcome()));
        if (LeaderCommands.ENGINE.blocking(batch.command()).isPresent()) {
            worker.block(requestId, batch, TIMEOUT_NANOS);
        } else if (InternalCommands.isHousekeeping(batch)) {
            // A worker does not merge its own requests with those of its clients.
            time.publish(new Event.RequestReceived(requestId, worker.id, request));
            worker.submit(core ->
                    core.request(requestId, request, worker.now().monotonicNanos() + TIMEOUT_NANOS, worker.now()));
        } else {
            worker.request(requestId, request, TIMEOUT_NANOS);
        }
    }

    /** @param lost the reply if the worker stops */
    public void request(
            SimulatedWorker worker, ClientRequest request, ClientReply lost, Consumer<ClientReply> callback) {
        worker.request(register(worker, lost, callback), request, TIMEOUT_NANOS);
    }

    private long register(SimulatedWorker worker, ClientReply lost, Consumer<ClientReply> callback) {
        // The client acts after the worker's iteration has ended.
        long requestId = cluster.requests.expect(response -> time.after(1, () -> callback.accept(response)));
        watch(requestId, worker, worker.processEpoch(), lost);
        return requestId;
    }

    private void watch(long requestId, SimulatedWorker worker, long processEpoch, ClientReply lost) {
        after(1_000, () -> {
            if (!cluster.requests.isPending(requestId)) {
                return;
            }
            if (worker.processEpoch() != processEpoch) {
                cluster.requests.respond(requestId, lost);
            } else {
                watch(requestId, worker, processEpoch, lost);
            }
        });
    }

    /** Lets time pass until a batch has its reply. Nothing may fail meanwhile. */
    public Reply await(RedisBatch batch) {
        return await(cluster.anyRunningWorker().orElseThrow(), batch);
    }

    public Reply await(SimulatedWorker worker, RedisBatch batch) {
        List<RedisOutcome> outcome = new ArrayList<>();
        send(worker, batch, outcome::add);
        if (!await(() -> !outcome.isEmpty()) || !(outcome.getFirst() instanceof RedisOutcome.Done)) {
            throw violation(Invariant.CALM_SUCCEEDS, "without faults, %s returned %s".formatted(batch, outcome));
        }
        return replyOf(outcome.getFirst());
    }

    /** Lets time pass until a condition holds, and returns false if it does not come to hold. */
    public boolean await(BooleanSupplier condition) {
        return time.await(MAX_WAIT_MILLIS / POLL_MILLIS, POLL_MILLIS * Now.NANOS_PER_MILLI, condition);
    }

    public void run(long millis) {
        time.runFor(millis * Now.NANOS_PER_MILLI);
    }

    public void after(long millis, Runnable action) {
        time.after(millis * Now.NANOS_PER_MILLI, action);
    }

    /** The balancer changes the leader even while nothing fails. */
    public long term() {
        return invariants.establishedTerm(partition);
    }

    public RedisBatch batch(Database database, AtomicCommand command, boolean writes) {
        return batch(cluster, log, database, List.of(command), writes, List.of(), Optional.empty());
    }

    /** Returns a write of one command, or else a transaction. */
    public RedisBatch write(Database database, List<String> commands, boolean isLong) {
        boolean isSingle = commands.size() == 1 && !isLong;
        return batch(database, isSingle ? parse(commands.getFirst()) : transaction(commands, isLong), true);
    }

    public RedisBatch script(Database database, String source, String arguments, boolean isLong) {
        RedisBatch.Script script = script(source);
        String call = "EVALSHA " + script.sha1() + " " + arguments;
        return batch(
                cluster,
                log,
                database,
                List.of(transaction(List.of(call), isLong)),
                true,
                List.of(script),
                Optional.empty());
    }

    public static RedisBatch.Script script(String source) {
        Bytes text = Bytes.utf8(source);
        return new RedisBatch.Script(Bytes.utf8(Checksums.sha1Hex(text)), Optional.of(text), Optional.empty());
    }

    static AtomicCommand transaction(List<String> commands, boolean isLong) {
        return transaction(commands, Map.of(), isLong, "");
    }

    /** @param hashTag that of the keys, for a database that spans partitions */
    public static AtomicCommand transaction(
            List<String> commands, Map<Bytes, Revision> watched, boolean isLong, String hashTag) {
        Stream<Arguments> marker = isLong ? Stream.of(SimulatedRedis.longWith(hashTag)) : Stream.empty();
        Stream<Arguments> parsed = commands.stream().map(DatabaseClient::parse);
        return AtomicCommand.transaction(Stream.concat(parsed, marker).toList(), watched);
    }

    public static RedisBatch batch(
            SimulatedCluster cluster,
            CommittedLog log,
            Database database,
            List<AtomicCommand> commands,
            boolean writes,
            List<RedisBatch.Script> scripts,
            Optional<Publication.Predecessor> after) {
        return new RedisBatch(
                log.partition,
                cluster.topology.partitions(),
                database,
                MAX_VALUE_BYTES,
                writes,
                commands,
                scripts,
                after,
                Optional.empty(),
                Optional.empty(),
                false);
    }

    public static Arguments parse(String command) {
        return arguments(List.of(command.split(" ", -1)));
    }

    public static Arguments arguments(List<String> arguments) {
        return new Arguments(arguments.stream().map(Bytes::utf8).toList());
    }

    /** Returns the first reply; null if the request has failed. */
    public static Reply replyOf(RedisOutcome outcome) {
        return outcome instanceof RedisOutcome.Done done ? done.replies().getFirst() : Reply.NULL;
    }

    public static boolean isError(Reply reply, String code) {
        return reply instanceof Reply.ErrorReply(String text) && text.startsWith(code + " ");
    }

    public static Bytes key(Database database, String name) {
        return database.stored(Bytes.utf8(name));
    }

    /** Checks the {@link #outcomes} against the tokens in the committed log. */
    public void checkOutcomes(Set<String> committed) {
        outcomes.forEach((token, wasApplied) -> {
            if (committed.contains(token) != wasApplied) {
                throw violation(
                        wasApplied ? Invariant.ACKNOWLEDGED_IS_COMMITTED : Invariant.REFUSED_IS_NOT_APPLIED,
                        "the log contradicts the outcome of " + token);
            }
        });
    }

    public Violation violation(Invariant invariant, String what) {
        return log.violation(invariant, what);
    }
}
