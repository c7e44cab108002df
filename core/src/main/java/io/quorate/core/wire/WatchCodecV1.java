package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.KEY;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PROBLEM;
import static io.quorate.core.wire.Codecs.RECORD;
import static io.quorate.core.wire.Codecs.REVISION;
import static io.quorate.core.wire.Codecs.TEXT;
import static io.quorate.core.wire.Codecs.ZIGZAG;
import static io.quorate.core.wire.Codecs.bytes;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.api.KeyChange.Deleted;
import io.quorate.api.KeyChange.Expired;
import io.quorate.api.KeyChange.Put;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchOutcome.Changes;
import io.quorate.api.WatchOutcome.NotServed;
import io.quorate.api.WatchRequest;
import java.util.List;
import java.util.function.Function;

/** The layouts of watch requests and their outcomes. */
final class WatchCodecV1 {
    /** More than a reply can hold, because a reply exceeds its byte limit by at most one entry. */
    private static final int MAX_CHANGES = 1 << 20;

    private static final Codec<KeyChange> CHANGE = union(
            "key change kind",
            variant(1, Put.class, change(RECORD, Put::record, Put::new)),
            variant(2, Deleted.class, change(REVISION, Deleted::revision, Deleted::new)),
            variant(3, Expired.class, change(REVISION, Expired::revision, Expired::new)));

    static final Codec<WatchOutcome> OUTCOME = union(
            "watch outcome kind",
            variant(
                    1,
                    Changes.class,
                    f -> new Changes(
                            f.field(list(MAX_CHANGES, CHANGE), Changes::changes),
                            f.field(REVISION, Changes::upTo),
                            f.field(NAME, Changes::worker))),
            variant(
                    2,
                    NotServed.class,
                    f -> new NotServed(f.field(PROBLEM, NotServed::problem), f.field(TEXT, NotServed::detail))));

    static final Codec<List<Revision>> ENTRIES = list(MAX_CHANGES, REVISION);

    private interface ChangeConstructor<C, V> {
        C create(Bytes key, V payload, int item, long logTimeMillis);
    }

    private WatchCodecV1() {}

    /** The partition is part of the enclosing forwarded request. */
    static Codec<WatchRequest> request(int partition) {
        return record(f -> new WatchRequest(
                partition,
                f.field(bytes(Limits.MAX_STORED_KEY_BYTES), WatchRequest::prefix),
                f.field(optional(REVISION), WatchRequest::after),
                f.field(INT, WatchRequest::items),
                f.field(INT, WatchRequest::maxBytes),
                f.field(INT, WatchRequest::waitMillis)));
    }

    private static <C extends KeyChange, V> Function<Codec.Fields<C>, C> change(
            Codec<V> payload, Function<C, V> getter, ChangeConstructor<C, V> constructor) {
        return f -> {
            Bytes key = f.field(KEY, KeyChange::key);
            int item = f.field(INT, KeyChange::item);
            long logTimeMillis = f.field(ZIGZAG, KeyChange::logTimeMillis);
            return constructor.create(key, f.field(payload, getter), item, logTimeMillis);
        };
    }
}
