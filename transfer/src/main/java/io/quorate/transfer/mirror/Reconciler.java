package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Makes keys equal in both clusters with a three-way merge. Every write is recorded in the ledger before it is sent and
 * is conditional on the revision that was read, so the process can be interrupted anywhere and repeated. Thread-safe
 * for disjoint keys.
 */
final class Reconciler {
    /** Covers the error in measuring a clock offset, and the skew between the nodes of one cluster. */
    private static final long CLOCK_TOLERANCE_MILLIS = 2_000;

    /** For how long the target's size limits are assumed to stay the same. */
    private static final long LIMITS_MILLIS = 1_000;

    /** A larger collection is not copied with its batch, which it would hold up. */
    private static final int SMALL_BYTES = 32 << 10;

    /** A longer collection is not read to find out its size. */
    private static final int SMALL_LENGTH = 500;

    /** For all batches together, because the first page of a short collection may still be large. */
    private static final int CONCURRENT_READS = 16;

    final AtomicLong copied = new AtomicLong();

    /** The clients' numbers of the target's databases that lack a key because they evict. */
    final Set<Integer> incomplete = new ConcurrentSkipListSet<>();

    private final Site from;
    private final Site to;
    private final LedgerV1 ledger;
    private final boolean bothWays;
    private final LongSupplier clock;
    private final Semaphore reads = new Semaphore(CONCURRENT_READS, true);

    private Map<Database, DatabaseLimit> evicting = Map.of();
    private long evictingUntilMillis = Long.MIN_VALUE;

    /** @param replaced the target's version, on which the write is conditional */
    private record Step(
            Side target,
            Bytes key,
            Optional<Record> version,
            Optional<ElementSpool> elements,
            Optional<Record> replaced,
            CommonAncestor before,
            long expiresMillis) {
        Site.Copy copy() {
            return new Site.Copy(key, version, CommonAncestor.revisionOf(replaced), elements);
        }
    }

    Reconciler(Site from, Site to, LedgerV1 ledger, boolean bothWays, LongSupplier clock) {
        this.clock = clock;
        this.from = from;
        this.to = to;
        this.ledger = ledger;
        this.bothWays = bothWays;
    }

    /**
     * Returns the keys that were modified concurrently and must be reconciled again.
     *
     * @param staleCollections receives the large collections, which need {@link #copyCollection}
     */
    List<Bytes> reconcile(List<Bytes> keys, Consumer<Bytes> staleCollections) throws RequestFailedException {
        List<Optional<Record>> allFrom = bothWays ? ChunkedStrings.read(from, keys) : from.read(keys);
        List<Optional<Record>> allTo = bothWays ? ChunkedStrings.read(to, keys) : to.read(keys);
        long aheadMillis = aheadMillis(allFrom, allTo);
        Map<Bytes, CommonAncestor> updates = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        Map<Bytes, Optional<Record>> shortCollections = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Bytes key = keys.get(i);
            Optional<Record> atFrom = allFrom.get(i);
            Optional<Record> atTo = allTo.get(i);
            CommonAncestor before = ledger.get(key);
            requireNoRegression(Side.FROM, before, atFrom);
            requireNoRegression(Side.TO, before, atTo);
            if (!bothWays && atTo.isEmpty() && atFrom.isPresent() && isEvicted(key, atFrom.get(), before)) {
                continue;
            }
            if (isCollection(atFrom) || (bothWays && isCollection(atTo))) {
                boolean isStale = isStaleCollection(before, atFrom, atTo);
                if (isStale && isShort(atFrom.orElseThrow())) {
                    shortCollections.put(key, atTo);
                } else if (isStale) {
                    staleCollections.accept(key);
                }
                continue;
            }
            if (CommonAncestor.areEqual(atFrom, atTo)) {
                CommonAncestor equal =
                        CommonAncestor.of(CommonAncestor.revisionOf(atFrom), CommonAncestor.revisionOf(atTo));
                if (!equal.expiring(before.expiresMillis()).equals(before)) {
                    updates.put(key, equal.expiring(expiry(atFrom, aheadMillis)));
                }
                continue;
            }
            if (bothWays && (atFrom.isEmpty() || atTo.isEmpty()) && isDue(before.expiresMillis())) {
                // The missing version may have expired early because of clock skew, which must not delete the other.
                before = CommonAncestor.NONE;
                if (isDue(expiry(atFrom.or(() -> atTo), aheadMillis))) {
                    updates.put(key, before);
                    continue;
                }
            }
            if (bothWays || atFrom.isPresent() || !before.equals(CommonAncestor.NONE)) {
                Side target = bothWays ? before.winner(atFrom, atTo).other() : Side.TO;
                Optional<Record> version = target.pick(atTo, atFrom);
                steps.add(new Step(
                        target,
                        key,
                        version,
                        Optional.empty(),
                        target.pick(atFrom, atTo),
                        before,
                        expiry(version, aheadMillis)));
            }
        }
        return write(updates, steps, shortCollections, staleCollections);
    }

    private static boolean isShort(Record collection) {
        return CollectionSummary.of(collection.value())
                .filter(summary -> summary.length() <= SMALL_LENGTH)
                .isPresent();
    }

    /**
     * Reads the short collections, and writes those that are small together with the other steps.
     *
     * @param collections the target's version of each
     */
    private List<Bytes> write(
            Map<Bytes, CommonAncestor> updates,
            List<Step> steps,
            Map<Bytes, Optional<Record>> collections,
            Consumer<Bytes> large)
            throws RequestFailedException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        List<WholeKey> small = collections.keySet().stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_READS, key -> readSmall(key, hasFailed)))
                .flatMap(Optional::stream)
                .toList();
        try {
            for (WholeKey whole : small) {
                steps.add(step(whole, Objects.requireNonNull(collections.remove(whole.key()))));
            }
            collections.keySet().forEach(large);
            return write(updates, steps);
        } finally {
            small.forEach(WholeKey::close);
        }
    }

    /** After an error, the rest of the batch is left to {@link #copyCollection} too, which reports it. */
    private Optional<WholeKey> readSmall(Bytes key, AtomicBoolean hasFailed) {
        reads.acquireUninterruptibly();
        try {
            return hasFailed.get() ? Optional.empty() : from.readCollection(key, SMALL_BYTES);
        } catch (RequestFailedException failed) {
            hasFailed.set(true);
            return Optional.empty();
        } finally {
            reads.release();
        }
    }

    private Step step(WholeKey whole, Optional<Record> replaced) throws RequestFailedException {
        Optional<Record> version = Optional.of(whole.record());
        CommonAncestor before = ledger.get(whole.key());
        requireNoRegression(Side.FROM, before, version);
        return new Step(Side.TO, whole.key(), version, whole.elements(), replaced, before, Record.NEVER);
    }

    /** A key that the target may have evicted is not copied until it changes, because that would only evict another. */
    private boolean isEvicted(Bytes key, Record original, CommonAncestor base) {
        if (Database.of(key).isSharded()
                || !base.isUnchanged(Side.FROM, original.revision())
                || !base.to().sent().isEmpty()) {
            return false;
        }
        Optional<DatabaseLimit> database = Optional.ofNullable(evicting().get(Database.of(key)))
                .filter(found -> found.limit().policy().mayEvict(original.expiresMillis() != Record.NEVER));
        database.ifPresent(found -> incomplete.add(found.number()));
        return database.isPresent();
    }

    private synchronized Map<Database, DatabaseLimit> evicting() {
        if (clock.getAsLong() >= evictingUntilMillis) {
            evicting = to.evicting();
            evictingUntilMillis = clock.getAsLong() + LIMITS_MILLIS;
        }
        return evicting;
    }

    private static boolean isCollection(Optional<Record> record) {
        return record.filter(WholeKey::isSummary).isPresent();
    }

    /** Equal summaries say nothing about the elements, so only the revisions are compared. */
    private boolean isStaleCollection(CommonAncestor base, Optional<Record> atFrom, Optional<Record> atTo)
            throws RequestFailedException {
        if (bothWays) {
            throw RequestFailedException.notApplied(
                    Problem.BAD_REQUEST,
                    "A two-way mirror cannot replicate Redis collections, because the last write would discard the other"
                            + " cluster's changes to all elements. Mirror one way, or choose a --prefix without"
                            + " collections.");
        }
        return !base.isUnchanged(Side.FROM, CommonAncestor.revisionOf(atFrom))
                || !base.isUnchanged(Side.TO, CommonAncestor.revisionOf(atTo));
    }

    /**
     * Replaces the target's key with the source's collection. The key must be reconciled again afterwards.
     *
     * @return false if the collection changes too often to be read
     */
    boolean copyCollection(Bytes key) throws RequestFailedException {
        Optional<Record> replaced = to.read(List.of(key)).getFirst();
        try (WholeKey whole = from.readCollection(key, Long.MAX_VALUE).orElse(null)) {
            if (whole == null) {
                return !isCollection(from.read(List.of(key)).getFirst());
            }
            write(new HashMap<>(), List.of(step(whole, replaced)));
            return true;
        }
    }

    /**
     * Returns how far the faster cluster clock is ahead of the mirror's, or 0 if that is irrelevant for these records.
     */
    private long aheadMillis(List<Optional<Record>> allFrom, List<Optional<Record>> allTo)
            throws RequestFailedException {
        boolean expires =
                Stream.concat(allFrom.stream(), allTo.stream()).anyMatch(record -> expiry(record, 0) != Record.NEVER);
        return bothWays && expires ? Math.max(0, Math.max(from.aheadMillis(), to.aheadMillis())) : 0;
    }

    private static long expiry(Optional<Record> record, long aheadMillis) {
        return record.map(Record::expiresMillis)
                .filter(millis -> millis != Record.NEVER)
                .map(millis -> millis - aheadMillis)
                .orElse(Record.NEVER);
    }

    private boolean isDue(long expiresMillis) {
        return expiresMillis != Record.NEVER && expiresMillis <= clock.getAsLong() + CLOCK_TOLERANCE_MILLIS;
    }

    /**
     * Throws if a source has been rolled back since the ledger was created, because lost writes would look like
     * deletions. Call it after reading that side, so that it covers everything that the read can have seen.
     */
    void requireNoRollback(Side side) throws RequestFailedException {
        for (String rollback : side.pick(from, to).rollbacks()) {
            if (isSource(side) && !ledger.hasRollback(side, rollback)) {
                throw stopped(name(side) + " was " + rollback);
            }
        }
    }

    /** A cluster that was restarted from stale disks reports no rollback, but its revisions decrease. */
    private void requireNoRegression(Side side, CommonAncestor base, Optional<Record> now)
            throws RequestFailedException {
        Revision copied = side.pick(base.from(), base.to()).revision();
        if (isSource(side) && now.isPresent() && now.get().revision().compareTo(copied) < 0) {
            requireNoRollback(side);
            throw stopped(name(side) + " has a key at revision " + now.get().revision() + " that was at " + copied);
        }
    }

    private boolean isSource(Side side) {
        return bothWays || side == Side.FROM;
    }

    private static String name(Side side) {
        return side.pick("The source cluster", "The target cluster (--to)");
    }

    static RequestFailedException stopped(String cause) {
        return RequestFailedException.notApplied(
                Problem.INTERNAL,
                cause + ". The mirror has stopped, because the other cluster may have the only copy of some writes. "
                        + LedgerV1.NEW_LEDGER_ADVICE);
    }

    /** Saves the updates and the intent of each step, takes the steps, and returns the keys whose condition has failed. */
    private List<Bytes> write(Map<Bytes, CommonAncestor> updates, List<Step> steps) throws RequestFailedException {
        steps.forEach(
                step -> updates.put(step.key(), step.before().sending(step.target(), step.version(), step.replaced())));
        ledger.save(updates);
        List<Bytes> conflicts = new ArrayList<>(write(Side.FROM, steps));
        conflicts.addAll(write(Side.TO, steps));
        return conflicts;
    }

    private List<Bytes> write(Side target, List<Step> all) throws RequestFailedException {
        List<Step> steps = all.stream().filter(step -> step.target() == target).toList();
        if (steps.isEmpty()) {
            return List.of();
        }
        requireNoRollback(target.other());
        Iterator<Optional<Revision>> written = ChunkedStrings.write(
                        target.pick(to, from),
                        target.pick(from, to),
                        steps.stream().map(Step::copy).toList())
                .iterator();
        Map<Bytes, CommonAncestor> base = new HashMap<>();
        List<Bytes> conflicts = new ArrayList<>();
        for (Step step : steps) {
            Revision source = CommonAncestor.revisionOf(step.version());
            Optional<Revision> copy = written.next();
            base.put(
                    step.key(),
                    copy.map(now -> target.pick(CommonAncestor.of(now, source), CommonAncestor.of(source, now))
                                    .expiring(step.expiresMillis()))
                            .orElse(step.before()));
            if (copy.isEmpty()) {
                conflicts.add(step.key());
            }
        }
        ledger.save(base);
        copied.addAndGet((long) steps.size() - conflicts.size());
        return List.copyOf(conflicts);
    }
}
