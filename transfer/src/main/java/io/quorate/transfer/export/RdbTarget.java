package io.quorate.transfer.export;

import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.cluster.StoredLibraries;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Exports to an RDB file, which is replaced if it exists. */
public final class RdbTarget extends PartialExport {
    private final RdbFormat reader;
    private final DatabaseMapping mapping;
    private final ClusterReads reads;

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
    public ExportProgress open(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = start(scope, resume);
        writer = new RdbWriter(openFile(start), reader);
        if (start.bytes() == 0 && scope.name().isEmpty()) {
            StoredLibraries.export(reads, this, warnings);
        }
        return start;
    }

    @Override
    public boolean accepts(Item.Key listed) {
        return mapping.target(listed.database()).isPresent();
    }

    @Override
    public void write(Item item) throws IOException {
        switch (item) {
            case Item.Key(int database, WholeKey whole) ->
                write(mapping.target(database).orElseThrow(), whole);
            case Item.Indexes indexes -> write(indexes.database(), indexes.catalog());
            case Item.Libraries _, Item.Rejected _ -> writer().write(item);
        }
    }

    private void write(int target, WholeKey whole) throws IOException {
        if (target >= DatabaseMapping.REDIS_DATABASES && !hasHighDatabase) {
            hasHighDatabase = true;
            warnings.note("The file has keys in database " + target + ", so start its server with --databases "
                    + Database.COUNT + ", or choose the databases with --db.");
        }
        if (!hasDisputedEntry && whole.isDisputed()) {
            hasDisputedEntry = true;
            warnings.note("Warning: the stream " + Key.printable(whole.key())
                    + " has a field or value of a length that servers encode differently."
                    + " Valkey 9.1 and Redis 8.8 require --format rdb, and earlier servers --format rdb-redis.");
        }
        writer().write(new Item.Key(target, whole));
    }

    private void write(int database, IndexCatalog indexes) throws IOException {
        for (int target : mapping.target(database).stream().toList()) {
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
