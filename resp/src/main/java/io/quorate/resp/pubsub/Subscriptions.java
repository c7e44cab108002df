package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.Scheduler;
import io.quorate.resp.pubsub.PubSubMetrics.Reason;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscriptions of a worker's clients, and the delivery of messages to them. A subscriber receives every message
 * after its confirmation, or is disconnected. Confined to the event loop.
 */
public final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    /** The reply of a command whose confirmations were pushed. It is not written. */
    public static final Reply CONFIRMED = new Reply.Push(List.of());

    /** A keyspace notification's channel is longer than its key. */
    static final int MAX_NAME_BYTES = Limits.MAX_KEY_BYTES + 32;

    /** The memory of the subscriptions that change before the event loop does other work: about 4,000 ordinary ones. */
    private static final int SLICE_BYTES = 768 << 10;

    /** The limit of one subscriber's unsent output, as in Redis's {@code client-output-buffer-limit pubsub}. */
    static final long MAX_UNSENT_BYTES = 32 << 20;

    public final SubscriptionCounts counts;
    private final Scheduler scheduler;
    private final FeedDriver feed;
    private final long maxTotalUnsentBytes;
    public final PubSubMetrics metrics = new PubSubMetrics();
    private final Map<Topic, Set<Subscriber>> byTopic = new HashMap<>();

    private final Set<Subscriber> subscribers = new LinkedHashSet<>();

    /** One for each port that has had a subscriber. */
    private final Set<PortView> views = new LinkedHashSet<>();

    /** Includes the subscriptions that have been admitted, and wait for their slice. */
    private long memoryBytes;

    /** An upper bound of the unsent output of all subscribers. */
    private long unsentBytes;

    /**
     * @param leaders submits a request to its partition's leader, and calls back later
     * @param maxTotalUnsentBytes beyond this the subscribers with the most unsent output are disconnected
     */
    public Subscriptions(
            BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders,
            SubscriptionCounts counts,
            Scheduler scheduler,
            long maxTotalUnsentBytes) {
        this.counts = counts;
        this.scheduler = scheduler;
        this.feed = new FeedDriver(leaders, scheduler, new Delivery(), maxTotalUnsentBytes);
        this.maxTotalUnsentBytes = maxTotalUnsentBytes;
    }

    /** Subscribes to all topics or to none, and calls back with {@link #CONFIRMED} or an error. */
    public void subscribe(Subscriber subscriber, List<Topic> topics, ClusterMap map, Consumer<Reply> callback) {
        if (!subscriber.isSubscribed()) {
            views.add(subscriber.view);
        }
        if (subscriber.isSynced() && feed.isSynced()) {
            admit(subscriber, topics, callback);
        } else {
            subscriber.beginSync();
            feed.sync(map, () -> admit(subscriber, topics, callback));
        }
    }

    private void admit(Subscriber subscriber, List<Topic> topics, Consumer<Reply> callback) {
        long bytes = 0;
        int longest = 0;
        for (Topic topic : topics) {
            bytes += topic.memoryBytes();
            longest = Math.max(longest, topic.name().length());
        }
        if (longest > MAX_NAME_BYTES) {
            callback.accept(
                    Errors.failure("ERR the channel name or pattern is longer than " + MAX_NAME_BYTES + " bytes"));
        } else if (memoryBytes + bytes > counts.maxBytes) {
            callback.accept(
                    Errors.failure(
                            "ERR this worker has reached its limit of subscriptions; connect to another worker, or raise CLIENT_MEMORY"));
        } else if (subscriber.isClosed) {
            callback.accept(Errors.failure("ERR the connection is closed"));
        } else {
            memoryBytes += bytes;
            inSlices(subscriber, topics.iterator(), topic -> add(subscriber, topic), callback);
        }
    }

    private void add(Subscriber subscriber, Topic topic) {
        memoryBytes -= topic.memoryBytes();
        if (!subscriber.isClosed) {
            subscriber.checked = topic.isAllowedBy(subscriber.checked) ? subscriber.checked : Permissions.NONE;
            change(subscriber, topic, true);
            subscriber.confirm(topic.kind(), "subscribe", new Reply.Bulk(topic.name()));
        }
    }

    /**
     * The client sees the confirmations of a slice only once every leader counts them in the reply to PUBLISH. A slice
     * continues into the next command if that changes subscriptions too.
     */
    private void inSlices(
            Subscriber subscriber, Iterator<Topic> topics, Consumer<Topic> step, Consumer<Reply> callback) {
        subscriber.sharing();
        subscriber.sliceBytes += slice(topics, step, SLICE_BYTES - subscriber.sliceBytes);
        boolean isFull = subscriber.sliceBytes >= SLICE_BYTES;
        boolean continues = !isFull && subscriber.isFollowed();
        if (!continues) {
            subscriber.sliceBytes = 0;
            subscriber.whenShared(
                    isFull
                            ? () -> scheduler.after(1, () -> inSlices(subscriber, topics, step, callback))
                            : () -> callback.accept(CONFIRMED));
        }
        counts.whenShared(subscriber::shared);
        if (continues) {
            callback.accept(CONFIRMED);
        }
    }

    /** Returns the memory of the topics that it has taken. */
    private static long slice(Iterator<Topic> topics, Consumer<Topic> step, long maxBytes) {
        long bytes = 0;
        while (bytes < maxBytes && topics.hasNext()) {
            Topic topic = topics.next();
            step.accept(topic);
            bytes += topic.memoryBytes();
        }
        return bytes;
    }

    /** Unsubscribes from the topics, or from all of that kind if none is given. */
    public void unsubscribe(Subscriber subscriber, Topic.Kind kind, List<Topic> topics, Consumer<Reply> callback) {
        List<Topic> ended = subscriber.toEnd(kind, topics);
        // Finding all topics of a kind visits the others too.
        subscriber.sliceBytes += topics.isEmpty() ? subscriber.topics.size() : 0;
        Consumer<Topic> step = topic -> {
            change(subscriber, topic, false);
            subscriber.confirm(kind, "unsubscribe", new Reply.Bulk(topic.name()));
        };
        inSlices(subscriber, ended.iterator(), step, callback);
    }

    /** Ends all subscriptions without confirming that. */
    public void clear(Subscriber subscriber) {
        subscribers.remove(subscriber);
        release(subscriber, subscriber.clear().iterator());
    }

    private void release(Subscriber subscriber, Iterator<Topic> ended) {
        // After RESET, the client may have subscribed again.
        slice(ended, topic -> index(subscriber, topic, subscriber.topics.contains(topic)), SLICE_BYTES);
        if (ended.hasNext()) {
            counts.whenShared(() -> scheduler.after(1, () -> release(subscriber, ended)));
        }
    }

    public void closed(Subscriber subscriber) {
        subscriber.isClosed = true;
        clear(subscriber);
    }

    private void change(Subscriber subscriber, Topic topic, boolean isAdded) {
        if (!subscriber.change(topic, isAdded)) {
            return;
        }
        if (subscriber.isSubscribed()) {
            subscribers.add(subscriber);
        } else {
            subscribers.remove(subscriber);
        }
        index(subscriber, topic, isAdded);
    }

    /** Most topics have one subscriber, for which an immutable set is much smaller. */
    private void index(Subscriber subscriber, Topic topic, boolean isAdded) {
        Set<Subscriber> ofTopic = byTopic.getOrDefault(topic, Set.of());
        if (ofTopic.contains(subscriber) == isAdded) {
            return;
        }
        int delta = isAdded ? 1 : -1;
        int count = ofTopic.size() + delta;
        if (count == 0) {
            byTopic.remove(topic);
        } else if (ofTopic.isEmpty()) {
            byTopic.put(topic, Set.of(subscriber));
        } else if (isAdded) {
            Set<Subscriber> more = ofTopic.size() == 1 ? new LinkedHashSet<>(ofTopic) : ofTopic;
            more.add(subscriber);
            byTopic.put(topic, more);
        } else {
            ofTopic.remove(subscriber);
        }
        memoryBytes += delta * topic.memoryBytes();
        metrics.subscriptions.add(delta);
        counts.changed(topic, count);
    }

    /** Disconnects the subscribers whose roles no longer allow all their topics, as Redis does. */
    public void checkPermissions() {
        List.copyOf(subscribers).forEach(this::checkPermissions);
    }

    private void checkPermissions(Subscriber subscriber) {
        Permissions permissions = subscriber.permissions.get();
        if (permissions != subscriber.checked || permissions == Permissions.NONE) {
            subscriber.checked = permissions;
            if (!permissions.canSubscribeToAll(Bytes.EMPTY)
                    && !subscriber.topics.stream().allMatch(topic -> topic.isAllowedBy(permissions))) {
                disconnect(subscriber, Reason.DENIED);
            }
        }
    }

    private void disconnect(Subscriber subscriber, Reason reason) {
        metrics.disconnects(reason).increment();
        closed(subscriber);
        subscriber.output.abort();
    }

    private void push(Topic topic, Publication publication, Predicate<Subscriber> audience) {
        Set<Subscriber> ofTopic = byTopic.get(topic);
        if (ofTopic == null) {
            return;
        }
        if (publication.isFragment()) {
            LOG.warn(
                    "Disconnecting the subscribers of a message of {} bytes. Raise CLIENT_MEMORY.",
                    publication.totalBytes());
            List.copyOf(ofTopic).forEach(subscriber -> disconnect(subscriber, Reason.GAP));
            return;
        }
        Reply message = topic.message(publication.channel(), publication.message());
        long bytes = Reply.size(message);
        for (Subscriber subscriber : List.copyOf(ofTopic)) {
            checkPermissions(subscriber);
            if (!subscriber.topics.contains(topic) || !audience.test(subscriber)) {
                continue;
            }
            subscriber.output.push(message, ofTopic.size());
            metrics.messages.increment();
            unsentBytes += bytes;
            // The confirmations of its subscriptions may be unsent too.
            if (subscriber.output.unsentBytes()
                    > MAX_UNSENT_BYTES + (long) subscriber.topics.size() * Topic.OVERHEAD_BYTES) {
                disconnect(subscriber, Reason.SLOW);
            }
            limitUnsent();
        }
    }

    /** Frees a quarter of the limit, so that the subscribers are seldom all visited. */
    private void limitUnsent() {
        if (unsentBytes <= maxTotalUnsentBytes) {
            return;
        }
        List<Subscriber> slowestFirst = subscribers.stream()
                .sorted(Comparator.comparingLong(each -> -each.output.unsentBytes()))
                .toList();
        unsentBytes = slowestFirst.stream()
                .mapToLong(each -> each.output.unsentBytes())
                .sum();
        for (Subscriber slowest : slowestFirst) {
            if (unsentBytes > maxTotalUnsentBytes - maxTotalUnsentBytes / 4) {
                unsentBytes -= slowest.output.unsentBytes();
                disconnect(slowest, Reason.SLOW);
            }
        }
    }

    private final class Delivery implements FeedDriver.Listener {
        @Override
        public Iterator<Runnable> deliver(Publication publication) {
            if (!PortView.concerns(publication)) {
                return steps(publication, _ -> true).iterator();
            }
            return List.copyOf(views).stream()
                    .flatMap(view -> view.of(publication).stream()
                            .flatMap(shown -> steps(shown, subscriber -> subscriber.view.equals(view))))
                    .iterator();
        }

        /** One step for the channel, and one for each pattern that may match it. */
        private Stream<Runnable> steps(Publication publication, Predicate<Subscriber> audience) {
            Bytes channel = publication.channel();
            List<Topic> patterns = publication.isShard() ? List.of() : counts.localCandidates(channel);
            Runnable toChannel = () -> push(Topic.channel(channel, publication.isShard()), publication, audience);
            if (patterns.isEmpty()) {
                return Stream.of(toChannel);
            }
            Stream<Runnable> toPatterns = patterns.stream().map(pattern -> () -> {
                Glob glob = new Glob(pattern.name());
                if (glob.matches(channel)) {
                    push(pattern, publication, audience);
                } else if (glob.hasGivenUp() && byTopic.containsKey(pattern)) {
                    LOG.warn(
                            "Disconnecting the subscribers of a pattern that takes too long to match a channel of {} bytes.",
                            channel.length());
                    List.copyOf(byTopic.get(pattern)).forEach(subscriber -> disconnect(subscriber, Reason.GAP));
                }
            });
            return Stream.concat(Stream.of(toChannel), toPatterns);
        }

        @Override
        public boolean hasSubscribers() {
            return !subscribers.isEmpty();
        }

        @Override
        public void gap(String reason) {
            if (hasSubscribers()) {
                LOG.warn(
                        "Disconnecting {} pub/sub subscribers that would miss messages: {}.",
                        subscribers.size(),
                        reason);
            }
            List.copyOf(subscribers).forEach(subscriber -> disconnect(subscriber, Reason.GAP));
        }
    }
}
