package io.quorate.transfer.export;

import io.quorate.api.Problem;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.cluster.StoredLibraries;
import io.quorate.transfer.format.ProgressFile;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.util.function.LongConsumer;

/**
 * Copies a {@link ClusterSource} to an {@link ExportTarget}, and then the definitions. Progress is saved between pages, so that an
 * interrupted export can be resumed.
 */
public final class Exporter {
    /** How often the export starts again because a snapshot has ended. After that, it fails. */
    private static final int MAX_RESTARTS = 3;

    private final ClusterReads reads;
    private final Cluster.RedisPort port;
    private final KeyPrefix scope;
    private final ExportTarget target;
    private final LongConsumer progress;
    private final Warnings warnings;
    private long keys;

    /**
     * @param port lists the search indexes if the user may read only a part of their database
     * @param progress receives the number of keys written, including those before a resume
     * @param warnings has a loss if the finished export lacks search indexes or function libraries
     */
    public Exporter(
            ClusterReads reads,
            Cluster.RedisPort port,
            KeyPrefix scope,
            ExportTarget target,
            LongConsumer progress,
            Warnings warnings) {
        this.reads = reads;
        this.port = port;
        this.scope = scope;
        this.target = target;
        this.progress = progress;
        this.warnings = warnings;
    }

    /** @param cluster the ID of the cluster; empty if unknown */
    public void run(String cluster, boolean resume) throws IOException, CommandFailedException {
        run(cluster, resume, MAX_RESTARTS);
    }

    public void run(String cluster, boolean resume, int maxRestarts) throws IOException, CommandFailedException {
        ExportProgress start = target.open(scope, resume);
        boolean isResumed = !start.cursor().isEmpty();
        for (int restarts = 0; !copy(start, cluster); restarts++) {
            if (restarts == maxRestarts || (keys > 0 && !(target instanceof PartialExport))) {
                throw RequestFailedException.notApplied(
                        Problem.POSITION_GONE,
                        "A partition has lost its snapshot, because its leader has changed, and the remaining keys would"
                                + " be from a later one. Try again.");
            }
            warnings.note("A partition has lost its snapshot, so the export starts again.");
            start = target.open(scope, isResumed);
        }
        for (Item indexes : StoredIndexes.read(reads, port, scope, warnings::lose)) {
            target.write(indexes);
        }
        // An RDB file begins with the libraries.
        if (scope.spansDatabases() && !(target instanceof RdbTarget)) {
            StoredLibraries.export(reads, target, warnings);
        }
        target.sync();
        target.finish();
    }

    /** Writes the remaining keys. Returns false if the snapshot has ended first. */
    private boolean copy(ExportProgress start, String cluster) throws IOException, CommandFailedException {
        ProgressFile.requireCluster(start.cluster(), cluster);
        keys = start.keys();
        progress.accept(keys);
        try (ClusterSource source = new ClusterSource(reads, scope)) {
            String cursor = start.cursor();
            do {
                cursor = source.copyPage(cursor, target::accepts, key -> {
                    target.write(key);
                    keys++;
                });
                long bytes = target.sync();
                if (source.isResumable() && !cursor.isEmpty()) {
                    target.saveProgress(start.afterPage(cursor, keys, bytes, cluster));
                }
                progress.accept(keys);
            } while (!cursor.isEmpty());
            return true;
        } catch (RequestFailedException failure) {
            if (!failure.is(Problem.POSITION_GONE)) {
                throw failure;
            }
            return false;
        }
    }
}
