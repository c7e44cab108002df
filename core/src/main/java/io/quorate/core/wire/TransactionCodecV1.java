package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.FIXED64;
import static io.quorate.core.wire.Codecs.FLAG;
import static io.quorate.core.wire.Codecs.KEY;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.PARTITION;
import static io.quorate.core.wire.Codecs.PROBLEM;
import static io.quorate.core.wire.Codecs.RECORD;
import static io.quorate.core.wire.Codecs.REVISION;
import static io.quorate.core.wire.Codecs.TEXT;
import static io.quorate.core.wire.Codecs.ZIGZAG;
import static io.quorate.core.wire.Codecs.bytes;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.core.backup.RoundId;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionRecord.Decision;
import io.quorate.core.transaction.TransactionRecord.Intent;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionReply.Done;
import io.quorate.core.transaction.TransactionReply.NotServed;
import io.quorate.core.transaction.TransactionReply.Paused;
import io.quorate.core.transaction.TransactionReply.Records;
import io.quorate.core.transaction.TransactionReply.Refused;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.core.transaction.TransactionRequest.Commit;
import io.quorate.core.transaction.TransactionRequest.MayRelease;
import io.quorate.core.transaction.TransactionRequest.Pause;
import io.quorate.core.transaction.TransactionRequest.Prepare;
import io.quorate.core.transaction.TransactionRequest.Read;
import io.quorate.core.transaction.TransactionRequest.ReadPages;
import io.quorate.core.transaction.TransactionRequest.Release;
import io.quorate.core.transaction.TransactionRequest.Resume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The layouts of the records and messages of transactions across partitions. */
public final class TransactionCodecV1 {
    private static final int VERSION = 1;

    static final Codec<RoundId> ROUND =
            record(f -> new RoundId(f.field(LONG, RoundId::epoch), f.field(FIXED64, RoundId::nanos)));

    private static final Codec<TransactionId> ID = record(f -> new TransactionId(
            f.field(PARTITION, TransactionId::coordinator),
            f.field(LONG, TransactionId::term),
            f.field(LONG, TransactionId::number)));

    private static final Codec<List<Bytes>> KEYS = list(TransactionPlan.MAX_KEYS, KEY);
    private static final Codec<Entry> ENTRY = Codec.of(EntryCodecV1::write, EntryCodecV1::read);
    private static final Codec<Map<Integer, Entry>> CHANGES =
            Codec.map(TransactionPlan.MAX_PARTITIONS, PARTITION, ENTRY, TreeMap::new);

    private static final Codec<TransactionRecord> STORED = union(
            "transaction record kind",
            variant(
                    1,
                    Intent.class,
                    f -> new Intent(
                            f.field(ID, Intent::id), f.field(KEYS, Intent::shared), f.field(KEYS, Intent::exclusive))),
            variant(
                    2,
                    Decision.class,
                    f -> new Decision(f.field(ID, Decision::id), f.field(CHANGES, Decision::changes))));

    private static final Codec<TransactionRecord> ROW = Codec.versioned("a transaction record", VERSION, STORED);

    private static final Codec<KeyUse.Access> ACCESS = enumeration("key access", 0, List.of(KeyUse.Access.values()));
    private static final Codec<KeyUse.Need> NEED = enumeration("key need", 0, List.of(KeyUse.Need.values()));

    private static final Codec<List<KeyUse>> USES = list(
            TransactionPlan.MAX_KEYS,
            record(f -> new KeyUse(
                    f.field(KEY, KeyUse::key), f.field(ACCESS, KeyUse::access), f.field(NEED, KeyUse::need))));

    private static final Codec<Paused> PAUSED =
            record(f -> new Paused(f.field(LONG, Paused::term), f.field(LONG, Paused::number)));

    static final Codec<TransactionRequest> REQUEST = union(
            "transaction request kind",
            variant(
                    1,
                    Prepare.class,
                    f -> new Prepare(
                            f.field(ID, Prepare::id),
                            f.field(USES, Prepare::keys),
                            f.field(FLAG, Prepare::waits),
                            f.field(LONG, Prepare::maxBytes))),
            variant(2, Read.class, f -> new Read(f.field(USES, Read::keys), f.field(LONG, Read::maxBytes))),
            variant(3, Commit.class, f -> new Commit(f.field(ID, Commit::id), f.field(ENTRY, Commit::changes))),
            variant(4, Release.class, f -> new Release(f.field(ID, Release::id))),
            variant(5, MayRelease.class, f -> new MayRelease(f.field(ID, MayRelease::id))),
            variant(
                    6,
                    ReadPages.class,
                    f -> new ReadPages(
                            f.field(ID, ReadPages::id),
                            f.field(REVISION, ReadPages::intent),
                            f.field(KEYS, ReadPages::pages))),
            variant(7, Pause.class, f -> new Pause(f.field(bytes(Limits.MAX_STORED_KEY_BYTES), Pause::prefix))),
            variant(8, Resume.class, f -> new Resume(f.field(PAUSED, Resume::pause))));

    private static final Codec<ClockOffset> OFFSET = ZIGZAG.as(ClockOffset::millis, ClockOffset::new);
    private static final Codec<List<Optional<Record>>> RECORDS = list(TransactionPlan.MAX_KEYS, optional(RECORD));

    static final Codec<TransactionReply> REPLY = union(
            "transaction reply kind",
            variant(
                    1,
                    Records.class,
                    f -> new Records(
                            f.field(REVISION, Records::revision),
                            f.field(ZIGZAG, Records::logTimeMillis),
                            f.field(OFFSET, Records::offset),
                            f.field(REVISION, Records::lastRemoval),
                            f.field(RECORDS, Records::records))),
            variant(2, Done.class, _ -> new Done()),
            variant(3, Refused.class, _ -> new Refused()),
            variant(4, Paused.class, f -> f.field(PAUSED, paused -> paused)),
            variant(
                    5,
                    NotServed.class,
                    f -> new NotServed(f.field(PROBLEM, NotServed::problem), f.field(TEXT, NotServed::detail))));

    private TransactionCodecV1() {}

    /** Returns the value of a row. That of a free row is empty. */
    public static Bytes encode(TransactionRecord record) {
        return ROW.encode(record);
    }

    public static TransactionRecord decode(Bytes encoded) {
        return ROW.decode(encoded);
    }
}
