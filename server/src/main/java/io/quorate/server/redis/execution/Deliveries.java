package io.quorate.server.redis.execution;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.delivery.DeliveryTracker;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/** Follows the replies to one connection's pops until its client evidently has them. Confined to the event loop. */
public final class Deliveries {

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
        private Stage stage = Stage.RUNNING;

        private Delivery(DeliveryTracker tracker) {
            this.tracker = tracker;
            this.number = tracker.begin();
        }

        public Call wrap(Call pop) {
            return pop.set(pop.partition, pop.mode, tracker.wrap(number, (Arguments) pop.atomicCommand()));
        }

        /** Returns the reply. */
        public Reply replied(Reply reply) {
            if (tracker.popped(number, reply)) {
                byReply.put(reply, this);
            } else {
                open.remove(this);
            }
            return reply;
        }
    }

    private final Redelivery redelivery;
    private final Set<Delivery> open = new LinkedHashSet<>();

    /** The replies that wait for those of earlier commands. */
    private final IdentityHashMap<Reply, Delivery> byReply = new IdentityHashMap<>(1);

    public Deliveries(Redelivery redelivery) {
        this.redelivery = redelivery;
    }

    /** Whether the command is a pop from a database with redelivery. */
    public boolean covers(int database, String commandName) {
        return redelivery.tracker(database) != null && DeliveryTracker.isPop(commandName);
    }

    public Delivery begin(int database) {
        Delivery delivery = new Delivery(Objects.requireNonNull(redelivery.tracker(database)));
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

    public void writing() {
        advance(Stage.BUFFERED, Stage.WRITING);
    }

    public void written() {
        advance(Stage.WRITING, Stage.WRITTEN);
    }

    private void advance(Stage from, Stage to) {
        if (!open.isEmpty()) {
            open.stream().filter(each -> each.stage == from).forEach(each -> each.stage = to);
        }
    }

    /** Confirms the written replies, because the client has sent more or the connection has ended in order. */
    public void confirm() {
        if (!open.isEmpty()) {
            open.stream()
                    .filter(each -> each.stage == Stage.WRITTEN)
                    .forEach(each -> each.tracker.confirm(each.number));
            open.removeIf(each -> each.stage == Stage.WRITTEN);
            redelivery.poll();
        }
    }

    /** After a pause of this worker, the client may have timed out and closed the connection before a reply was written. */
    public void closed() {
        if (!redelivery.wasPaused()) {
            confirm();
        }
        abandon();
    }

    /** Gives up all others, because the connection has failed or ended. */
    public void abandon() {
        open.forEach(each -> each.tracker.abandon(each.number));
        open.clear();
    }
}
