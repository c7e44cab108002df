package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.resource.RedisScheduler;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The blocking commands of a partition, in a queue for each key. This state is in memory only, and decides the order of
 * pops but not their safety (ADR 43).
 *
 * <p>The leader never pops on behalf of a waiter, whose client may be gone. It wakes the waiter, and the gateway sends the
 * command again. Until that attempt has run, the waiter has a <em>claim</em>, and the attempts of younger waiters for the
 * same keys are held.
 */
public final class Waiters implements LeaderComponent {

    /** How long a claim holds back other waiters. */
    private static final long CLAIM_NANOS = 250 * Now.NANOS_PER_MILLI;

    /** A waiter is dropped after this time without a request. */
    private static final long EXPIRY_NANOS = 3 * RedisBatch.Wait.RENEWAL_MILLIS * Now.NANOS_PER_MILLI;

    /** No further waiter of a key is woken while this many older ones have a claim. */
    private static final int MAX_CLAIMS = 64;

    /** The queues that one event loop iteration visits. */
    private static final int MAX_VISITS = 1_024;

    private static final long TICKETS_PER_MILLI = 1_000;

    private static final Comparator<Waiter> OLDEST_FIRST =
            Comparator.<Waiter>comparingLong(waiter -> waiter.ticket).thenComparingLong(waiter -> waiter.number);

    static final class Waiter {
        final BlockingCommand command;
        final long ticket;

        /** The command with which it waits if this attempt finds nothing. */
        Arguments nextAttempt;

        /** Where the wake-up goes. */
        private final Origin client;

        private RedisBatch request;

        /** Orders equal tickets, which different leaders may have issued. */
        private final long number;

        private final List<Queue> queues = new ArrayList<>(1);
        private @Nullable Attempt held;
        private long claimEndsNanos;
        private long expiresNanos;

        private Waiter(Origin client, RedisBatch request, BlockingCommand command, long ticket, long number) {
            this.client = client;
            this.request = request;
            this.command = command;
            this.nextAttempt = request.command();
            this.ticket = ticket;
            this.number = number;
        }
    }

    private record Attempt(Origin origin, Runnable start) {}

    private record QueueKey(Bytes storedKey, CollectionType type) {}

    private static final class Queue {
        final QueueKey key;
        final TreeSet<Waiter> sleeping = new TreeSet<>(OLDEST_FIRST);

        /** The consuming waiters that have been woken, or whose attempts are held or running. */
        final TreeSet<Waiter> claims = new TreeSet<>(OLDEST_FIRST);

        /** Whether a sleeping waiter may have to be woken. No attempt starts until that is checked. */
        boolean isStale;

        boolean isLoading;

        /** The number of waiters, including those whose XREAD is running, which are in neither set. */
        int size;

        Queue(QueueKey key) {
            this.key = key;
        }
    }

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final RedisScheduler scheduler;
    private final OpenEntry openEntry;
    private final Map<Origin, Waiter> waiters = new LinkedHashMap<>();
    private final Map<QueueKey, Queue> queues = new LinkedHashMap<>();

    /** The queues that {@link #serve} has to visit. */
    private final SequencedSet<Queue> due = new LinkedHashSet<>();

    /** The queues whose keys a long request had locked when they were last checked. */
    private final Set<Queue> locked = new LinkedHashSet<>();

    /** The waiters whose claims can end, in that order. A held attempt waits for older claims only. */
    private final SequencedSet<Waiter> timedClaims = new LinkedHashSet<>();

    private long lastTicket;
    private long lastNumber;
    private long nextSweepNanos;

    Waiters(LeaderContext leader, RedisScheduler scheduler) {
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.scheduler = scheduler;
        this.openEntry = leader.openEntry();
    }

    /** Adds a waiter for the request, in place of the one for an earlier request of the same client. */
    Waiter add(Origin origin, RedisBatch request, BlockingCommand command) {
        leave(origin, request);
        long ticket = request.waiting().orElseThrow().ticket();
        ticket = ticket > 0 ? ticket : Math.max(lastTicket + 1, openEntry.logTimeMillis() * TICKETS_PER_MILLI);
        lastTicket = Math.max(lastTicket, ticket);
        Waiter waiter = new Waiter(client(origin, request), request, command, ticket, ++lastNumber);
        waiter.expiresNanos = context.nanos() + EXPIRY_NANOS;
        context.wakeBy(waiter.expiresNanos);
        waiters.put(waiter.client, waiter);
        for (Bytes key : new LinkedHashSet<>(command.keys())) {
            var queueKey = new QueueKey(request.database().stored(key), command.type());
            Queue queue = queues.computeIfAbsent(queueKey, Queue::new);
            queue.size++;
            queue.sleeping.add(waiter);
            waiter.queues.add(queue);
        }
        return waiter;
    }

    private static Origin client(Origin origin, RedisBatch request) {
        long requestId = request.waiting().orElseThrow().requestId();
        return switch (origin) {
            case Origin.Local local -> new Origin.Local(requestId, local.user());
            case Origin.Remote remote -> new Origin.Remote(remote.worker(), requestId, remote.user());
        };
    }

    /** Whether a blocking command that is no attempt would take what a waiter is queued for. */
    boolean precede(Database database, AtomicCommand next) {
        if (queues.isEmpty() || !(next instanceof Arguments arguments)) {
            return false;
        }
        return context.commands
                .blocking(arguments)
                .filter(command -> command.type() != CollectionType.STREAM
                        && command.keys().stream()
                                .anyMatch(
                                        key -> queues.containsKey(new QueueKey(database.stored(key), command.type()))))
                .isPresent();
    }

    void renew(Origin origin, RedisBatch request, BlockingCommand command) {
        Waiter known = waiters.get(client(origin, request));
        if (known != null) {
            known.expiresNanos = context.nanos() + EXPIRY_NANOS;
        } else if (context.rules.enforces(Rule.RENEWAL_QUEUES_WAITER)) {
            add(origin, request, command).queues.forEach(this::invalidate);
        }
    }

    void leave(Origin origin, RedisBatch request) {
        Optional.ofNullable(waiters.get(client(origin, request))).ifPresent(this::remove);
    }

    /** Starts an attempt once no older waiter has a claim. It ends with {@link #attempted} or {@link #remove}. */
    void hold(Waiter waiter, Origin origin, Runnable start) {
        claim(waiter);
        if (waiter.command.consumes()) {
            waiter.held = new Attempt(origin, start);
            waiter.queues.forEach(this::schedule);
        } else {
            start.run();
        }
    }

    private void claim(Waiter waiter) {
        for (Queue queue : waiter.queues) {
            queue.sleeping.remove(waiter);
            if (waiter.command.consumes()) {
                queue.claims.add(waiter);
            }
        }
    }

    private void limitClaim(Waiter waiter) {
        waiter.claimEndsNanos = context.nanos() + CLAIM_NANOS;
        timedClaims.add(waiter);
        context.wakeBy(waiter.claimEndsNanos);
    }

    /**
     * Ends an attempt. If it has found nothing, the waiter sleeps.
     *
     * @param isOutdated whether the attempt has read a snapshot, so that its keys may have changed since
     */
    void attempted(Waiter waiter, Reply reply, boolean isOutdated) {
        if (!BlockingCommand.isNullReply(reply)) {
            remove(waiter);
        } else if (waiters.get(waiter.client) == waiter) {
            waiter.request = waiter.request.with(List.of(waiter.nextAttempt));
            timedClaims.remove(waiter);
            for (Queue queue : waiter.queues) {
                queue.sleeping.add(waiter);
                if (queue.claims.remove(waiter) || isOutdated) {
                    invalidate(queue);
                }
            }
        }
    }

    void remove(Waiter waiter) {
        if (!waiters.remove(waiter.client, waiter)) {
            return;
        }
        timedClaims.remove(waiter);
        for (Queue queue : waiter.queues) {
            queue.sleeping.remove(waiter);
            if (queue.claims.remove(waiter)) {
                invalidate(queue);
            }
            if (--queue.size == 0) {
                queues.remove(queue.key);
            }
        }
    }

    /** Notes a change in the open entry. */
    void changed(Change change) {
        if (queues.isEmpty()) {
            return;
        }
        if (change instanceof Change.Clear) {
            queues.values().forEach(this::invalidate);
        }
        change.clientKey().ifPresent(key -> {
            for (CollectionType type : CollectionType.ALL) {
                Optional.ofNullable(queues.get(new QueueKey(key, type))).ifPresent(this::invalidate);
            }
        });
    }

    private void invalidate(Queue queue) {
        queue.isStale = true;
        schedule(queue);
    }

    private void schedule(Queue queue) {
        due.add(queue);
        context.touch(replica.partition);
    }

    /** Wakes the waiters whose keys are ready, and starts the attempts whose turn it is. */
    public void serve() {
        if (!locked.isEmpty()) {
            locked.removeIf(this::invalidateIfUnlocked);
        }
        for (int visits = 0; !due.isEmpty() && !leader.longLocks().holdsPartition(); visits++) {
            if (visits == MAX_VISITS) {
                context.touch(replica.partition);
                context.wakeBy(context.nanos());
                return;
            }
            Queue queue = due.removeFirst();
            if (queue.isStale && !queue.isLoading) {
                check(queue, new RequestView(leader));
            }
            Waiter first = queue.claims.isEmpty() ? null : queue.claims.getFirst();
            Attempt attempt = first == null ? null : first.held;
            if (first != null
                    && attempt != null
                    && first.queues.stream().allMatch(each -> !each.isStale && each.claims.getFirst() == first)) {
                first.held = null;
                limitClaim(first);
                attempt.start().run();
            }
        }
    }

    private boolean invalidateIfUnlocked(Queue queue) {
        boolean isUnlocked = !leader.longLocks().holds(queue.key.storedKey());
        if (isUnlocked) {
            invalidate(queue);
        }
        return isUnlocked;
    }

    private void check(Queue queue, RequestView view) {
        if (leader.longLocks().holdsPartition()) {
            queue.isLoading = false;
            return;
        }
        if (leader.longLocks().holds(queue.key.storedKey())) {
            locked.add(queue);
        }
        List<Waiter> ready = queue.sleeping.isEmpty() ? List.of() : findReady(queue, view);
        queue.isLoading = view.hasMisses();
        queue.isStale = queue.isLoading;
        if (queue.isLoading) {
            view.load(
                    () -> {
                        check(queue, view);
                        schedule(queue);
                    },
                    () -> {
                        queue.isLoading = false;
                        removeAndWake(List.copyOf(queue.sleeping));
                        invalidate(queue);
                    });
        } else {
            // A gateway on this worker attempts at once, so all claims must exist before the first wake-up.
            for (Waiter waiter : ready) {
                if (waiter.command.consumes()) {
                    claim(waiter);
                    limitClaim(waiter);
                } else {
                    remove(waiter);
                }
            }
            ready.forEach(this::wake);
        }
    }

    private List<Waiter> findReady(Queue queue, RequestView view) {
        Optional<Value> value = view.unexpired(queue.key.storedKey())
                .map(Record::value)
                .filter(stored -> stored.contentType().equals(queue.key.type().contentType()));
        if (queue.key.type() == CollectionType.STREAM) {
            return findReaders(queue, view, value.isPresent());
        }
        long elements = value.map(StoredCollection::lengthOf).orElse(0L);
        List<Waiter> ready = new ArrayList<>();
        for (Waiter waiter : queue.sleeping) {
            if (ready.size() + queue.claims.headSet(waiter).size() >= Math.min(elements, MAX_CLAIMS)) {
                break;
            }
            ready.add(waiter);
        }
        return ready;
    }

    /** A group's oldest waiter may take all new entries, so the next one is checked after its attempt. */
    private List<Waiter> findReaders(Queue queue, RequestView view, boolean isStream) {
        Set<Bytes> groups = new LinkedHashSet<>();
        List<Waiter> ready = new ArrayList<>();
        for (Waiter waiter : queue.sleeping) {
            Optional<Bytes> group = waiter.command.group();
            boolean isNext = group.isEmpty()
                    ? isStream
                    : groups.add(group.get())
                            && queue.claims.headSet(waiter).stream()
                                    .noneMatch(older -> older.command.group().equals(group));
            // Without time for a dry run, the attempt finds out. One that finds nothing makes a group's queue stale
            // again.
            boolean isAssumed = scheduler.isExhausted() && (group.isEmpty() || !ready.isEmpty());
            if (isNext && (isAssumed || hasReply(waiter, view))) {
                ready.add(waiter);
            }
        }
        return ready;
    }

    /** Runs a waiter's command without effect; returns whether it would have a reply other than null. */
    private boolean hasReply(Waiter waiter, RequestView view) {
        RedisBatch request = waiter.request;
        String user = waiter.client.user();
        Keyspace discarded = new Keyspace(
                new Keyspace.Context(
                        request.database(),
                        openEntry.wallMillis(),
                        request.maxValueBytes(),
                        KeyspaceEvents.NONE,
                        context.redis()),
                view);
        CommandEngine.Runner runner = context.commands.runner(discarded);
        Reply reply = runner.run(
                request.command(),
                new CommandEngine.Scope(
                        user, context.redis().permissions(user), Map.of(), leader::owns, Optional.empty()));
        scheduler.charge(runner.work());
        return !BlockingCommand.isNullReply(reply)
                || discarded.changes().pages().hasMissed();
    }

    /** Makes all waiters try again, because their commands may now be refused. */
    void wakeAll() {
        removeAndWake(
                waiters.values().stream().filter(waiter -> waiter.held == null).toList());
    }

    private void wake(Waiter waiter) {
        replica.reply(waiter.client, new RedisOutcome.Woken());
    }

    /** Drops waiters. Those whose clients are still connected retry with their tickets. */
    private void removeAndWake(List<Waiter> dropped) {
        dropped.forEach(this::remove);
        dropped.forEach(this::wake);
    }

    @Override
    public void tick() {
        long now = context.nanos();
        while (!timedClaims.isEmpty() && timedClaims.getFirst().claimEndsNanos <= now) {
            // The worker may be dead or paused, and each of its other waiters would delay the queue as long again.
            Origin late = timedClaims.getFirst().client;
            removeAndWake(waiters.values().stream()
                    .filter(waiter ->
                            waiter.held == null && worker(waiter.client).equals(worker(late)))
                    .toList());
        }
        if (!timedClaims.isEmpty()) {
            context.wakeBy(timedClaims.getFirst().claimEndsNanos);
        }
        if (nextSweepNanos <= now) {
            nextSweepNanos = now + EXPIRY_NANOS;
            waiters.values().stream()
                    .filter(waiter -> waiter.expiresNanos <= now)
                    .toList()
                    .forEach(this::remove);
        }
        if (!waiters.isEmpty()) {
            context.wakeBy(nextSweepNanos);
        }
    }

    private String worker(Origin origin) {
        return origin instanceof Origin.Remote remote ? remote.worker() : context.self.worker();
    }

    /** Returns the held attempts. The gateways register the other waiters when they learn of the next leader. */
    @Override
    public void stepDown() {
        for (Waiter waiter : List.copyOf(waiters.values())) {
            remove(waiter);
            if (waiter.held != null) {
                replica.notLeader(waiter.held.origin());
            }
        }
    }
}
