package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.PartitionView;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.redis.search.IndexInfo.Failures;
import io.quorate.search.index.Indexed;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One index, as a cache of the keys with its prefixes. Its only operation makes the document of a key equal to a snapshot.
 * That is done for the keys that have changed or expired, and in a <em>repair</em> for all keys that the snapshot or the index
 * has. A repair builds a new index, and follows a restart, an installed snapshot, too many changes and any failure.
 *
 * <p>One thread at a time updates it.
 */
final class DerivedIndex {
    private static final Logger LOG = LoggerFactory.getLogger(DerivedIndex.class);
    private static final int REPAIR_KEYS = 1_000;

    /** From this many changes on, documents without vectors are replaced unseen, which is cheaper than looking them up. */
    private static final int BLIND_KEYS = 512;

    private static final IndexedKeys.State OUTDATED = new IndexedKeys.State(0, 0, Long.MIN_VALUE);
    /** On a full disk, a repair pauses once it has added this many documents. One that only compares keys continues. */
    private static final int FULL_DISK_DOCUMENTS = 500;

    /** After the heap has run out, the index is opened again at once, but only this often before a repair has ended. */
    private static final int QUICK_RETRIES = 3;

    /** Failed queries have the checksums verified at most once in this time, because updates wait for that. */
    private static final long VERIFY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(4);

    /**
     * The index at one snapshot.
     *
     * @param reader null if the index has failed
     * @param problem why the index is incomplete, unless waiting helps
     * @param pendingKeys an estimate of the keys that a repair has yet to compare
     */
    record State(
            DerivedIndex index,
            @Nullable IndexReader reader,
            Optional<String> problem,
            long builtKeys,
            long pendingKeys,
            long expiresMillis,
            long sizeBytes,
            Failures failures,
            boolean isMerging) {
        boolean isComplete() {
            return pendingKeys == 0;
        }

        /** Only a new reader lets go of the files that a merge has replaced. */
        SearchEngine.Work work() {
            if (!isComplete() && problem.isEmpty()) {
                return SearchEngine.Work.NOW;
            }
            return isComplete() && !isMerging ? SearchEngine.Work.NONE : SearchEngine.Work.LATER;
        }

        int documents() {
            return reader == null ? 0 : reader.numDocs();
        }

        static State empty(DerivedIndex index) {
            return new State(index, null, Optional.empty(), 0, 0, Record.NEVER, 0, Failures.NONE, false);
        }

        /** Returns the index as a transaction sees it. */
        State with(IndexReader changed) {
            return new State(
                    index, changed, problem, builtKeys, pendingKeys, expiresMillis, sizeBytes, failures, isMerging);
        }

        double fraction() {
            return isComplete() ? 1 : builtKeys / (double) (builtKeys + pendingKeys);
        }
    }

    final Database database;
    final Layout layout;
    final Path path;
    final IndexStatistics statistics = new IndexStatistics();

    /** Ascending, and none is a prefix of another. */
    final List<Bytes> prefixes = new ArrayList<>();

    private final List<Bytes> storedPrefixes = new ArrayList<>();
    private final LuceneSearch.Settings settings;
    private final boolean hasVectors;

    /** The permits of a worker to keep small segments in memory. */
    private final Semaphore caches;

    private boolean isCached;

    private final AbsentKeys absent = new AbsentKeys();
    private int exhaustions;
    private long verifyNanos = System.nanoTime();

    private volatile @Nullable IndexFiles files;
    private volatile boolean isSuspect;
    private @Nullable DirectoryReader reader;
    private Optional<String> failure = Optional.empty();
    private long retryNanos;
    private Failures failures = Failures.NONE;

    /** No document expires earlier. */
    private long expiresMillis;

    /** The key at which the repair continues, and how many it has compared. */
    private Optional<Bytes> repairFrom = Optional.empty();

    private long repairedKeys;
    private CoveredKeys covered = new CoveredKeys(Database.SHARDED, List.of());
    private long addedDocuments;
    private long sizeBytes;
    private boolean isMerging;

    DerivedIndex(
            Database database, IndexDefinition definition, Path path, LuceneSearch.Settings settings, Semaphore caches)
            throws CommandException {
        this.database = database;
        this.layout = new Layout(definition);
        this.path = path;
        this.hasVectors = definition.fields().stream().anyMatch(field -> field.type() instanceof FieldType.Vector);
        this.settings = settings;
        this.caches = caches;
        for (Bytes prefix : new TreeSet<>(definition.prefixes())) {
            if (prefixes.isEmpty() || !prefix.startsWith(prefixes.getLast())) {
                prefixes.add(prefix);
                storedPrefixes.add(database.storedPrefix(prefix));
            }
        }
    }

    boolean covers(Bytes storedKey) {
        int found = Collections.binarySearch(storedPrefixes, storedKey);
        return found >= 0 || (found < -1 && storedKey.startsWith(storedPrefixes.get(-found - 2)));
    }

    /** Has an update verify the files, because a query has failed. The index stays open unless they are damaged. Thread-safe. */
    void suspect() {
        isSuspect = true;
    }

    /**
     * Applies the changes, and continues a repair until the deadline. The caller must release the reader of the result.
     *
     * @throws CorruptionException if the snapshot is unreadable
     */
    State update(Snapshot snapshot, SearchEngine.Changes changes, long deadlineNanos) {
        try {
            verifyIfSuspect();
            if (files == null && (failure.isEmpty() || System.nanoTime() - retryNanos >= 0)) {
                open();
            }
            if (files != null) {
                if (absent.takeOverflow(snapshot.timeMillis()) || changes.isIncomplete()) {
                    startRepair();
                }
                long startNanos = System.nanoTime();
                new Update(snapshot).run(changes, deadlineNanos);
                statistics.countUpdate(System.nanoTime() - startNanos);
            }
        } catch (CorruptionException ofStore) {
            close();
            throw ofStore;
        } catch (IOException | RuntimeException | VirtualMachineError cause) {
            if (failure.isEmpty()) {
                LOG.warn("The search index in {} has failed, and will be repaired", path, cause);
            }
            boolean isBrief = cause instanceof OutOfMemoryError && ++exhaustions <= QUICK_RETRIES;
            failure = isBrief
                    ? Optional.empty()
                    : Optional.of("it has failed on this worker, and will be repaired: " + cause);
            retryNanos = System.nanoTime() + RETRY_NANOS;
            close();
        }
        if (reader != null) {
            reader.incRef();
        }
        return state(snapshot, changes);
    }

    private void verifyIfSuspect() throws IOException {
        if (isSuspect && reader != null && System.nanoTime() - verifyNanos >= 0) {
            isSuspect = false;
            verifyNanos = System.nanoTime() + VERIFY_NANOS;
            IndexFiles.verify(reader);
        }
    }

    private State state(Snapshot snapshot, SearchEngine.Changes changes) {
        boolean isBuilding = repairFrom.isPresent() || reader == null;
        Optional<AbsentKeys.Deferred> deferred = absent.deferred().stream().findFirst();
        Optional<String> problem = reader == null
                ? failure
                : isBuilding
                        ? Optional.of("the disk is too full to build it").filter(_ -> lacksSpace(changes))
                        : deferred.map(key -> key.reason() + ". FT.INFO names the key");
        long pendingKeys = isBuilding
                ? Math.max(covered.estimate(snapshot) - repairedKeys, 1)
                : absent.deferred().size();
        return new State(
                this,
                reader,
                problem,
                repairedKeys,
                pendingKeys,
                reader == null ? Record.NEVER : Math.min(expiresMillis, absent.nextExpiry()),
                sizeBytes,
                deferred.map(key -> new Failures(failures.count(), problem, Optional.of(key.key())))
                        .orElse(failures),
                isMerging);
    }

    interface KeyVisitor<E extends Exception> {
        void visit(Bytes storedKey) throws E, CommandException;
    }

    /** Visits all keys that a snapshot lists for the prefixes. */
    <E extends Exception> void forEachKey(Snapshot snapshot, KeyVisitor<E> visitor) throws E, CommandException {
        for (Bytes prefix : storedPrefixes) {
            for (Optional<Bytes> from = Optional.of(prefix); from.isPresent(); ) {
                PartitionView.Page page = snapshot.list(prefix, from.get());
                for (Bytes key : page.keys()) {
                    visitor.visit(key);
                }
                from = page.next();
            }
        }
    }

    /** Reads what the index needs of a key; empty if the key is absent, or has another type. */
    Optional<StoredContent> load(Snapshot snapshot, Bytes key) throws CommandException {
        Optional<Record> record = find(snapshot, key);
        return record.isEmpty()
                ? Optional.empty()
                : StoredContent.forIndex(snapshot, record.get(), layout, settings.maxKeyBytes());
    }

    /** Returns a key's record, unless no listing shows it. */
    private Optional<Record> find(Snapshot snapshot, Bytes key) {
        if (!database.canHold(key)) {
            return Optional.empty();
        }
        Bytes stored = database.stored(key);
        return snapshot.key(stored).filter(_ -> Key.isKey(stored));
    }

    private boolean lacksSpace(SearchEngine.Changes changes) {
        return !changes.hasSpace() && addedDocuments >= FULL_DISK_DOCUMENTS;
    }

    private void open() throws IOException {
        isCached = caches.tryAcquire();
        IndexFiles opened = IndexFiles.open(path, layout, settings, isCached);
        files = opened;
        reader = DirectoryReader.open(opened.writer);
        sizeBytes = IndexFiles.sizeBytes(reader);
        expiresMillis = Long.MIN_VALUE;
        startRepair();
    }

    private void startRepair() {
        repairFrom = Optional.of(prefixes.getFirst());
        covered = new CoveredKeys(database, prefixes);
        repairedKeys = 0;
        addedDocuments = 0;
    }

    /** Saves the next start from indexing everything again. Thread-safe. */
    void commit() {
        IndexFiles current = files;
        try {
            if (current != null && current.writer.hasUncommittedChanges()) {
                current.writer.commit();
            }
        } catch (IOException | IllegalStateException failed) {
            LOG.debug("The search index in {} was not committed", path, failed);
        }
    }

    void close() {
        IOUtils.closeWhileHandlingException(reader, files);
        reader = null;
        files = null;
        caches.release(isCached ? 1 : 0);
        isCached = false;
    }

    /** One update. The reader has everything that earlier ones have written, and nothing of this one. */
    private final class Update {
        private final Snapshot snapshot;
        private final IndexFiles opened = Objects.requireNonNull(files);
        private final IndexWriter writer = opened.writer;
        private final DirectoryReader before = Objects.requireNonNull(reader);
        private @Nullable IndexedKeys indexed;

        Update(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        private IndexedKeys indexed() throws IOException {
            indexed = indexed == null ? new IndexedKeys(before) : indexed;
            return indexed;
        }

        void run(SearchEngine.Changes changes, long deadlineNanos) throws IOException {
            boolean hasExpired = expiresMillis <= snapshot.timeMillis();
            if (hasExpired) {
                indexed().visitExpired(snapshot.timeMillis(), key -> equalize(key, false));
            }
            boolean isBlind = changes.keys().size() >= BLIND_KEYS && !hasVectors;
            Set<Bytes> changed = new LinkedHashSet<>(changes.keys());
            absent.due(snapshot.timeMillis()).forEach(key -> changed.add(database.stored(key)));
            for (Bytes storedKey : changed) {
                if (covers(storedKey)) {
                    equalize(database.name(storedKey), isBlind);
                }
            }
            if (repairFrom.isPresent() && repairedKeys == 0) {
                indexed().visit(new TermQuery(Layout.LONG_KEY), key -> equalize(key, false));
            }
            // An index that is new or small is complete after its first update, even on a slow machine.
            while (repairFrom.isPresent()
                    && (repairedKeys == 0 || (!lacksSpace(changes) && System.nanoTime() < deadlineNanos))) {
                repairFrom = repair(repairFrom.get(), changed);
                repairFrom.ifPresent(_ -> covered.advance(snapshot));
            }
            isMerging = opened.isMerging();
            DirectoryReader after = DirectoryReader.openIfChanged(before, writer);
            isMerging |= opened.isMerging();
            if (after != null) {
                reader = after;
                before.close();
                sizeBytes = IndexFiles.sizeBytes(after);
            }
            if (hasExpired) {
                expiresMillis = new IndexedKeys(Objects.requireNonNull(reader)).nextExpiry(snapshot.timeMillis());
            }
            failure = Optional.empty();
            exhaustions = repairFrom.isEmpty() ? 0 : exhaustions;
        }

        /** Compares the next keys of the snapshot and of the index; returns where to continue. */
        private Optional<Bytes> repair(Bytes from, Set<Bytes> equalized) throws IOException {
            Bytes prefix =
                    prefixes.stream().filter(from::startsWith).findFirst().orElseThrow();
            PartitionView.Page stored = snapshot.list(database.storedPrefix(prefix), database.storedPrefix(from));
            List<Bytes> known = indexed().list(prefix, from, REPAIR_KEYS);
            Optional<Bytes> next = Stream.concat(
                            stored.next().map(database::namePrefix).stream(),
                            known.size() == REPAIR_KEYS
                                    ? Stream.of(known.getLast().successor())
                                    : Stream.empty())
                    .min(Comparator.naturalOrder());
            NavigableSet<Bytes> keys = new TreeSet<>(known);
            stored.keys().forEach(key -> keys.add(database.name(key)));
            for (Bytes key : next.isPresent() ? keys.headSet(next.get()) : keys) {
                repairedKeys++;
                if (!equalized.contains(database.stored(key))) {
                    equalize(key, false);
                }
            }
            return next.or(() -> prefixes.stream()
                    .filter(later -> later.compareTo(prefix) > 0)
                    .findFirst());
        }

        /** A key that the reader lacks must be equalized only once, or it would be added twice. */
        private void equalize(Bytes key, boolean isBlind) throws IOException {
            Term term = new Term(Layout.KEY, new BytesRef(Layout.termOf(key).toArray()));
            Optional<IndexedKeys.State> known =
                    isBlind ? Optional.of(OUTDATED) : indexed().find(term.bytes());
            Optional<Record> record = find(snapshot, key);
            if (record.isEmpty()) {
                absent.settle(key, Record.NEVER);
            } else if (write(key, term, record.get(), known)) {
                return;
            }
            if (known.isPresent()) {
                writer.deleteDocuments(term);
            }
        }

        /** Returns false if the key is to have no document. */
        private boolean write(Bytes key, Term term, Record record, Optional<IndexedKeys.State> known)
                throws IOException {
            long version = StoredContent.versionOf(record);
            Optional<IndexedKeys.State> valid = known.filter(state -> state.expiresMillis() > snapshot.timeMillis());
            if (valid.isPresent() && valid.get().version() == version) {
                absent.settle(key, Record.NEVER);
                return true;
            }
            if (absent.isPaused(key, version)) {
                return false;
            }
            try {
                Optional<StoredContent> stored =
                        StoredContent.forIndex(snapshot, record, layout, settings.maxKeyBytes());
                boolean isAdded =
                        stored.isPresent() && add(key, known.isPresent() ? term : null, version, stored.get(), valid);
                long dueMillis = isAdded || stored.isEmpty()
                        ? Record.NEVER
                        : stored.get().expiresMillis();
                absent.settle(key, dueMillis < record.expiresMillis() ? dueMillis : Record.NEVER);
                return isAdded;
            } catch (CommandException | IllegalArgumentException limit) {
                if (!absent.defer(key, version, String.valueOf(limit.getMessage()))) {
                    throw new IllegalStateException("too many keys cannot be indexed: " + limit.getMessage(), limit);
                }
                return false;
            } catch (OutOfMemoryError exhausted) {
                absent.defer(key, version, "the heap is too small for a key: raise QUORATE_JAVA_OPTS=-Xmx");
                throw exhausted;
            }
        }

        private boolean add(
                Bytes key,
                @Nullable Term replaced,
                long version,
                StoredContent stored,
                Optional<IndexedKeys.State> valid)
                throws IOException, CommandException {
            return switch (layout.extract(key, stored.content())) {
                case Indexed.Skipped _ -> false;
                case Indexed.Failed(Bytes field, String reason) -> {
                    failures = failures.with(reason, key);
                    statistics.countFailure(field, reason, key);
                    yield false;
                }
                case Indexed.Fields(long fingerprint, List<IndexableField> fields) -> {
                    var state = new IndexedKeys.State(version, fingerprint, stored.expiresMillis());
                    // After a renewed TTL, or a change of other fields, the document stays as it is.
                    if (valid.isEmpty()
                            || valid.get().fingerprint() != fingerprint
                            || valid.get().expiresMillis() > state.expiresMillis()) {
                        writer.updateDocument(replaced, state.addTo(fields));
                        addedDocuments++;
                        expiresMillis = Math.min(expiresMillis, state.expiresMillis());
                    }
                    yield true;
                }
            };
        }
    }
}
