package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.client.BulkResult;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Printable;
import io.quorate.resp.function.FunctionDump;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The target that writes any {@link KeySource} to a cluster. It checks each key, and collects a batch, which a {@link
 * BatchWriter} writes before the {@link ImportJournal} advances past it. Only one batch is in memory at a time. Its writes are
 * unordered, so a repeated key starts a new one.
 */
public final class Importer implements KeyTarget {
    /** The maximum number of records whose errors are printed. */
    private static final int MAX_ERRORS = 20;

    private static final int SAMPLE_KEYS = 10;

    /** Enough for several full requests per partition. If the partitions are unknown, a batch is one request. */
    private static final int MAX_BATCH_KEYS = 7_000;

    /** The maximum bytes of keys and values in a batch. A larger key is a batch of its own. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** A batch ends after this many records, including skipped ones, so that progress is saved regularly. */
    private static final int MAX_BATCH_RECORDS = 10_000;

    /** The years 2001 to 5138 in seconds. Read as milliseconds, they end in 1973, and every such key would be dropped as expired. */
    private static final long MIN_EPOCH_SECONDS = 1_000_000_000L;

    private static final long MAX_EPOCH_SECONDS = 100_000_000_000L;

    /**
     * The result of an import. What it could not keep is in its {@link Warnings}.
     *
     * @param stopped the error that stopped it before the end of the input
     * @param databases those that have received keys
     * @param sample the first keys
     * @param libraries the number of libraries of functions that were added
     */
    public record Result(
            ImportCounts counts,
            int exitCode,
            Optional<String> stopped,
            Set<Integer> databases,
            List<Item.Key> sample,
            int libraries,
            boolean hasIndexes) {
        /** Returns the sentence that names the databases, if there are any. */
        public Optional<String> destination(boolean isDryRun) {
            return Optional.of("The keys " + (isDryRun ? "would go" : "went") + " to database"
                            + (databases.size() > 1 ? "s " : " ")
                            + databases.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ".")
                    .filter(_ -> !databases.isEmpty());
        }
    }

    /** A key under its stored name. */
    private record Entry(String location, WholeKey whole) {}

    /** Ends the source's {@link KeySource#copyTo}. */
    private static final class StoppedException extends IOException {
        final int exitCode;

        StoppedException(int exitCode, String location, @Nullable String reason) {
            super(Printable.of(location + ": " + reason));
            this.exitCode = exitCode;
        }
    }

    private final ImportOptions options;
    private final ImportInput input;
    private final int maxBatchKeys;
    private final LongSupplier clockMillis;
    private final Warnings warnings;
    private final LongConsumer progress;
    private final ImportJournal journal;
    private final BatchWriter writer;
    private final RoomCheck room;
    private final ImportedDefinitions definitions;
    private final Bytes keyPrefix;
    private final SequencedMap<Bytes, Entry> batch = new LinkedHashMap<>();
    private final List<Item.Key> sample = new ArrayList<>();
    private final Set<Integer> databases = new TreeSet<>();
    private final Cluster cluster;
    private MappedItems items = new MappedItems(DatabaseMapping.ALL, Numbering.DEFAULT);
    private long batchBytes;
    private int batchRecords;
    private ImportCounts batchSkipped = ImportCounts.NONE;
    private ImportCounts counts;
    private int errors;

    /**
     * Prepares the import of one input.
     *
     * @param clockMillis milliseconds since 1970
     * @param progress receives the number of records processed
     */
    public Importer(
            ImportInput input,
            ImportOptions options,
            Cluster cluster,
            LongSupplier clockMillis,
            Warnings warnings,
            LongConsumer progress)
            throws IOException, CommandFailedException {
        this.input = input;
        this.cluster = cluster;
        this.options = options;
        this.clockMillis = clockMillis;
        this.warnings = warnings;
        this.progress = progress;
        Cluster.Identity identity = options.dryRun() ? Cluster.Identity.UNKNOWN : cluster.identity();
        maxBatchKeys = identity.partitions() == 0 ? WriteRequest.MAX_COMMANDS : MAX_BATCH_KEYS;
        journal = new ImportJournal(
                input.path().filter(_ -> !options.dryRun()), options, identity.id(), clockMillis, warnings);
        writer = new BatchWriter(options, cluster, clockMillis, warnings);
        room = new RoomCheck(
                options.mayEvict() || identity.equals(Cluster.Identity.UNKNOWN) ? Map::of : cluster::evicting,
                cluster.keys()::hasString);
        definitions = new ImportedDefinitions(options, cluster, warnings);
        keyPrefix = Bytes.utf8(options.keyPrefix());
        counts = journal.counts();
    }

    /** @throws IOException if the input cannot be opened */
    public Result run() throws IOException, CommandFailedException {
        String step = "the start";
        try (writer) {
            copy(input.opener().open(warnings));
            step = "the function libraries";
            int libraries = definitions.write();
            journal.delete();
            // If every record was malformed, the input has the wrong format.
            boolean isMalformed =
                    counts.malformed() > 0 && (!options.skipMalformed() || counts.malformed() == counts.total());
            int exitCode = isMalformed || counts.refused() > 0 ? ExitCode.USAGE : ExitCode.OK;
            return new Result(
                    counts, exitCode, Optional.empty(), databases, sample, libraries, definitions.hasIndexes());
        } catch (RequestFailedException failure) {
            return stopped(new StoppedException(failure.exitCode(), step, failure.getMessage()));
        } catch (StoppedException stopped) {
            journal.save();
            return stopped(stopped);
        }
    }

    /** A dry run also works without a cluster. */
    private Numbering numbering() throws RequestFailedException {
        try {
            return options.dryRun()
                    ? cluster.controllers().numbering()
                    : cluster.keys().numbering();
        } catch (RequestFailedException unknown) {
            if (!options.dryRun()) {
                throw unknown;
            }
            warnings.note("No controller has responded, so this dry run assumes that the sharded database is 0.");
            return Numbering.DEFAULT;
        }
    }

    private Result stopped(StoppedException cause) {
        return new Result(counts, cause.exitCode, Optional.ofNullable(cause.getMessage()), databases, sample, 0, false);
    }

    private void copy(KeySource source) throws IOException, CommandFailedException {
        writer.isRdbFile = source instanceof RdbReader;
        boolean isConverted = writer.isRdbFile && !keyPrefix.isEmpty();
        items = new MappedItems(isConverted ? options.databases().converted() : options.databases(), numbering());
        try {
            source.copyTo(this);
            journal.requireResumed();
            flush();
            requireRoom();
        } catch (IOException failure) {
            if (failure instanceof StoppedException || journal.isSkipping()) {
                throw failure;
            }
            // As after a syntax error, the records that have been written are reported.
            write("record " + (journal.number() + 1), Item.fatal(FileFailure.reason(failure)));
        } finally {
            items.report(writer.isRdbFile || source instanceof RedisScan, warnings);
            batch.values().forEach(each -> each.whole().close());
        }
    }

    @Override
    public void write(Item item) throws IOException, CommandFailedException {
        write(
                switch (item) {
                    case Item.Key(int database, WholeKey whole) ->
                        "key " + Key.printable(whole.key()) + " in database " + database;
                    case Item.Rejected rejected ->
                        (rejected.key().isEmpty() ? "" : "key " + Key.printable(rejected.key()) + " in ") + "database "
                                + rejected.database();
                    case Item.Indexes _, Item.Libraries _ -> "a function library or search index";
                },
                item);
    }

    @Override
    public void write(String location, Item item) throws IOException, CommandFailedException {
        switch (items.move(item).orElse(null)) {
            case null -> item.discard();
            case Item.Indexes indexes -> definitions.add(indexes);
            case Item.Libraries(List<Bytes> sources) -> {
                // Keys that get a prefix are a copy beside the originals, whose functions must stay as they are.
                if ((keyPrefix.isEmpty() || writer.isRdbFile) && !definitions.add(sources)) {
                    write(
                            location,
                            Item.unsupported(
                                    "all libraries together have at most " + FunctionDump.MAX_BYTES + " bytes"));
                }
            }
            case Item.Rejected rejected -> {
                if (rejected.cause() == Item.Cause.FATAL) {
                    journal.requireResumed();
                }
                if (admit(Optional.empty(), Bytes.EMPTY)) {
                    reject(location, rejected);
                }
            }
            case Item.Key key -> add(location, key);
        }
    }

    private void add(String location, Item.Key key) throws IOException, CommandFailedException {
        Database database = items.destination.database(key.database());
        Bytes given = key.whole().key();
        Bytes name = keyPrefix.isEmpty() ? given : BytePacker.join(List.of(keyPrefix, given));
        Bytes stored = database.stored(name);
        Optional<String> obstacle =
                items.destination.misspelling(database, name, "--db %d").or(() -> obstacle(key.whole(), stored));
        if (obstacle.isPresent()) {
            key.discard();
            write(location, Item.unsupported(obstacle.get()));
            return;
        }
        WholeKey whole = key.whole().split();
        if (admit(Optional.of(whole.named(database.stored(given))), stored)
                && isValid(location, name, whole.record())) {
            batch.put(stored, new Entry(location, whole.named(stored)));
            batchBytes += stored.length() + whole.bytes();
            if (sample.size() < SAMPLE_KEYS) {
                sample.add(new Item.Key(key.database(), whole.named(name)));
            }
        } else {
            whole.close();
        }
    }

    private static Optional<String> obstacle(WholeKey whole, Bytes stored) {
        if (whole.key().length() > Limits.MAX_KEY_BYTES) {
            return Optional.of("a key must have at most " + Limits.MAX_KEY_BYTES + " bytes");
        } else if (whole.record().value().bytes().length() > Limits.MAX_STRING_BYTES) {
            return Optional.of("a value must have at most " + Limits.MAX_STRING_BYTES + " bytes");
        }
        return Optional.of("the key is reserved for the progress of a migration")
                .filter(_ -> !Key.isKey(stored));
    }

    /** Passes a record, after writing a batch that it does not fit. Returns false if an interrupted import has finished it. */
    private boolean admit(Optional<WholeKey> whole, Bytes name) throws IOException, CommandFailedException {
        if (journal.isSkipping()) {
            journal.advance(whole);
            if (!journal.isSkipping()) {
                journal.requireResumed();
            }
            return false;
        }
        boolean isTooLarge =
                whole.isPresent() && batchBytes + name.length() + whole.get().bytes() > MAX_BATCH_BYTES;
        if (batch.size() == maxBatchKeys
                || batchRecords == MAX_BATCH_RECORDS
                || batch.containsKey(name)
                || (isTooLarge && !batch.isEmpty())) {
            flush();
        }
        journal.advance(whole);
        batchRecords++;
        return true;
    }

    private boolean isValid(String location, Bytes name, Record record) throws StoppedException {
        long expiresMillis = record.expiresMillis();
        if (expiresMillis >= MIN_EPOCH_SECONDS && expiresMillis < MAX_EPOCH_SECONDS) {
            reject(
                    location,
                    Item.malformed("expiresMillis " + expiresMillis + " looks like seconds: multiply it by 1000"));
        } else if (name.length() > Limits.MAX_KEY_BYTES) {
            reject(
                    location,
                    Item.malformed("with its prefix the key has " + name.length() + " bytes, more than "
                            + Limits.MAX_KEY_BYTES));
        } else if (record.expiredAt(clockMillis.getAsLong())) {
            batchSkipped = batchSkipped.plus(ImportCounts.EXPIRED);
        } else {
            return true;
        }
        return false;
    }

    private void reject(String location, Item.Rejected item) throws StoppedException {
        boolean isMalformed = item.cause() == Item.Cause.MALFORMED;
        if (item.cause() == Item.Cause.FATAL || (isMalformed && !options.skipMalformed() && !options.dryRun())) {
            requireRoom();
            throw new StoppedException(ExitCode.USAGE, location, item.reason());
        }
        printError(location, item.reason());
        batchSkipped = batchSkipped.plus(isMalformed ? ImportCounts.MALFORMED : ImportCounts.REFUSED);
    }

    /** Once a batch has no room, the rest of the input is only measured, to name the size that all of it needs. */
    private void requireRoom() throws StoppedException {
        if (room.isExceeded()) {
            throw new StoppedException(Problem.DISK_FULL.exitCode(), "a size limit", room.refusal());
        }
    }

    private void flush() throws StoppedException {
        List<WholeKey> keys = batch.values().stream().map(Entry::whole).toList();
        try {
            if (room.admits(keys)) {
                commit(writer.write(keys));
            }
        } catch (RequestFailedException failure) {
            throw new StoppedException(failure.exitCode(), "the next batch", failure.getMessage());
        }
        keys.forEach(WholeKey::close);
        batch.clear();
        batchBytes = 0;
        batchRecords = 0;
        batchSkipped = ImportCounts.NONE;
    }

    /** Counts the results. A key that has failed for a reason other than its own content stops the import. */
    private void commit(Map<Bytes, BulkResult> results) throws StoppedException {
        counts = results.values().stream().map(ImportCounts::of).reduce(counts.plus(batchSkipped), ImportCounts::plus);
        StoppedException first = null;
        for (Entry each : batch.values()) {
            try {
                Bytes key = each.whole().key();
                if (ClusterKeys.revision(Objects.requireNonNull(results.get(key)))
                        .isPresent()) {
                    databases.add(items.destination.number(Database.of(key)));
                }
            } catch (RequestFailedException failure) {
                if (failure.isInvalidRequest()) {
                    printError(each.location(), failure.getMessage());
                } else if (first == null) {
                    int exitCode = counts.unknown() > 0 ? ExitCode.UNKNOWN : failure.exitCode();
                    first = new StoppedException(exitCode, each.location(), failure.getMessage());
                }
            }
        }
        if (first != null) {
            throw first;
        }
        journal.commit(counts);
        progress.accept(counts.total());
    }

    private void printError(String location, @Nullable String reason) {
        if (++errors <= MAX_ERRORS + 1) {
            warnings.note(errors <= MAX_ERRORS ? location + ": " + reason : "Further errors are not shown.");
        }
    }
}
