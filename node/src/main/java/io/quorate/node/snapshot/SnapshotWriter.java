package io.quorate.node.snapshot;

import io.quorate.api.Problem;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster.RedisPort;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.export.RdbTarget;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports the cluster to a temporary file beside the node's RDB file. Not thread-safe. */
final class SnapshotWriter {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);

    /** Leaders move many times after a node has joined, and a job does not try again. */
    private static final int MAX_RESTARTS = 31;

    /** What the node's worker knows of its cluster. */
    record Cluster(ClusterMap map, Numbering numbering) {}

    final Path temporary;
    private final SnapshotLink link;

    /** Logs each remark once, not for each snapshot. */
    private final Warnings log = new Warnings(text -> LOG.info("About the snapshot: {}", text));

    SnapshotWriter(SnapshotLink link, Path file) {
        this.link = link;
        this.temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
    }

    private SnapshotLink.Loop loop() throws RequestFailedException {
        return link.first()
                .orElseThrow(() -> RequestFailedException.notApplied(Problem.NOT_READY, "the node is starting"));
    }

    Cluster cluster(SaveLimits limits) throws RequestFailedException {
        SnapshotLink.Loop loop = loop();
        Optional<Cluster> known = limits.await(CompletableFuture.supplyAsync(
                () -> Optional.of(new Cluster(
                                loop.service().map(), loop.config().get().numbering()))
                        .filter(cluster ->
                                cluster.map().partitions() > 0 && loop.service().knowsRedisConfig()),
                loop.executor()));
        return known.orElseThrow(
                () -> RequestFailedException.notApplied(Problem.NOT_READY, "the node has not reached a controller"));
    }

    /** Writes and syncs {@link #temporary}. The caller must {@link #clean} up, also after a failure. */
    Cluster write(RdbFormat format, boolean isFunctionsOnly, SaveLimits limits, LongConsumer progress)
            throws IOException {
        clean();
        // An export is private, but a job that copies Redis's file relies on the umask.
        Set<PosixFilePermission> usual = Files.getPosixFilePermissions(Files.createFile(temporary));
        try {
            // A worker whose disk is full may never reply.
            limits.beforeRead(0);
            Cluster cluster = cluster(limits);
            ClusterReads reads = new NodeReads(
                    loop(), cluster.map().partitioning(), cluster.numbering(), limits, temporary.resolveSibling(""));
            Warnings warnings = new Warnings(log::warn);
            try (RdbTarget target = new RdbTarget(temporary, format, DatabaseMapping.ALL, reads, warnings)) {
                if (isFunctionsOnly) {
                    target.open(KeyPrefix.ALL, false);
                    target.finish();
                } else {
                    new Exporter(reads, RedisPort.NONE, KeyPrefix.ALL, target, progress, warnings)
                            .run("", false, MAX_RESTARTS);
                }
            }
            limits.checkCancellation();
            Files.setPosixFilePermissions(temporary, usual);
            return cluster;
        } catch (CommandFailedException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    void clean() {
        for (String suffix : List.of("", ".part", ".export-progress", ".export-progress.new")) {
            try {
                Files.deleteIfExists(temporary.resolveSibling(temporary.getFileName() + suffix));
            } catch (IOException failure) {
                LOG.debug("Cannot delete a temporary file: {}", FileFailure.reason(failure));
            }
        }
    }
}
