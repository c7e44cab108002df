package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PROBLEM;
import static io.quorate.core.wire.Codecs.TEXT;
import static io.quorate.core.wire.Codecs.bytes;

import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedOutcome.End;
import io.quorate.core.message.FeedOutcome.Messages;
import io.quorate.core.message.FeedOutcome.NotServed;
import io.quorate.core.message.FeedOutcome.Published;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.FeedRequest.ChangedKeys;
import io.quorate.core.message.FeedRequest.FindEnd;
import io.quorate.core.message.FeedRequest.Poll;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.Reply;
import java.util.List;

/** The layouts of pub/sub feeds, of the notification setting, and of queries between workers. */
public final class PubSubCodecV1 {
    private static final int VERSION = 1;
    private static final int MAX = WireLimits.MAX_ENCODED_BYTES;

    private static final Codec<KeyspaceEvents> SETTING = record(
            f -> new KeyspaceEvents(f.field(NAME, KeyspaceEvents::flags), f.field(LONG, KeyspaceEvents::version)));

    public static final Codec<KeyspaceEvents> EVENTS = Codec.versioned("the notification setting", VERSION, SETTING);

    private static final Codec<Publication> PUBLICATION =
            Codec.of(RedisCodecV1::writePublication, RedisCodecV1::readPublication);

    private static final Codec<Published> PUBLISHED = record(f -> new Published(
            f.field(LONG, Published::index),
            f.field(list(WireLimits.MAX_CHANGES, PUBLICATION), Published::publications)));

    static final Codec<FeedOutcome> OUTCOME = union(
            "feed outcome kind",
            variant(
                    1,
                    Messages.class,
                    f -> new Messages(
                            f.field(list(WireLimits.MAX_ENTRIES, PUBLISHED), Messages::entries),
                            f.field(LONG, Messages::upToIndex))),
            variant(2, End.class, f -> new End(f.field(LONG, End::lastMessageIndex), f.field(LONG, End::index))),
            variant(
                    3,
                    NotServed.class,
                    f -> new NotServed(f.field(PROBLEM, NotServed::problem), f.field(TEXT, NotServed::detail))));

    private static final Codec<PeerQuery.Kind> KIND = enumeration("query kind", 1, List.of(PeerQuery.Kind.values()));

    static final Codec<PeerQuery> QUERY = record(f ->
            new PeerQuery(f.field(KIND, PeerQuery::kind), f.field(list(MAX, bytes(MAX)), PeerQuery::arguments)));

    static final Codec<Reply> REPLY = Codec.of(RedisCodecV1::writeReply, in -> RedisCodecV1.readReply(in, 0));

    private PubSubCodecV1() {}

    /** The partition is part of the enclosing forwarded request. */
    static Codec<FeedRequest> request(int partition) {
        return union(
                "feed request kind",
                variant(
                        1,
                        Poll.class,
                        f -> new Poll(partition, f.field(LONG, Poll::afterIndex), f.field(INT, Poll::waitMillis))),
                variant(2, FindEnd.class, f -> new FindEnd(partition, f.field(LONG, FindEnd::agoMillis))),
                variant(
                        3,
                        ChangedKeys.class,
                        f -> new ChangedKeys(
                                partition,
                                f.field(LONG, ChangedKeys::afterIndex),
                                f.field(INT, ChangedKeys::waitMillis))));
    }
}
