package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.table.ScannedPage;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** A page of the applied state that the log brings up to date, so that a script can list keys atomically. */
public final class ScannedKeys {
    private final ScanRequest request;
    private final Optional<Bytes> next;

    /** The expiry of each key, in log time. */
    private final NavigableMap<Bytes, Long> expiries = new TreeMap<>();

    /** The last closed entry that the keys reflect. */
    private long index;

    /** @param index the applied index at which the page was requested */
    public ScannedKeys(ScanRequest request, ScannedPage page, long index) {
        this.request = request;
        this.next = page.next();
        this.index = index;
        page.records().forEach(each -> expiries.put(each.key(), each.record().expiresMillis()));
    }

    /**
     * Applies the later entries and the open one; returns false if some have been trimmed. The open entry is applied
     * again next time, which is harmless because changes are unconditional.
     */
    public boolean catchUp(ReplicaLog log, List<Change> open) {
        if (index < log.base().index()) {
            return false;
        }
        while (index < log.last().index()) {
            log.entryAt(++index).changes().forEach(this::apply);
        }
        open.forEach(this::apply);
        return true;
    }

    private void apply(Change change) {
        if (change instanceof Change.Clear(KeyRanges cleared)) {
            expiries.keySet().removeIf(cleared::contains);
        } else if (change instanceof Change.Put put && covers(put.key()) && Key.isKey(put.key())) {
            expiries.put(put.key(), put.record().expiresMillis());
        } else {
            change.clientKey().ifPresent(expiries::remove);
        }
    }

    private boolean covers(Bytes key) {
        return key.startsWith(request.prefix())
                && key.compareTo(request.start()) >= 0
                && next.map(end -> key.compareTo(end) < 0).orElse(true);
    }

    /** @param hasExpired tests an expiry time */
    public PartitionView.Page unexpired(LongPredicate hasExpired) {
        return new PartitionView.Page(
                expiries.entrySet().stream()
                        .filter(each -> !hasExpired.test(each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList(),
                next);
    }
}
