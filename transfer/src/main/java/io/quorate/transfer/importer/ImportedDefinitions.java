package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.resp.function.FunctionDump;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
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
import java.util.SortedMap;
import java.util.TreeMap;

/** The search indexes and libraries of functions of an input, which are written after its keys. Not thread-safe. */
final class ImportedDefinitions {
    private final SortedMap<Integer, IndexCatalog> indexes = new TreeMap<>();
    private final List<Bytes> libraries = new ArrayList<>();
    private final ImportOptions options;
    private final Cluster cluster;
    private final Warnings warnings;
    private long libraryBytes;

    ImportedDefinitions(ImportOptions options, Cluster cluster, Warnings warnings) {
        this.options = options;
        this.cluster = cluster;
        this.warnings = warnings;
    }

    void add(Item.Indexes item) {
        item.warnings().forEach(warnings::lose);
        if (!item.catalog().definitions().isEmpty()) {
            indexes.put(item.database(), item.catalog());
        }
    }

    /** Returns false if the libraries are too large. */
    boolean add(List<Bytes> sources) {
        sources.forEach(source -> libraryBytes += 1 + source.length());
        if (libraryBytes <= FunctionDump.MAX_BYTES) {
            libraries.addAll(sources);
        }
        return libraryBytes <= FunctionDump.MAX_BYTES;
    }

    boolean hasIndexes() {
        return !indexes.isEmpty();
    }

    /** Writes the definitions, or in a dry run checks them, and returns the number of libraries that are not lost. */
    int write() throws RequestFailedException {
        Optional<ClusterKeys> keys = Optional.of(cluster.keys()).filter(_ -> !options.dryRun());
        boolean hasLibraries = !libraries.isEmpty()
                && StoredLibraries.change(keys, List.of(), libraries, !options.onlyAbsent(), warnings);
        indexes.forEach(this::write);
        return hasLibraries ? libraries.size() : 0;
    }

    private void write(int database, IndexCatalog catalog) {
        IndexCopier copier = new IndexCopier(warnings);
        String subject = "Warning: the search indexes " + StoredIndexes.names(catalog);
        if (!options.keyPrefix().isEmpty()) {
            warnings.warn(subject + " are not copied, because --prefix-with renames their keys.");
        } else if (options.dryRun()) {
            for (Arguments create : catalog.definitions().values()) {
                IndexCopier.obstacle(create).ifPresent(reason -> copier.refused(create, reason));
            }
        } else {
            try (RespClient worker = cluster.redis()) {
                worker.select(database);
                copier.apply(worker, catalog.commands(), !options.onlyAbsent());
            } catch (IOException | CommandFailedException unusable) {
                warnings.lose(subject + " may not be copied, because no worker's Redis port can be used: "
                        + Sentence.terminated(String.valueOf(unusable.getMessage())));
            }
        }
    }
}
