package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.redis.delivery.DeliveryTracker;
import io.quorate.redis.delivery.DeliveryTracker.Stall;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the replies to one connection's pops until its client evidently has them. Confined to the event loop. */
public final class Deliveries {

    /** The names of the libraries that close every connection with a reset, by setting SO_LINGER to 0. */
    private static final List<Bytes> RESETTING_LIBRARIES = List.of(Bytes.utf8("jedis"), Bytes.utf8("valkey-java"));

    /** A client without a library name that resets its connection sooner after a reply has probably not read it. */
    private static final long READ_MILLIS = 500;

    /** A client may have timed out if a pop takes longer. Jedis waits for two seconds. */
    private static final long LATE_MILLIS = 1_000;

    /** A client has taken over a job that was written this long before a stall was noticed, which takes up to a renewal. */
    private static final long SETTLED_MILLIS = 2 * DeliveryTracker.SWEEP_MILLIS;

    /** A reply of this size may always take that long, so its client must allow for it. */
    private static final long SLOW_REPLY_BYTES = 1 << 20;

    /** TCP would have reported a reply that does not arrive: Linux gives up after about 15 minutes (tcp_retries2). */
    private static final long IDLE_MILLIS = 20 * 60_000;

    /** A larger reply is recognized by its size, because hashing it would delay the event loop. */
    private static final long MAX_HASHED_BYTES = 64 << 10;

    private enum Stage {
        RUNNING,
        BUFFERED,
        WRITING,
        WRITTEN
    }

    /** One pop. */
    public final class Delivery {
        private final DeliveryTracker tracker;
        private final long number;
        private final long beganMillis = redelivery.nowMillis();
        private Stage stage = Stage.RUNNING;
        private int keysHash;
        private int replyHash;
        private long lateAtMillis;
        private long writtenMillis;

        /** Whether the client may have timed out before the reply was written. */
        private boolean isLate;

        private Delivery(DeliveryTracker tracker, boolean blocks) {
            this.lateAtMillis = blocks ? Long.MAX_VALUE : beganMillis + LATE_MILLIS;
            this.tracker = tracker;
            this.number = tracker.begin();
        }

        public Call wrap(Call pop) {
            keysHash = pop.sortedKeys().hashCode();
            return pop.set(pop.partition, pop.mode, tracker.wrap(number, (Arguments) pop.atomicCommand()));
        }

        /** Returns the reply. */
        public Reply replied(Reply reply) {
            if (tracker.popped(number, reply)) {
                byReply.put(reply, this);
                long bytes = Reply.size(reply);
                replyHash = bytes > MAX_HASHED_BYTES ? Long.hashCode(bytes) : reply.hashCode();
                lateAtMillis = bytes >= SLOW_REPLY_BYTES ? Long.MAX_VALUE : lateAtMillis;
            } else {
                emptyPop = reply instanceof Reply.ErrorReply ? null : this;
                open.remove(this);
            }
            return reply;
        }

        private void advance(Stage next) {
            stage = next;
            if (next == Stage.WRITTEN) {
                writtenMillis = redelivery.nowMillis();
                isLate = writtenMillis > lateAtMillis
                        || redelivery.pause().filter(this::isDisturbedBy).isPresent();
            }
        }

        /**
         * Whether a close may be that of a client that has timed out. A paused worker cannot tell whether the close preceded
         * its reply. Celery also drops a job that it has read if it then times out on another connection, while it records
         * the job as unacknowledged.
         */
        private boolean mayHaveTimedOut() {
            return redelivery.pause().filter(this::isDisturbedBy).isPresent()
                    || tracker.stall(redelivery.nowMillis())
                            .filter(stall -> stall.endMillis() - writtenMillis > DeliveryTracker.STALL_MILLIS)
                            .filter(this::isDisturbedBy)
                            .isPresent();
        }

        private boolean isDisturbedBy(Stall stall) {
            return stall.startMillis() - writtenMillis < SETTLED_MILLIS
                    && redelivery.nowMillis() - stall.endMillis() < DeliveryTracker.STALL_MILLIS;
        }

        private boolean wasWrittenBefore(long millis) {
            return stage == Stage.WRITTEN && redelivery.nowMillis() - writtenMillis >= millis;
        }
    }

    private final Redelivery redelivery;
    private final Set<Delivery> open = new LinkedHashSet<>();

    /** The replies that wait for those of earlier commands. */
    private final IdentityHashMap<Reply, Delivery> byReply = new IdentityHashMap<>(1);

    /** The latest pop that has found nothing, until the client sends more. */
    private @Nullable Delivery emptyPop;

    public Deliveries(Redelivery redelivery) {
        this.redelivery = redelivery;
    }

    /** Whether no pop awaits its delivery. */
    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Whether the command is a pop from a database with redelivery. */
    public boolean covers(Database database, String commandName) {
        return redelivery.tracker(database) != null && DeliveryTracker.isPop(commandName);
    }

    public Delivery begin(Database database, boolean blocks) {
        Delivery delivery = new Delivery(Objects.requireNonNull(redelivery.tracker(database)), blocks);
        open.add(delivery);
        return delivery;
    }

    /** All of a reply is in the connection's output buffer. */
    public void buffered(Reply reply) {
        Delivery delivery = byReply.isEmpty() ? null : byReply.remove(reply);
        if (delivery != null) {
            delivery.stage = Stage.BUFFERED;
        }
    }

    /** The client has asked for no reply, with CLIENT REPLY. */
    public void discarded(Reply reply) {
        Delivery delivery = byReply.isEmpty() ? null : byReply.remove(reply);
        if (delivery != null) {
            confirmIf(delivery::equals);
        }
    }

    public void writing() {
        advance(Stage.BUFFERED, Stage.WRITING);
    }

    public void written() {
        advance(Stage.WRITING, Stage.WRITTEN);
    }

    private void advance(Stage from, Stage to) {
        if (!open.isEmpty()) {
            open.stream().filter(each -> each.stage == from).forEach(each -> each.advance(to));
        }
    }

    /** Confirms the written replies, because the client has sent more. */
    public void confirm() {
        emptyPop = null;
        confirmIf(each -> each.stage == Stage.WRITTEN);
    }

    /** Confirms the replies on a connection that has been idle for long, as in a pool. */
    public void tick() {
        confirmIf(each -> each.wasWrittenBefore(IDLE_MILLIS));
    }

    /**
     * The client has reset the connection. Its operating system does that if a reply is unread, but some libraries always
     * do. A library without a name may be an old release of one of those, so then the time since the reply decides.
     * Otherwise the client's other {@link Resets} do.
     */
    public void reset(Bytes library) {
        if (RESETTING_LIBRARIES.stream().anyMatch(library::startsWith)) {
            confirmIf(each -> each.stage == Stage.WRITTEN && !each.isLate);
        } else if (library.isEmpty()) {
            confirmIf(each -> each.wasWrittenBefore(READ_MILLIS) && !each.isLate && !each.mayHaveTimedOut());
        }
        long now = redelivery.nowMillis();
        if (emptyPop != null && now - emptyPop.beganMillis < READ_MILLIS) {
            redelivery.resets.afterEmptyPop(new Resets.Consumer(library, emptyPop.keysHash), emptyPop.beganMillis, now);
        }
        for (Delivery each : List.copyOf(open)) {
            if (each.stage == Stage.WRITTEN && !each.isLate && !each.mayHaveTimedOut()) {
                open.remove(each);
                redelivery.resets.afterElement(
                        new Resets.Consumer(library, each.keysHash),
                        new Resets.Pop(each.tracker, each.number, each.beganMillis, each.replyHash),
                        now);
            }
        }
    }

    private void confirmIf(Predicate<Delivery> isDelivered) {
        if (!open.isEmpty()) {
            for (Delivery each : open.stream().filter(isDelivered).toList()) {
                each.tracker.confirm(each.number);
                open.remove(each);
            }
            redelivery.poll();
        }
    }

    /** The connection has ended in order. */
    public void closed() {
        confirmIf(each -> each.stage == Stage.WRITTEN && !each.mayHaveTimedOut());
        abandon();
    }

    /** Gives up all others, because the connection has failed or ended. */
    public void abandon() {
        open.forEach(each -> each.tracker.abandon(each.number));
        open.clear();
    }
}
