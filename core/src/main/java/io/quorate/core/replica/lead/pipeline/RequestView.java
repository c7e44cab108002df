package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.evaluation.PendingLoads;
import io.quorate.core.replica.evaluation.PendingLoads.StoreKey;
import io.quorate.core.replica.evaluation.RemoteKeys;
import io.quorate.core.replica.evaluation.ScannedKeys;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.FrozenTable;
import io.quorate.core.replica.table.Lookup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition as one request reads it: the uncommitted tail, then the memtables, then the store.
 *
 * <p>A record that the store cannot supply at once is a <em>miss</em>, and reads as absent. The atomic command runs on,
 * only to find its other misses. Its result is discarded, the misses are loaded together, and it runs again. Loaded
 * records stay valid as in {@link PendingLoads}: whatever changes after a load was issued remains in memory until that
 * load has completed. A page of keys is always a miss at first; one is loaded in each round.
 */
public final class RequestView implements PartitionView {

    private static final Value OMITTED = Value.raw(Bytes.EMPTY, "");

    /** Smaller strings take at most half of an atomic command's budget. */
    private static final long MIN_OMITTED_BYTES = Budget.MAX_READ_BYTES / Budget.MAX_KEYS / 2;

    /** The concurrent loads of one request. */
    private static final int MAX_LOADS = 64;

    /** The records that a request holds for its later atomic commands. Their replies would end it before they are used up. */
    private static final long MAX_PREFETCHED_BYTES = 2 << 20;

    /** After this many reads of the store by one command, the event loop serves other partitions. */
    private static final int MAX_INLINE_READS = 4_096;

    /** So it does after one request has read this much, which it keeps in memory. */
    private static final long MAX_INLINE_BYTES = 8 << 20;

    private static final SequencedSet<StoreKey> NO_MISSES = Collections.unmodifiableSequencedSet(new LinkedHashSet<>());

    /** @param isWhole false if the string was omitted, so that a later atomic command may have to read it again */
    private record Loaded(Optional<Record> record, boolean isWhole) {}

    /** Finds the keys whose strings the request does not look at. */
    public interface BlindKeys {
        Set<Bytes> blindKeys();
    }

    private final Replica replica;
    private final WorkerContext context;
    private final OpenEntry openEntry;
    private final LeaderContext leader;

    /** False while the request is likely to replace what it reads from the memtables. */
    public boolean caches = true;

    // Most requests need none of these, so each is created for its first element.
    private Map<StoreKey, Loaded> stored = Collections.emptyMap();
    private SequencedSet<StoreKey> misses = NO_MISSES;
    private Map<ScanRequest, ScannedKeys> pages = Collections.emptyMap();
    private Set<StoreKey> prefetches = Set.of();
    private List<Integer> seeds = List.of();
    private @Nullable Transaction transaction;
    private RemoteKeys remote = RemoteKeys.NONE;
    private BlindKeys findBlindKeys = Set::of;
    private @Nullable Set<Bytes> blindKeys;
    private boolean hasListed;
    private int usedSeeds;
    private @Nullable ScanRequest missedPage;

    /** The newest frozen memtable whose changes the loaded records include. */
    private @Nullable FrozenTable revalidated;

    private long requiredIndex;
    private int rounds;
    private int inlineReads;
    private long inlineBytes;
    private int loading;
    private long loadedBytes;
    private long prefetchedBytes;
    private boolean hasFailed;

    public RequestView(LeaderContext leader) {
        this.replica = leader.replica();
        this.context = leader.worker();
        this.openEntry = leader.openEntry();
        this.leader = leader;
    }

    /** Adds the keys that a transaction has got from other partitions. */
    void include(Transaction acquired) {
        transaction = acquired;
        remote = acquired.remote();
    }

    /** Lets the large values of these keys read as empty, so that they take no memory and no budget. */
    public void omitStrings(BlindKeys keys) {
        inlineReads = 0;
        findBlindKeys = keys;
        blindKeys = null;
    }

    private boolean isBlind(Bytes key) {
        if (blindKeys == null) {
            blindKeys = findBlindKeys.blindKeys();
        }
        return blindKeys.contains(key);
    }

    private Record needed(Space space, Bytes key, Record record) {
        return space == Space.KEYS && record.value().bytes().length() >= MIN_OMITTED_BYTES && isBlind(key)
                ? withoutString(record)
                : record;
    }

    public static Record withoutString(Record record) {
        return CollectionType.of(record.value()).isPresent()
                ? record
                : record.withValue(OMITTED).withOrigin("");
    }

    public RemoteKeys remote() {
        return remote;
    }

    /** Whether the key is in a partition that this view can tell nothing about. It then reads as absent. */
    private boolean isUnknown(Bytes key) {
        return transaction != null && transaction.plan.partitionOf(key) != replica.partition;
    }

    @Override
    public boolean areTogether(Bytes one, Bytes other) {
        return transaction == null || transaction.plan.partitionOf(one) == transaction.plan.partitionOf(other);
    }

    @Override
    public Optional<Bytes> collectionPage(Bytes pageKey) {
        return (remote.hasPage(pageKey) ? remote.page(pageKey) : read(Space.PAGES, pageKey))
                .map(record -> record.value().bytes());
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        return remote.newId(openEntry.newCollectionId(databasePrefix));
    }

    @Override
    public int randomSeed() {
        if (usedSeeds == seeds.size()) {
            seeds = seeds.isEmpty() ? new ArrayList<>(1) : seeds;
            seeds.add(context.redis().randomSeed());
        }
        return seeds.get(usedSeeds++);
    }

    @Override
    public Optional<Value> replaced(Bytes key) {
        return openEntry.mayHavePages() || remote.has(key)
                ? read(Space.KEYS, key).map(Record::value)
                : Optional.empty();
    }

    @Override
    public Optional<Record> unexpired(Bytes key) {
        if (remote.has(key)) {
            return remote.unexpired(key).map(remote.evaluation(key, openEntry.evaluation())::toWallTime);
        }
        // Only some pages of a key that a long write has locked may be written. The command waits for that key anyway.
        Record found = leader.longLocks().holds(key) ? null : find(Space.KEYS, key);
        if (found != null && FieldTimes.of(found.value()).earliestMillis() <= openEntry.logTimeMillis()) {
            // The command may see any field as expired that is due by now.
            hasExpired(openEntry.logTimeMillis());
        }
        return found == null || hasExpired(found.expiresMillis())
                ? Optional.empty()
                : Optional.of(openEntry.offset().toWallTime(found));
    }

    @Override
    public int level() {
        return context.level();
    }

    @Override
    public long nowMillis(Bytes key, long localMillis) {
        return remote.evaluation(key, openEntry.evaluation()).wallMillis();
    }

    @Override
    public Revision watchRemoval(Bytes key) {
        return remote.has(key) ? remote.lastRemoval(key) : openEntry.watchRemoval(key);
    }

    @Override
    public boolean mayBeWatched(Bytes key) {
        return remote.has(key) || openEntry.removals.mayBeWatched(key);
    }

    @Override
    public Revision lastRemoval(Bytes key) {
        return remote.has(key) ? remote.lastRemoval(key) : openEntry.removals.lastOf(key);
    }

    @Override
    public Optional<Record> stored(Bytes key) {
        return read(Space.KEYS, key);
    }

    @Override
    public void revealRevisions() {
        openEntry.revealRevisions();
    }

    /** Whether a time in this partition has passed. */
    public boolean hasExpired(long expiresMillis) {
        if (expiresMillis > openEntry.logTimeMillis()) {
            return false;
        }
        if (expiresMillis > replica.table.logTimeMillis()) {
            // Log time must reach the expiry before a client sees it, or a later leader could return the key again.
            requiredIndex = openEntry.advanceTimeTo(expiresMillis);
        }
        return true;
    }

    @Override
    public Page page(Bytes prefix, Bytes from, int limit) {
        var request = new ScanRequest(replica.partition, prefix, from, limit, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        hasListed = true;
        ScannedKeys keys = pages.get(request);
        if (keys == null || !keys.catchUp(replica.log, openEntry.changes)) {
            missedPage = missedPage == null ? request : missedPage;
            return Page.EMPTY;
        }
        requiredIndex = openEntry.lastAssignedIndex();
        return keys.unexpired(this::hasExpired);
    }

    /** Returns a record as stored, expired or not. */
    public Optional<Record> read(Space space, Bytes key) {
        return Optional.ofNullable(find(space, key));
    }

    private @Nullable Record find(Space space, Bytes key) {
        if (space == Space.KEYS && (remote.has(key) || isUnknown(key))) {
            return remote.has(key) ? remote.stored(key).orElse(null) : null;
        }
        if (requiredIndex != openEntry.lastAssignedIndex() && openEntry.isUncommitted(space, key)) {
            requiredIndex = openEntry.lastAssignedIndex();
        }
        return switch (openEntry.lookup(space, key, caches && space.isClientData())) {
            case Lookup.Found(Record record) -> needed(space, key, record);
            case Lookup.Absent _ -> null;
            case Lookup.NotInMemory _ -> readStore(new StoreKey(space, key)).orElse(null);
        };
    }

    private Optional<Record> readStore(StoreKey at) {
        Loaded known = stored.get(at);
        if (known != null && (known.isWhole() || isBlind(at.key()))) {
            return known.record().map(record -> needed(at.space(), at.key(), record));
        }
        Optional<RedisEnvironment.Stored> now = ++inlineReads > MAX_INLINE_READS
                        || inlineBytes > MAX_INLINE_BYTES
                        || leader.loads().isInFlight(at.space(), at.key())
                ? Optional.empty()
                : context.redis().readNow(replica.partition, at.space(), at.key());
        if (now.isEmpty()) {
            miss(at);
            return Optional.empty();
        }
        inlineBytes += now.get().record().map(Record::bytes).orElse(0L);
        // The store's cache has a key almost as quickly, and a second copy would become garbage in the old generation.
        if (at.space() != Space.KEYS || now.get().record().isEmpty()) {
            replica.table.loaded(at.space(), at.key(), now.get().record());
        }
        return keep(at, now.get().record());
    }

    private void miss(StoreKey at) {
        misses = misses.isEmpty() ? new LinkedHashSet<>() : misses;
        misses.add(at);
    }

    private Optional<Record> keep(StoreKey at, Optional<Record> record) {
        Loaded loaded = loaded(at, record);
        stored = stored.isEmpty() ? new LinkedHashMap<>() : stored;
        stored.put(at, loaded);
        return loaded.record();
    }

    private Loaded loaded(StoreKey at, Optional<Record> record) {
        Optional<Record> kept = record.map(found -> needed(at.space(), at.key(), found));
        return new Loaded(kept, kept.equals(record));
    }

    /** Adds a key that a later atomic command declares to the next load, unless it is in memory or in the store's cache. */
    public void prefetch(Bytes key) {
        StoreKey at = new StoreKey(Space.KEYS, key);
        if (misses.size() < Budget.MAX_KEYS
                && inlineBytes + prefetches.size() * leader.loads().lastRecordBytes() < MAX_PREFETCHED_BYTES
                && !stored.containsKey(at)
                && !misses.contains(at)
                && openEntry.lookup(Space.KEYS, key) instanceof Lookup.NotInMemory) {
            var _ = readStore(at);
            if (misses.contains(at)) {
                prefetches = prefetches.isEmpty() ? new LinkedHashSet<>() : prefetches;
                prefetches.add(at);
            }
        }
    }

    @Override
    public boolean hasMisses() {
        return !misses.isEmpty() || missedPage != null || remote.hasMisses();
    }

    public boolean hasListed() {
        return hasListed;
    }

    public void require(long index) {
        requiredIndex = index;
    }

    /** The entry that must be committed before a client may see what was read. */
    public long requiredIndex() {
        return requiredIndex;
    }

    /** How often the misses were loaded since the request last discarded its records. */
    public int rounds() {
        return rounds;
    }

    /**
     * Loads the misses, at most {@link #MAX_LOADS} at a time and until they fill the budget of an atomic command.
     *
     * @param onFailed called instead if a record is unreadable or the replica is dropped
     */
    public void load(Runnable onLoaded, Runnable onFailed) {
        rounds++;
        inlineReads = 0;
        inlineBytes = 0;
        usedSeeds = 0;
        loadNext(onLoaded, onFailed);
    }

    private void loadNext(Runnable onLoaded, Runnable onFailed) {
        Runnable failed = () -> {
            hasFailed = true;
            loadEnded(onLoaded, onFailed);
        };
        ScanRequest request = missedPage;
        if (request != null) {
            missedPage = null;
            loading++;
            long applied = replica.table.applied().index();
            replica.storeReads.scan(
                    request,
                    Bytes.EMPTY,
                    page -> {
                        pages = pages.isEmpty() ? new LinkedHashMap<>() : pages;
                        pages.put(request, new ScannedKeys(request, page, applied));
                        loadEnded(onLoaded, onFailed);
                    },
                    failed);
        }
        while (!misses.isEmpty() && loading < MAX_LOADS) {
            StoreKey at = misses.removeFirst();
            skipChanged();
            loading++;
            leader.loads()
                    .load(
                            at,
                            record -> {
                                arrived(at, record);
                                loadEnded(onLoaded, onFailed);
                            },
                            failed);
        }
        revalidate();
    }

    private void arrived(StoreKey at, Optional<Record> record) {
        if (!prefetches.contains(at)) {
            loadedBytes += keep(at, record).map(Record::bytes).orElse(0L);
        } else if (prefetchedBytes < MAX_PREFETCHED_BYTES) {
            prefetchedBytes += keep(at, record).map(Record::bytes).orElse(0L);
        }
    }

    /** Removes the next misses while memory has them. Such a key must not be loaded: its flush may not wait for that. */
    private void skipChanged() {
        while (!misses.isEmpty()
                && !(openEntry.lookup(
                                misses.getFirst().space(), misses.getFirst().key())
                        instanceof Lookup.NotInMemory)) {
            misses.removeFirst();
        }
    }

    /**
     * Brings the loaded records up to date if changes to them could leave memory during the loads just issued. Only those
     * of a frozen memtable can, because a later flush waits for these loads. So this takes one pass for each flush.
     */
    private void revalidate() {
        Optional<FrozenTable> newest = replica.table.newestUnflushed();
        if (newest.isEmpty() || newest.get() == revalidated) {
            return;
        }
        revalidated = newest.get();
        stored.replaceAll((at, record) -> switch (openEntry.lookup(at.space(), at.key())) {
            case Lookup.Found(Record newer) -> loaded(at, Optional.of(newer));
            case Lookup.Absent _ -> loaded(at, Optional.empty());
            case Lookup.NotInMemory _ -> record;
        });
    }

    private void loadEnded(Runnable onLoaded, Runnable onFailed) {
        if (--loading > 0) {
            return;
        }
        if (prefetchedBytes >= MAX_PREFETCHED_BYTES && !misses.isEmpty()) {
            misses.removeAll(prefetches);
        }
        skipChanged();
        if (hasFailed) {
            onFailed.run();
        } else if (hasMisses() && loadedBytes <= Budget.MAX_READ_BYTES) {
            loadNext(onLoaded, onFailed);
        } else {
            misses = NO_MISSES;
            prefetches = Set.of();
            loadedBytes = 0;
            prefetchedBytes = 0;
            onLoaded.run();
        }
    }

    /** Discards the loaded records, because the request waits without a load that keeps later changes in memory. */
    void discardLoaded() {
        stored.clear();
        pages.clear();
        misses = NO_MISSES;
        prefetches = Set.of();
        missedPage = null;
        usedSeeds = 0;
        inlineBytes = 0;
        rounds = 0;
    }
}
