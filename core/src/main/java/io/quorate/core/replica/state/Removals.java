package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.log.Change;
import io.quorate.core.log.Space;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * When a leader has last removed a key. An absent key has no revision, so this shows whether it may have been created and
 * removed again. The barrier stands for the removals of earlier terms.
 *
 * <p>A leader does not learn when a watch ends, so it tracks the keys that were watched last. Once it has had to forget
 * one, it also tracks the other keys that were removed last. It errs toward a removal, and only if both limits are
 * exceeded during one watch.
 */
public final class Removals {
    static final int MAX_WATCHED = 4_096;
    static final int MAX_UNWATCHED = 4_096;

    private final long term;

    /** The entry that last removed a key, by the hash of the key. The oldest watch or removal comes first. */
    private final SequencedMap<Long, Long> watched = new LinkedHashMap<>();

    private final SequencedMap<Long, Long> unwatched = new LinkedHashMap<>();

    /** Whether a client may watch a key that is not in {@link #watched}. */
    private boolean watchesAny;

    private long lastIndex;

    /** Any key may have been removed by this entry. */
    private long clearedIndex;

    /** Any key that is not in {@link #watched} may have been removed by this entry. */
    private long forgottenIndex;

    public Removals(long term) {
        this.term = term;
    }

    /** Returns an independent copy, for another thread. */
    public Removals copy() {
        Removals copy = new Removals(term);
        copy.watched.putAll(watched);
        copy.unwatched.putAll(unwatched);
        copy.watchesAny = watchesAny;
        copy.lastIndex = lastIndex;
        copy.clearedIndex = clearedIndex;
        copy.forgottenIndex = forgottenIndex;
        return copy;
    }

    public void added(Change change, long index) {
        if (change instanceof Change.Clear || change instanceof Change.Barrier) {
            lastIndex = index;
            clearedIndex = index;
        } else if (change instanceof Change.Delete
                || (change instanceof Change.Expire expire && expire.space() == Space.KEYS)) {
            lastIndex = index;
            if (watchesAny || !watched.isEmpty()) {
                long hash = change.clientKey().orElseThrow().hash(term);
                if (watched.replace(hash, index) == null && watchesAny) {
                    addUnwatched(hash, index);
                }
            }
        }
    }

    private void addUnwatched(long hash, long index) {
        if (index > forgottenIndex) {
            unwatched.putLast(hash, index);
        }
        if (unwatched.size() > MAX_UNWATCHED) {
            forgottenIndex = Math.max(forgottenIndex, unwatched.pollFirstEntry().getValue());
        }
    }

    /** The last entry that removed any key. */
    public Revision last() {
        return new Revision(term, lastIndex);
    }

    /** Returns a revision that {@link #lastOf} the key will exceed if a later entry removes it. */
    public Revision watch(Bytes key) {
        watched.putLast(key.hash(term), removedIndex(key));
        if (watched.size() > MAX_WATCHED) {
            Map.Entry<Long, Long> oldest = watched.pollFirstEntry();
            watchesAny = true;
            addUnwatched(oldest.getKey(), oldest.getValue());
        }
        return last();
    }

    /** Like {@link #watch} for every key. */
    public void watchAll() {
        watchesAny = true;
    }

    public boolean mayBeWatched(Bytes key) {
        return watchesAny || (!watched.isEmpty() && watched.containsKey(key.hash(term)));
    }

    public Revision lastOf(Bytes key) {
        return new Revision(term, Math.max(clearedIndex, removedIndex(key)));
    }

    private long removedIndex(Bytes key) {
        long hash = key.hash(term);
        Long known = watched.get(hash);
        return known != null ? known : Math.max(forgottenIndex, unwatched.getOrDefault(hash, 0L));
    }
}
