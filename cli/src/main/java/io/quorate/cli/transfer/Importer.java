package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Printable;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.transfer.BatchSource.Batch;
import io.quorate.cli.transfer.BatchSource.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Imports records into a cluster. A {@link RecordSource} parses the input, a {@link BatchSource} groups the records,
 * and each batch is written with one bulk write before the {@link ImportJournal} advances past it. Only one batch is in
 * memory at a time.
 */
public final class Importer {
    /** The maximum number of records whose errors are printed. */
    static final int MAX_WARNINGS = 20;

    private static final int SAMPLE_RECORDS = 10;

    private final ImportOptions options;
    private final BatchWrites writes;
    private final String cluster;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private final LongConsumer progress;
    private final List<KeyedRecord> sample = new ArrayList<>();
    private int warnings;

    /** Takes batches of writes. */
    public interface Door {
        /** What is answered to a {@code POST /batch} with this body. */
        JsonNode batch(String body) throws RequestFailedException;

        /** The same for keys that are all in one partition. */
        default JsonNode batch(int partition, String body) throws RequestFailedException {
            return batch(body);
        }

        /** How many partitions the cluster has. With 0, for not known, batches are sent one at a time. */
        default int partitions() {
            return 0;
        }

        /** The ID of the cluster, once {@link #partitions} was called; empty if it is unknown. */
        default String cluster() {
            return "";
        }
    }

    /**
     * The result of an import.
     *
     * @param stopped the error that stopped it before the end of the input
     */
    public record Result(ImportCounts counts, int exitCode, Optional<String> stopped) {}

    /**
     * @param clockMillis milliseconds since 1970
     * @param notes is told, in lines, what is not written and why
     * @param progress is told how many records have their outcome
     */
    public Importer(
            ImportOptions options,
            Door door,
            Patience patience,
            LongSupplier clockMillis,
            Consumer<String> notes,
            LongConsumer progress) {
        this.options = options;
        this.writes = new BatchWrites(
                door,
                patience.reportingTo(notes),
                clockMillis,
                options.onlyAbsent(),
                options.dryRun() ? 0 : door.partitions());
        this.cluster = door.cluster();
        this.clockMillis = clockMillis;
        this.notes = notes;
        this.progress = progress;
    }

    public Result run(ImportInput input) throws IOException, InvalidTransferException {
        Optional<Path> progressPath = options.dryRun() ? Optional.empty() : input.path();
        ImportJournal journal = new ImportJournal(progressPath, clockMillis, notes);
        ImportProgress start = journal.open(ImportProgress.start(options.keyPrefix(), cluster), options.resume());
        try (RecordSource source = input.open()) {
            BatchSource batches = new BatchSource(source, options, clockMillis, this::warn);
            if (!batches.skipTo(start.place())) {
                throw new InvalidTransferException("The first " + start.place().number()
                        + " records differ from the records that the interrupted import read. Run the command"
                        + " without --resume to import all of them.");
            }
            Result result = write(batches, start, journal);
            source.warnings().forEach(notes);
            return result;
        }
    }

    private Result write(BatchSource batches, ImportProgress start, ImportJournal journal) throws IOException {
        ImportProgress done = start;
        boolean more = true;
        while (more) {
            Batch batch = batches.next(writes.mostRecords());
            if (batch.malformed().isPresent()) {
                journal.save(done);
                return new Result(
                        done.counts(), ExitCode.USAGE, batch.malformed().map(Printable::of));
            }
            List<RecordOutcome> outcomes = outcomes(batch);
            ImportProgress next = done.at(batch.after(), counts(batch, outcomes));
            Optional<String> stopped = stopped(batch, outcomes);
            if (stopped.isPresent()) {
                journal.save(done);
                return new Result(next.counts(), stoppedCode(outcomes), stopped.map(Printable::of));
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

    /** Returns the first records of the input. */
    public List<KeyedRecord> sample() {
        return List.copyOf(sample);
    }

    private List<RecordOutcome> outcomes(Batch batch) {
        batch.items().stream()
                .limit((long) SAMPLE_RECORDS - sample.size())
                .map(Item::record)
                .forEach(sample::add);
        if (batch.items().isEmpty() || options.dryRun()) {
            return Collections.nCopies(batch.items().size(), new RecordOutcome.Written());
        }
        return writes.write(batch.items().stream().map(Item::record).toList());
    }

    private ImportCounts counts(Batch batch, List<RecordOutcome> outcomes) {
        ImportCounts counts = batch.skipped();
        for (int i = 0; i < outcomes.size(); i++) {
            counts = counts.plus(ImportCounts.of(outcomes.get(i)));
            if (outcomes.get(i) instanceof RecordOutcome.Rejected(int _, String detail)) {
                warn(batch.items().get(i).location() + ": " + detail);
            }
        }
        return counts;
    }

    private static Optional<String> stopped(Batch batch, List<RecordOutcome> outcomes) {
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof RecordOutcome.Failed(int _, boolean _, String detail)) {
                return Optional.of(batch.items().get(i).location() + ": " + detail);
            }
        }
        return Optional.empty();
    }

    private static int stoppedCode(List<RecordOutcome> outcomes) {
        List<RecordOutcome.Failed> undone = outcomes.stream()
                .filter(RecordOutcome.Failed.class::isInstance)
                .map(RecordOutcome.Failed.class::cast)
                .toList();
        return undone.stream().anyMatch(RecordOutcome.Failed::unknown)
                ? ExitCode.UNKNOWN
                : undone.getFirst().exitCode();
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
