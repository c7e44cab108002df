package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Databases;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterReads;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.rdb.StoredLibraries;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Copies the definitions of search indexes and, without a prefix, the libraries of functions beside a {@link Mirror}, which
 * sees no reserved keys. They have no time at which they were written, so with both directions the differences are only named.
 * Not thread-safe.
 */
public final class MirroredDefinitions {
    private final QuorateClient source;
    private final QuorateClient target;
    private final PayloadPipeline.Connector targetPort;
    private final Bytes prefix;
    private final Consumer<String> notes;
    private final IndexCopier copier;

    /** The warnings of the last round, which are not repeated. */
    private Set<String> warned = Set.of();

    private List<Bytes> copiedLibraries = List.of();
    private boolean hasFailed;

    public MirroredDefinitions(
            QuorateClient source,
            QuorateClient target,
            PayloadPipeline.Connector targetPort,
            Bytes prefix,
            Consumer<String> notes) {
        this.source = source;
        this.target = target;
        this.targetPort = targetPort;
        this.prefix = prefix;
        this.notes = notes;
        this.copier = new IndexCopier(notes);
    }

    /** Runs one round, and returns whether nothing has failed. The next one repeats what has. */
    public boolean update(boolean bothWays) {
        Set<String> warnings = new LinkedHashSet<>();
        hasFailed = false;
        try {
            Map<Integer, IndexCatalog> ours =
                    StoredIndexes.read(ClusterReads.of(source), Optional.empty(), prefix, warnings::add);
            Map<Integer, IndexCatalog> theirs = bothWays
                    ? StoredIndexes.read(ClusterReads.of(target), Optional.of(targetPort), prefix, warnings::add)
                    : Map.of();
            // Indexes that could not be read must not be dropped.
            for (int database = warnings.isEmpty() ? 1 : Databases.COUNT; database < Databases.COUNT; database++) {
                IndexCatalog wanted = ours.getOrDefault(database, IndexCatalog.empty());
                IndexCatalog other = theirs.getOrDefault(database, IndexCatalog.empty());
                if (bothWays && !wanted.equals(other)) {
                    warnings.add("Warning: --both-ways does not copy search indexes, and those of "
                            + Databases.prefix(database) + " differ: the source has " + StoredIndexes.names(wanted)
                            + ", and the target " + StoredIndexes.names(other) + ".");
                } else if (!bothWays && copier.hasChanged(database, wanted)) {
                    copy(database, wanted, warnings);
                }
            }
        } catch (RequestFailedException unavailable) {
            hasFailed = true;
            warnings.add("Warning: the search indexes cannot be read: " + unavailable.getMessage());
        }
        if (prefix.isEmpty()) {
            updateLibraries(bothWays, warnings);
        }
        warnings.stream()
                .filter(warning -> !warned.contains(warning))
                .map(Printable::of)
                .forEach(notes);
        warned = warnings;
        return !hasFailed && !copier.hasFailed();
    }

    private void updateLibraries(boolean bothWays, Set<String> warnings) {
        try {
            List<Bytes> wanted = StoredLibraries.sources(ClusterReads.of(source));
            if (bothWays && !wanted.equals(StoredLibraries.sources(ClusterReads.of(target)))) {
                warnings.add(
                        "Warning: --both-ways does not copy function libraries, and those of the clusters differ.");
            } else if (!bothWays && !wanted.equals(copiedLibraries)) {
                Optional<String> warning = new StoredLibraries(target).change(copiedLibraries, wanted, true);
                warning.ifPresent(warnings::add);
                hasFailed |= warning.isPresent();
                copiedLibraries = warning.isEmpty() ? wanted : copiedLibraries;
            }
        } catch (RequestFailedException | CommandException unavailable) {
            hasFailed = true;
            warnings.add("Warning: the function libraries are not copied yet: " + unavailable.getMessage());
        }
    }

    private void copy(int database, IndexCatalog wanted, Set<String> warnings) {
        try (RespClient worker = targetPort.connect()) {
            worker.select(database);
            copier.follow(database, wanted, List.of(worker));
        } catch (IOException | CommandFailedException unusable) {
            hasFailed = true;
            warnings.add("Warning: the search indexes " + StoredIndexes.names(wanted)
                    + " are not copied yet, because no Redis port of the target can be used: " + unusable.getMessage());
        }
    }
}
