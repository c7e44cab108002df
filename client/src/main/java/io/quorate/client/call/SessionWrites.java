package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.Target;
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

    /** Applies the write at most once. */
    <T> T write(Target key, PreparedWrite<T> write, Deadline deadline) throws InterruptedException {
        OptionalInt number = enabled ? router.routes(deadline).partition(key) : OptionalInt.empty();
        for (int attempt = 1; number.isPresent(); attempt++) {
            Allocation allocation =
                    allocate(key, partitions.computeIfAbsent(number.getAsInt(), Partition::new), deadline);
            if (allocation.failure().isPresent()) {
                return write.rejected(allocation.failure().get());
            }
            if (allocation.slot().isEmpty()) {
                break;
            }
            SessionSequence.Slot slot = allocation.slot().get();
            RetryableWrite<T> call = new RetryableWrite<>(write, slot.writeId());
            T result = retryLoop.run(key, call, deadline);
            Refusal why = call.isSettled || call.isUnknown() ? null : call.last;
            if (why == null || !(why.is(Problem.SESSION_ENDED) || isOfOtherPartition(why))) {
                complete(slot, call);
                return result;
            }
            slot.session().retire();
            if (isOfOtherPartition(why)) {
                break;
            }
            if (attempt == MAX_SESSION_RETRIES) {
                return result;
            }
        }
        return retryLoop.run(key, new RetryableWrite<>(write, UUID.randomUUID().toString()), deadline);
    }

    /** After an unknown outcome the session is retired, so that the write can still be resolved. */
    private static void complete(SessionSequence.Slot slot, WriteState<?> write) {
        if (write.isUnknown()) {
            slot.session().retire();
        } else {
            slot.session().complete(slot, write.isSettled);
        }
    }

    /** The map does not tell the partition of a few names, such as the empty one, and its databases may be out of date. */
    private static boolean isOfOtherPartition(Refusal why) {
        return why.is(Problem.BAD_REQUEST) && why.detail().endsWith("open a session for the key");
    }

    /** @param slot empty after a failure, and if a new session has taken too long to be used */
    private record Allocation(Optional<SessionSequence.Slot> slot, Optional<Refusal> failure) {}

    private Allocation allocate(Target key, Partition partition, Deadline deadline) throws InterruptedException {
        Optional<SessionSequence.Slot> slot = partition.next(timing.nanoTime());
        if (slot.isPresent()) {
            return new Allocation(slot, Optional.empty());
        }
        if (!partition.opening.tryLock(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
            return new Allocation(
                    slot, Optional.of(Refusal.unreached("A session for the write was not opened in time.")));
        }
        try {
            slot = partition.next(timing.nanoTime());
            return slot.isPresent() ? new Allocation(slot, Optional.empty()) : open(key, partition, deadline);
        } finally {
            partition.opening.unlock();
        }
    }

    /** It is retried like a read, because each attempt opens a separate session. */
    private Allocation open(Target key, Partition partition, Deadline deadline) {
        long requestedNanos = timing.nanoTime();
        Function<WireReply.Response, Optional<Allocation>> opened = response -> {
            Json body = response.json();
            return body.text("session")
                    .filter(text -> Session.parse(text).isPresent())
                    .map(session -> {
                        partition.add(new SessionSequence(
                                session, body.number("idleMillis").orElse(Session.IDLE_MILLIS), requestedNanos));
                        return new Allocation(partition.next(timing.nanoTime()), Optional.empty());
                    });
        };
        WireRequest request = KeyRequests.openSession(key, partition.number);
        Retryable<Allocation> call = new RetryableRead<>(
                request,
                RetryableRead.Kind.LINEARIZABLE,
                opened,
                why -> new Allocation(Optional.empty(), Optional.of(why)));
        return retryLoop.run(key, call, deadline);
    }
}
