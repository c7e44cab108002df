package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.rdb.ValueWriter;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterReads;
import io.quorate.transfer.collection.DatabaseMarkers;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.rdb.RdbWriter;
import io.quorate.transfer.rdb.StoredLibraries;
import io.quorate.transfer.source.DatabaseMapping;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Exports to an RDB file, which is replaced if it exists. */
public final class RdbTarget extends PartialExport {
    private final RdbFormat reader;
    private final DatabaseMapping mapping;
    private final ClusterReads reads;
    private final Map<Integer, DatabaseMarkers.State> markers = new HashMap<>();
    private final Consumer<String> notes;
    private @Nullable RdbWriter writer;
    private boolean lacksLibraries;
    private boolean hasHighDatabase;
    private boolean hasDisputedEntry;

    /** @param mapping from the cluster's databases to those of the file */
    public RdbTarget(
            Path destination, RdbFormat reader, DatabaseMapping mapping, ClusterReads reads, Consumer<String> notes)
            throws CommandFailedException {
        super(destination, reader + " " + mapping, true);
        this.reader = reader;
        this.mapping = mapping;
        this.reads = reads;
        this.notes = notes;
    }

    @Override
    public ExportProgress open(String prefix, boolean resume)
            throws IOException, CommandFailedException, RequestFailedException {
        ExportProgress start = start(prefix, resume);
        writer = new RdbWriter(openFile(start));
        if (start.bytes() == 0
                && Databases.prefix(Databases.of(Bytes.utf8(prefix))).length() == prefix.length()) {
            try {
                for (Bytes source : StoredLibraries.sources(reads)) {
                    writer().writeLibrary(source);
                }
            } catch (CommandException | RequestFailedException unreadable) {
                lacksLibraries = true;
                notes.accept(
                        "Warning: function libraries are not exported: " + StoredLibraries.reason(unreadable) + ".");
            }
        }
        return start;
    }

    @Override
    public boolean lacksLibraries() {
        return lacksLibraries;
    }

    /** The file begins with the libraries, and has no markers. */
    @Override
    public boolean accepts(Bytes key) throws RequestFailedException {
        return !key.equals(ReservedKeys.FUNCTIONS)
                && !key.equals(Databases.prefix(databaseOf(key)))
                && mapping.target(databaseOf(key)).isPresent();
    }

    private int databaseOf(Bytes key) throws RequestFailedException {
        int prefixed = Databases.of(key);
        if (prefixed > 0 && !markers.containsKey(prefixed)) {
            markers.put(prefixed, DatabaseMarkers.read(reads, prefixed));
        }
        return prefixed == 0 || markers.get(prefixed) == DatabaseMarkers.State.UNMARKED ? 0 : prefixed;
    }

    @Override
    public void write(WholeKey whole) throws IOException, RequestFailedException {
        int source = databaseOf(whole.key());
        int target = mapping.target(source).orElseThrow();
        if (target >= DatabaseMapping.REDIS_DATABASES && !hasHighDatabase) {
            hasHighDatabase = true;
            notes.accept("The file has keys in database " + target + ", so start its server with --databases "
                    + Databases.COUNT + ", or choose the databases with --db.");
        }
        if (!hasDisputedEntry
                && whole.elements().stream()
                        .flatMap(all -> StreamSupport.stream(all.spliterator(), false))
                        .anyMatch(ValueWriter::isDisputed)) {
            hasDisputedEntry = true;
            notes.accept(Printable.of("Warning: the stream " + whole.key()
                    + " has a field or value of a length that servers encode differently."
                    + " Valkey 9.1 and Redis 8.8 require --format rdb, and earlier servers --format rdb-redis."));
        }
        writer().writeKey(
                        target,
                        Databases.clientKey(source, whole.key()),
                        whole.record().expiresMillis(),
                        whole.encode(reader));
    }

    @Override
    public void write(int database, IndexCatalog indexes) throws IOException {
        for (int target : mapping.target(database).stream().toArray()) {
            writer().writeIndexes(target, indexes);
            notes.accept("Warning: only Quorate loads the search indexes " + StoredIndexes.names(indexes)
                    + " from this file."
                    + " To create them in Redis, run the commands that 'FT._LIST WITHCOMMANDS' lists.");
        }
    }

    @Override
    public long sync() throws IOException {
        writer().flush();
        return super.sync();
    }

    @Override
    public void finish() throws IOException {
        writer().finish();
        sync();
        super.finish();
        if (RdbFormat.isValkey(writer().version())) {
            notes.accept("Hash fields have TTLs, so the file requires Valkey 9. For Redis 7.4 or later, use --format"
                    + " rdb-redis.");
        }
    }

    private RdbWriter writer() {
        return Objects.requireNonNull(writer);
    }
}
