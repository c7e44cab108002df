package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Printable;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.transfer.BatchSource.Batch;
import io.quorate.cli.transfer.BatchSource.Item;
import io.quorate.client.BulkResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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
    private final List<KeyedRecord> sample = new ArrayList<>();
    private int warnings;
    private boolean hasWarned;

    /** The source, if it is an RDB file. */
    private @Nullable RdbSource rdb;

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
    }

    public Result run(ImportInput input) throws IOException, InvalidTransferException {
        Optional<Path> progressPath = options.dryRun() ? Optional.empty() : input.path();
        ImportJournal journal = new ImportJournal(progressPath, clockMillis, notes);
        ImportProgress start = journal.open(ImportProgress.start(options.keyPrefix(), cluster.id()), options.resume());
        try (RecordSource source = input.open()) {
            BatchSource batches = new BatchSource(source, options, clockMillis, this::warn);
            if (!batches.skipTo(start.place())) {
                throw new InvalidTransferException("The first " + start.place().number()
                        + " records differ from the records that the interrupted import read. Run the command"
                        + " without --resume to import all of them.");
            }
            ImportMarkers markers =
                    new ImportMarkers(client, options, source, start.place().number() > 0);
            rdb = source instanceof RdbSource file ? file : null;
            Result result = write(batches, markers, start, journal);

            List<String> losses = Stream.concat(source.warnings().stream(), markers.warnings().stream())
                    .toList();
            hasWarned = !losses.isEmpty();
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

    private Result write(BatchSource batches, ImportMarkers markers, ImportProgress start, ImportJournal journal)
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
            List<BulkResult> outcomes;
            try {
                outcomes = outcomes(batch, markers);
            } catch (RequestFailedException failure) {
                journal.save(done);
                String message = Printable.of("the marker of a Redis database: " + failure.getMessage());
                return new Result(done.counts(), failure.exitCode(), Optional.of(message));
            } finally {
                batch.items().forEach(item -> item.elements().ifPresent(ElementSpool::close));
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

    /** Whether the import has warned of data that it could not keep as it was. */
    public boolean hasWarned() {
        return hasWarned;
    }

    /** Returns the input's libraries of functions, which the caller stores. */
    public List<Bytes> libraries() {
        return rdb == null ? List.of() : rdb.libraries();
    }

    /** Returns the first records of the input. */
    public List<KeyedRecord> sample() {
        return List.copyOf(sample);
    }

    private List<BulkResult> outcomes(Batch batch, ImportMarkers markers) throws RequestFailedException {
        batch.items().stream()
                .limit((long) SAMPLE_RECORDS - sample.size())
                .map(Item::record)
                .forEach(sample::add);
        List<Optional<BulkResult>> decided = new ArrayList<>();
        List<Item> toWrite = new ArrayList<>();
        for (Item item : batch.items()) {
            decided.add(markers.prepare(item.record()));
            if (decided.getLast().isEmpty()) {
                toWrite.add(item);
            }
        }
        Iterator<BulkResult> written = send(toWrite).iterator();
        return decided.stream().map(outcome -> outcome.orElseGet(written::next)).toList();
    }

    private List<BulkResult> send(List<Item> items) {
        if (items.isEmpty() || options.dryRun()) {
            return Collections.nCopies(items.size(), new BulkResult.Applied(Revision.NONE));
        }
        List<Command> strings = items.stream()
                .filter(item -> item.elements().isEmpty())
                .<Command>map(item -> put(item.record()))
                .toList();
        Iterator<BulkResult> ofStrings = client.bulkWrite(strings).iterator();
        AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        Map<Bytes, BulkResult> ofCollections =
                new HashMap<>(rdb == null ? Map.of() : rdb.restore(items, !options.onlyAbsent()));
        List<Item> rest = items.stream()
                .filter(item -> {
                    BulkResult result = ofCollections.get(item.record().key());
                    return item.elements().isPresent() && (result == null || result instanceof BulkResult.Unknown);
                })
                .toList();
        Iterator<BulkResult> uploads = rest.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, item -> upload(item, failure)))
                .toList()
                .iterator();
        // After a RESTORE without a result, a key that exists may be the import's own.
        rest.forEach(item -> ofCollections.merge(
                item.record().key(),
                uploads.next(),
                (_, result) ->
                        result instanceof BulkResult.ConditionFailed ? new BulkResult.ConditionFailed(true) : result));
        return items.stream()
                .map(item -> item.elements().isEmpty()
                        ? ofStrings.next()
                        : Objects.requireNonNull(ofCollections.get(item.record().key())))
                .toList();
    }

    /** @param failure the first error that stops the import; later collections do not wait for the same error */
    private BulkResult upload(Item item, AtomicReference<@Nullable Refusal> failure) {
        Refusal earlier = failure.get();
        if (earlier != null) {
            return new BulkResult.NotApplied(earlier);
        }
        Command.Put put = put(item.record());
        BulkResult result =
                client.putCollection(put.key(), item.elements().orElseThrow(), put.condition(), put.lifetime());
        if (result instanceof BulkResult.Unknown(String detail)) {
            failure.set(Refusal.unreached(detail));
        } else if (result instanceof BulkResult.NotApplied(Refusal why) && !ProblemBody.isInvalidRequest(why)) {
            failure.set(why);
        }
        return result;
    }

    private Command.Put put(KeyedRecord each) {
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
        return rdb != null || ttlMillis > Lifetime.MAX_MILLIS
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
            RequestFailedException failure;
            if (outcomes.get(i) instanceof BulkResult.Unknown(String detail)) {
                failure = RequestFailedException.unknownOutcome(detail);
            } else if (outcomes.get(i) instanceof BulkResult.NotApplied(Refusal why)
                    && !ProblemBody.isInvalidRequest(why)) {
                failure = RequestFailedException.of(why);
            } else {
                continue;
            }
            String message = Printable.of(batch.items().get(i).location() + ": " + failure.getMessage());
            return Optional.of(new Result(
                    counts, counts.unknown() > 0 ? ExitCode.UNKNOWN : failure.exitCode(), Optional.of(message)));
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
