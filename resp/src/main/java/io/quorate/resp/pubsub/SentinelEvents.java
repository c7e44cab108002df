package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import java.util.List;

/** Pub/sub on the Sentinel port. Its channels carry only the events of one worker, and are separate from all others. */
public final class SentinelEvents {
    /** Sentinel has about 50 kinds of events. */
    private static final int MAX_TOPICS = 128;

    private static final int MAX_NAME_BYTES = 128;

    private SentinelEvents() {}

    /** Returns {@link Subscriptions#CONFIRMED} or an error. */
    public static Reply subscribe(Subscriber subscriber, List<Topic> topics) {
        if (subscriber.topics.size() + topics.size() > MAX_TOPICS
                || topics.stream().anyMatch(topic -> topic.name().length() > MAX_NAME_BYTES)) {
            return Errors.failure("ERR the Sentinel port allows " + MAX_TOPICS + " subscriptions with names of "
                    + MAX_NAME_BYTES + " bytes");
        }
        for (Topic topic : topics) {
            subscriber.change(topic, true);
            subscriber.confirm(topic.kind(), "subscribe", new Reply.Bulk(topic.name()));
        }
        return Subscriptions.CONFIRMED;
    }

    public static Reply unsubscribe(Subscriber subscriber, Topic.Kind kind, List<Topic> topics) {
        for (Topic topic : subscriber.toEnd(kind, topics)) {
            subscriber.change(topic, false);
            subscriber.confirm(kind, "unsubscribe", new Reply.Bulk(topic.name()));
        }
        return Subscriptions.CONFIRMED;
    }

    public static void deliver(Subscriber subscriber, Bytes channel, Bytes message) {
        for (Topic topic : List.copyOf(subscriber.topics)) {
            if (topic.kind() == Topic.Kind.PATTERN
                    ? new Glob(topic.name()).matches(channel)
                    : topic.name().equals(channel)) {
                subscriber.push(topic.message(channel, message));
            }
        }
    }
}
