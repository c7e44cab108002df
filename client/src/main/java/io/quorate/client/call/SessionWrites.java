package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.WireRequest;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Makes writes idempotent when the caller gives no idempotency key. Each write gets a sequence number in a session on
 * its partition, which lets the cluster discard outcomes that the client has received. Sessions are opened on demand.
 *
 * <p>It falls back to a random idempotency key with fixed workers, and with a deadline that a session might not outlive. Blocks the calling thread; thread-safe.
 */
final class SessionWrites {
    /** With a longer deadline, a session could expire between two attempts. */
    static final Duration MAX_DEADLINE = Duration.ofMillis(Session.IDLE_MILLIS / 2);

    /** The limit of sessions per partition. Beyond it, the oldest is abandoned. */
    private static final int MAX_SESSIONS = 16;

    /** The maximum number of sessions that one write tries, if they turn out to have expired. */
    private static final int MAX_SESSION_RETRIES = 4;

    private final RetryLoop retryLoop;
    private final Router router;
    private final CallTiming timing;
    private final Map<Integer, Partition> partitions = new ConcurrentHashMap<>();
    private final boolean enabled;

    SessionWrites(RetryLoop retryLoop, Router router, CallTiming timing, ClientSettings settings) {
        this.retryLoop = retryLoop;
        this.router = router;
        this.timing = timing;
        this.enabled = settings.deadline().compareTo(MAX_DEADLINE) <= 0;
    }

    /** The sessions of a partition, oldest first, and the lock for opening another. */
    private static final class Partition {
        final int number;
        final ReentrantLock opening = new ReentrantLock();
        private final List<SessionSequence> sessions = new ArrayList<>();

        Partition(int number) {
            this.number = number;
        }

        synchronized Optional<SessionSequence.Slot> next(long nowNanos) {
            sessions.removeIf(session -> !session.isUsable(nowNanos));
            return sessions.stream()
                    .flatMap(session -> session.next(nowNanos).stream())
                    .findFirst();
        }

        synchronized void add(SessionSequence session) {
            if (sessions.size() >= MAX_SESSIONS) {
                sessions.remove(0);
            }
            sessions.add(session);
        }
    }

    /** How a write is identified for deduplication. */
    private sealed interface WriteId {
        record InSession(SessionSequence.Slot slot) implements WriteId {}

        record RandomKey() implements WriteId {}

        record Unavailable(Refusal why) implements WriteId {}
    }

    /**
     * A write without an idempotency key.
     *
     * @param withId creates the call from a session header or an idempotency key
     * @param outcome returns the outcome of a single write that corresponds to a result
     */
    record Write<T>(
            Function<String, Retryable<T>> withId, Function<Refusal, T> notApplied, Function<T, WriteResult> outcome)
            implements ClientCall<T> {
        static Write<WriteResult> of(WireRequest request) {
            return new Write<>(id -> RetryableWrite.of(request, id), WriteResult.NotApplied::new, result -> result);
        }

        @Override
        public T run(Context context, Bytes key, Deadline deadline) {
            return context.writes().write(key, this, deadline);
        }

        @Override
        public T rejected(Refusal why) {
            return notApplied.apply(why);
        }
    }

    /** Applies the write at most once. */
    <T> T write(Bytes key, Write<T> write, Deadline deadline) {
        Refusal ended = Refusal.unreached("No session was available for the write.");
        for (int attempt = 0; attempt < MAX_SESSION_RETRIES; attempt++) {
            WriteId id = allocateId(key, deadline);
            if (id instanceof WriteId.RandomKey) {
                return withRandomKey(key, write, deadline);
            }
            if (id instanceof WriteId.Unavailable unavailable) {
                return write.rejected(unavailable.why());
            }
            SessionSequence.Slot slot = ((WriteId.InSession) id).slot();
            T result = retryLoop.run(key, write.withId().apply(slot.writeId()), deadline);
            WriteResult known = write.outcome().apply(result);
            slot.complete(known);
            if (known instanceof WriteResult.NotApplied refused && isOfOtherPartition(refused.why())) {
                slot.session().retire();
                return withRandomKey(key, write, deadline);
            }
            if (!(known instanceof WriteResult.NotApplied rejected
                    && rejected.why().is(Problem.SESSION_ENDED))) {
                return result;
            }
            slot.session().retire();
            ended = rejected.why();
        }
        return write.rejected(ended);
    }

    /** The map does not tell the partition of a few names, such as the empty one, and its databases may be out of date. */
    private static boolean isOfOtherPartition(Refusal why) {
        return why.is(Problem.BAD_REQUEST) && why.detail().endsWith("open a session for the key");
    }

    private <T> T withRandomKey(Bytes key, Write<T> write, Deadline deadline) {
        return retryLoop.run(key, write.withId().apply(UUID.randomUUID().toString()), deadline);
    }

    private WriteId allocateId(Bytes key, Deadline deadline) {
        try {
            OptionalInt partition = enabled ? router.partition(key, deadline) : OptionalInt.empty();
            return partition.isPresent()
                    ? allocateInSession(key, partitions.computeIfAbsent(partition.getAsInt(), Partition::new), deadline)
                    : new WriteId.RandomKey();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new WriteId.Unavailable(Refusal.unreached("The thread was interrupted before the write was sent."));
        }
    }

    private WriteId allocateInSession(Bytes key, Partition partition, Deadline deadline) throws InterruptedException {
        Optional<SessionSequence.Slot> slot = partition.next(timing.nanoTime());
        if (slot.isPresent()) {
            return new WriteId.InSession(slot.get());
        }
        if (!partition.opening.tryLock(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
            return new WriteId.Unavailable(Refusal.unreached("A session for the write was not opened in time."));
        }
        try {
            slot = partition.next(timing.nanoTime());
            return slot.isPresent() ? new WriteId.InSession(slot.get()) : openSession(key, partition, deadline);
        } finally {
            partition.opening.unlock();
        }
    }

    private WriteId openSession(Bytes key, Partition partition, Deadline deadline) {
        long requestedNanos = timing.nanoTime();
        OpenSessionCall.Result result = retryLoop.run(key, new OpenSessionCall(key, partition.number), deadline);
        if (result instanceof OpenSessionCall.Result.Opened opened) {
            partition.add(new SessionSequence(opened.session(), opened.idleMillis(), requestedNanos));
            return partition
                    .next(timing.nanoTime())
                    .<WriteId>map(WriteId.InSession::new)
                    .orElseGet(WriteId.RandomKey::new);
        }
        return new WriteId.Unavailable(((OpenSessionCall.Result.Rejected) result).why());
    }
}
