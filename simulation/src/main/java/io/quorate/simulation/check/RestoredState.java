package io.quorate.simulation.check;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.simulation.machine.StateKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a restore makes of one partition: its committed log up to the restore point, with the transactions and the large
 * write that are open there resolved. The server's {@code Replay} takes the same steps on backup files.
 */
public final class RestoredState {
    public final long index;
    private final CommittedLog log;
    private final PageCheck pageCheck;

    private final List<Change> resolved = new ArrayList<>();
    private final Map<Bytes, Optional<Record>> resolvedKeys = new HashMap<>();

    RestoredState(CommittedLog log, PageCheck pageCheck, long index) {
        this.log = log;
        this.pageCheck = pageCheck;
        this.index = index;
    }

    /** Applies a change that the log lacks at the restore point. */
    public void apply(Change change) {
        resolved.add(change);
        change.clientKey()
                .ifPresent(key -> resolvedKeys.put(
                        key, change instanceof Change.Put put ? Optional.of(put.record()) : Optional.empty()));
    }

    /** Applies the remaining parts of a large write that is decided, or drops the new pages of one that is not. */
    public void resolveLargeWrite() {
        StagedParts staged = log.staged(index);
        staged.freshIds().forEach(id -> apply(new Change.DeletePage(id)));
        if (staged.isDecided()) {
            log.stagedChanges(index).forEach(this::apply);
        }
    }

    public boolean hasOpenLargeWrite() {
        return log.staged(index).isPartlyApplied();
    }

    /** Returns the record of a key, even if it has expired. */
    public Optional<Record> stored(Bytes key) {
        return resolvedKeys.getOrDefault(key, log.state(Space.KEYS, key, index));
    }

    /** Whether the restore has resolved a change that stores this value. */
    public boolean hasResolved(Bytes key, Bytes value) {
        return resolvedKeys
                .getOrDefault(key, Optional.empty())
                .filter(record -> record.value().bytes().equals(value))
                .isPresent();
    }

    /** Checks that the restored pages are exactly those that the restored keys refer to. */
    public void checkPages() {
        if (resolved.isEmpty() && !hasOpenLargeWrite()) {
            return;
        }
        Map<StateKey, Record> pages = new HashMap<>(pageCheck.pagesAt(index));
        for (Change change : resolved) {
            if (change instanceof Change.PutPage(Bytes key, Record page)) {
                pages.put(new StateKey(Space.PAGES, key), page);
            } else if (change instanceof Change.DeletePage(Bytes prefix)) {
                pages.keySet().removeIf(page -> page.key().startsWith(prefix));
            }
        }
        Stream<Bytes> keys = Stream.concat(log.keys.stream().map(StateKey::key), resolvedKeys.keySet().stream());
        pageCheck.checkOwners(
                "restored to entry " + index, keys.distinct().sorted().toList(), this::stored, pages);
    }
}
