package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.KEY;
import static io.quorate.core.wire.Codecs.PROBLEM;
import static io.quorate.core.wire.Codecs.RECORD;
import static io.quorate.core.wire.Codecs.TEXT;
import static io.quorate.core.wire.Codecs.bytes;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanOutcome.NotServed;
import io.quorate.api.ScanOutcome.Page;
import io.quorate.api.ScanRequest;
import io.quorate.core.message.ClientReply.Counted;
import java.util.List;

/** The layouts of scans, key counts and their outcomes. */
final class ScanCodecV1 {
    private static final Codec<Bytes> FROM = bytes(Limits.MAX_STORED_KEY_BYTES + 1);
    private static final Codec<ScanDetail> DETAIL =
            enumeration("scan detail", 1, List.of(ScanDetail.COUNT, ScanDetail.KEYS, ScanDetail.VALUES));
    private static final Codec<ReadOutcome.Served> SERVED =
            Codec.of(ReadOutcomeCodecV1::writeServed, ReadOutcomeCodecV1::readServed);
    private static final Codec<KeyedRecord> KEYED_RECORD =
            record(f -> new KeyedRecord(f.field(KEY, KeyedRecord::key), f.field(RECORD, KeyedRecord::record)));

    static final Codec<ScanOutcome> OUTCOME = union(
            "scan outcome kind",
            variant(
                    1,
                    Page.class,
                    f -> new Page(
                            f.field(list(ScanRequest.MAX_LIMIT, KEYED_RECORD), Page::records),
                            f.field(INT, Page::count),
                            f.field(optional(FROM), Page::next),
                            f.field(SERVED, Page::served))),
            variant(
                    2,
                    NotServed.class,
                    f -> new NotServed(f.field(PROBLEM, NotServed::problem), f.field(TEXT, NotServed::detail))));

    static final Codec<Counted> COUNTED = record(f -> new Counted(
            f.field(optional(Codecs.KEY_COUNTS), Counted::counts), f.field(Codecs.REVISION, Counted::applied)));

    private ScanCodecV1() {}

    /** The partition is part of the enclosing forwarded request. */
    static Codec<ScanRequest> request(int partition) {
        return record(f -> new ScanRequest(
                partition,
                f.field(bytes(Limits.MAX_STORED_KEY_BYTES), ScanRequest::prefix),
                f.field(FROM, ScanRequest::from),
                f.field(INT, ScanRequest::limit),
                f.field(INT, ScanRequest::maxBytes),
                f.field(DETAIL, ScanRequest::detail)));
    }
}
