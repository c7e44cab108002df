package io.quorate.cli.export;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.cli.Printable;
import io.quorate.cli.client.DatabaseMarker;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.rdb.PayloadPipeline;
import io.quorate.cli.rdb.RdbWriter;
import io.quorate.cli.rdb.StoredLibraries;
import io.quorate.cli.source.DatabaseMapping;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.client.QuorateClient;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.rdb.Payload;
import io.quorate.core.redis.rdb.RdbFormat;
import io.quorate.core.redis.rdb.ValueWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Exports to an RDB file, which appears atomically when the export is complete. Not thread-safe. */
public final class RdbTarget implements ExportTarget {
    /** The default of the setting {@code databases}. Redis refuses to start with a file that has more. */
    private static final int REDIS_DATABASES = 16;

    private final PartialExport export;
    private final RdbFormat reader;
    private final DatabaseMapping mapping;
    private final QuorateClient client;
    private final PayloadPipeline pipeline;
    private final Consumer<String> notes;

    /** The database of the keys with each prefix that has occurred: 0 if the prefix has no marker. */
    private final Map<Integer, Integer> databases = new HashMap<>(Map.of(0, 0));

    private @Nullable RdbWriter writer;
    private boolean hasHighDatabase;
    private boolean hasDisputedEntry;

    /**
     * @param reader see {@link ValueWriter#of(Iterable, RdbFormat)}
     * @param mapping from the cluster's databases to those of the file
     * @param pipeline is closed with the target
     */
    public RdbTarget(
            Path destination,
            RdbFormat reader,
            DatabaseMapping mapping,
            QuorateClient client,
            PayloadPipeline pipeline,
            Consumer<String> notes)
            throws InvalidTransferException {
        this.export = PartialExport.ofFile(destination, reader + " " + mapping);
        this.reader = reader;
        this.mapping = mapping;
        this.client = client;
        this.pipeline = pipeline;
        this.notes = notes;
    }

    @Override
    public ExportProgress open(String prefix, boolean resume)
            throws IOException, InvalidTransferException, RequestFailedException {
        ExportProgress start = export.open(prefix, resume);
        writer = new RdbWriter(export.openFile(start));
        if (start.bytes() == 0
                && prefix.equals(
                        Databases.prefix(Databases.of(Bytes.utf8(prefix))).toString())) {
            try {
                for (Bytes source : new StoredLibraries(client).sources()) {
                    writer().writeLibrary(source);
                }
            } catch (CommandException unreadable) {
                notes.accept("Warning: function libraries are not exported: " + unreadable.getMessage() + ".");
            }
        }
        return start;
    }

    @Override
    public boolean accepts(Bytes key) throws RequestFailedException {
        int prefixed = Databases.of(key);
        if (!databases.containsKey(prefixed)) {
            databases.put(
                    prefixed,
                    new DatabaseMarker(client, prefixed).state() == DatabaseMarker.State.UNMARKED ? 0 : prefixed);
        }
        return !key.equals(Databases.prefix(databaseOf(key)))
                && mapping.target(databaseOf(key)).isPresent();
    }

    private int databaseOf(Bytes key) {
        return Objects.requireNonNull(databases.get(Databases.of(key)));
    }

    @Override
    public long write(List<KeyedRecord> page) throws IOException {
        for (KeyedRecord each : page) {
            writeKey(
                    each.key(),
                    each.record().expiresMillis(),
                    ValueWriter.of(each.record().value().bytes()));
        }
        return writer().length();
    }

    @Override
    public long write(KeyedRecord collection, ElementSpool elements) throws IOException {
        writeKey(collection.key(), collection.record().expiresMillis(), value(collection.key(), elements));
        return writer().length();
    }

    @Override
    public Set<Bytes> copy(List<Bytes> collections) throws IOException {
        Set<Bytes> copied = new HashSet<>();
        for (PayloadPipeline.Dump dump : pipeline.dump(collections)) {
            List<Element> elements = new ArrayList<>();
            writeKey(
                    dump.key(),
                    dump.expiresMillis(),
                    Payload.decode(dump.payload(), elements::add)
                            .map(ValueWriter::of)
                            .orElseGet(() -> value(dump.key(), elements)));
            copied.add(dump.key());
        }
        return copied;
    }

    private ValueWriter value(Bytes key, Iterable<Element> elements) {
        if (!hasDisputedEntry
                && StreamSupport.stream(elements.spliterator(), false).anyMatch(ValueWriter::isDisputed)) {
            hasDisputedEntry = true;
            notes.accept(Printable.of("Warning: the stream " + key
                    + " has a field or value of a length that servers encode differently."
                    + " Valkey 9.1 and Redis 8.8 require --format rdb, and earlier servers --format rdb-redis."));
        }
        return ValueWriter.of(elements, reader);
    }

    private void writeKey(Bytes key, long expiresMillis, ValueWriter value) throws IOException {
        int source = databaseOf(key);
        int target = mapping.target(source).orElseThrow();
        if (target >= REDIS_DATABASES && !hasHighDatabase) {
            hasHighDatabase = true;
            notes.accept("The file has keys in database " + target + ", so start its server with --databases "
                    + Databases.COUNT + ", or choose the databases with --db.");
        }
        writer().writeKey(target, Databases.clientKey(source, key), expiresMillis, value);
    }

    @Override
    public void saveProgress(ExportProgress progress) throws IOException {
        writer().sync();
        export.saveProgress(progress);
    }

    @Override
    public void finish() throws IOException {
        writer().finish();
        close();
        export.finish();
        if (RdbFormat.isValkey(writer().version())) {
            notes.accept(
                    "Hash fields have TTLs, so the file requires Valkey 9. For Redis 7.4 or later, use --format rdb-redis.");
        }
    }

    private RdbWriter writer() {
        return Objects.requireNonNull(writer);
    }

    @Override
    public void close() throws IOException {
        pipeline.close();
        if (writer != null) {
            writer.close();
        }
    }
}
