package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.Budget.Usage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What an atomic command has done to its {@link Keyspace}. Nothing takes effect until the caller logs it. */
public final class ChangeSet {

    /** The keys that the atomic command has used, changed or not, in the order of first use. */
    public final List<UsedKey> usedKeys;

    public final List<Publication> publications = new ArrayList<>();
    /** The IDs of the collections whose pages no key owns any longer. */
    public final List<Bytes> droppedIds = new ArrayList<>(0);

    PageOverlay pages;
    KeyRanges cleared = KeyRanges.NONE;

    ChangeSet(List<UsedKey> usedKeys, PageOverlay pages) {
        this.usedKeys = usedKeys;
        this.pages = pages;
    }

    void reset(PageOverlay newPages) {
        pages = newPages;
        publications.clear();
        droppedIds.clear();
        cleared = KeyRanges.NONE;
    }

    public PageOverlay pages() {
        return pages;
    }

    /** The stored keys that the atomic command has {@linkplain Keyspace#clear cleared}. */
    public KeyRanges cleared() {
        return cleared;
    }

    /** The databases in which it changes keys, given the one that it has run in. */
    public Set<Database> databases(Database selected) {
        Set<Database> databases = new TreeSet<>(cleared.isEmpty() ? Set.of() : Set.of(selected));
        usedKeys.stream().filter(UsedKey::isChanged).forEach(used -> databases.add(Database.of(used.storedKey)));
        return databases;
    }

    /** Whether the atomic command does more than delete keys and publish messages. */
    public boolean storesValues() {
        for (int index = 0; index < usedKeys.size(); index++) {
            if (usedKeys.get(index).isChanged && usedKeys.get(index).value != null) {
                return true;
            }
        }
        return false;
    }

    void add(Publication publication, Budget budget) {
        if (budget.retain(UsedKey.HEAP_BYTES + (long) publication.bytes())) {
            publications.add(publication);
        }
        budget.countChange(Budget.CHANGE_BYTES + (long) publication.bytes());
    }

    /** Adds what follows from the records that the atomic command replaces. Call it once the command has run. */
    public void complete(PartitionView partition, KeyspaceEvents events, Budget budget) {
        for (int index = 0; index < usedKeys.size(); index++) {
            UsedKey used = usedKeys.get(index);
            if (used.isChanged && !used.isChanged()) {
                used.isWatched = partition.mayBeWatched(used.storedKey);
            }
        }
        if (events.has(KeyspaceEvents.EXPIRED) && !budget.isExceeded()) {
            notifyOverwrittenExpired(partition, events, budget);
        }
        releasePages(partition, budget);
    }

    /**
     * Publishes {@code expired} events for the expired keys that are overwritten, before the other messages. The expiry sweep
     * would no longer find these keys. It stops looking once it has read as much as the budget allows.
     */
    private void notifyOverwrittenExpired(PartitionView partition, KeyspaceEvents events, Budget budget) {
        int others = publications.size();
        long bytes = 0;
        for (UsedKey used : usedKeys) {
            if (used.isChanged() && !used.existed && budget.allows(Usage.READ_BYTES, bytes) && budget.charge(0)) {
                bytes += partition.unexpired(used.storedKey).map(Record::bytes).orElse(0L);
                if (partition.isExpired(used.storedKey)) {
                    events.expired(used.storedKey).forEach(message -> add(message, budget));
                }
            }
        }
        Collections.rotate(publications, -others);
    }

    private void releasePages(PartitionView partition, Budget budget) {
        for (int index = 0; index < usedKeys.size(); index++) {
            UsedKey used = usedKeys.get(index);
            if (used.isChanged() && budget.charge(0)) {
                Bytes id = used.replacedId;
                if (id == null) {
                    Optional<Value> before = partition.replaced(used.storedKey);
                    budget.countRead(before.isEmpty() ? 0 : before.get().bytes().length(), null);
                    id = before.map(StoredCollection::idOf).orElse(Bytes.EMPTY);
                }
                if (!id.isEmpty()) {
                    budget.retain(UsedKey.HEAP_BYTES);
                    droppedIds.add(id);
                }
            }
        }
        if (!droppedIds.isEmpty() || pages.changes() > 0) {
            Set<Bytes> owned = new LinkedHashSet<>();
            for (UsedKey used : usedKeys) {
                if (used.isChanged && used.value != null && used.changesCollection()) {
                    owned.add(StoredCollection.idOf(used.value));
                }
            }
            droppedIds.removeIf(owned::contains);
            pages.retain(owned);
        }
    }
}
