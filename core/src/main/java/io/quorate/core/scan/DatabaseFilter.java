package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanOutcome;
import io.quorate.core.redis.Databases;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Limits the pages of a scan to the keys that its prefix {@link Databases#selects}, and skips other databases unread. */
public record DatabaseFilter(Bytes prefix) implements UnaryOperator<ScanOutcome.Page> {
    /** @param page one with its keys, not only their number */
    @Override
    public ScanOutcome.Page apply(ScanOutcome.Page page) {
        List<KeyedRecord> records = page.records().stream()
                .filter(each -> Databases.selects(prefix, each.key()))
                .toList();
        return new ScanOutcome.Page(records, records.size(), page.next().flatMap(this::skip), page.served());
    }

    private Optional<Bytes> skip(Bytes next) {
        int database = Databases.of(next);
        return Optional.of(database == 0 || database == Databases.of(prefix) ? next : Databases.end(database));
    }
}
