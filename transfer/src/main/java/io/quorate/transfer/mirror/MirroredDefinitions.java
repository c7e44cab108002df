package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.redis.CommandException;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.StoredLibraries;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies the definitions of search indexes and, for all databases, the libraries of functions beside a {@link Mirror}, which
 * sees only keys. They have no time at which they were written, so with both directions the differences are only named.
 * Not thread-safe.
 */
final class MirroredDefinitions {
    private final Cluster source;
    private final Cluster target;
    private final KeyPrefix scope;
    private final boolean bothWays;
    private final Warnings warnings;
    private final IndexCopier copier;
    private List<Bytes> copiedLibraries = List.of();

    /** @param warnings receives a loss for what has failed. The next round repeats that */
    MirroredDefinitions(Cluster source, Cluster target, KeyPrefix scope, boolean bothWays, Warnings warnings) {
        this.source = source;
        this.target = target;
        this.scope = scope;
        this.bothWays = bothWays;
        this.warnings = warnings;
        this.copier = new IndexCopier(warnings);
    }

    /** Runs one round. */
    void update() {
        try {
            updateIndexes();
        } catch (RequestFailedException unavailable) {
            warnings.lose("Warning: the search indexes cannot be read: " + unavailable.getMessage());
        }
        try {
            if (scope.spansDatabases()) {
                updateLibraries();
            }
        } catch (RequestFailedException | CommandException unavailable) {
            warnings.lose("Warning: the function libraries are not copied yet: " + unavailable.getMessage());
        }
    }

    private void updateIndexes() throws RequestFailedException {
        List<String> unread = new ArrayList<>();
        List<Item.Indexes> ours = StoredIndexes.read(source.keys(), Cluster.RedisPort.NONE, scope, unread::add);
        List<Item.Indexes> theirs =
                bothWays ? StoredIndexes.read(target.keys(), target::redis, scope, unread::add) : List.of();
        unread.forEach(warnings::warn);
        // Indexes that could not be read must not be dropped.
        for (Database database : unread.isEmpty() ? Database.UNSHARDED : List.<Database>of()) {
            int number = target.keys().numbering().number(database);
            IndexCatalog wanted = catalog(ours, source.keys().numbering().number(database));
            IndexCatalog other = catalog(theirs, number);
            if (bothWays && !wanted.equals(other)) {
                warnings.warn("Warning: --both-ways does not copy search indexes, and those of database " + number
                        + " differ: the source has " + StoredIndexes.names(wanted) + ", and the target "
                        + StoredIndexes.names(other) + ".");
            } else if (!bothWays && copier.hasChanged(number, wanted)) {
                copy(number, wanted);
            }
        }
    }

    private static IndexCatalog catalog(List<Item.Indexes> all, int database) {
        return all.stream()
                .filter(each -> each.database() == database)
                .map(Item.Indexes::catalog)
                .findFirst()
                .orElseGet(IndexCatalog::empty);
    }

    private void copy(int database, IndexCatalog wanted) {
        try (RespClient worker = target.redis()) {
            worker.select(database);
            copier.follow(database, wanted, List.of(worker));
        } catch (IOException | CommandFailedException unusable) {
            warnings.lose("Warning: the search indexes " + StoredIndexes.names(wanted)
                    + " are not copied yet, because no Redis port of the target can be used: " + unusable.getMessage());
        }
    }

    private void updateLibraries() throws RequestFailedException, CommandException {
        List<Bytes> wanted = StoredLibraries.sources(source.keys());
        if (bothWays && !wanted.equals(StoredLibraries.sources(target.keys()))) {
            warnings.warn("Warning: --both-ways does not copy function libraries, and those of the clusters differ.");
        } else if (!bothWays
                && !wanted.equals(copiedLibraries)
                && StoredLibraries.change(Optional.of(target.keys()), copiedLibraries, wanted, true, warnings)) {
            copiedLibraries = wanted;
        }
    }
}
