package io.quorate.server.redis.pubsub;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.Permissions;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.peers.Scheduler;
import io.quorate.server.redis.pubsub.PubSubMetrics.Reason;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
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

    static final int MAX_PER_CONNECTION = 65_536;
    static final int MAX_PER_WORKER = 131_072;

    /** The limit of the names of all distinct topics, which are sent to other workers in one message. */
    static final long MAX_TOTAL_NAME_BYTES = 4 << 20;

    /** Limits of the sum of {@link Topic#cost}, and so of the time that a message takes to match. */
    static final int MAX_COST_PER_CONNECTION = 1_024;

    static final int MAX_COST_PER_WORKER = 16_384;

    /** The limit of one subscriber's unsent output, as in Redis's {@code client-output-buffer-limit pubsub}. */
    static final long MAX_UNSENT_BYTES = 32 << 20;

    private final SubscriptionCounts counts;
    private final FeedDriver feed;
    private final long maxTotalUnsentBytes;
    private final PubSubMetrics metrics = new PubSubMetrics();
    private final Map<Topic, Set<Subscriber>> byTopic = new HashMap<>();
    /** One copy of each topic, which all its subscribers share. */
    private final Map<Topic, Topic> interned = new HashMap<>();

    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private long nameBytes;
    private long patternCost;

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
        this.feed = new FeedDriver(leaders, scheduler, new Delivery());
        this.maxTotalUnsentBytes = maxTotalUnsentBytes;
    }

    public PubSubMetrics metrics() {
        return metrics;
    }

    public SubscriptionCounts counts() {
        return counts;
    }

    /** Subscribes to all topics or to none, and calls back with {@link #CONFIRMED} or an error. */
    public void subscribe(Subscriber subscriber, List<Topic> topics, int partitions, Consumer<Reply> callback) {
        feed.sync(partitions, () -> {
            Optional<String> exceeded = exceededLimit(subscriber, topics);
            if (exceeded.isPresent() || subscriber.isClosed) {
                callback.accept(Errors.failure("ERR " + exceeded.orElse("the connection is closed")));
                return;
            }
            subscriber.output.hold(true);
            subscriber.checked = Permissions.NONE;
            for (Topic topic : topics) {
                change(subscriber, interned.computeIfAbsent(topic, Function.identity()), true);
                subscriber.confirm(topic.kind(), "subscribe", new Reply.Bulk(topic.name()));
            }
            releaseWhenCounted(subscriber, callback);
        });
    }

    /** The client sees its confirmations only once every leader counts them in the reply to PUBLISH. */
    private void releaseWhenCounted(Subscriber subscriber, Consumer<Reply> callback) {
        counts.whenShared(() -> {
            subscriber.output.hold(false);
            callback.accept(CONFIRMED);
        });
    }

    private Optional<String> exceededLimit(Subscriber subscriber, List<Topic> topics) {
        if (topics.size() > MAX_PER_CONNECTION) {
            return Optional.of("a connection can have at most " + MAX_PER_CONNECTION + " subscriptions");
        }
        List<Topic> added = topics.stream()
                .distinct()
                .filter(topic -> !subscriber.topics.contains(topic))
                .toList();
        List<Topic> unseen =
                added.stream().filter(topic -> !byTopic.containsKey(topic)).toList();
        if (added.stream().anyMatch(topic -> topic.name().length() > MAX_NAME_BYTES)) {
            return Optional.of("the channel name or pattern is longer than " + MAX_NAME_BYTES + " bytes");
        } else if (subscriber.topics.size() + added.size() > MAX_PER_CONNECTION) {
            return Optional.of("a connection can have at most " + MAX_PER_CONNECTION + " subscriptions");
        } else if (subscriber.patternCost
                        + added.stream().mapToLong(Topic::cost).sum()
                > MAX_COST_PER_CONNECTION) {
            return Optional.of("the patterns of a connection can have at most " + MAX_COST_PER_CONNECTION
                    + " bytes, counted from the first '*' of each");
        }
        boolean isFull = metrics.subscriptions() + added.size() > MAX_PER_WORKER
                || patternCost + unseen.stream().mapToLong(Topic::cost).sum() > MAX_COST_PER_WORKER
                || nameBytes
                                + unseen.stream()
                                        .mapToLong(topic -> topic.name().length())
                                        .sum()
                        > MAX_TOTAL_NAME_BYTES;
        return isFull
                ? Optional.of("this worker has reached its limit of subscriptions; connect to another worker")
                : Optional.empty();
    }

    /** Unsubscribes from the topics, or from all of that kind if none is given. */
    public void unsubscribe(Subscriber subscriber, Topic.Kind kind, List<Topic> topics, Consumer<Reply> callback) {
        List<Topic> ended = topics.isEmpty()
                ? subscriber.topics.stream()
                        .filter(topic -> topic.kind() == kind)
                        .toList()
                : topics;
        subscriber.output.hold(true);
        for (Topic topic : ended) {
            change(subscriber, topic, false);
            subscriber.confirm(kind, "unsubscribe", new Reply.Bulk(topic.name()));
        }
        if (ended.isEmpty()) {
            subscriber.confirm(kind, "unsubscribe", Reply.NULL);
        }
        releaseWhenCounted(subscriber, callback);
    }

    /** Ends all subscriptions without confirming that. */
    public void clear(Subscriber subscriber) {
        List.copyOf(subscriber.topics).forEach(topic -> change(subscriber, topic, false));
    }

    public void closed(Subscriber subscriber) {
        subscriber.isClosed = true;
        clear(subscriber);
    }

    private void change(Subscriber subscriber, Topic topic, boolean isAdded) {
        if (!subscriber.change(topic, isAdded)) {
            return;
        }
        Set<Subscriber> ofTopic = byTopic.computeIfAbsent(topic, _ -> new LinkedHashSet<>(2));
        int before = ofTopic.size();
        if (isAdded) {
            ofTopic.add(subscriber);
            subscribers.add(subscriber);
        } else {
            ofTopic.remove(subscriber);
        }
        if (ofTopic.isEmpty()) {
            byTopic.remove(topic);
            interned.remove(topic);
        }
        if (!subscriber.isSubscribed()) {
            subscribers.remove(subscriber);
        }
        long distinct = (long) Integer.signum(ofTopic.size()) - Integer.signum(before);
        nameBytes += distinct * topic.name().length();
        patternCost += distinct * topic.cost();
        metrics.subscriptions.add(isAdded ? 1 : -1);
        counts.changed(topic, ofTopic.size());
    }

    /** Disconnects the subscribers whose roles no longer allow all their topics, as Redis does. */
    public void checkPermissions() {
        List.copyOf(subscribers).forEach(this::checkPermissions);
    }

    private void checkPermissions(Subscriber subscriber) {
        Permissions permissions = subscriber.permissions.get();
        if (permissions != subscriber.checked || permissions == Permissions.NONE) {
            subscriber.checked = permissions;
            if (!subscriber.topics.stream().allMatch(topic -> permissions.canRead(topic.prefix()))) {
                disconnect(subscriber, Reason.DENIED);
            }
        }
    }

    private void disconnect(Subscriber subscriber, Reason reason) {
        metrics.disconnects(reason).increment();
        closed(subscriber);
        subscriber.output.abort();
    }

    private void push(Topic topic, Publication publication) {
        Set<Subscriber> ofTopic = byTopic.get(topic);
        if (ofTopic == null) {
            return;
        }
        Reply type = Reply.bulk(topic.kind().prefix + "message");
        Reply channel = new Reply.Bulk(publication.channel());
        Reply payload = new Reply.Bulk(publication.message());
        Reply message = new Reply.Push(
                topic.kind() == Topic.Kind.PATTERN
                        ? List.of(type, new Reply.Bulk(topic.name()), channel, payload)
                        : List.of(type, channel, payload));
        long bytes = Reply.size(message);
        for (Subscriber subscriber : List.copyOf(ofTopic)) {
            checkPermissions(subscriber);
            if (!subscriber.isClosed && subscriber.output.unsentBytes() + bytes > MAX_UNSENT_BYTES) {
                disconnect(subscriber, Reason.SLOW);
            } else if (!subscriber.isClosed) {
                subscriber.output.push(message);
                metrics.messages.increment();
                unsentBytes += bytes;
                limitUnsent();
            }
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
        /** One step for the channel, and one for each pattern. */
        @Override
        public Iterator<Runnable> deliver(Publication publication) {
            Bytes channel = publication.channel();
            List<Topic> patterns = publication.isShard() ? List.of() : counts.localPatterns();
            Runnable toChannel = () -> push(Topic.channel(channel, publication.isShard()), publication);
            if (patterns.isEmpty()) {
                return List.of(toChannel).iterator();
            }
            Stream<Runnable> toPatterns = patterns.stream().map(pattern -> () -> {
                if (new Glob(pattern.name()).matches(channel)) {
                    push(pattern, publication);
                }
            });
            return Stream.concat(Stream.of(toChannel), toPatterns).iterator();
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
