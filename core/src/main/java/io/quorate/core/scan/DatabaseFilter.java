package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Limits the pages of a scan to the keys of a prefix. The range of the sharded database encloses the others. A leader ends a
 * page where one of them begins, so it is skipped unread.
 */
public record DatabaseFilter(KeyPrefix prefix) implements UnaryOperator<ScanOutcome.Page> {
    /** A leader of release 0.6.0 also counts markers, and the keys of a database that has none. */
    public static ScanDetail detailToCount(int level) {
        return level > FeatureLevel.V0_6 ? ScanDetail.COUNT : ScanDetail.KEYS;
    }

    @Override
    public ScanOutcome.Page apply(ScanOutcome.Page page) {
        List<KeyedRecord> records = page.records().stream()
                .filter(each -> prefix.contains(each.key()))
                .toList();
        int count = page.count() - (page.records().size() - records.size());
        return new ScanOutcome.Page(records, count, page.next().flatMap(this::skip), page.served());
    }

    /** Returns the first position from this one on that is in the prefix's range; empty if there is none. */
    public Optional<Bytes> skip(Bytes position) {
        Database database = Database.of(position);
        return database.isSharded() || prefix.covers(position)
                ? Optional.of(position)
                : Optional.of(database.end()).filter(prefix::covers);
    }
}
