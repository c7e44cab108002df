package io.quorate.simulation.queue;

import io.quorate.core.cluster.Now;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.delivery.DeliveryTracker;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A job queue with redelivery. Each worker process has a consumer, whose connection may fail before it has a reply. */
final class Jobs {

    private static final double DISCONNECTS = 0.1;
    private static final long MAX_TRANSIT_MICROS = 300_000;
    private static final long POLL_NANOS = 250 * Now.NANOS_PER_MILLI;
    private static final int END_POLLS = 120;

    private final QueueClients clients;
    private final Set<Long> gateways = new HashSet<>();

    /** The acknowledged jobs, each with the last committed entry before its push. */
    private final Map<String, Long> pushed = new TreeMap<>();

    private final Set<String> received = new HashSet<>();
    private int lastJob;
    private boolean hasEnded;

    Jobs(QueueClients clients) {
        this.clients = clients;
    }

    void operate(SimulatedWorker worker) {
        startConsumer(worker);
        String job = "job-" + ++lastJob;
        long index = clients.log.last();
        clients.send(worker, QueueClients.parse("LPUSH jobs " + job), true, outcome -> {
            if (QueueClients.replyOf(outcome) instanceof Reply.Int) {
                pushed.put(job, index);
            }
        });
    }

    private void startConsumer(SimulatedWorker worker) {
        if (worker.isUp() && gateways.add(worker.gateway())) {
            JobConsumer consumer = new JobConsumer(worker);
            consumer.poll();
            consumer.pop();
        }
    }

    /** Checks that every job arrives, unless a flush may have removed it. */
    void awaitEnd() {
        Timeline time = clients.cluster.time;
        for (int poll = 0; !pushed.isEmpty(); poll++) {
            if (poll == END_POLLS) {
                throw clients.violation(Invariant.NO_JOB_IS_LOST, "no consumer received " + pushed.keySet());
            }
            clients.cluster.workers().forEach(this::startConsumer);
            time.runUntil(time.nanos() + POLL_NANOS);
            pushed.keySet().removeAll(received);
            pushed.values()
                    .removeIf(index -> clients.log.wasCleared(
                            Databases.prefix(QueueClients.DATABASE).successor(), index, clients.log.last()));
        }
        hasEnded = true;
    }

    private final class JobConsumer {
        private final Timeline time = clients.cluster.time;
        private final SimulatedWorker worker;
        private final long gateway;
        private final DeliveryTracker tracker;

        JobConsumer(SimulatedWorker worker) {
            this.worker = worker;
            this.gateway = worker.gateway();
            this.tracker = new DeliveryTracker(
                    gateway,
                    clients.cluster.hasBug(InjectedBug.DELIVERY_LEASE_NEVER_ENDS)
                            ? Integer.MAX_VALUE
                            : DeliveryTracker.LEASE_SWEEPS);
        }

        void poll() {
            for (var next = tracker.next(nowMillis()); next.isPresent(); next = tracker.next(nowMillis())) {
                DeliveryTracker.Request request = next.get();
                clients.send(worker, request.command(), true, outcome -> tracker.ended(request, outcome, nowMillis()));
            }
            time.after(POLL_NANOS, whileAlive(this::poll));
        }

        private long nowMillis() {
            return time.nanos() / Now.NANOS_PER_MILLI;
        }

        void pop() {
            long number = tracker.begin();
            clients.send(
                    worker,
                    tracker.wrap(number, QueueClients.parse("BRPOP jobs 2")),
                    true,
                    outcome -> time.within(
                            1, MAX_TRANSIT_MICROS, whileAlive(() -> deliver(number, QueueClients.replyOf(outcome)))));
        }

        private void deliver(long number, Reply reply) {
            if (tracker.popped(number, reply) && !time.chance(DISCONNECTS)) {
                received.add(((Reply.Bulk) ((Reply.Array) reply).items().getLast())
                        .bytes()
                        .toString());
                tracker.confirm(number);
            } else {
                tracker.abandon(number);
            }
            pop();
        }

        private Runnable whileAlive(Runnable action) {
            return () -> {
                if (!hasEnded && worker.isUp() && worker.gateway() == gateway) {
                    action.run();
                }
            };
        }
    }
}
