package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.CONFIGURATION;
import static io.quorate.core.wire.Codecs.FIXED64;
import static io.quorate.core.wire.Codecs.FLAG;
import static io.quorate.core.wire.Codecs.LEARNERS;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.MEMBER;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PARTITION;
import static io.quorate.core.wire.Codecs.POSITION;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientReply.Counted;
import io.quorate.core.message.ClientReply.Polled;
import io.quorate.core.message.ClientReply.Scanned;
import io.quorate.core.message.ClientReply.Watched;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ClientRequest.Count;
import io.quorate.core.message.ClientRequest.Feed;
import io.quorate.core.message.ClientRequest.Scan;
import io.quorate.core.message.ClientRequest.Watch;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Directive.Create;
import io.quorate.core.message.Directive.Drop;
import io.quorate.core.message.Directive.Fence;
import io.quorate.core.message.Directive.Lead;
import io.quorate.core.message.Directive.SetLearners;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.DirectiveReply.Fenced;
import io.quorate.core.message.DirectiveReply.LeaseReleased;
import io.quorate.core.message.DirectiveReply.NotHeld;
import io.quorate.core.message.DirectiveReply.TermTooOld;
import io.quorate.core.message.Message;
import io.quorate.core.message.Message.Backup;
import io.quorate.core.message.Message.BusyHeartbeat;
import io.quorate.core.message.Message.Controllers;
import io.quorate.core.message.Message.DirectiveReplies;
import io.quorate.core.message.Message.Directives;
import io.quorate.core.message.Message.HeartbeatAck;
import io.quorate.core.message.Message.IdleHeartbeat;
import io.quorate.core.message.Message.MapChanged;
import io.quorate.core.message.Message.MapDelta;
import io.quorate.core.message.Message.Query;
import io.quorate.core.message.Message.QueryReply;
import java.util.function.Predicate;

/** The layouts of the messages that are not on the hot path. {@link MessageCodecV1} uses the tags 4 to 7 and 11. */
final class ControlCodecV1 {
    private static final int MAX_CONTROLLERS = 16;

    private static final Codec<Directive> DIRECTIVE = union(
            "directive kind",
            variant(
                    1,
                    Create.class,
                    f -> new Create(
                            f.field(PARTITION, Create::partition),
                            f.field(LONG, Create::term),
                            f.field(MEMBER, Create::disk))),
            variant(2, Drop.class, f -> new Drop(f.field(PARTITION, Drop::partition), f.field(LONG, Drop::term))),
            variant(
                    3,
                    Fence.class,
                    f -> new Fence(
                            f.field(PARTITION, Fence::partition),
                            f.field(LONG, Fence::term),
                            f.field(LONG, Fence::releasedTerm))),
            variant(
                    4,
                    Lead.class,
                    f -> new Lead(
                            f.field(PARTITION, Lead::partition),
                            f.field(LONG, Lead::term),
                            f.field(CONFIGURATION, Lead::configuration),
                            f.field(LEARNERS, Lead::learners),
                            f.field(LONG, Lead::incarnation))),
            variant(
                    5,
                    SetLearners.class,
                    f -> new SetLearners(
                            f.field(PARTITION, SetLearners::partition),
                            f.field(LONG, SetLearners::term),
                            f.field(LEARNERS, SetLearners::learners))));

    private static final Codec<DirectiveReply> REPLY = union(
            "directive reply kind",
            variant(1, Fenced.class, f -> {
                int partition = f.field(PARTITION, Fenced::partition);
                Member from = f.field(MEMBER, Fenced::from);
                long term = f.field(LONG, Fenced::term);
                return new Fenced(
                        partition, term, from, f.field(LONG, Fenced::incarnation), f.field(POSITION, Fenced::last));
            }),
            variant(2, LeaseReleased.class, f -> {
                int partition = f.field(PARTITION, LeaseReleased::partition);
                Member from = f.field(MEMBER, LeaseReleased::from);
                return new LeaseReleased(partition, f.field(LONG, LeaseReleased::term), from);
            }),
            variant(3, TermTooOld.class, f -> {
                int partition = f.field(PARTITION, TermTooOld::partition);
                Member from = f.field(MEMBER, TermTooOld::from);
                return new TermTooOld(partition, f.field(LONG, TermTooOld::term), from);
            }),
            variant(
                    4,
                    NotHeld.class,
                    f -> new NotHeld(f.field(PARTITION, NotHeld::partition), f.field(MEMBER, NotHeld::from))));

    private static final Codec<IdleHeartbeat> IDLE_HEARTBEAT = Codec.record(f -> new IdleHeartbeat(
            f.field(LONG, IdleHeartbeat::sequence),
            f.field(FIXED64, IdleHeartbeat::wallMillis),
            f.field(LONG, IdleHeartbeat::mapVersion),
            f.field(LONG, IdleHeartbeat::quietMillis)));

    static final Codec.Union<Message> MESSAGE = union(
            "message kind",
            variant(
                    2,
                    DirectiveReplies.class,
                    f -> new DirectiveReplies(f.field(list(WireLimits.MAX_BATCH, REPLY), DirectiveReplies::replies))),
            // These two precede the other layouts of the map, which would omit a part of it.
            mapChanged(20, MapCodecV1.WITH_REDIS, MapCodecV1::needsRedisLayout),
            mapDelta(21, MapCodecV1.WITH_REDIS, MapCodecV1::needsRedisLayout),
            mapChanged(3, MapCodecV1.WITHOUT_REGIONS, map -> map.regions().isEmpty()),
            variant(8, IdleHeartbeat.class, f -> f.field(IDLE_HEARTBEAT, idle -> idle)),
            variant(
                    9,
                    HeartbeatAck.class,
                    f -> new HeartbeatAck(
                            f.field(LONG, HeartbeatAck::sequence), f.field(FLAG, HeartbeatAck::idleAllowed))),
            variant(
                    10,
                    Controllers.class,
                    f -> new Controllers(f.field(list(MAX_CONTROLLERS, NAME), Controllers::addresses))),
            variant(12, Backup.class, f -> new Backup(f.field(BackupCodecV1.MESSAGE, Backup::content))),
            mapChanged(13, MapCodecV1.WITH_REGIONS, _ -> true),
            variant(
                    14,
                    Query.class,
                    f -> new Query(f.field(LONG, Query::id), f.field(PubSubCodecV1.QUERY, Query::query))),
            variant(
                    15,
                    QueryReply.class,
                    f -> new QueryReply(
                            f.field(LONG, QueryReply::id), f.field(PubSubCodecV1.REPLY, QueryReply::reply))),
            variant(
                    16,
                    BusyHeartbeat.class,
                    f -> new BusyHeartbeat(
                            f.field(IDLE_HEARTBEAT, BusyHeartbeat::heartbeat),
                            f.field(LONG, BusyHeartbeat::durableSequence))),
            mapDelta(17, MapCodecV1.WITHOUT_REGIONS, map -> map.regions().isEmpty()),
            mapDelta(18, MapCodecV1.WITH_REGIONS, _ -> true),
            variant(
                    19,
                    Directives.class,
                    f -> new Directives(
                            f.field(list(WireLimits.MAX_BATCH, DIRECTIVE), Directives::directives),
                            f.field(TransactionCodecV1.ROUND, Directives::round))));

    /** {@link ForwardCodecV1} uses the other tags up to 10. */
    static final Codec.Union<ClientReply> FORWARDED_REPLY = union(
            "forwarded reply kind",
            variant(4, Scanned.class, f -> new Scanned(f.field(ScanCodecV1.OUTCOME, Scanned::outcome))),
            variant(5, Watched.class, f -> new Watched(f.field(WatchCodecV1.OUTCOME, Watched::outcome)))
                    .when(watched -> watched.entries().isEmpty()),
            variant(7, Polled.class, f -> new Polled(f.field(PubSubCodecV1.OUTCOME, Polled::outcome))),
            variant(
                    9,
                    Watched.class,
                    f -> new Watched(
                            f.field(WatchCodecV1.OUTCOME, Watched::outcome),
                            f.field(WatchCodecV1.ENTRIES, Watched::entries))),
            variant(11, Counted.class, f -> f.field(ScanCodecV1.COUNTED, counted -> counted)));

    private ControlCodecV1() {}

    private static Codec.Variant<MapChanged> mapChanged(int tag, Codec<ClusterMap> map, Predicate<ClusterMap> applies) {
        return variant(tag, MapChanged.class, f -> new MapChanged(f.field(map, MapChanged::map)))
                .when(changed -> applies.test(changed.map()));
    }

    private static Codec.Variant<MapDelta> mapDelta(int tag, Codec<ClusterMap> map, Predicate<ClusterMap> applies) {
        return variant(
                        tag,
                        MapDelta.class,
                        f -> new MapDelta(f.field(LONG, MapDelta::sinceVersion), f.field(map, MapDelta::changes)))
                .when(delta -> applies.test(delta.changes()));
    }

    /** {@link ForwardCodecV1} uses the other tags up to 10, and its header has the partition. */
    static Codec.Union<ClientRequest> forwardedRequest(int partition) {
        Codec<ScanRequest> range = ScanCodecV1.request(partition);
        Codec<Bytes> pattern = Codecs.bytes(Scan.MAX_PATTERN_BYTES);
        return union(
                "forwarded request kind",
                variant(3, Scan.class, f -> new Scan(f.field(range, Scan::request)))
                        .when(scan -> scan.pattern().isEmpty() && !scan.avoidsTransactions()),
                variant(4, Watch.class, f -> new Watch(f.field(WatchCodecV1.request(partition), Watch::request))),
                variant(8, Feed.class, f -> new Feed(f.field(PubSubCodecV1.request(partition), Feed::request))),
                variant(11, Scan.class, f -> new Scan(f.field(range, Scan::request), true))
                        .when(Scan::avoidsTransactions),
                variant(
                        12,
                        Count.class,
                        f -> new Count(
                                partition,
                                f.field(Codecs.DATABASE, Count::database),
                                f.field(FLAG, Count::awaitsLocks))),
                variant(
                        13,
                        Scan.class,
                        f -> new Scan(f.field(range, Scan::request), false, f.field(pattern, Scan::pattern))));
    }
}
