package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.ListingEndedException;
import io.quorate.client.QuorateException;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEvent;
import io.quorate.client.WriteOptions;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import io.quorate.client.lock.DistributedLock;
import io.quorate.client.lock.Election;
import io.quorate.client.lock.Lease;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.stream.PagedListing;
import io.quorate.client.transaction.CommitResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The queue of a lock or an election, after the recipes of ZooKeeper and etcd.
 *
 * <p>Each candidate creates a key {@code KIND/{NAME}/ID} with a TTL. The revision of that write is its position in the
 * queue and its fencing token; renewals change the revision, so they store the token in the value. The candidate then
 * lists the queue, and holds the lock when all keys with a lower token are gone. Those keys were committed before its
 * own, so a listing need not be a snapshot, and a handover takes one deletion and one watch event.
 *
 * <p>A listing has to skip the tombstones of deleted keys until they are compacted. A client therefore reuses its IDs, so
 * that a busy lock does not slow down. Thread-safe.
 */
public final class LeaseQueue implements DistributedLock, Election {
    /** Without an event for this long, a waiter lists the queue again, because its watch may be stalled or refused. */
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final ClientCalls calls;
    private final ClientWatches watches;
    private final Deque<UUID> freeIds;
    private final String root;
    private final Bytes prefix;
    private final Duration timeToLive;

    /**
     * @param freeIds the client's IDs that no key or request uses; thread-safe
     * @param kind the first segment of the keys
     */
    public LeaseQueue(
            ClientCalls calls,
            ClientWatches watches,
            Deque<UUID> freeIds,
            String kind,
            String name,
            Duration timeToLive) {
        if (name.isEmpty() || name.contains("{") || name.contains("}")) {
            throw new IllegalArgumentException("a name must not be empty or contain braces, but is '" + name + "'");
        }
        if (timeToLive.compareTo(Lease.MIN_TTL) < 0 || timeToLive.compareTo(Lease.MAX_TTL) > 0) {
            throw new IllegalArgumentException(
                    "the TTL of a lease must be from 1 s to 1 day, not " + timeToLive.toMillis() + " ms");
        }
        this.calls = calls;
        this.watches = watches;
        this.freeIds = freeIds;
        this.root = kind + "/{" + name + "}";
        this.prefix = Bytes.utf8(root + "/");
        this.timeToLive = timeToLive;
    }

    @Override
    public Lease acquire() throws InterruptedException {
        return campaign("");
    }

    @Override
    public Optional<Lease> tryAcquire(Duration timeout) throws InterruptedException {
        return acquire("", timeout.isNegative() ? 0 : (timeout.compareTo(FOREVER) < 0 ? timeout : FOREVER).toNanos());
    }

    @Override
    public Lease campaign(String value) throws InterruptedException {
        return acquire(value, FOREVER.toNanos()).orElseThrow();
    }

    private Optional<Lease> acquire(String value, long timeoutNanos) throws InterruptedException {
        long startNanos = System.nanoTime();
        LongSupplier remainingNanos = () -> timeoutNanos - (System.nanoTime() - startNanos);
        boolean queued = false;
        do {
            try {
                Lease lease = enqueue(value);
                queued = true;
                if (awaitTurnOrRelease(lease, remainingNanos)) {
                    return Optional.of(lease);
                }
            } catch (QuorateException failure) {
                throwIfFinal(failure, queued && remainingNanos.getAsLong() > 0);
                TimeUnit.NANOSECONDS.sleep(Math.min(POLL_NANOS, remainingNanos.getAsLong()));
                throwIfFinal(failure, remainingNanos.getAsLong() > 0);
            }
        } while (remainingNanos.getAsLong() > 0);
        return Optional.empty();
    }

    private static void throwIfFinal(QuorateException failure, boolean mayRetry) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!mayRetry || !failure.why().retryable()) {
            throw failure;
        }
    }

    /** Writes to different keys can share a revision. Every candidate also writes the root key, to get its own. */
    private Lease enqueue(String value) {
        UUID id = Objects.requireNonNullElseGet(freeIds.pollFirst(), UUID::randomUUID);
        Bytes key = Bytes.utf8(root + "/" + id);
        Lifetime lifetime = Lifetime.of(timeToLive);
        String members = "\"value\":" + Json.quoted(value);
        List<Command> commands = List.of(
                new Command.Put(key, Value.json("{" + members + "}"), Condition.ALWAYS, lifetime),
                new Command.Put(Bytes.utf8(root), Value.json(""), Condition.ALWAYS, lifetime));
        long sentNanos = System.nanoTime();
        CommitResult result = calls.commit(commands, WriteOptions.defaults()).run();
        if (result instanceof CommitResult.Unknown) {
            RenewedLease.release(calls, key);
            throw new QuorateException(Refusal.of(Problem.DEADLINE, "The request for " + root + " timed out."));
        }
        Revision token = result.orThrow().items().get(0).revision();
        Value renewed = Value.json("{" + members + ",\"token\":\"" + token + "\"}");
        RenewedLease lease =
                new RenewedLease(calls, key, renewed, timeToLive, token, sentNanos, () -> freeIds.addFirst(id));
        calls.runner().executor().execute(lease::keepAlive);
        return lease;
    }

    /** Returns false if the time is up or the lease was lost. */
    private boolean awaitTurnOrRelease(Lease lease, LongSupplier remainingNanos) throws InterruptedException {
        boolean acquired = false;
        try {
            Set<Bytes> ahead = ahead(lease);
            if (!ahead.isEmpty() && remainingNanos.getAsLong() > 0) {
                awaitRemoval(ahead, lease, remainingNanos);
            }
            acquired = ahead.isEmpty() && lease.isHeld();
            return acquired;
        } finally {
            if (!acquired) {
                lease.close();
            }
        }
    }

    private void awaitRemoval(Set<Bytes> ahead, Lease lease, LongSupplier remainingNanos) throws InterruptedException {
        try (PolledWatch watch = PolledWatch.start(calls, watches, prefix)) {
            while (!ahead.isEmpty() && lease.isHeld() && remainingNanos.getAsLong() > 0) {
                Optional<WatchEvent> event = watch.poll(Math.min(POLL_NANOS, remainingNanos.getAsLong()));
                if (!(event.orElse(null) instanceof WatchEvent.Change change)) {
                    try {
                        ahead.retainAll(ahead(lease));
                    } catch (QuorateException failure) {
                        throwIfFinal(failure, true);
                    }
                } else if (!(change instanceof WatchEvent.Put)
                        && change.revision().compareTo(lease.token()) > 0) {
                    // An older removal would be that of an earlier lease with the same ID.
                    ahead.remove(change.key());
                }
            }
        }
    }

    /** Returns the keys before the lease's own. If that is missing, it was deleted, and the lease is closed. */
    private Set<Bytes> ahead(Lease lease) {
        Map<Bytes, Leader> candidates = candidates();
        if (candidates.values().stream().noneMatch(each -> each.token().equals(lease.token()))) {
            lease.close();
        }
        candidates.values().removeIf(each -> each.token().compareTo(lease.token()) >= 0);
        return candidates.keySet();
    }

    private Map<Bytes, Leader> candidates() {
        Map<Bytes, Leader> candidates = new HashMap<>();
        try {
            new PagedListing(
                            ListOptions.of(prefix).withValues(),
                            page -> calls.page(page).run())
                    .forEachRemaining(each -> candidates.put(each.key(), candidate(each)));
        } catch (ListingEndedException ended) {
            throw new QuorateException(ended.why());
        }
        return candidates;
    }

    private static Leader candidate(ListedKey key) {
        Json json = key.value().map(Value::bytes).flatMap(JsonReader::read).orElse(Json.NULL);
        return new Leader(
                json.text("value").orElse(""),
                json.text("token").flatMap(Revision::parse).orElse(key.revision()));
    }

    @Override
    public Optional<Leader> leader() {
        return candidates().values().stream().min(Comparator.comparing(Leader::token));
    }

    @Override
    public Optional<Leader> awaitChange(Optional<Leader> known) throws InterruptedException {
        try (PolledWatch watch = PolledWatch.start(calls, watches, prefix)) {
            while (true) {
                try {
                    Optional<Leader> current = leader();
                    if (!current.equals(known)) {
                        return current;
                    }
                } catch (QuorateException failure) {
                    throwIfFinal(failure, true);
                }
                // A new or renewed key cannot replace a leader.
                while (watch.poll(POLL_NANOS).orElse(null) instanceof WatchEvent.Put && known.isPresent()) {}
            }
        }
    }
}
