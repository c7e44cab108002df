package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.json.ElementJson;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.core.redis.StagingKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterCalls;
import io.quorate.transfer.collection.ClusterReads;
import io.quorate.transfer.collection.DatabaseMarkers;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.importer.ProgressFile;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.rdb.PayloadPipeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import tools.jackson.databind.json.JsonMapper;

/**
 * Exports all keys with a prefix, in order, from a snapshot of each partition (ADR 86). Progress is saved between pages, so
 * that an interrupted export can be resumed, but never within a Redis database. If a collection has to be left out, the export
 * writes the other keys, but is not finished.
 */
public final class Exporter {
    private static final int PAGE_KEYS = 4_000;

    /** Each collection that a page does not include takes at least one request. */
    private static final int CONCURRENT_COLLECTIONS = 4;

    private static final int MAX_NAMED_KEYS = 5;

    /** How often the export starts again because a snapshot has ended. After that, it fails. */
    private static final int MAX_RESTARTS = 3;

    /** A snapshot ends after a minute without a page, which a large collection or a slow reader could cause. */
    private static final long RENEWAL_MILLIS = 15_000;

    private final ClusterReads reads;
    private final ExportTarget target;
    private final ListOptions listing;
    private final LongConsumer progress;
    private final Consumer<String> notes;
    private final List<String> omittedKeys = new ArrayList<>();
    private volatile Optional<String> snapshot = Optional.empty();
    private ExportProgress done;
    private Bytes lastKey = Bytes.EMPTY;
    private Optional<PayloadPipeline.Connector> redisPort = Optional.empty();
    private boolean lacksIndexes;
    private long omitted;
    private long keys;

    /** @param progress receives the number of keys written, including those before a resume */
    public Exporter(
            ClusterReads reads, String prefix, ExportTarget target, LongConsumer progress, Consumer<String> notes) {
        this.reads = reads;
        this.target = target;
        this.progress = progress;
        this.notes = notes;
        this.listing = ListOptions.of(Bytes.utf8(prefix)).withValues().pageSize(PAGE_KEYS);
        this.done = ExportProgress.start(prefix, "");
    }

    /** Lets the export list search indexes through a Redis port, if the user may not read their key. */
    public Exporter with(PayloadPipeline.Connector port) {
        redisPort = Optional.of(port);
        return this;
    }

    /** Whether the finished export lacks search indexes or function libraries, which a warning has named. */
    public boolean isIncomplete() {
        return lacksIndexes || target.lacksLibraries();
    }

    /** @param cluster the ID of the cluster; empty if unknown */
    public void run(String cluster, boolean resume) throws RequestFailedException, IOException, CommandFailedException {
        open(cluster, resume);
        boolean isResumed = !done.cursor().isEmpty();
        for (int restarts = 0; !copy(cluster); restarts++) {
            if (restarts == MAX_RESTARTS || (keys > 0 && !(target instanceof PartialExport))) {
                throw RequestFailedException.notApplied(
                        Problem.POSITION_GONE,
                        "A partition has lost its snapshot, because its leader has changed, and the remaining keys would"
                                + " be from a later one. Try again.");
            }
            notes.accept("A partition has lost its snapshot, so the export starts again.");
            open(cluster, isResumed);
        }
        if (omitted > 0) {
            throw CommandFailedException.usage("The export is incomplete: it lacks " + omitted + " of the collections ("
                    + String.join(", ", omittedKeys) + (omitted > omittedKeys.size() ? ", …" : "") + "), because "
                    + (target instanceof DirectoryTarget
                            ? "a directory holds only strings of up to 64 MiB. Export to a file."
                            : "they kept changing while they were read. Pause their writers, or use a backup."));
        }
        Consumer<String> warnings = notes.andThen(_ -> lacksIndexes = true);
        for (var indexes :
                StoredIndexes.read(reads, redisPort, listing.prefix(), warnings).entrySet()) {
            target.write(indexes.getKey(), indexes.getValue());
        }
        if (listing.prefix().isEmpty() && target.accepts(ReservedKeys.FUNCTIONS)) {
            Optional<Record> libraries =
                    reads.read(List.of(ReservedKeys.FUNCTIONS)).getFirst();
            if (libraries.isPresent()) {
                target.write(WholeKey.of(new KeyedRecord(ReservedKeys.FUNCTIONS, libraries.get())));
            }
        }
        target.sync();
        target.finish();
    }

    private void open(String cluster, boolean resume)
            throws RequestFailedException, IOException, CommandFailedException {
        done = target.open(done.prefix(), resume);
        ProgressFile.requireCluster(done.cluster(), cluster);
        keys = done.keys();
        lastKey = Bytes.EMPTY;
        omitted = 0;
        omittedKeys.clear();
        progress.accept(keys);
    }

    /** Writes the remaining keys. Returns false if the snapshot has ended first. */
    private boolean copy(String cluster) throws RequestFailedException, IOException {
        snapshot = takeSnapshot();
        Thread renewal = Thread.startVirtualThread(() -> {
            while (Pause.millis(RENEWAL_MILLIS)) {
                snapshot.ifPresent(this::renew);
            }
        });
        try {
            do {
                String cursor = snapshot.orElse("") + done.cursor();
                PageResult.Page page = reads.list(cursor.isEmpty() ? listing : listing.from(cursor));
                write(page.items());
                String next = page.cursor()
                        .map(text -> text.substring(text.indexOf('.') + 1))
                        .orElse("");
                done = done.afterPage(next, keys, target.sync(), cluster);
                // A resumed export must try the omitted collections again.
                if (!next.isEmpty() && omitted == 0 && (snapshot.isEmpty() || Databases.of(lastKey) == 0)) {
                    target.saveProgress(done);
                }
                progress.accept(keys);
            } while (!done.cursor().isEmpty());
            return true;
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.POSITION_GONE)) {
                throw failure;
            }
            return false;
        } finally {
            renewal.interrupt();
        }
    }

    private void renew(String id) {
        try {
            reads.list(listing.pageSize(1).from(id));
        } catch (RequestFailedException ignored) {
            // The next page reports it.
        }
    }

    private Optional<String> takeSnapshot() throws RequestFailedException {
        try {
            return reads.list(listing.from(ClusterCalls.SNAPSHOT)).cursor();
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.BAD_REQUEST)) {
                throw failure;
            }
            notes.accept("Warning: an export is not a snapshot until every node runs release 0.5.0.");
            return Optional.empty();
        }
    }

    private void write(List<ListedKey> items) throws RequestFailedException, IOException {
        List<WholeKey> page = new ArrayList<>();
        for (ListedKey item : items.isEmpty() || keys > 0 ? items : withMarker(items)) {
            boolean isUpload = StagingKeys.matches(item.key())
                    && item.value().flatMap(CollectionSummary::of).isPresent();
            if (item.key().compareTo(lastKey) > 0 && !isUpload && target.accepts(item.key())) {
                page.add(listed(item));
            }
        }
        Iterator<AdminClient.Call<Optional<WholeKey>>> collections = page.stream()
                .filter(this::needsRead)
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, each -> read(each.key())))
                .iterator();
        for (WholeKey listed : page) {
            try (WholeKey whole = needsRead(listed) ? collections.next().run().orElse(null) : listed) {
                if (whole != null
                        && summary(whole).stream()
                                .allMatch(each ->
                                        target.holds(each) && whole.elements().isPresent())) {
                    target.write(whole);
                    keys++;
                } else if (whole != null && ++omitted <= MAX_NAMED_KEYS) {
                    omittedKeys.add(Printable.of(whole.key().toString()));
                }
            }
            lastKey = listed.key();
        }
    }

    /** Without the marker, an import would take a part of a Redis database for keys of database 0. */
    private List<ListedKey> withMarker(List<ListedKey> items) throws RequestFailedException {
        int database = Databases.of(listing.prefix());
        Bytes key = Databases.prefix(database);
        List<ListedKey> all = new ArrayList<>(items);
        if (database > 0
                && !key.equals(listing.prefix())
                && DatabaseMarkers.read(reads, database) == DatabaseMarkers.State.MARKED) {
            all.addAll(
                    0, reads.list(ListOptions.of(key).withValues().pageSize(1)).items());
        }
        return all;
    }

    /** In a snapshot, a small collection has its elements in place of its summary. */
    private static WholeKey listed(ListedKey item) {
        Value value = item.value().orElseThrow();
        WholeKey whole = WholeKey.of(new KeyedRecord(
                item.key(),
                Record.of(value, item.revision(), 0, item.expiresMillis().orElse(Record.NEVER))));
        if (!value.contentType().equals(CollectionSummary.CONTENT_TYPE)
                || !value.bytes().startsWith(Bytes.utf8("[{"))) {
            return whole;
        }
        Object json = JsonMapper.shared().readValue(value.bytes().toArray(), Object.class);
        return whole.with(ElementSpool.of(ElementJson.read(json).orElseThrow().stream()));
    }

    private boolean needsRead(WholeKey listed) {
        return listed.elements().isEmpty()
                && summary(listed).filter(target::holds).isPresent();
    }

    private static Optional<CollectionSummary> summary(WholeKey whole) {
        return CollectionSummary.of(whole.record().value());
    }

    /** Without a snapshot, the result may be a string that has replaced the collection, or the summary of one that keeps changing. */
    private AdminClient.Call<Optional<WholeKey>> read(Bytes key) {
        try {
            Optional<WholeKey> whole = reads.collection(key, snapshot);
            return () -> whole.isPresent()
                    ? whole
                    : reads.read(List.of(key)).getFirst().map(record -> WholeKey.of(new KeyedRecord(key, record)));
        } catch (RequestFailedException failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
