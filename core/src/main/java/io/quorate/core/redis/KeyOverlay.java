package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.PartitionView.Page;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The stored keys of a partition, overlaid with an atomic command's changes. Keys are read on first use, so a command that
 * only overwrites a key never reads it. One that uses a single key allocates nothing.
 */
final class KeyOverlay {
    /** Up to this many keys are searched one by one. */
    private static final int MAX_UNINDEXED_KEYS = 24;

    /** The work of correcting a count for one key. */
    private static final int COUNT_WORK = 4;

    private record Listed(Bytes prefix, Bytes start, int limit, Page page) {}

    private PartitionView partition;
    private Budget budget;
    /** The keys that the atomic command has used, in the order of first use. */
    final List<UsedKey> all = new ArrayList<>();

    private final UsedKey first = new UsedKey();

    /** Null until a key has to be searched among many. */
    private @Nullable Map<Bytes, UsedKey> byKey;

    /** A large DEL sorts its keys, so each is known to be new without a search. */
    private boolean isAscending = true;

    /** The keys that have been given a value; null until keys are listed. */
    private @Nullable NavigableSet<Bytes> written;

    /** A command asks for its key several times. */
    private @Nullable Bytes lastKey;

    private Database lastDatabase = Database.SHARDED;
    private UsedKey last = first;

    /** The stored page that was listed last. A script may ask for it in a loop, as with RANDOMKEY. */
    private @Nullable Listed listed;

    /** The {@linkplain LongKeys#weight weight} of the used keys. */
    private int weight;

    private int listedPages;
    private int listedKeys;

    /** The keys of the database before the atomic command; negative until they are counted. */
    private long countedKeys = -1;

    private boolean countsExpiredKeys;

    KeyOverlay(PartitionView partition, Budget budget) {
        this.partition = partition;
        this.budget = budget;
    }

    void reset(PartitionView newPartition, Budget newBudget) {
        partition = newPartition;
        budget = newBudget;
        all.clear();
        weight = 0;
        lastKey = null;
        last = first;
        byKey = null;
        isAscending = true;
        written = null;
        listed = null;
        listedPages = 0;
        listedKeys = 0;
        countedKeys = -1;
    }

    private @Nullable UsedKey find(Bytes storedKey) {
        if (byKey == null && all.size() > MAX_UNINDEXED_KEYS) {
            byKey = LinkedHashMap.newLinkedHashMap(2 * all.size());
            for (UsedKey each : all) {
                byKey.put(each.storedKey, each);
            }
        }
        if (byKey != null) {
            return byKey.get(storedKey);
        }
        for (int index = 0; index < all.size(); index++) {
            if (all.get(index).storedKey.equals(storedKey)) {
                return all.get(index);
            }
        }
        return null;
    }

    UsedKey use(Database database, Bytes key) {
        if (!database.equals(lastDatabase) || lastKey == null || !key.equals(lastKey)) {
            last = search(database, key);
            lastKey = key;
            lastDatabase = database;
        }
        return last;
    }

    /** A script uses a few keys many times, so this looks for one before it builds the stored key. */
    private UsedKey search(Database database, Bytes key) {
        Bytes prefix = database.prefix();
        for (int index = all.size() - 1; index >= 0 && all.size() <= MAX_UNINDEXED_KEYS && !prefix.isEmpty(); index--) {
            Bytes stored = all.get(index).storedKey;
            if (stored.length() == prefix.length() + key.length()
                    && stored.hasAt(prefix.length(), key)
                    && stored.startsWith(prefix)
                    && !Database.isEscaped(stored)
                    && Key.isKey(stored)) {
                return all.get(index);
            }
        }
        return use(database.stored(key));
    }

    UsedKey use(Bytes storedKey) {
        boolean isGreatest =
                isAscending && (all.isEmpty() || all.getLast().storedKey.compareTo(storedKey) < 0);
        UsedKey used = isGreatest ? null : find(storedKey);
        if (used == null) {
            isAscending = isGreatest;
            used = (all.isEmpty() ? first : new UsedKey()).reset(storedKey);
            // A command may go on to its last argument, but a stopped long request must not grow.
            if (budget.retain(UsedKey.HEAP_BYTES + (long) storedKey.length())) {
                add(used);
            }
        }
        budget.admit(Usage.KEYS, weight);
        return used;
    }

    private void add(UsedKey used) {
        all.add(used);
        weight += LongKeys.weight(used.storedKey);
        if (byKey != null) {
            byKey.put(used.storedKey, used);
        }
    }

    UsedKey read(UsedKey used) {
        if (used.isRead || !budget.charge(0)) {
            return used;
        }
        used.isRead = true;
        Optional<Record> before = partition.unexpired(used.storedKey);
        if (before.isPresent()) {
            Value stored = before.get().value();
            used.existed = true;
            used.wasCollection = CollectionType.of(stored).isPresent();
            used.expiresBeforeMillis = before.get().expiresMillis();
            if (!used.isChanged) {
                budget.retain(used.set(stored));
            }
            budget.countRead(stored.bytes().length(), null);
        }
        return used;
    }

    void change(UsedKey used, @Nullable Value value, Lifetime lifetime) {
        long before = used.changedBytes();
        if (!used.isChanged && used.value != null) {
            used.replacedId = StoredCollection.idOf(used.value);
        }
        if (written != null && value != null) {
            written.add(used.storedKey);
        }
        used.isChanged = true;
        budget.retain(used.set(value));
        used.lifetime = lifetime;
        budget.countTouched(used.changedBytes());
        budget.countChange(used.changedBytes() - before);
    }

    /** See {@link PartitionView#page}. Returns a last page once the budget is exceeded. */
    Page page(Bytes prefix, Bytes start, int limit) {
        if (!budget.charge(0)
                || prefix.length() > Limits.MAX_STORED_KEY_BYTES
                || start.length() > Limits.MAX_STORED_KEY_BYTES + 1) {
            return Page.EMPTY;
        }
        if (listed == null
                || !listed.prefix().equals(prefix)
                || !listed.start().equals(start)
                || listed.limit() != limit) {
            if (!budget.admit(Usage.LISTED_PAGES, ++listedPages)) {
                return Page.EMPTY;
            }
            listed = new Listed(prefix, start, limit, partition.page(prefix, start, limit));
        }
        Page stored = listed.page();
        Set<Bytes> keys = new TreeSet<>(stored.keys());
        for (Bytes key : written().tailSet(start.compareTo(prefix) < 0 ? prefix : start)) {
            if (!key.startsWith(prefix)
                    || stored.next().filter(next -> key.compareTo(next) >= 0).isPresent()) {
                break;
            }
            if (Key.isKey(key)) {
                keys.add(key);
            }
        }
        budget.charge(keys.size());
        keys.removeIf(key -> {
            UsedKey used = find(key);
            return used != null && used.isChanged && used.value == null;
        });
        listedKeys += keys.stream().mapToInt(LongKeys::weight).sum();
        budget.countTouched((long) keys.size() * Budget.CHANGE_BYTES);
        budget.admit(Usage.LISTED_KEYS, listedKeys);
        return new Page(List.copyOf(keys), stored.next());
    }

    /** Counts the keys of the atomic command's database, which is not sharded. */
    long count(Database database) {
        Bytes prefix = database.prefix();
        if (countedKeys < 0) {
            OptionalLong maintained = partition.maintainedCount(database);
            countsExpiredKeys = maintained.isPresent();
            countedKeys = maintained.orElseGet(() -> countListed(prefix));
        }
        long count = countedKeys;
        for (int index = 0; index < all.size() && budget.charge(COUNT_WORK); index++) {
            UsedKey used = all.get(index);
            Bytes key = used.storedKey;
            if (key.startsWith(prefix) && Key.isKey(key)) {
                boolean wasCounted = read(used).existed || (countsExpiredKeys && partition.isExpired(key));
                count += (used.value == null ? 0 : 1) - (wasCounted ? 1 : 0);
            }
        }
        return count;
    }

    private long countListed(Bytes prefix) {
        long count = 0;
        Optional<Bytes> from = Optional.of(prefix);
        while (from.isPresent()
                && budget.charge(0)
                && budget.admit(Usage.LISTED_PAGES, ++listedPages)
                && budget.admit(Usage.LISTED_KEYS, count)) {
            Page page = partition.page(prefix, from.get(), Budget.KEYS_THRESHOLD + 1);
            count += page.keys().size();
            from = page.next();
        }
        return count;
    }

    private NavigableSet<Bytes> written() {
        if (written == null) {
            written = all.stream()
                    .filter(used -> used.isChanged && used.value != null)
                    .map(UsedKey::storedKey)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return written;
    }
}
