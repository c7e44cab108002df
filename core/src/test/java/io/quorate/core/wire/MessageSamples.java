package io.quorate.core.wire;

import static io.quorate.core.wire.Samples.JSON;
import static io.quorate.core.wire.Samples.REVISION;
import static io.quorate.core.wire.Samples.TIME;
import static io.quorate.core.wire.Samples.W1;
import static io.quorate.core.wire.Samples.W2;
import static io.quorate.core.wire.Samples.W3;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.api.KeyChange;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioner;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Database;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Fixed samples of every kind of message, for the golden bytes. */
final class MessageSamples {
    private static final Configuration CONFIGURATION = new Configuration(List.of(W1, W2, W3), 2);
    private static final LogPosition POSITION = new LogPosition(6, 299);
    private static final ReadOutcome.Served LEADER =
            new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, REVISION);
    private static final ReadOutcome.Served FOLLOWER =
            new ReadOutcome.Served("w2", "follower", Consistency.LOCAL, Revision.NONE);

    private MessageSamples() {}

    static Map<String, Message> all() {
        Map<String, Message> samples = new LinkedHashMap<>();
        samples.put("orders", directives());
        samples.put("order-answers", directiveReplies());
        addRouting(samples);
        addHeartbeats(samples);
        samples.put("heard", new Message.HeartbeatAck(19, true));
        samples.put(
                "controllers", new Message.Controllers(List.of("http://10.0.0.1:8000", "http://controller-2:8000")));
        addBackups(samples);
        samples.put("replication-requests-none", new Message.ReplicationRequests(List.of()));
        samples.put("replication-requests", requests());
        addClockOffsets(samples);
        samples.put("replication-replies", replies());
        samples.put(
                "replication-request-trace",
                new Message.ReplicationRequests(List.of(new Replication.Trace(3, 7, W1, 301))));
        samples.put(
                "replication-reply-traced",
                new Message.ReplicationReplies(List.of(new Replication.Traced(3, 7, W2, 301, 1_500_000, 2_000_000))));
        samples.put(
                "replication-reply-backlog",
                new Message.ReplicationReplies(List.of(new Replication.Backlog(3, 7, W2, 40))));
        samples.put(
                "replication-reply-written",
                new Message.ReplicationReplies(List.of(new Replication.Written(3, 7, W2, 40))));
        CommandSamples.requests()
                .forEach((name, request) -> samples.put("forward-" + name, forward(new ClientRequest.Write(request))));
        samples.put(
                "forward-write-with-terms",
                forward(new ClientRequest.Write(WriteRequest.of(new Command.Delete(Bytes.utf8("key")))
                        .withAcks(3)
                        .explained(true))));
        samples.put(
                "forward-read",
                new Message.Forward(new ForwardedRequest(
                        -1, 3, -1, 12, new ClientRequest.Read(ReadRequest.linearizable(Bytes.utf8("key"))))));
        samples.put(
                "forward-for",
                new Message.ForwardAsUser(
                        "ann",
                        new ForwardedRequest(
                                77, 3, 2_500, 12, new ClientRequest.Read(ReadRequest.linearizable(Bytes.utf8("k"))))));
        addScans(samples);
        samples.put(
                "forward-watch",
                forward(new ClientRequest.Watch(
                        new WatchRequest(3, Bytes.utf8("k"), Optional.of(REVISION), 2, 65_536, 10_000))));
        samples.put(
                "forward-watch-now",
                forward(new ClientRequest.Watch(new WatchRequest(3, Bytes.EMPTY, Optional.empty(), 0, 1, 0))));
        replyBodies().forEach((name, reply) -> samples.put("reply-" + name, new Message.ForwardReply(reply)));
        for (Problem problem : Problem.values()) {
            samples.put(
                    "problem-" + problem.type(),
                    new Message.ForwardReply(new ForwardedReply.Replied(
                            1, new ClientReply.Written(new Outcome.NotApplied(problem, "")))));
        }
        return samples;
    }

    private static void addScans(Map<String, Message> samples) {
        for (ScanDetail detail : ScanDetail.values()) {
            ScanRequest scan =
                    new ScanRequest(3, Bytes.utf8("k"), Bytes.utf8("key").successor(), 1_000, 65_536, detail);
            samples.put(
                    "forward-scan-" + detail.name().toLowerCase(Locale.ROOT), forward(new ClientRequest.Scan(scan)));
        }
        ScanRequest keys = new ScanRequest(3, Bytes.utf8("a"), Bytes.EMPTY, 10, 1_000, ScanDetail.KEYS);
        samples.put("forward-scan-matching", forward(new ClientRequest.Scan(keys, false, Bytes.utf8("a*z"))));
        samples.put("forward-count", forward(new ClientRequest.Count(3, new Database(200), true)));
    }

    private static Message directives() {
        return new Message.Directives(
                List.of(
                        new Directive.Create(3, 7, W1),
                        new Directive.Drop(4, 8),
                        new Directive.Fence(5, 9, 8),
                        new Directive.Lead(6, 10, CONFIGURATION, List.of(W2), 4),
                        new Directive.SetLearners(7, 11, List.of())),
                new RoundId(1, 2));
    }

    private static Message directiveReplies() {
        return new Message.DirectiveReplies(List.of(
                new DirectiveReply.Fenced(3, 7, W1, 4, POSITION),
                new DirectiveReply.LeaseReleased(4, 8, W1),
                new DirectiveReply.TermTooOld(5, 9, W2),
                new DirectiveReply.NotHeld(6, W1)));
    }

    private static void addBackups(Map<String, Message> samples) {
        List<String> names = List.of("Round", "Ends", "Stored", "Stopped", "RestoreWanted", "RestoreProgress");
        for (int i = 0; i < BackupSamples.MESSAGES.size(); i++) {
            samples.put("backup-" + names.get(i), new Message.Backup(BackupSamples.MESSAGES.get(i)));
        }
    }

    private static void addRouting(Map<String, Message> samples) {
        samples.put("map-delta", new Message.MapDelta(11, map()));
        samples.put("map-delta-with-regions", new Message.MapDelta(11, map().withRegions(Map.of("w1", "eu"))));
        samples.put("map-delta-with-slots", new Message.MapDelta(11, map().withPartitioner(Partitioner.CRC16)));
        var redis = new RedisEndpoints(Optional.of("h:3"), Optional.empty(), Optional.of("h:4"), 16);
        Map<String, WorkerAddress> workers = new TreeMap<>(map().workers());
        workers.computeIfPresent("w1", (_, address) -> address.withRedis(redis));
        samples.put(
                "map-with-redis",
                new Message.MapChanged(map().withRegions(Map.of("w1", "eu")).withWorkers(workers)));
        samples.put("map-empty", new Message.MapChanged(ClusterMap.EMPTY));
        samples.put("map", new Message.MapChanged(map()));
        samples.put("map-with-regions", new Message.MapChanged(map().withRegions(Map.of("w1", "eu"))));
        samples.put(
                "forward-local-read",
                new Message.Forward(new ForwardedRequest(
                        7, 3, 0, 0, new ClientRequest.Read(ReadRequest.local(Bytes.utf8("near"))))));
    }

    private static ClusterMap map() {
        return new ClusterMap(
                12,
                Optional.of(W3.disk()),
                64,
                3,
                2,
                Map.of(
                        0, new PartitionRoute(0, 7, Optional.of(W1), 7, CONFIGURATION, List.of()),
                        63, new PartitionRoute(63, 8, Optional.empty(), 0, CONFIGURATION, List.of(W2))),
                Map.of(
                        "w1", new WorkerAddress("http://127.0.0.1:8001", "127.0.0.1:9001"),
                        "w2", new WorkerAddress("http://127.0.0.1:8002", "127.0.0.1:9002")));
    }

    private static void addClockOffsets(Map<String, Message> samples) {
        var append = new Replication.Append(3, 7, W1, POSITION, 310, List.of(), TIME);
        var chunk = new Replication.SnapshotChunk(
                3, 7, W1, 9, POSITION, TIME, Samples.OFFSET, 5, 2, true, false, Bytes.EMPTY);
        var copy = new BackupFile.FullBackup("c", 900, 1, 2, POSITION, 17, Samples.OFFSET, 18);
        samples.put("replication-request-timed-append", new Message.ReplicationRequests(List.of(append)));
        samples.put("replication-request-clock-offset", new Message.ReplicationRequests(List.of(chunk)));
        samples.put(
                "backup-clock-offset", new Message.Backup(new BackupMessage.Stored(-5, List.of(copy), 0, false, "")));
    }

    private static Message requests() {
        return new Message.ReplicationRequests(List.of(
                new Replication.Append(3, 7, W1, POSITION, 310, List.of(Samples.entry()), TIME),
                new Replication.Append(4, 7, W1, LogPosition.START, 0, List.of(), 0),
                new Replication.LeaseRequest(3, 7, W1, -5),
                new Replication.SnapshotChunk(
                        3, 7, W1, 9, POSITION, TIME, ClockOffset.NONE, 5, 2, true, false, Bytes.copyOf(new byte[] {1, 2
                        })),
                new Replication.ChecksumRequest(3, 7, W2, 17),
                new Replication.RepairRequest(3, 7, W2, 18)));
    }

    private static Message replies() {
        return new Message.ReplicationReplies(List.of(
                new Replication.Appended(3, 7, W2, 300, 298),
                new Replication.Mismatch(3, 7, W2, 250),
                new Replication.Deposed(3, 8, W2),
                new Replication.NoReplica(3, 7, W3),
                new Replication.LeaseGranted(3, 7, W2, -5),
                new Replication.SnapshotAck(3, 7, W2, 9, 2),
                new Replication.SnapshotAck(3, 7, W2, 9, -1),
                new Replication.ChecksumReply(3, 7, W2, 17, 301, 0x0123456789ABCDEFL)));
    }

    private static Explanation explanation() {
        OptionalLong unknown = OptionalLong.empty();
        return new Explanation(
                "w1",
                "w1",
                3,
                REVISION,
                2,
                0,
                120,
                1_900,
                1_950,
                6_000,
                List.of(
                        new ReplicaTimes(
                                "w1",
                                OptionalLong.of(120),
                                OptionalLong.of(1_500),
                                OptionalLong.of(1_500),
                                OptionalLong.of(1_900)),
                        new ReplicaTimes("w2", unknown, unknown, OptionalLong.of(1_900), unknown)));
    }

    private static Message forward(ClientRequest request) {
        return new Message.Forward(new ForwardedRequest(77, 3, 2_500, 12, request));
    }

    private static ForwardedReply replied(ClientReply reply) {
        return new ForwardedReply.Replied(77, reply);
    }

    private static Map<String, ForwardedReply> replyBodies() {
        Map<String, ForwardedReply> replies = new LinkedHashMap<>();
        replies.put("applied", replied(new ClientReply.Written(new Outcome.Applied(REVISION, true, 2, 3, 2))));
        replies.put(
                "applied-result",
                replied(new ClientReply.Written(
                        new Outcome.Applied(REVISION, true, 2, 3, 2, Optional.of(Bytes.utf8("-42"))))));
        replies.put(
                "applied-explained",
                replied(new ClientReply.Written(new Outcome.Applied(REVISION, true, 2, 3, 2).with(explanation()))));
        replies.put("condition-failed", replied(new ClientReply.Written(new Outcome.ConditionFailed(REVISION))));
        replies.put("item-failed", replied(new ClientReply.Written(new Outcome.ConditionFailed(REVISION, 2))));
        replies.put("unknown", replied(new ClientReply.Written(new Outcome.Unknown("the leader was lost"))));
        replies.put("forgotten", replied(new ClientReply.Written(new Outcome.Unknown("number 3 is forgotten", true))));
        replies.put("found", replied(new ClientReply.Read(new ReadOutcome.Found(JSON, LEADER))));
        replies.put("missing", replied(new ClientReply.Read(new ReadOutcome.Missing(FOLLOWER))));
        replies.put(
                "not-served",
                replied(new ClientReply.Read(new ReadOutcome.NotServed(Problem.NO_LEADER, "nobody leads"))));
        replies.put(
                "page",
                replied(new ClientReply.Scanned(new ScanOutcome.Page(
                        List.of(new KeyedRecord(Bytes.utf8("key"), JSON)),
                        1,
                        Optional.of(Bytes.utf8("key2")),
                        LEADER))));
        replies.put(
                "last-page",
                replied(new ClientReply.Scanned(new ScanOutcome.Page(List.of(), 9, Optional.empty(), LEADER))));
        replies.put(
                "scan-not-served",
                replied(new ClientReply.Scanned(new ScanOutcome.NotServed(Problem.NO_LEADER, "nobody leads"))));
        var counts = Optional.of(List.of(new KeyCounts(new Database(1), 300, 5, 7, true)));
        replies.put("counted", replied(new ClientReply.Counted(counts, new Revision(2, 9))));
        replies.put(
                "changes",
                replied(new ClientReply.Watched(new WatchOutcome.Changes(
                        List.of(
                                new KeyChange.Put(Bytes.utf8("key"), JSON, 0, 1_700_000_000_000L),
                                new KeyChange.Deleted(Bytes.utf8("key2"), REVISION, 1, 1_700_000_000_000L),
                                new KeyChange.Expired(Bytes.utf8("key3"), REVISION, 0, 1_700_000_000_001L)),
                        REVISION,
                        "w1"))));
        replies.put(
                "position-gone",
                replied(new ClientReply.Watched(new WatchOutcome.NotServed(Problem.POSITION_GONE, "not kept"))));
        replies.put("not-leader", new ForwardedReply.NotLeader(77, 8));
        replies.put("busy", new ForwardedReply.Busy(77, true));
        return replies;
    }

    private static void addHeartbeats(Map<String, Message> samples) {
        var idle = new Message.IdleHeartbeat(19, 1_750_000_000_123L, 12, 1_800);
        samples.put("resting", idle);
        samples.put("busy-heartbeat", new Message.BusyHeartbeat(idle, 300));
    }
}
