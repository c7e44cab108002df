package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Explanation;
import io.quorate.api.KeyChange;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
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
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Random messages of every kind. */
final class RandomMessages {
    private static final int MAX_ELEMENTS = 12;

    private final RandomValues values;
    private final RandomReplication replication;
    private final RandomCommands commands;

    RandomMessages(RandomValues values) {
        this.values = values;
        this.replication = new RandomReplication(values);
        this.commands = new RandomCommands(values);
    }

    Message message() {
        int count = values.below(MAX_ELEMENTS);
        return switch (values.below(11)) {
            case 0 ->
                new Message.Directives(
                        values.several(count, this::directive), new RoundId(values.number(), values.anyLong()));
            case 1 -> new Message.DirectiveReplies(values.several(count, this::directiveReply));
            case 2 ->
                values.anyBoolean()
                        ? new Message.MapChanged(map(count))
                        : new Message.MapDelta(values.number(), map(count));
            case 3 -> new Message.ReplicationRequests(values.several(count, replication::request));
            case 4 -> new Message.ReplicationReplies(values.several(count, replication::reply));
            case 5 ->
                values.anyBoolean() ? new Message.Forward(forwarded()) : new Message.ForwardAsUser("ann", forwarded());
            case 6 -> {
                var idle =
                        new Message.IdleHeartbeat(values.number(), values.number(), values.number(), values.number());
                yield values.anyBoolean() ? idle : new Message.BusyHeartbeat(idle, values.number());
            }
            case 7 -> new Message.HeartbeatAck(values.number(), values.anyBoolean());
            case 8 -> new Message.Controllers(values.several(count, values::text));
            case 9 -> new Message.Backup(BackupSamples.MESSAGES.get(values.below(BackupSamples.MESSAGES.size())));
            default -> new Message.ForwardReply(forwardedReply());
        };
    }

    private Directive directive() {
        int partition = values.partition();
        long term = values.number();
        return switch (values.below(5)) {
            case 0 -> new Directive.Create(partition, term, values.member());
            case 1 -> new Directive.Drop(partition, term);
            case 2 -> new Directive.Fence(partition, term, values.number());
            case 3 -> new Directive.Lead(partition, term, values.configuration(), values.members(3), values.number());
            default -> new Directive.SetLearners(partition, term, values.members(3));
        };
    }

    private DirectiveReply directiveReply() {
        int partition = values.partition();
        return switch (values.below(4)) {
            case 0 ->
                new DirectiveReply.Fenced(
                        partition, values.number(), values.member(), values.number(), values.position());
            case 1 -> new DirectiveReply.LeaseReleased(partition, values.number(), values.member());
            case 2 -> new DirectiveReply.TermTooOld(partition, values.number(), values.member());
            default -> new DirectiveReply.NotHeld(partition, values.member());
        };
    }

    private ClusterMap map(int count) {
        Map<Integer, PartitionRoute> routes = new HashMap<>();
        values.several(count, this::route).forEach(route -> routes.put(route.partition(), route));
        Map<String, WorkerAddress> workers = new HashMap<>();
        values.several(count, values::text)
                .forEach(id -> workers.put(id, new WorkerAddress(values.text(), values.text())));
        return new ClusterMap(
                values.number(),
                values.anyBoolean() ? Optional.of(values.uuid()) : Optional.empty(),
                values.intNumber(),
                values.intNumber(),
                values.intNumber(),
                routes,
                workers);
    }

    private PartitionRoute route() {
        return new PartitionRoute(
                values.partition(),
                values.number(),
                values.anyBoolean() ? Optional.of(values.member()) : Optional.empty(),
                values.number(),
                values.configuration(),
                values.members(3));
    }

    private ForwardedRequest forwarded() {
        long requestId = values.anyLong();
        int partition = values.partition();
        return switch (values.below(5)) {
            case 4 ->
                new ForwardedRequest(
                        requestId,
                        partition,
                        values.anyLong(),
                        values.number(),
                        new ClientRequest.Count(partition, new Database(values.below(256)), values.anyBoolean()));
            case 0 ->
                new ForwardedRequest(
                        requestId,
                        partition,
                        values.anyLong(),
                        values.number(),
                        new ClientRequest.Read(ReadRequest.linearizable(values.key())));
            case 1 ->
                new ForwardedRequest(
                        requestId,
                        partition,
                        values.anyLong(),
                        values.number(),
                        new ClientRequest.Scan(scan(partition)));
            case 2 ->
                new ForwardedRequest(
                        requestId,
                        partition,
                        values.anyLong(),
                        values.number(),
                        new ClientRequest.Watch(watch(partition)));
            default ->
                new ForwardedRequest(
                        requestId,
                        partition,
                        values.anyLong(),
                        values.number(),
                        new ClientRequest.Write(
                                commands.request().withAcks(values.below(4)).explained(values.anyBoolean())));
        };
    }

    private ScanRequest scan(int partition) {
        return new ScanRequest(
                partition,
                values.bytes(30),
                values.bytes(30),
                1 + values.below(ScanRequest.MAX_LIMIT),
                1 + values.below(ScanRequest.MAX_BYTES),
                values.oneOf(ScanDetail.values()));
    }

    private WatchRequest watch(int partition) {
        boolean fromNow = values.anyBoolean();
        return new WatchRequest(
                partition,
                values.bytes(30),
                fromNow ? Optional.empty() : Optional.of(new Revision(values.number(), 1 + values.below(1_000))),
                fromNow ? 0 : values.intNumber(),
                1 + values.below(WatchRequest.MAX_BYTES),
                values.below(WatchRequest.MAX_WAIT_MILLIS + 1));
    }

    private WatchOutcome watchOutcome() {
        if (values.anyBoolean()) {
            return new WatchOutcome.NotServed(values.oneOf(Problem.values()), values.text());
        }
        List<KeyChange> changes = new ArrayList<>();
        for (int left = values.below(4); left > 0; left--) {
            changes.add(
                    switch (values.below(3)) {
                        case 0 ->
                            new KeyChange.Put(values.key(), values.record(), values.intNumber(), values.anyLong());
                        case 1 ->
                            new KeyChange.Deleted(
                                    values.key(), values.revision(), values.intNumber(), values.anyLong());
                        default ->
                            new KeyChange.Expired(
                                    values.key(), values.revision(), values.intNumber(), values.anyLong());
                    });
        }
        return new WatchOutcome.Changes(changes, values.revision(), values.text());
    }

    private ForwardedReply forwardedReply() {
        long requestId = values.anyLong();
        return switch (values.below(9)) {
            case 8 -> new ForwardedReply.Replied(requestId, counted());
            case 7 -> new ForwardedReply.Busy(requestId, values.below(2) == 0);
            case 0 -> new ForwardedReply.NotLeader(requestId, values.number());
            case 6 -> new ForwardedReply.Replied(requestId, new ClientReply.Watched(watchOutcome()));
            case 5 -> new ForwardedReply.Replied(requestId, new ClientReply.Scanned(scanOutcome()));
            case 1, 2 -> new ForwardedReply.Replied(requestId, new ClientReply.Written(outcome()));
            default -> new ForwardedReply.Replied(requestId, new ClientReply.Read(readOutcome()));
        };
    }

    private ClientReply counted() {
        var counts = new KeyCounts(
                new Database(values.below(256)),
                values.number(),
                values.number(),
                values.number(),
                values.anyBoolean());
        return new ClientReply.Counted(
                values.anyBoolean() ? Optional.of(List.of(counts)) : Optional.empty(), values.revision());
    }

    private ScanOutcome scanOutcome() {
        if (values.anyBoolean()) {
            return new ScanOutcome.NotServed(values.oneOf(Problem.values()), values.text());
        }
        List<KeyedRecord> records = new ArrayList<>();
        for (int left = values.below(4); left > 0; left--) {
            records.add(new KeyedRecord(values.key(), values.record()));
        }
        Optional<Bytes> next = values.anyBoolean() ? Optional.empty() : Optional.of(values.bytes(30));
        return new ScanOutcome.Page(records, values.intNumber(), next, served());
    }

    private Explanation explanation() {
        return new Explanation(
                values.text(),
                values.text(),
                values.partition(),
                values.revision(),
                values.intNumber(),
                values.anyLong(),
                values.anyLong(),
                values.anyLong(),
                values.anyLong(),
                values.anyLong(),
                values.several(
                        values.below(4),
                        () -> new Explanation.ReplicaTimes(values.text(), time(), time(), time(), time())));
    }

    private OptionalLong time() {
        return values.anyBoolean() ? OptionalLong.empty() : OptionalLong.of(values.anyLong());
    }

    private Outcome outcome() {
        return switch (values.below(5)) {
            case 0 ->
                new Outcome.Applied(
                        values.revision(),
                        values.anyBoolean(),
                        values.intNumber(),
                        values.intNumber(),
                        values.intNumber(),
                        values.anyBoolean() ? Optional.empty() : Optional.of(values.bytes(30)));
            case 3 -> new Outcome.Applied(values.revision(), values.anyBoolean(), 2, 3, 2).with(explanation());
            case 1 -> new Outcome.ConditionFailed(values.revision(), values.below(WriteRequest.MAX_COMMANDS));
            case 2 -> new Outcome.NotApplied(values.oneOf(Problem.values()), values.text());
            default -> new Outcome.Unknown(values.text(), values.anyBoolean());
        };
    }

    private ReadOutcome readOutcome() {
        return switch (values.below(3)) {
            case 0 -> new ReadOutcome.Found(values.record(), served());
            case 1 -> new ReadOutcome.Missing(served());
            default -> new ReadOutcome.NotServed(values.oneOf(Problem.values()), values.text());
        };
    }

    private ReadOutcome.Served served() {
        return new ReadOutcome.Served(
                values.text(), values.text(), values.oneOf(Consistency.values()), values.revision());
    }
}
