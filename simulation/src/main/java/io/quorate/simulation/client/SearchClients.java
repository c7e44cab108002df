package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedSearch;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Creates, drops and searches an index in each of two databases, and changes their hashes. The databases share the partition
 * of the queues and exports. Each result must equal a scan of the committed log at one entry during the call.
 */
final class SearchClients extends DatabaseClient {
    private static final double SHARE = 0.08;
    private static final Arguments SEARCH = parse("FT.SEARCH index *");
    private static final Reply NO_INDEX = IndexCatalog.missing(SEARCH).reply();
    private static final List<String> PREFIXES = List.of("a", "a", "ab", "b");
    private static final List<String> KEYS = List.of("a1", "a2", "a3", "ab1", "ab2", "ab3", "b1");
    private static final List<String> FIELDS = List.of("x", "y", "z");

    /** Two fields with it need pages. */
    private static final String PADDING = "~".repeat(400);

    private static final int MAX_TTL_MILLIS = 1_500;
    private static final long MAX_DELAY_MICROS = 300_000;

    /** A leader's clock may be slow, and follows small steps of the wall clock. */
    private static final double MIN_CLOCK_RATE = 0.98;

    private static final long CLOCK_TOLERANCE_MILLIS = 60;

    private final List<Database> databases;
    private long committedNanos;
    private int lastToken;

    SearchClients(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.SEARCH);
        this.databases = Database.ALL.stream()
                .filter(database -> database.compareTo(neighbor) > 0)
                .filter(database -> database.partition(cluster.topology.partitioning()) == partition)
                .limit(2)
                .toList();
        invariants.onCommitted((_, of) -> committedNanos = of == partition ? time.nanos() : committedNanos);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        Database database = databases.get(time.chance(0.75) ? 0 : 1);
        boolean isLong = cluster.has(Feature.LONG_REQUESTS) && !faultFree && time.chance(0.2);
        int kind = time.random.nextInt(50);
        RedisBatch write;
        if (kind == 0) {
            write = batch(database, InternalCommands.FLUSH, true);
        } else if (kind == 1) {
            write = write(database, List.of("FT.DROPINDEX index" + time.any(List.of("", " DD"))), isLong);
        } else if (kind < 20 && scan(database, log.last(), 0).equals(NO_INDEX)) {
            write = write(
                    database, List.of("FT.CREATE index PREFIX 1 " + time.any(PREFIXES) + " SCHEMA x TAG"), isLong);
        } else {
            List<String> commands = new ArrayList<>();
            for (int left = isLong ? 4 : 1 + time.random.nextInt(3); left > 0; left--) {
                commands.addAll(change(database));
            }
            if (cluster.has(Feature.LONG_REQUESTS) && time.chance(0.25)) {
                commands.addFirst("FT.SEARCH index *");
                search(database, write(database, commands, isLong), false);
                return;
            }
            write = write(database, commands, isLong);
        }
        send(worker, write, _ -> search(database, faultFree));
        time.within(1, MAX_DELAY_MICROS, () -> search(database, faultFree));
    }

    private List<String> change(Database database) {
        String key = time.any(KEYS);
        String field = time.any(FIELDS);
        String set = "HSET " + key + " " + field + " " + ++lastToken + (time.chance(0.3) ? PADDING : "");
        int ttl = 1 + time.random.nextInt(MAX_TTL_MILLIS);
        int kind = time.random.nextInt(12);
        if (kind < 2) {
            after(ttl + time.random.nextInt(200), () -> search(database, false));
        }
        return switch (kind) {
            case 0 -> List.of(set, "PEXPIRE " + key + " " + ttl);
            case 1 -> List.of(set, "HPEXPIRE " + key + " " + ttl + " FIELDS 1 " + field);
            case 2 -> List.of("DEL " + key);
            case 3 -> List.of("HDEL " + key + " " + field);
            case 4 -> List.of(set, "RENAME " + key + " " + time.any(KEYS));
            case 5 -> List.of("PERSIST " + key);
            default -> List.of(set);
        };
    }

    /** A query that counts as a write is merged with writes, and its retry is logged. */
    private void search(Database database, boolean faultFree) {
        search(database, batch(database, SEARCH, time.chance(0.3)), faultFree);
    }

    /** @param request a search, or a transaction that begins with one */
    private void search(Database database, RedisBatch request, boolean faultFree) {
        long startIndex = log.last();
        long idleMillis = (time.nanos() - committedNanos) / Now.NANOS_PER_MILLI;
        send(request, outcome -> {
            if (request.atomicCommands().getFirst().isTransaction()) {
                if (replyOf(outcome) instanceof Reply.Array(List<Reply> replies)) {
                    check(database, replies.getFirst(), startIndex, idleMillis);
                }
            } else if (outcome instanceof RedisOutcome.Done) {
                check(database, replyOf(outcome), startIndex, idleMillis);
            } else if (faultFree && cluster.isFaultFree()) {
                throw violation(Invariant.CALM_SUCCEEDS, "without faults, a search returned " + outcome);
            }
        });
    }

    /**
     * The result must hold at the time of its entry, so that no later leader contradicts it, and at the start of the call.
     *
     * @param idleMillis how long the last entry had been committed at that start
     */
    private void check(Database database, Reply result, long startIndex, long idleMillis) {
        boolean hasOneClock =
                log.at(startIndex).filter(entry -> entry.term() == term()).isPresent();
        long startMillis = hasOneClock
                ? log.logTime(startIndex) + (long) (idleMillis * MIN_CLOCK_RATE) - CLOCK_TOLERANCE_MILLIS
                : 0;
        Predicate<Bytes> isInDatabase = key -> Database.of(key).equals(database);
        if (LongStream.rangeClosed(startIndex, log.last())
                .noneMatch(index -> (result.equals(NO_INDEX) || !log.dividesWrite(index, isInDatabase))
                        && result.equals(scan(database, index, 0))
                        && result.equals(scan(database, index, startMillis)))) {
            throw violation(
                    Invariant.SEARCH_EQUALS_SCAN,
                    "between entries %d and %d, a search of %s returned %s, but a scan at its start %s"
                            .formatted(
                                    startIndex, log.last(), database, result, scan(database, startIndex, startMillis))
                            .replace(PADDING, "~"));
        }
        if (result instanceof Reply.Array(List<Reply> found) && !found.isEmpty()) {
            cluster.coverage.used(Feature.SEARCH);
        }
    }

    /** Returns the reply that the state after an entry implies, at the entry's time or at this one if it is later. */
    private Reply scan(Database database, long index, long minMillis) {
        long timeMillis = Math.max(log.logTime(index), minMillis);
        return log.visible(InternalRecord.INDEXES.in(database), index)
                .map(catalog -> SimulatedSearch.prefixOf(database, catalog))
                .<Reply>map(prefix -> new Reply.Array(KEYS.stream()
                        .map(name -> key(database, name))
                        .filter(key -> key.startsWith(prefix))
                        .flatMap(key -> hashAt(key, index, timeMillis))
                        .<Reply>map(hash -> new Reply.Bulk(Bytes.utf8(hash.text())))
                        .toList()))
                .orElse(NO_INDEX);
    }

    private Stream<SimulatedSearch.Hash> hashAt(Bytes key, long index, long timeMillis) {
        return log
                .visible(key, index, timeMillis)
                .flatMap(record ->
                        SimulatedSearch.Hash.read(key, record, page -> log.state(Space.PAGES, page, index), timeMillis))
                .stream();
    }

    @Override
    public void awaitEnd() {
        if (cluster.has(Feature.SEARCH)
                && !await(() -> cluster.workers.stream().noneMatch(SimulatedWorker::keepsSnapshots))) {
            throw violation(Invariant.CALM_SUCCEEDS, "without faults, a view of the search indexes is never released");
        }
    }
}
