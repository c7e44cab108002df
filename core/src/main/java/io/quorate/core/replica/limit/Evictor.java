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
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.InternalCommands;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.ScannedPage;
import io.quorate.core.scan.OmittedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Evicts keys of one database, in rounds. It scans for them, and deletes them with a Redis command through the gateway, so an
 * eviction is replicated and announced like any write. A scan shows no reserved keys and no unfinished uploads.
 */
final class Evictor {
    private static final int PAGE_KEYS = 512;

    /** One command reads at most about this much, which fits into a short budget. */
    private static final long MAX_COMMAND_BYTES = 1 << 20;

    private static final long TIMEOUT_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** An estimate of what a record or an element takes besides its content. */
    static final int OVERHEAD_BYTES = 32;

    /** One round, which ends when it has freed enough, after the last key, or with a failure. */
    interface Round {
        /** The estimate of the bytes that are still to be freed. */
        long excessBytes();

        long averageKeyBytes();

        void freed(long bytes);

        void ended();
    }

    final EvictionClock clock;
    private final Replica replica;
    private final WorkerContext context;
    private final Locks locks;
    private final SizeLimit limit;
    private final Bytes prefix;

    /** The next key to examine. The prefix itself is the database's marker. */
    private Bytes hand;

    /** Whether there has been a key that the policy allows to evict, since the hand was last at the start. */
    private boolean hasSeenCandidate;

    private boolean isExhausted;

    Evictor(Replica replica, WorkerContext context, Locks locks, SizeLimit limit) {
        this.replica = replica;
        this.context = context;
        this.locks = locks;
        this.limit = limit;
        this.clock = new EvictionClock(limit);
        this.prefix = Databases.prefix(limit.database());
        this.hand = prefix.successor();
        this.isExhausted = !limit.policy().mayEvict(true);
    }

    /** Whether the database has no key that the policy allows to evict. */
    boolean isExhausted() {
        return isExhausted;
    }

    void written(Bytes key, Record record) {
        clock.used(key, false);
        if (isCandidate(record)) {
            hasSeenCandidate = true;
            isExhausted = false;
        }
    }

    private boolean isCandidate(Record record) {
        return limit.policy().mayEvict(record.expiresMillis() != Record.NEVER);
    }

    void start(Round round) {
        clock.beginRound();
        scan(round);
    }

    private void scan(Round round) {
        var request =
                new ScanRequest(replica.partition, prefix, hand, PAGE_KEYS, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        replica.storeReads().scan(request, Bytes.EMPTY, page -> select(page, round), round::ended);
    }

    private void select(ScannedPage page, Round round) {
        List<KeyedRecord> candidates = page.records().stream()
                .filter(each -> isCandidate(each.record()))
                .toList();
        hasSeenCandidate |= !candidates.isEmpty();
        Predicate<KeyedRecord> evicts = clock.judge(candidates);
        List<Bytes> victims = new ArrayList<>();
        long bytes = 0;
        Optional<Bytes> next = page.next();
        for (KeyedRecord each : candidates) {
            if (bytes >= Math.min(MAX_COMMAND_BYTES, round.excessBytes())) {
                next = Optional.of(each.key());
                break;
            }
            if (evicts.test(each) && !locks.blocks(Claim.toPass(Map.of(each.key(), Claim.Mode.EXCLUSIVE)))) {
                victims.add(each.key());
                bytes += estimate(each, round.averageKeyBytes());
            }
        }
        hand = next.orElse(prefix.successor());
        if (next.isEmpty()) {
            isExhausted = !hasSeenCandidate;
            hasSeenCandidate = false;
        }
        delete(victims, bytes, next.isPresent(), round);
    }

    /** The size of a collection is not stored. The next count corrects the error. */
    private static long estimate(KeyedRecord listed, long averageBytes) {
        Value value = listed.record().value();
        return listed.key().length()
                + OVERHEAD_BYTES
                + CollectionSummary.of(value)
                        .map(summary -> summary.type().equals(CollectionType.STRING.label())
                                ? summary.length()
                                : Math.max(averageBytes, summary.length() * OVERHEAD_BYTES))
                        .orElseGet(() -> (long) OmittedValues.size(value).orElse(0));
    }

    private void delete(List<Bytes> victims, long bytes, boolean hasMore, Round round) {
        if (victims.isEmpty()) {
            proceed(hasMore, round);
            return;
        }
        var batch = RedisBatch.of(
                replica.partition,
                context.partitioning().orElseThrow().partitions(),
                true,
                List.of(InternalCommands.evict(limit, victims)));
        context.calls.send(batch, context.nanos() + TIMEOUT_NANOS, outcome -> {
            if (outcome instanceof RedisOutcome.Done done
                    && done.replies().getFirst() instanceof Reply.Int(long evicted)) {
                context.redis().evicted(evicted);
                round.freed(bytes);
                proceed(hasMore, round);
            } else {
                round.ended();
            }
        });
    }

    private void proceed(boolean hasMore, Round round) {
        if (hasMore && round.excessBytes() > 0) {
            scan(round);
        } else {
            round.ended();
        }
    }
}
