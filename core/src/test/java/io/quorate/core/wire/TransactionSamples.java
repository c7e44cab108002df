package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyChange;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.RoundId;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The formats of transactions across partitions. */
final class TransactionSamples {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final TransactionId ID = new TransactionId(3, 7, 300);
    private static final RoundId ROUND = new RoundId(5, -9_000);
    private static final Revision INTENT = new Revision(2, 9);
    private static final Record RECORD = Record.of(Value.json("1"), INTENT, 1_000, 61_000);
    private static final List<KeyUse> USES = List.of(
            new KeyUse(KEY, KeyUse.Access.WRITE, KeyUse.Need.VERSION),
            new KeyUse(Bytes.utf8("k"), KeyUse.Access.READ, KeyUse.Need.VALUE));
    private static final Entry CHANGES =
            new Entry(2, 9, 2, 1_000, 9, List.of(new Change.Put(KEY, RECORD), new Change.Delete(Bytes.utf8("k"))));

    private TransactionSamples() {}

    static List<Format<?>> formats() {
        var intent = new TransactionRecord.Intent(ID, List.of(Bytes.utf8("k")), List.of(KEY));
        var slot =
                Record.of(Value.raw(TransactionCodecV1.encode(intent), ""), new Revision(3, 12), 2_000, Record.NEVER);
        List<Change> resolved =
                List.of(new Change.Put(KEY, RECORD), new Change.PutSystem(SystemKeys.ofTransaction(258), slot));
        return List.of(
                format("transaction-message", messages(), MessageCodecV1::encode, MessageCodecV1::decode),
                format(
                        "transaction-record",
                        Map.of("intent", intent, "decision", new TransactionRecord.Decision(ID, Map.of(4, CHANGES))),
                        TransactionCodecV1::encode,
                        TransactionCodecV1::decode),
                format(
                        "transaction-log-record",
                        Map.of("resolved", new LogRecord.EntryWritten(4, new Entry(3, 12, 2, 2_000, 11, resolved))),
                        Format::encodeLogRecord,
                        LogRecordCodecV1::decode));
    }

    private static <T> Format<T> format(
            String name, Map<String, ? extends T> samples, Function<T, Bytes> encode, Function<Bytes, T> decode) {
        Map<String, T> sorted = new TreeMap<>(samples);
        List<T> all = List.copyOf(sorted.values());
        return new Format<>(name, sorted, values -> all.get(values.below(all.size())), encode, decode);
    }

    private static Map<String, Message> messages() {
        var pause = new TransactionReply.Paused(7, 2);
        Map<String, Message> samples = new TreeMap<>();
        for (TransactionRequest request : List.of(
                new TransactionRequest.Prepare(ID, USES, true, 1 << 20),
                new TransactionRequest.Read(USES, 1 << 20),
                new TransactionRequest.ReadPages(ID, INTENT, List.of(KEY)),
                new TransactionRequest.Commit(ID, CHANGES),
                new TransactionRequest.Release(ID),
                new TransactionRequest.MayRelease(ID),
                new TransactionRequest.Pause(KEY),
                new TransactionRequest.Resume(pause))) {
            samples.put(request.getClass().getSimpleName(), forward(new ClientRequest.Step(4, ROUND, request)));
        }
        for (TransactionReply reply : List.of(
                new TransactionReply.Records(
                        INTENT,
                        1_000,
                        new ClockOffset(-5),
                        new Revision(2, 6),
                        List.of(Optional.of(RECORD), Optional.empty())),
                TransactionReply.DONE,
                TransactionReply.REFUSED,
                pause,
                new TransactionReply.NotServed(Problem.OVERLOADED, "busy"))) {
            samples.put(reply.getClass().getSimpleName(), reply(new ClientReply.Stepped(ROUND, reply)));
        }
        var write =
                new WriteRequest(List.of(new Command.Get(KEY), new Command.Delete(Bytes.utf8("k"))), Optional.empty());
        var run = new RedisBatch(4, 16, Database.SHARDED, 99, true, List.of(new Arguments(List.of(KEY))));
        var changed = new KeyChange.Put(KEY, RECORD, 1, 2_000);
        var entry = new Revision(3, 12);
        var round =
                new BackupMessage.Round(new BackupPlan("/b", 1, 2, 3), 4, ROUND, Map.of(), List.of(), List.of(), true);
        samples.put("transact", forward(new ClientRequest.Transact(write.withAcks(3))));
        samples.put("run", forward(new ClientRequest.Redis(run.acrossPartitions())));
        samples.put("scan", forward(new ClientRequest.Scan(new ScanRequest(4, KEY, KEY, 1, 1, ScanDetail.KEYS), true)));
        samples.put(
                "watched",
                reply(new ClientReply.Watched(
                        new WatchOutcome.Changes(List.of(changed), entry, "w1"), List.of(entry))));
        samples.put("directives", new Message.Directives(List.of(new Directive.Drop(4, 7)), ROUND));
        samples.put("round", new Message.Backup(round));
        return samples;
    }

    private static Message forward(ClientRequest request) {
        return new Message.Forward(new ForwardedRequest(77, 4, 1_000, 12, request));
    }

    private static Message reply(ClientReply reply) {
        return new Message.ForwardReply(new ForwardedReply.Replied(77, reply));
    }
}
