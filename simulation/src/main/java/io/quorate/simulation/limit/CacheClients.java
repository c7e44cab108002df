package io.quorate.simulation.limit;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fills one database beyond its size limit, with commands, scripts, long requests and HTTP writes. The other database has no
 * limit, or an ample one. Exports and read-only databases need these writes too, so they also run without a limit.
 *
 * <p>Clients remove a {@link CacheKey} only by letting it expire. So each deletion of one in the log is an eviction.
 */
public final class CacheClients extends DatabaseClient {
    private static final double SHARE = 0.08;
    private static final String TOKEN_PREFIX = "cached-";
    private static final String SCRIPT = "return redis.call('SET', ARGV[1], ARGV[2], 'KEEPTTL')";

    /** The counters and the queue share the limit of a policy that spares them. */
    private static final long SHARED_LIMIT_BYTES = 8 << 10;

    /** At this limit, a leader's sample has only some of the keys. */
    private static final long SMALL_LIMIT_BYTES = 4 << 10;

    private static final double LIMIT_CHANGES = 0.02;
    private static final double OTHER_DATABASE = 0.1;
    private static final int OTHER_KEYS = 2;
    private static final double LONG_REQUESTS = 0.1;

    /** These leave a full database smaller, or as it is. */
    private static final List<String> CLEANUPS = List.of("DEL history", "LTRIM history 0 0", "RPOP history 3");

    private final SizeLimit limit;
    private final Database other;

    private int lastToken;

    public CacheClients(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.SIZE_LIMITS, Feature.EXPORT_SNAPSHOTS, Feature.READ_ONLY_DATABASES);
        SizeLimit.Policy policy = cluster.has(Feature.SIZE_LIMITS)
                ? time.any(List.of(SizeLimit.Policy.values()))
                : SizeLimit.Policy.NOEVICTION;
        this.limit = policy.mayEvict(false)
                ? new SizeLimit(neighbor, SMALL_LIMIT_BYTES, policy)
                : new SizeLimit(DATABASE, SHARED_LIMIT_BYTES, policy);
        this.other = limit.database().equals(DATABASE) ? neighbor : DATABASE;
    }

    /** The highest feature level that a worker has learned. */
    int level() {
        return cluster.workers.stream()
                .flatMap(worker -> worker.core().stream())
                .mapToInt(core -> core.level())
                .max()
                .orElseThrow();
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        if (cluster.has(Feature.SIZE_LIMITS) && (lastToken == 0 || time.chance(LIMIT_CHANGES))) {
            changeLimits();
        }
        boolean isOther = time.chance(OTHER_DATABASE);
        Database database = isOther ? other : limit.database();
        CacheKey key = time.any(isOther ? CacheKey.ALL.subList(0, OTHER_KEYS) : CacheKey.ALL);
        boolean isLong = cluster.has(Feature.LONG_REQUESTS) && !faultFree && time.chance(LONG_REQUESTS);
        String token = nextToken();
        int kind = time.random.nextInt(20);
        if (kind == 0) {
            send(worker, batch(database, parse((key.isHash() ? "HLEN " : "STRLEN ") + key.name()), false), _ -> {});
        } else if (kind == 1) {
            cleanUp(worker, database, time.any(CLEANUPS), isLong);
        } else if (kind == 2) {
            String push = "RPUSH history" + (" " + "e".repeat(200)).repeat(4);
            store(worker, write(database, List.of(push, "SET receipt " + token + ":"), isLong), token, faultFree);
        } else if (kind < 5 && !key.isHash()) {
            String arguments = "0 " + key.name() + " " + CacheKey.value(token, time.random);
            store(worker, script(database, SCRIPT, arguments, isLong), token, faultFree);
        } else if (kind < 8 && !key.isHash()) {
            put(worker, database, key, token);
        } else {
            store(worker, write(database, key.write(token, time.random), isLong), token, faultFree);
        }
    }

    String nextToken() {
        return TOKEN_PREFIX + ++lastToken;
    }

    private void changeLimits() {
        long bytes = time.chance(0.3) ? limit.maxBytes() * 3 / 2 : limit.maxBytes();
        cluster.limit(new SizeLimit(limit.database(), bytes, limit.policy()));
        cluster.limit(new SizeLimit(other, time.chance(0.5) ? 0 : SizeLimit.MIN_BYTES, limit.policy()));
    }

    private void store(SimulatedWorker worker, RedisBatch write, String token, boolean faultFree) {
        send(worker, write, outcome -> {
            Reply reply = replyOf(outcome);
            boolean isApplied = reply instanceof Reply.Simple || reply instanceof Reply.Array;
            if (!(outcome instanceof RedisOutcome.Unknown)) {
                outcomes.put(token, isApplied);
            }
            if (isError(reply, "OOM")) {
                refused(worker, write.database());
            } else if (faultFree && !isApplied) {
                throw violation(Invariant.CALM_SUCCEEDS, "without faults, " + token + " returned " + outcome);
            }
        });
    }

    /** Writes over HTTP, maybe with keys in other partitions. */
    private void put(SimulatedWorker worker, Database database, CacheKey key, String token) {
        List<Command> commands = new ArrayList<>(List.of(new Command.Put(
                key(database, key.name()),
                text(CacheKey.value(token, time.random)),
                Condition.ALWAYS,
                key.ttlMillis() == 0 ? Lifetime.FOREVER : new Lifetime.For(key.ttlMillis()))));
        if (cluster.has(Feature.TRANSACTIONS)) {
            // The partition of the first key coordinates.
            commands.add(
                    time.chance(0.5) ? 0 : commands.size(),
                    new Command.Put(Bytes.utf8("outside-" + time.random.nextInt(3)), text("outside")));
        }
        request(
                worker,
                new ClientRequest.Write(new WriteRequest(commands, Optional.empty())),
                new ClientReply.Written(new Outcome.Unknown("the worker stopped")),
                reply -> {
                    Outcome outcome = ((ClientReply.Written) reply).outcome();
                    if (!(outcome instanceof Outcome.Unknown)) {
                        outcomes.put(token, outcome instanceof Outcome.Applied);
                    }
                    if (outcome instanceof Outcome.NotApplied(Problem _, String detail)
                            && detail.contains("at its size limit")) {
                        refused(worker, database);
                    }
                });
    }

    private static Value text(String text) {
        return Value.raw(Bytes.utf8(text), Value.OCTET_STREAM);
    }

    private void refused(SimulatedWorker worker, Database database) {
        if (database.equals(other) || !cluster.has(Feature.SIZE_LIMITS)) {
            throw violation(Invariant.SIZE_STAYS_NEAR_LIMIT, database + " is not full, but refused a write");
        }
        cluster.coverage.used(Feature.SIZE_LIMITS);
        cleanUp(worker, database, time.any(CLEANUPS), false);
        cleanUp(worker, database, "PEXPIRE " + time.any(CacheKey.ALL).name() + " 1", false);
    }

    private void cleanUp(SimulatedWorker worker, Database database, String command, boolean isLong) {
        send(worker, write(database, List.of(command), isLong), outcome -> {
            if (isError(replyOf(outcome), "OOM")) {
                throw violation(Invariant.SIZE_STAYS_NEAR_LIMIT, "a full database refused " + command);
            }
        });
    }

    @Override
    public void awaitEnd() {
        if (cluster.has(Feature.SIZE_LIMITS) && lastToken > 0) {
            cluster.limit(limit);
            new Settling(this, limit).run();
        }
    }

    @Override
    public void check() {
        if (lastToken == 0) {
            return;
        }
        Set<String> committed = new HashSet<>();
        for (Entry entry : log.entries) {
            for (Change change : entry.changes()) {
                if (change instanceof Change.Delete(Bytes key)) {
                    log.visible(key, entry.index() - 1, entry.logTimeMillis())
                            .ifPresent(record -> checkDeletion(entry.index(), key, record));
                } else if (change instanceof Change.Put(Bytes _, Record record)
                        && record.value().bytes().startsWith(Bytes.utf8(TOKEN_PREFIX))) {
                    committed.add(record.value().bytes().asUtf8().orElseThrow().split(":", 2)[0]);
                }
            }
        }
        checkOutcomes(committed);
    }

    private void checkDeletion(long index, Bytes key, Record record) {
        Database database = Database.of(key);
        if (!database.equals(DATABASE) && !database.equals(neighbor)) {
            return;
        }
        String name = database.name(key).toString();
        boolean isInternal = !Key.isKey(key);
        if (InternalRecord.MARKER.is(key)
                || (!isInternal
                        && CacheKey.ALL.stream().noneMatch(each -> each.name().equals(name)))) {
            return;
        }
        if (isInternal || database.equals(other) || !limit.policy().mayEvict(record.expiresMillis() != Record.NEVER)) {
            throw violation(
                    Invariant.EVICTION_FOLLOWS_POLICY, "entry %d evicts %s under %s".formatted(index, key, limit));
        }
        cluster.coverage.used(Feature.SIZE_LIMITS);
    }
}
