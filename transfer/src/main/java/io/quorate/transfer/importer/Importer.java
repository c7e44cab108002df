package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Printable;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterCalls;
import io.quorate.transfer.collection.DatabaseMarkers;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.importer.BatchSource.Batch;
import io.quorate.transfer.importer.BatchSource.Item;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.rdb.StoredLibraries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Imports records into a cluster. A {@link RecordSource} parses the input, a {@link BatchSource} groups the records,
 * and each batch is written with one bulk write before the {@link ImportJournal} advances past it. Only one batch is in
 * memory at a time.
 */
public final class Importer {
    /** The maximum number of records whose errors are printed. */
    static final int MAX_WARNINGS = 20;

    private static final int SAMPLE_RECORDS = 10;

    /** Enough for several full requests per partition. */
    private static final int BATCH_RECORDS = 7_000;

    /** Each collection takes at least one request. */
    private static final int CONCURRENT_COLLECTIONS = 16;

    private final ImportOptions options;
    private final QuorateClient client;
    private final ClusterInfo cluster;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private final LongConsumer progress;
    private final List<WholeKey> sample = new ArrayList<>();
    private final DatabaseMarkers markers;
    private final RoomCheck room;
    private final SortedMap<Integer, IndexCatalog> indexes = new TreeMap<>();
    private int warnings;
    private boolean hasWarned;
    private boolean isIncomplete;

    /** Present for an RDB file. */
    private Optional<PayloadPipeline> pipeline = Optional.empty();

    private List<Bytes> libraries = new ArrayList<>();

    /**
     * The result of an import.
     *
     * @param stopped the error that stopped it before the end of the input
     */
    public record Result(ImportCounts counts, int exitCode, Optional<String> stopped) {}

    /**
     * @param clockMillis milliseconds since 1970
     * @param notes receives a line for each record that is skipped or rejected
     * @param progress receives the number of records processed
     */
    public Importer(
            ImportOptions options,
            QuorateClient client,
            ClusterInfo cluster,
            LongSupplier clockMillis,
            Consumer<String> notes,
            LongConsumer progress) {
        this.options = options;
        this.client = client;
        this.cluster = cluster;
        this.clockMillis = clockMillis;
        this.notes = notes;
        this.progress = progress;
        this.markers = new DatabaseMarkers(client, options.dryRun());
        this.room = new RoomCheck(cluster.evicting(), key -> client.get(key) instanceof ReadResult.Found);
    }

    public Result run(ImportInput input) throws IOException, CommandFailedException {
        Optional<Path> progressPath = options.dryRun() ? Optional.empty() : input.path();
        ImportJournal journal = new ImportJournal(progressPath, clockMillis, notes);
        ImportProgress start = journal.open(ImportProgress.start(options.keyPrefix(), cluster.id()), options.resume());
        try (RecordSource source = input.open()) {
            BatchSource batches = new BatchSource(
                    () -> source.next().map(this::withoutIndexes).map(this::withoutLibraries),
                    options,
                    clockMillis,
                    this::warn);
            if (!batches.skipTo(start.place())) {
                throw CommandFailedException.usage("The first " + start.place().number()
                        + " records differ from the records that the interrupted import read. Run the command"
                        + " without --resume to import all of them.");
            }
            if (source instanceof RedisSource redis) {
                pipeline = redis.pipeline;
                libraries = redis.libraries;
            }
            Result result = write(batches, source, start, journal);

            List<String> losses = Stream.of(
                            source.warnings(), markers.warnings(start.place().number() > 0))
                    .flatMap(List::stream)
                    .toList();
            hasWarned |= !losses.isEmpty();
            isIncomplete |= source.isIncomplete();
            losses.forEach(notes);
            source.advice().forEach(notes);
            return result;
        } catch (RequestFailedException failure) {
            return new Result(
                    start.counts(),
                    failure.exitCode(),
                    Optional.of(Printable.of("the start: " + failure.getMessage())));
        }
    }

    private RecordSource.Entry withoutIndexes(RecordSource.Entry entry) {
        if (!(entry.result() instanceof ParseResult.Parsed(WholeKey whole) && StoredIndexes.isCatalog(whole))) {
            return entry;
        }
        indexes.putAll(StoredIndexes.of(List.of(new KeyedRecord(whole.key(), whole.record())), Bytes.EMPTY, warning -> {
            isIncomplete = true;
            warn(warning);
        }));
        return new RecordSource.Entry(entry.location(), new ParseResult.Blank());
    }

    /** Keys that get a prefix are a copy beside the originals, whose functions must stay as they are. */
    private RecordSource.Entry withoutLibraries(RecordSource.Entry entry) {
        if (!(entry.result() instanceof ParseResult.Parsed(WholeKey whole)
                && whole.key().equals(ReservedKeys.FUNCTIONS))) {
            return entry;
        }
        try {
            if (options.keyPrefix().isEmpty()) {
                libraries.addAll(StoredLibraries.sources(Optional.of(whole.record())));
            }
            return new RecordSource.Entry(entry.location(), new ParseResult.Blank());
        } catch (CommandException damaged) {
            return new RecordSource.Entry(
                    entry.location(), new ParseResult.Malformed("the value is not a payload of FUNCTION DUMP"));
        }
    }

    private Result write(BatchSource batches, RecordSource source, ImportProgress start, ImportJournal journal)
            throws IOException {
        ImportProgress done = start;
        boolean more = true;
        while (more) {
            Batch batch = batches.next(cluster.partitions() == 0 ? BatchSource.MAX_RECORDS : BATCH_RECORDS);
            if (batch.malformed().isPresent()) {
                journal.save(done);
                return new Result(
                        done.counts(), ExitCode.USAGE, batch.malformed().map(Printable::of));
            }
            if (!room.admits(keysOf(batch))) {
                journal.save(done);
                return new Result(
                        done.counts(), Problem.DISK_FULL.exitCode(), Optional.of(measureRest(batch, batches)));
            }
            List<BulkResult> outcomes;
            try {
                outcomes = outcomes(batch, source);
            } catch (RequestFailedException failure) {
                journal.save(done);
                String message = Printable.of("the marker of a Redis database: " + failure.getMessage());
                return new Result(done.counts(), failure.exitCode(), Optional.of(message));
            } finally {
                batch.items().forEach(item -> item.whole().close());
            }
            ImportProgress next = done.at(batch.after(), counts(batch, outcomes));
            Optional<Result> stopped = stopped(batch, outcomes, next.counts());
            if (stopped.isPresent()) {
                journal.save(done);
                return stopped.get();
            }
            done = next;
            journal.saveIfDue(done);
            progress.accept(done.counts().total());
            more = !batch.isLast();
        }
        journal.delete();
        ImportCounts counts = done.counts();
        // If every record was malformed, the input has the wrong format.
        boolean malformed =
                counts.malformed() > 0 && (!options.skipMalformed() || counts.malformed() == counts.total());
        return new Result(counts, malformed || counts.refused() > 0 ? ExitCode.USAGE : ExitCode.OK, Optional.empty());
    }

    /** Reads the rest of the input, to name the size that all of it needs. */
    private String measureRest(Batch refused, BatchSource batches) throws IOException {
        keysOf(refused).forEach(WholeKey::close);
        for (Batch batch = refused; !batch.isLast() && batch.malformed().isEmpty(); ) {
            batch = batches.next(BATCH_RECORDS);
            room.add(keysOf(batch));
            keysOf(batch).forEach(WholeKey::close);
        }
        return room.refusal();
    }

    private static List<WholeKey> keysOf(Batch batch) {
        return batch.items().stream().map(Item::whole).toList();
    }

    /** Whether the import has warned of data that it could not keep as it was. */
    public boolean hasWarned() {
        return hasWarned;
    }

    /** Whether the import has warned of data that is left out, changed or evicted. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    /** Returns the input's libraries of functions, which the caller stores. */
    public List<Bytes> libraries() {
        return libraries;
    }

    /** Returns the input's search indexes by stored database, which the caller creates. */
    public Map<Integer, IndexCatalog> indexes() {
        return indexes;
    }

    /** Returns the first records of the input. */
    public List<WholeKey> sample() {
        return List.copyOf(sample);
    }

    /** The keys of a batch are distinct. Each is written in the first of four ways that gives it a result. */
    private List<BulkResult> outcomes(Batch batch, RecordSource source) throws RequestFailedException {
        List<WholeKey> keys = keysOf(batch);
        keys.stream().limit((long) SAMPLE_RECORDS - sample.size()).forEach(sample::add);
        IntPredicate isMarked = database -> !options.keyPrefix().isEmpty() || source.isMarked(database);
        Map<Bytes, BulkResult> results = new HashMap<>();
        List<Command> strings = new ArrayList<>();
        List<WholeKey> collections = new ArrayList<>();
        for (WholeKey each : keys) {
            Optional<BulkResult> decided = markers.prepare(each, isMarked, !options.onlyAbsent());
            if (decided.isPresent() || options.dryRun()) {
                results.put(each.key(), decided.orElse(new BulkResult.Applied(Revision.NONE)));
            } else if (each.elements().isEmpty()) {
                strings.add(put(each));
            } else {
                collections.add(each);
            }
        }
        Iterator<BulkResult> written = strings.isEmpty()
                ? Collections.emptyIterator()
                : client.bulkWrite(strings).iterator();
        strings.forEach(put -> results.put(put.key(), written.next()));
        pipeline.ifPresent(open -> results.putAll(open.restore(collections, !options.onlyAbsent())));
        collections.removeIf(
                each -> results.containsKey(each.key()) && !(results.get(each.key()) instanceof BulkResult.Unknown));
        AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        Iterator<BulkResult> uploads = collections.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, each -> upload(each, failure)))
                .iterator();
        // After a RESTORE without a result, a key that exists may be the import's own.
        collections.forEach(each -> results.merge(
                each.key(),
                uploads.next(),
                (_, result) ->
                        result instanceof BulkResult.ConditionFailed ? new BulkResult.ConditionFailed(true) : result));
        return keys.stream()
                .map(each -> Objects.requireNonNull(results.get(each.key())))
                .toList();
    }

    /** @param failure the first error that stops the import; later collections do not wait for the same error */
    private BulkResult upload(WholeKey whole, AtomicReference<@Nullable Refusal> failure) {
        Refusal earlier = failure.get();
        if (earlier != null) {
            return new BulkResult.NotApplied(earlier);
        }
        Command.Put put = put(whole);
        BulkResult result =
                client.putCollection(put.key(), whole.elements().orElseThrow(), put.condition(), put.lifetime());
        if (result instanceof BulkResult.Unknown(String detail)) {
            failure.set(Refusal.unreached(detail));
        } else if (result instanceof BulkResult.NotApplied(Refusal why) && !ProblemBody.isInvalidRequest(why)) {
            failure.set(why);
        }
        return result;
    }

    private Command.Put put(WholeKey each) {
        return new Command.Put(
                each.key(),
                each.record().value(),
                options.onlyAbsent() ? new Condition.Absent() : Condition.ALWAYS,
                lifetime(each.record().expiresMillis()));
    }

    /**
     * A TTL does not depend on the cluster's clock, but has a maximum, which an expiry time does not have.
     * The keys of an RDB file keep their exact times, as in Redis.
     */
    private Lifetime lifetime(long expiresMillis) {
        if (expiresMillis == Record.NEVER) {
            return Lifetime.FOREVER;
        }
        long ttlMillis = Math.max(1, expiresMillis - clockMillis.getAsLong());
        return pipeline.isPresent() || ttlMillis > Lifetime.MAX_MILLIS
                ? new Lifetime.Until(expiresMillis)
                : new Lifetime.For(ttlMillis);
    }

    private ImportCounts counts(Batch batch, List<BulkResult> outcomes) {
        ImportCounts counts = batch.skipped();
        for (int i = 0; i < outcomes.size(); i++) {
            counts = counts.plus(ImportCounts.of(outcomes.get(i)));
            if (outcomes.get(i) instanceof BulkResult.NotApplied(Refusal why) && ProblemBody.isInvalidRequest(why)) {
                warn(batch.items().get(i).location() + ": " + why.detail());
            }
        }
        return counts;
    }

    /** Returns the result if a record failed for a reason other than its own content, which stops the import. */
    private static Optional<Result> stopped(Batch batch, List<BulkResult> outcomes, ImportCounts counts) {
        for (int i = 0; i < outcomes.size(); i++) {
            try {
                ClusterCalls.revision(outcomes.get(i));
            } catch (RequestFailedException failure) {
                if (!failure.isInvalidRequest()) {
                    String message = Printable.of(batch.items().get(i).location() + ": " + failure.getMessage());
                    return Optional.of(new Result(
                            counts,
                            counts.unknown() > 0 ? ExitCode.UNKNOWN : failure.exitCode(),
                            Optional.of(message)));
                }
            }
        }
        return Optional.empty();
    }

    private void warn(String line) {
        warnings++;
        if (warnings <= MAX_WARNINGS) {
            notes.accept(Printable.of(line));
        } else if (warnings == MAX_WARNINGS + 1) {
            notes.accept("Further errors are not shown.");
        }
    }
}
