package io.quorate.core.replica.lock;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.lock.Claim.Mode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that a long request has used without having locked them (ADR 68). Its task fills it, and then passes it to the
 * event loop.
 *
 * <p>A request that writes only its locked keys takes effect at its snapshot, provided that it has read no key which
 * another was about to change. Any other takes effect when it has locked the rest, provided that its snapshot is still
 * {@linkplain #isCurrent current}.
 */
public final class Footprint {
    private final Claim own;
    private final List<Claim> others;
    private final long startMillis;
    private final Map<Bytes, Mode> read = new LinkedHashMap<>();
    private Map<Bytes, Mode> written = Map.of();
    private Optional<Claim.Prefix> listed = Optional.empty();
    private long earliestExpiryMillis = Record.NEVER;
    private boolean hasConflict;

    /**
     * @param others the other locks at the time of the snapshot
     * @param startMillis the log time of the snapshot
     */
    public Footprint(Claim own, List<Claim> others, long startMillis) {
        this.own = own;
        this.others = others;
        this.startMillis = startMillis;
    }

    private boolean isOwn(Bytes key) {
        return own.conflictsWith(key, Mode.SHARED);
    }

    /** Returns false if the snapshot may have an outdated version of the key, or only some of its pages. */
    public boolean mayRead(Bytes key) {
        for (Claim other : others) {
            hasConflict |= other.keys().get(key) == Mode.EXCLUSIVE;
        }
        return !hasConflict;
    }

    /** Like {@link #mayRead}, for all keys with a prefix. */
    public boolean mayList(Bytes prefix) {
        if (listed.filter(wider -> prefix.startsWith(wider.start())).isEmpty() && !own.isPartition()) {
            Claim claim = Claim.toList(listed.isEmpty() ? prefix : Bytes.EMPTY);
            listed = claim.prefix();
            hasConflict |= others.stream().anyMatch(claim::conflictsWith);
        }
        return !hasConflict;
    }

    /** Notes when a record that the request has seen, or one of its fields, expires. */
    public void found(Bytes key, Record record) {
        long dueMillis = FieldTimes.dueMillis(record);
        if (dueMillis < earliestExpiryMillis && !record.expiredAt(startMillis) && !isOwn(key)) {
            earliestExpiryMillis = dueMillis;
        }
    }

    /** Notes when something else that the request has seen expires. */
    public void expiresAt(long logTimeMillis) {
        earliestExpiryMillis = Math.min(earliestExpiryMillis, logTimeMillis);
    }

    /** Takes the keys of a request that is about to log changes. */
    public void complete(List<UsedKey> keys) {
        if (keys.stream().anyMatch(used -> used.isChanged() && !isOwn(used.storedKey()))) {
            written = LinkedHashMap.newLinkedHashMap(own.keys().size() + keys.size());
            written.putAll(own.keys());
            for (UsedKey used : keys) {
                if (used.isChanged()) {
                    written.put(used.storedKey(), Mode.EXCLUSIVE);
                } else {
                    read.put(used.storedKey(), Mode.SHARED);
                }
            }
        }
    }

    public boolean hasConflict() {
        return hasConflict;
    }

    /** The locks that the request needs for its changes; empty if it has them. */
    public Optional<Claim> missingLocks() {
        return written.isEmpty() ? Optional.empty() : Optional.of(Claim.toHold(written));
    }

    /**
     * Whether the request would have the same result now. That takes no time for each of its own keys.
     *
     * @param changed the keys that have changed since the snapshot
     * @param locks the current locks of others
     */
    public boolean isCurrent(Collection<Bytes> changed, List<Claim> locks, long logTimeMillis) {
        return logTimeMillis < earliestExpiryMillis
                && Stream.of(Claim.toHold(written), new Claim(read, listed, false))
                        .noneMatch(used -> locks.stream().anyMatch(used::conflictsWith)
                                || changed.stream().anyMatch(key -> used.conflictsWith(key, Mode.EXCLUSIVE)));
    }
}
