package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Key;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.limit.KeySample.Candidate;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.scan.OmittedValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Evicts keys of one database, in rounds. A round ranks the {@link KeySample}. If that has all keys, it evicts them in order.
 * Otherwise the sample gives a threshold, and a hand sweeps through the stored keys for those below it. The first round draws the
 * sample with a scan, and writes keep it current.
 *
 * <p>A Redis command deletes the keys through the gateway, so an eviction is replicated and announced like any write. It also
 * measures them, because the size of a collection is not stored. A scan shows no internal records.
 */
final class Evictor {
    private static final int PAGE_KEYS = 512;

    /** One command frees about this much at most, so that what it reads fits into a short budget. */
    private static final long MAX_COMMAND_BYTES = 1 << 20;

    /** The threshold is what the order tolerates for the lowest 64th of the bytes, and at most the lowest quarter. */
    private static final int LOWEST_DIVISOR = 64;

    private static final int TOLERATED_DIVISOR = 4;

    private static final long TIMEOUT_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** An estimate of what a record or an element takes besides its content. */
    static final int OVERHEAD_BYTES = 32;

    private record Ranked(Candidate key, double rank) {}

    private static final Comparator<Ranked> BY_RANK = Comparator.comparingDouble(Ranked::rank);

    final EvictionOrder order;
    final KeySample sample;
    private final LimitedDatabase database;
    private final Replica replica;
    private final WorkerContext context;
    private final Locks locks;
    private final SizeLimit limit;
    private final Bytes prefix;

    /** The next key to examine. */
    private Bytes hand;

    private boolean isSampled;

    Evictor(Replica replica, WorkerContext context, Locks locks, LimitedDatabase database, long nowMillis) {
        this.database = database;
        this.replica = replica;
        this.context = context;
        this.locks = locks;
        this.limit = database.limit;
        this.order = new EvictionOrder(limit, nowMillis);
        this.sample = new KeySample(limit.maxBytes());
        this.prefix = limit.database().prefix();
        this.hand = prefix;
    }

    /** Whether the database has no key that the policy allows to evict. */
    boolean isExhausted() {
        return !limit.policy().mayEvict(true) || (isSampled && sample.isComplete() && sample.isEmpty());
    }

    /** Whether a scan has to precede the next eviction. */
    boolean needsSample() {
        return !isSampled && !isExhausted();
    }

    void written(Bytes name, Record record, long index) {
        if (!isCandidate(record) || !Key.isKey(name)) {
            sample.remove(name);
            return;
        }
        Value value = record.value();
        long bytes = CollectionType.of(value)
                .map(type -> guess(type == CollectionType.STRING, StoredCollection.lengthOf(value)))
                .orElse((long) value.bytes().length());
        sample.put(key(name, record, bytes), index);
    }

    private boolean isCandidate(Record record) {
        return limit.policy().mayEvict(record.expiresMillis() != Record.NEVER);
    }

    private static Candidate key(Bytes name, Record record, long valueBytes) {
        return new Candidate(
                name, name.length() + OVERHEAD_BYTES + valueBytes, record.modifiedMillis(), record.expiresMillis());
    }

    private static Candidate key(KeyedRecord listed) {
        Value value = listed.record().value();
        long bytes = CollectionSummary.of(value)
                .map(summary -> guess(summary.isChunked(), summary.length()))
                .orElseGet(() -> (long) OmittedValues.size(value).orElse(0));
        return key(listed.key(), listed.record(), bytes);
    }

    private static long guess(boolean isString, long length) {
        return isString ? length : length * OVERHEAD_BYTES;
    }

    /** Starts a round, which ends when it has freed enough, after the last key, or with a failure. */
    void start(long nowMillis) {
        if (sample.isDepleted()) {
            sample.reset();
            isSampled = false;
            hand = prefix;
        }
        sampleAndPlan(nowMillis);
    }

    private void sampleAndPlan(long nowMillis) {
        if (database.isClosed()) {
            database.roundEnded();
        } else if (isSampled) {
            plan(nowMillis);
        } else {
            scan((_, next) -> {
                hand = next.orElse(prefix);
                isSampled = next.isEmpty();
                sampleAndPlan(nowMillis);
            });
        }
    }

    /** Reads the candidates of the page at the hand, and the key after it. */
    private void scan(BiConsumer<List<Candidate>, Optional<Bytes>> onScanned) {
        long index = replica.table.applied().index();
        var request =
                new ScanRequest(replica.partition, prefix, hand, PAGE_KEYS, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        replica.storeReads.scan(
                request,
                Bytes.EMPTY,
                page -> {
                    List<Candidate> candidates = page.records().stream()
                            .filter(each -> isCandidate(each.record()))
                            .map(Evictor::key)
                            .toList();
                    sample.scanned(hand, page.next(), candidates, index);
                    onScanned.accept(candidates, page.next());
                },
                database::roundEnded);
    }

    private void plan(long nowMillis) {
        order.shuffle();
        List<Ranked> ranked = sample.keys().stream()
                .filter(key -> !isLocked(key))
                .map(key -> new Ranked(key, order.rank(key)))
                .sorted(context.rules.enforces(Rule.EVICTION_RANKS_ALL_KEYS) ? BY_RANK : (_, _) -> 0)
                .toList();
        if (sample.isComplete() || ranked.isEmpty()) {
            evict(ranked, database::roundEnded);
            return;
        }
        double lowest = quantile(ranked, LOWEST_DIVISOR);
        double threshold = Math.min(order.tolerated(lowest, nowMillis), quantile(ranked, TOLERATED_DIVISOR));
        // The hand would need long to find a few large keys. Taking smaller ones from the sample would bias it.
        List<Ranked> large = ranked.stream()
                .takeWhile(each -> each.rank() <= lowest)
                .filter(each -> sample.weight(each.key()) == each.key().bytes())
                .toList();
        evict(large, () -> sweep(threshold));
    }

    /** Returns the rank up to which the sample has one part in {@code divisor} of its weight. */
    private double quantile(List<Ranked> ranked, int divisor) {
        long remaining =
                ranked.stream().mapToLong(each -> sample.weight(each.key())).sum() / divisor;
        int position = 0;
        while ((remaining -= sample.weight(ranked.get(position).key())) > 0) {
            position++;
        }
        return ranked.get(position).rank();
    }

    private boolean isLocked(Candidate key) {
        return !locks.isEmpty() && locks.blocks(Claim.toPass(Map.of(key.name(), Claim.Mode.EXCLUSIVE)));
    }

    private void sweep(double threshold) {
        scan((candidates, next) -> {
            List<Ranked> victims = candidates.stream()
                    .map(key -> new Ranked(key, order.rank(key)))
                    .filter(each -> each.rank() <= threshold)
                    .sorted(BY_RANK)
                    .toList();
            evict(victims, () -> {
                hand = next.map(from ->
                                victims.isEmpty() ? sample.skip(from, key -> order.rank(key) <= threshold) : from)
                        .orElse(prefix);
                if (next.isPresent()) {
                    sweep(threshold);
                } else {
                    database.roundEnded();
                }
            });
        });
    }

    /** Evicts keys in order, except those that have been used meanwhile. It ends the round, or else runs {@code next}. */
    private void evict(List<Ranked> victims, Runnable next) {
        if (database.isClosed() || database.excessBytes() <= 0) {
            database.roundEnded();
            return;
        }
        long wantedBytes = Math.min(MAX_COMMAND_BYTES, database.excessBytes());
        List<Integer> chosen = new ArrayList<>();
        long bytes = 0;
        for (int at = 0; at < victims.size() && chosen.size() < PAGE_KEYS && bytes < wantedBytes; at++) {
            Candidate key = victims.get(at).key();
            if (order.rank(key) <= victims.get(at).rank() && !sample.isOutdated(key) && !isLocked(key)) {
                chosen.add(at);
                bytes += key.bytes();
            }
        }
        if (chosen.isEmpty()) {
            next.run();
            return;
        }
        List<Bytes> names =
                chosen.stream().map(at -> victims.get(at).key().name()).toList();
        var batch = RedisBatch.of(
                replica.partition,
                context.partitioning().orElseThrow().partitions(),
                true,
                List.of(InternalCommands.evict(limit, wantedBytes, names)));
        long index = replica.table.applied().index();
        context.calls.send(batch, context.nanos() + TIMEOUT_NANOS, outcome -> {
            Optional<InternalCommands.Evicted> result = outcome instanceof RedisOutcome.Done done
                    ? InternalCommands.Evicted.of(done.replies().getFirst())
                    : Optional.empty();
            if (result.isEmpty()) {
                database.roundEnded();
                return;
            }
            int examined = result.get().examined();
            names.subList(0, examined).forEach(order::evicted);
            // A scan can add a key to the sample that has just been deleted.
            names.subList(0, examined).forEach(name -> sample.remove(name, index));
            context.redis().evicted(result.get().keys());
            boolean measures = context.rules.enforces(Rule.EVICTION_MEASURES_KEYS);
            database.freed(measures ? result.get().bytes() : OVERHEAD_BYTES);
            evict(victims.subList(chosen.get(examined - 1) + 1, victims.size()), next);
        });
    }
}
