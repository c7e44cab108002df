package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Databases;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.cluster.DatabaseMarkers;
import io.quorate.transfer.cluster.StoredLibraries;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Exports to an RDB file, which is replaced if it exists. */
public final class RdbTarget extends PartialExport {
    private final RdbFormat reader;
    private final DatabaseMapping mapping;
    private final ClusterReads reads;
    private final Map<Integer, DatabaseMarkers.State> markers = new HashMap<>();
    private final Warnings warnings;
    private @Nullable RdbWriter writer;

    private boolean hasHighDatabase;
    private boolean hasDisputedEntry;

    /** @param mapping from the cluster's databases to those of the file */
    public RdbTarget(Path destination, RdbFormat reader, DatabaseMapping mapping, ClusterReads reads, Warnings warnings)
            throws CommandFailedException {
        super(destination, reader + " " + mapping, true);
        this.reader = reader;
        this.mapping = mapping;
        this.reads = reads;
        this.warnings = warnings;
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = start(prefix, resume);
        writer = new RdbWriter(openFile(start), reader);
        if (start.bytes() == 0 && Databases.isPrefix(Bytes.utf8(prefix))) {
            StoredLibraries.export(reads, this, warnings);
        }
        return start;
    }

    /** The file has no markers. */
    @Override
    public boolean accepts(WholeKey listed) throws RequestFailedException {
        int database = databaseOf(listed.key());
        return !listed.key().equals(Databases.prefix(database))
                && mapping.target(database).isPresent();
    }

    private int databaseOf(Bytes key) throws RequestFailedException {
        int prefixed = Databases.of(key);
        if (prefixed > 0 && !markers.containsKey(prefixed)) {
            markers.put(prefixed, DatabaseMarkers.read(reads, prefixed));
        }
        return prefixed == 0 || markers.get(prefixed) == DatabaseMarkers.State.UNMARKED ? 0 : prefixed;
    }

    @Override
    public void write(Item item) throws IOException, RequestFailedException {
        switch (item) {
            case Item.Key key -> write(key.stored());
            case Item.Indexes indexes -> write(indexes.database(), indexes.catalog());
            case Item.Libraries _, Item.Rejected _ -> writer().write(item);
        }
    }

    private void write(WholeKey whole) throws IOException, RequestFailedException {
        int source = databaseOf(whole.key());
        int target = mapping.target(source).orElseThrow();
        if (target >= DatabaseMapping.REDIS_DATABASES && !hasHighDatabase) {
            hasHighDatabase = true;
            warnings.note("The file has keys in database " + target + ", so start its server with --databases "
                    + Databases.COUNT + ", or choose the databases with --db.");
        }
        if (!hasDisputedEntry && whole.isDisputed()) {
            hasDisputedEntry = true;
            warnings.note("Warning: the stream " + whole.key()
                    + " has a field or value of a length that servers encode differently."
                    + " Valkey 9.1 and Redis 8.8 require --format rdb, and earlier servers --format rdb-redis.");
        }
        writer().write(new Item.Key(target, whole.named(Databases.clientKey(source, whole.key()))));
    }

    private void write(int database, IndexCatalog indexes) throws IOException {
        for (int target : mapping.target(database).stream().toArray()) {
            writer().write(new Item.Indexes(target, indexes, List.of()));
            warnings.note("Warning: only Quorate loads the search indexes " + StoredIndexes.names(indexes)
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
    public void finish() throws IOException, CommandFailedException {
        writer().finish();
        sync();
        super.finish();
        if (RdbFormat.isValkey(writer().version())) {
            warnings.note("Hash fields have TTLs, so the file requires Valkey 9. For Redis 7.4 or later, use --format"
                    + " rdb-redis.");
        }
    }

    private RdbWriter writer() {
        return Objects.requireNonNull(writer);
    }
}
