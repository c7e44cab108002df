package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.redis.delivery.DeliveryCommands;
import io.quorate.redis.delivery.DeliveryTracker;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedRedis;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A job queue with redelivery. Each worker process has a consumer, whose connection may fail before it has a reply. */
public final class Jobs {
    public static final String QUEUE = "jobs";

    private static final String PREFIX = "job-";
    private static final double DISCONNECTS = 0.1;
    private static final long MAX_TRANSIT_MICROS = 300_000;
    private static final long POLL_MILLIS = 250;

    /** The share of the pushes and pops that are long requests, in a run that has those. */
    private static final double LONG_REQUESTS = 0.05;

    /** Such a job has a page of its own. */
    private static final double LARGE_JOBS = 0.05;

    private static final String PADDING = "." + "p".repeat(600);

    /** Longer than a lease. */
    private static final long LONG_MILLIS = (DeliveryTracker.LEASE_SWEEPS + 3) * DeliveryTracker.SWEEP_MILLIS;

    private static final double LONG_JOBS = 0.05;
    private static final int JOBS_WITHOUT_FAULTS = 12;

    private final DatabaseClient clients;
    private final Timeline time;
    private final Database database;
    private final Map<Long, JobConsumer> consumers = new TreeMap<>();

    /** The acknowledged jobs, each with the last committed entry before its push. */
    private final Map<String, Long> pushed = new TreeMap<>();

    private final Set<String> received = new HashSet<>();
    private int lastJob;
    private int pushing;
    private boolean isFaultFree;
    private boolean hasEnded;

    Jobs(DatabaseClient clients, Database database) {
        this.clients = clients;
        this.time = clients.time;
        this.database = database;
    }

    boolean isUsed() {
        return lastJob > 0;
    }

    void operate(SimulatedWorker worker) {
        startConsumer(worker);
        push(worker, isLong());
    }

    private boolean isLong() {
        return clients.cluster.has(Feature.LONG_REQUESTS) && time.chance(LONG_REQUESTS);
    }

    private void push(SimulatedWorker worker, boolean isLong) {
        String job = PREFIX + ++lastJob;
        long index = clients.log.last();
        String push = "LPUSH " + QUEUE + " " + job + (time.chance(LARGE_JOBS) ? PADDING : "");
        pushing++;
        clients.send(worker, clients.write(database, List.of(push), isLong), outcome -> {
            pushing--;
            if (DatabaseClient.replyOf(outcome) instanceof Reply.Int
                    || DatabaseClient.replyOf(outcome) instanceof Reply.Array) {
                pushed.put(job, index);
            }
        });
    }

    private void startConsumer(SimulatedWorker worker) {
        if (worker.isUp() && !consumers.containsKey(worker.gateway())) {
            new JobConsumer(worker).pop(false);
        }
    }

    /**
     * Uses a database that has had no pop. The first pop is a long request that outlasts a sweep. Jobs then run for longer
     * than a lease, while a sweep may have to wait just as long for the queue's lock. No job may arrive twice.
     */
    void runWithoutFaults() {
        isFaultFree = true;
        List<SimulatedWorker> workers = clients.cluster.workers;
        List<JobConsumer> waiting = workers.stream().map(JobConsumer::new).toList();
        for (int job = 0; job < JOBS_WITHOUT_FAULTS; job++) {
            push(time.any(workers), false);
        }
        clients.run(time.random.nextLong(DeliveryTracker.SWEEP_MILLIS, 2 * DeliveryTracker.SWEEP_MILLIS));
        holdLongRequests(DeliveryTracker.SWEEP_MILLIS);
        waiting.getFirst().pop(true);
        clients.run(POLL_MILLIS);
        waiting.stream().skip(1).forEach(consumer -> consumer.pop(false));
        clients.run(DeliveryTracker.SWEEP_MILLIS + POLL_MILLIS);
        if (time.chance(0.5)) {
            holdLongRequests(LONG_MILLIS);
            push(time.any(workers), true);
        }
        awaitEnd();
    }

    private void holdLongRequests(long millis) {
        clients.cluster.holdTasksUntil(time.nanos() + millis * Now.NANOS_PER_MILLI);
    }

    /**
     * Checks that every job arrives, unless a flush or an eviction may have removed it or it was moved aside, and that no
     * delivery stays pending.
     */
    void awaitEnd() {
        clients.cluster.workers.forEach(this::startConsumer);
        boolean mayEvict =
                clients.cluster.redisConfig().limitOf(database).policy().mayEvict(false);
        Bytes queue = DatabaseClient.key(database, QUEUE);
        Bytes undelivered = DatabaseClient.key(database, QUEUE + DeliveryCommands.UNDELIVERED);
        boolean isDone = clients.await(() -> {
            pushed.keySet().removeAll(received);
            pushed.values().removeIf(index -> mayEvict || clients.log.wasCleared(queue, index, clients.log.last()));
            return pushing == 0
                    && pushed.size() <= length(undelivered)
                    && length(queue) == 0
                    && pendingDeliveries() == 0;
        });
        if (!isDone) {
            throw clients.violation(
                    Invariant.NO_JOB_IS_LOST,
                    "no consumer received %s, and %d deliveries are pending"
                            .formatted(pushed.keySet(), pendingDeliveries()));
        }
        hasEnded = true;
    }

    /** The hash has one further field. */
    private long pendingDeliveries() {
        return Math.max(0, length(InternalRecord.ELEMENTS.in(database)) - 1);
    }

    private long length(Bytes key) {
        return clients.log
                .visible(key, clients.log.last())
                .map(record -> StoredCollection.lengthOf(record.value()))
                .orElse(0L);
    }

    private static Stream<String> jobsIn(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> items) -> items.stream().flatMap(Jobs::jobsIn);
            case Reply.Bulk(Bytes text) ->
                Stream.of(text.asUtf8().orElseThrow().replace(PADDING, "")).filter(job -> job.startsWith(PREFIX));
            default -> Stream.empty();
        };
    }

    private final class JobConsumer {
        private final SimulatedWorker worker;
        private final long processEpoch;
        private final DeliveryTracker tracker;

        /** The results of the latest sweeps, as {@link InjectedBug#LEASE_COUNTS_FROM_CLOCK} has them. */
        private final Deque<Long> buggySequences = new ArrayDeque<>();

        JobConsumer(SimulatedWorker worker) {
            this.worker = worker;
            this.processEpoch = worker.processEpoch();
            this.tracker = new DeliveryTracker(
                    worker.gateway(),
                    clients.cluster.hasBug(InjectedBug.DELIVERY_LEASE_NEVER_ENDS)
                            ? Integer.MAX_VALUE
                            : DeliveryTracker.LEASE_SWEEPS);
            consumers.put(worker.gateway(), this);
            poll();
        }

        private void poll() {
            for (var next = tracker.next(nowMillis()); next.isPresent(); next = tracker.next(nowMillis())) {
                DeliveryTracker.Request request = next.get();
                Arguments command = clients.cluster.hasBug(InjectedBug.LEASE_COUNTS_FROM_CLOCK)
                        ? withBuggySequence(request.command())
                        : request.command();
                clients.send(worker, clients.batch(database, command, true), outcome -> ended(request, outcome));
            }
            clients.after(POLL_MILLIS, whileAlive(this::poll));
        }

        private void ended(DeliveryTracker.Request request, RedisOutcome outcome) {
            tracker.ended(request, outcome, nowMillis());
            if (tracker.redelivered() > 0) {
                clients.cluster.coverage.used(Feature.REDELIVERY);
            }
            if (clients.cluster.hasBug(InjectedBug.LEASE_COUNTS_FROM_CLOCK)
                    && DatabaseClient.replyOf(outcome) instanceof Reply.Array(List<Reply> items)
                    && items.getLast() instanceof Reply.Int(long sequence)) {
                // The first sequence number of a database is the time, in tenths of a microsecond.
                buggySequences.add(sequence == 0 ? time.now().wallMillis() * 10_000 : sequence);
            }
        }

        private Arguments withBuggySequence(Arguments command) {
            List<Bytes> words = new ArrayList<>(command.argv());
            if (command.keyword(0).endsWith("SWEEP") && buggySequences.size() >= DeliveryTracker.LEASE_SWEEPS) {
                words.set(3, Bytes.utf8(buggySequences.removeFirst().toString()));
            }
            return new Arguments(words);
        }

        private long nowMillis() {
            return time.nanos() / Now.NANOS_PER_MILLI;
        }

        void pop(boolean isLong) {
            long number = tracker.begin();
            String pop = isLong
                    ? "LMPOP 2 %s %s RIGHT COUNT 4".formatted(QUEUE, SimulatedRedis.LONG_KEY)
                    : "BRPOP " + QUEUE + " 2";
            clients.send(
                    worker,
                    clients.batch(database, tracker.wrap(number, DatabaseClient.parse(pop)), true),
                    outcome -> time.within(
                            1,
                            MAX_TRANSIT_MICROS,
                            whileAlive(() -> deliver(number, DatabaseClient.replyOf(outcome), isLong && isFaultFree))));
        }

        /** A client confirms a job with its next command, once the job has run. */
        private void deliver(long number, Reply reply, boolean runsLong) {
            if (tracker.popped(number, reply) && (runsLong || !time.chance(DISCONNECTS))) {
                jobsIn(reply).forEach(this::receive);
                clients.after(
                        runsLong || time.chance(isFaultFree ? 0.7 : LONG_JOBS) ? LONG_MILLIS : 0,
                        () -> tracker.confirm(number));
            } else {
                tracker.abandon(number);
            }
            pop(isLong());
        }

        private void receive(String job) {
            if (!received.add(job) && isFaultFree) {
                throw clients.violation(Invariant.NO_NEEDLESS_REDELIVERY, "without faults, " + job + " arrived twice");
            }
        }

        private Runnable whileAlive(Runnable action) {
            return () -> {
                if (!hasEnded && worker.processEpoch() == processEpoch) {
                    action.run();
                }
            };
        }
    }
}
