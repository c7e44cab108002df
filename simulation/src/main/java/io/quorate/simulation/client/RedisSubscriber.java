package io.quorate.simulation.client;

import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.watch.MessageFeed;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber of all channels, on the production {@link MessageFeed}. It checks that it receives only committed
 * messages, every message committed after its subscription exactly once, and each publisher's messages in order.
 */
final class RedisSubscriber {

    private static final double RECONNECT_PROBABILITY = 0.004;
    private static final long RETRY_NANOS = 100 * Now.NANOS_PER_MILLI;
    private static final int END_POLLS = 150;

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;

    /** For each partition, the committed messages. */
    private final List<List<MessageFeed.Delivery>> messages;

    private final Map<String, MessageFeed.Delivery> byToken = new HashMap<>();

    /** For each token, the last message that was acknowledged to its connection before it was sent. */
    private final Map<String, MessageFeed.Delivery> predecessors = new HashMap<>();

    /** For each partition, the number of messages that were delivered or precede the subscription. */
    private final int[] passed;

    private @Nullable SimulatedWorker worker;
    private long processEpoch;
    private MessageFeed feed;
    private long sync;

    /** For each partition, the last committed entry when the subscription was acknowledged; empty until then. */
    private List<Long> subscribedAfter = List.of();

    RedisSubscriber(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.passed = new int[cluster.topology.partitions()];
        this.messages = Stream.<List<MessageFeed.Delivery>>generate(ArrayList::new)
                .limit(passed.length)
                .toList();
        this.feed = new MessageFeed(passed.length, _ -> Optional.empty());
        invariants.onCommitted(this::committed);
    }

    private void committed(Entry entry, int partition) {
        for (Change change : entry.changes()) {
            if (change instanceof Change.Publish(Publication publication)) {
                var message = new MessageFeed.Delivery(partition, entry.index(), publication);
                messages.get(partition).add(message);
                byToken.put(publication.message().toString(), message);
            }
        }
    }

    boolean isCommitted(String token) {
        return byToken.containsKey(token);
    }

    /** Notes that the message with a token must be delivered after a committed one. */
    void expectAfter(String token, String earlier) {
        predecessors.put(token, byToken.get(earlier));
    }

    /** Subscribes again at this worker after a disconnect, and sometimes at random. */
    void maintain(SimulatedWorker any) {
        if (!isConnected() || cluster.time.chance(RECONNECT_PROBABILITY)) {
            worker = any;
            processEpoch = any.processEpoch();
            feed = new MessageFeed(passed.length, _ -> Optional.empty());
            sync = feed.sync();
            subscribedAfter = List.of();
            poll();
        }
    }

    private boolean isConnected() {
        return worker != null
                && worker.processEpoch() == processEpoch
                && feed.gap().isEmpty();
    }

    private void poll() {
        MessageFeed polled = feed;
        for (FeedRequest request : feed.nextRequests(nowMillis())) {
            long requestId = cluster.requests.expect(
                    reply -> onResponse(polled, request, ((ClientReply.Polled) reply).outcome()));
            Objects.requireNonNull(worker)
                    .request(requestId, new ClientRequest.Feed(request), request.timeoutMillis() * Now.NANOS_PER_MILLI);
        }
    }

    private long nowMillis() {
        return Objects.requireNonNull(worker).now().monotonicNanos() / Now.NANOS_PER_MILLI;
    }

    private void onResponse(MessageFeed polled, FeedRequest request, FeedOutcome outcome) {
        if (polled != feed) {
            return;
        }
        feed.onReply(request, outcome, nowMillis());
        for (Optional<MessageFeed.Delivery> next = feed.next(); next.isPresent(); next = feed.next()) {
            deliver(next.get());
        }
        if (subscribedAfter.isEmpty() && feed.synced(nowMillis()) >= sync) {
            subscribedAfter = IntStream.range(0, passed.length)
                    .mapToObj(partition -> invariants.committed(partition).last())
                    .toList();
            Arrays.setAll(passed, partition -> messages.get(partition).size());
        }
        boolean hasFailed = outcome instanceof FeedOutcome.NotServed;
        cluster.time.after(hasFailed ? RETRY_NANOS : 1, () -> {
            if (polled == feed && isConnected()) {
                if (hasFailed) {
                    feed.retry();
                }
                poll();
            }
        });
    }

    private void deliver(MessageFeed.Delivery delivery) {
        cluster.coverage.record(Coverage.RareEvent.MESSAGE_DELIVERED);
        int partition = delivery.partition();
        List<MessageFeed.Delivery> committed = messages.get(partition);
        if (committed.lastIndexOf(delivery) < 0) {
            throw violation(delivery, "which is not committed");
        }
        if (!mustDeliver(delivery)) {
            return;
        }
        Optional<MessageFeed.Delivery> expected = next(partition);
        if (!expected.equals(Optional.of(delivery))) {
            throw violation(delivery, "but the next message in the log is " + expected);
        }
        passed[partition]++;
        MessageFeed.Delivery earlier =
                predecessors.get(delivery.publication().message().toString());
        if (earlier != null
                && next(earlier.partition())
                        .filter(undelivered -> undelivered.index() <= earlier.index())
                        .isPresent()) {
            throw violation(delivery, "before the publisher's earlier message " + earlier);
        }
    }

    private boolean mustDeliver(MessageFeed.Delivery message) {
        return !subscribedAfter.isEmpty() && message.index() > subscribedAfter.get(message.partition());
    }

    /** Returns the partition's first message that must be delivered and has not been. */
    private Optional<MessageFeed.Delivery> next(int partition) {
        List<MessageFeed.Delivery> committed = messages.get(partition);
        return passed[partition] < committed.size() ? Optional.of(committed.get(passed[partition])) : Optional.empty();
    }

    private static Violation violation(MessageFeed.Delivery delivery, String reason) {
        return new Violation(
                Invariant.MESSAGES_ARRIVE_IN_ORDER,
                "partition %d: a subscriber received %s, %s".formatted(delivery.partition(), delivery, reason));
    }

    /** Checks that, without faults, a connected subscriber receives every committed message. */
    void awaitEnd() {
        if (!cluster.time.await(END_POLLS, RETRY_NANOS, () -> !isConnected() || !isBehind())) {
            throw new Violation(
                    Invariant.CALM_SUCCEEDS, "without faults, a subscriber is stuck at " + Arrays.toString(passed));
        }
    }

    private boolean isBehind() {
        return subscribedAfter.isEmpty()
                || IntStream.range(0, passed.length)
                        .anyMatch(partition -> next(partition).isPresent());
    }
}
