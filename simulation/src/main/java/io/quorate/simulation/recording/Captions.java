package io.quorate.simulation.recording;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.core.wire.TransactionCodecV1;
import io.quorate.redis.LeaderCommands;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.recording.Recording.Response;
import java.util.Optional;
import java.util.stream.Stream;

/** Short labels for log entries, messages and calls. */
public final class Captions {
    private static final int MAX_VALUE = 8;

    private Captions() {}

    static String entry(Entry entry) {
        Optional<String> change = lastChange(entry);
        return entry.changes().stream()
                .flatMap(each -> each instanceof Change.PutSystem row && SystemKeys.isTransactionId(row.id())
                        ? Stream.of(row.record().value().bytes())
                        : Stream.empty())
                .map(content -> content.isEmpty()
                        ? change.orElse("end")
                        : switch (TransactionCodecV1.decode(content)) {
                            case TransactionRecord.Intent _ -> "lock";
                            case TransactionRecord.Decision _ ->
                                change.map(text -> text + " ").orElse("") + "✓";
                        })
                .findFirst()
                .or(() -> change)
                .orElse("internal");
    }

    private static Optional<String> lastChange(Entry entry) {
        return entry.changes().stream()
                .map(change -> switch (change) {
                    case Change.Put put -> pair(put.key(), put.record().value());
                    case Change.Delete delete -> "del " + delete.key();
                    case Change.Barrier _ -> "barrier";
                    case Change.Clear _ -> "clear";
                    case Change.Expire _,
                            Change.RecordOutcome _,
                            Change.PutSystem _,
                            Change.PutPage _,
                            Change.DeletePage _,
                            Change.Time _,
                            Change.Publish _,
                            Change.Checksum _ -> "";
                })
                .filter(text -> !text.isEmpty())
                .reduce((_, later) -> later);
    }

    private static String pair(Bytes key, Value value) {
        return key + "=" + text(value);
    }

    private static String text(Value value) {
        return value.bytes().length() > MAX_VALUE ? "…" : value.bytes().toString();
    }

    /**
     * Returns the label of a message: an empty string for routine traffic, and nothing if it concerns only other
     * partitions.
     */
    static Optional<String> message(Message message, int partition) {
        return switch (message) {
            case Message.ReplicationRequests all ->
                all.requests().stream()
                        .filter(each -> each.partition() == partition)
                        .map(Captions::request)
                        .findFirst();
            case Message.ReplicationReplies all ->
                all.replies().stream()
                        .filter(each -> each.partition() == partition)
                        .map(Captions::reply)
                        .findFirst();
            case Message.Directives all ->
                all.directives().reversed().stream()
                        .filter(each -> each.partition() == partition)
                        .map(Captions::directive)
                        .findFirst();
            case Message.DirectiveReplies all ->
                all.replies().stream()
                        .filter(each -> each.partition() == partition)
                        .map(Captions::directiveReply)
                        .findFirst();
            case Message.Forward(ForwardedRequest forwarded) ->
                Optional.of(call(forwarded.request())).filter(_ -> forwarded.partition() == partition);
            case Message.ForwardReply(ForwardedReply.Replied replied) ->
                Optional.of(response(replied.reply()).text());
            case Message.ForwardReply _ -> Optional.of("not the leader");
            default -> Optional.of("");
        };
    }

    private static String request(Replication.Request request) {
        return switch (request) {
            case Replication.Append append ->
                switch (append.entries().size()) {
                    case 0 -> "";
                    case 1 -> "append " + entry(append.entries().getFirst());
                    default -> "append " + append.entries().size() + " entries";
                };
            case Replication.LeaseRequest _ -> "lease?";
            case Replication.SnapshotChunk _ -> "snapshot";
            case Replication.Trace _, Replication.ChecksumRequest _, Replication.RepairRequest _ -> "";
        };
    }

    private static String reply(Replication.Reply reply) {
        return switch (reply) {
            case Replication.Appended appended -> "ack #" + appended.index();
            case Replication.Mismatch _ -> "log mismatch";
            case Replication.Deposed deposed -> "rejected: term " + deposed.term();
            case Replication.LeaseGranted _ -> "granted";
            case Replication.NoReplica _,
                    Replication.Traced _,
                    Replication.Backlog _,
                    Replication.Written _,
                    Replication.SnapshotAck _,
                    Replication.ChecksumReply _ -> "";
        };
    }

    private static String directive(Directive directive) {
        return switch (directive) {
            case Directive.Fence fence -> "fence, term " + fence.term();
            case Directive.Lead lead -> "lead term " + lead.term();
            case Directive.Create _ -> "create replica";
            case Directive.Drop _ -> "drop replica";
            case Directive.SetLearners _ -> "add learner";
        };
    }

    private static String directiveReply(DirectiveReply response) {
        return switch (response) {
            case DirectiveReply.Fenced fenced -> "log ends at #" + fenced.last().index();
            case DirectiveReply.TermTooOld old -> "rejected: term " + old.term();
            case DirectiveReply.LeaseReleased _, DirectiveReply.NotHeld _ -> "";
        };
    }

    /** Returns an empty string for a watch or a subscriber, which poll continuously. */
    static String call(ClientRequest request) {
        if (request instanceof ClientRequest.Step step) {
            return switch (step.request()) {
                case TransactionRequest.Prepare _ -> "lock";
                case TransactionRequest.Commit commit -> "commit " + entry(commit.changes());
                case TransactionRequest.Release _ -> "unlock";
                case TransactionRequest.MayRelease _ -> "may I unlock?";
                default -> "";
            };
        }
        if (request instanceof ClientRequest.Write(WriteRequest write)) {
            return switch (write.command()) {
                case Command.Put put -> "write " + pair(put.key(), put.value());
                case Command.Add add -> "add " + add.amount();
                default -> keys(request);
            };
        }
        return request instanceof ClientRequest.Watch || request instanceof ClientRequest.Feed ? "" : keys(request);
    }

    /** A caption has room only for the names. */
    private static String keys(ClientRequest request) {
        return request.describe(LeaderCommands.ENGINE, Numbering.DEFAULT).replaceAll("'| in database \\d+", "");
    }

    static Response response(ClientReply response) {
        return switch (response) {
            case ClientReply.Written(Outcome.Applied _), ClientReply.Scanned(ScanOutcome.Page _) -> Response.done("ok");
            case ClientReply.Written(Outcome.Unknown _) -> Response.UNKNOWN;
            case ClientReply.Read(ReadOutcome.Found found) ->
                Response.done("value " + text(found.record().value()));
            case ClientReply.Read(ReadOutcome.Missing _) -> Response.done("not found");
            case ClientReply.Stepped(var _, TransactionReply reply) ->
                reply instanceof TransactionReply.Refused || reply instanceof TransactionReply.NotServed
                        ? Response.REFUSED
                        : Response.done("ok");
            case ClientReply.Watched _,
                    ClientReply.Counted _,
                    ClientReply.Polled _,
                    ClientReply.Executed(RedisOutcome.Done _) -> Response.done("");
            case ClientReply.Executed(RedisOutcome.Unknown _) -> Response.UNKNOWN;
            case ClientReply.Written _, ClientReply.Read _, ClientReply.Executed _, ClientReply.Scanned _ ->
                Response.REFUSED;
        };
    }

    /** Returns the label of a call's result. */
    public static Response response(String key, Result result) {
        return switch (result) {
            case Result.ReadValue read ->
                Response.done(read.value().map(value -> key + "=" + value).orElse("not found"));
            case Result.Applied applied ->
                Response.done(applied.total().map(total -> key + "=" + total).orElse("ok"));
            case Result.ConditionFailed _, Result.NotApplied _ -> Response.REFUSED;
            case Result.Unknown _ -> Response.UNKNOWN;
        };
    }
}
