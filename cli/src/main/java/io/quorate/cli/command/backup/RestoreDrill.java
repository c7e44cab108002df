package io.quorate.cli.command.backup;

import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.FieldTimes;
import io.quorate.http.controller.AdminApi;
import io.quorate.node.access.Secrets;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterPlan;
import io.quorate.node.cluster.ClusterRequest;
import io.quorate.node.cluster.CredentialsFile;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.cluster.SecurityFiles;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.export.ExportTarget;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.importer.BackupSource;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A temporary in-process cluster of one controller and one worker, restored from a backup. It holds the decrypted data,
 * so it requires TLS and a token that exists only in its private directory. Closing it deletes the directory.
 */
public final class RestoreDrill implements AutoCloseable, RunningCluster.Events {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MIN_PORT = 10_000;
    private static final int MAX_PORT = 18_000;
    private static final int PORT_ATTEMPTS = 20;

    /** Keys that expire within this time could expire during the comparison, so both sides skip them. */
    private static final Duration EXPIRY_MARGIN = Duration.ofHours(1);

    /** An order-independent checksum of the keys that do not expire before a time. */
    private static final class Checksum {
        private final long cutoffMillis;

        /** The hashes of the keys with a field that expires too soon. The cluster may have removed some fields, or all. */
        private final Set<Long> skipped;

        private long keys;
        private long hashes;

        Checksum(long cutoffMillis, Set<Long> skipped) {
            this.cutoffMillis = cutoffMillis;
            this.skipped = skipped;
        }

        void add(WholeKey whole) {
            try (whole) {
                Record record = whole.record();
                if (record.expiresMillis() >= cutoffMillis
                        && !skipped.contains(whole.key().hash(0))) {
                    Value value = record.value();
                    CRC32C elements = new CRC32C();
                    whole.elements().ifPresent(spool -> spool.addTo(elements));
                    long details =
                            Objects.hash(record.revision(), record.expiresMillis(), value.contentType(), value.form());
                    keys++;
                    hashes += value.bytes().hash(whole.key().hash(details + elements.getValue()));
                }
            }
        }
    }

    private final RestorePoints.Restorable restorePoint;
    private final Path directory;
    private final ShutdownHook shutdownHook;
    private volatile @Nullable RunningCluster cluster;

    public RestoreDrill(String target, BackupSecrets secrets, RestorePoints.Restorable restorePoint)
            throws CommandFailedException {
        this.restorePoint = restorePoint;
        try {
            this.directory = Files.createTempDirectory("quorate-drill");
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot create a temporary directory for the restore test: " + e.getMessage());
        }
        this.shutdownHook = ShutdownHook.beforeExit(this::remove);
        boolean restored = false;
        try {
            restore(target, secrets);
            restored = true;
        } finally {
            if (!restored) {
                close();
            }
        }
    }

    private void restore(String target, BackupSecrets secrets) throws CommandFailedException {
        Map<Setting, String> flags = new EnumMap<>(Map.of(
                Setting.REPLICAS,
                "1",
                Setting.WRITE_QUORUM,
                "1",
                Setting.REDIS_PORT,
                "off",
                Setting.REQUEST_TIMEOUT,
                "60"));
        flags.put(
                Setting.PARTITIONS,
                Integer.toString(restorePoint.point().positions().size()));
        flags.put(Setting.PARTITIONER, restorePoint.point().partitioner().toString());
        secrets.keyFile().ifPresent(file -> flags.put(Setting.BACKUP_KEY_FILE, file.toString()));
        secrets.s3File().ifPresent(file -> flags.put(Setting.BACKUP_S3_FILE, file.toString()));
        RunningCluster started = onFreePorts(Settings.of(Role.CLUSTER, flags, Map.of(), PropertiesFile.NONE));
        cluster = started;
        started.start();
        List<String> missing = started.awaitReady(TIMEOUT);
        if (!missing.isEmpty()) {
            throw new CommandFailedException("The temporary cluster did not start: "
                    + started.failure().orElse(String.join("; ", missing)) + ".");
        }
        try (AdminClient client = administrator()) {
            requireExclusive(client);
            new BackupOperations(client, _ -> {}).restore(target, restorePoint.location());
        } catch (RequestFailedException failure) {
            throw new CommandFailedException("The restore test failed: " + failure.getMessage());
        }
    }

    AdminClient administrator() throws CommandFailedException {
        return new AdminClient(
                plan().controllerAddresses(), TIMEOUT, securityFiles().connectionSecurity());
    }

    /**
     * A new cluster is unauthenticated until it has an administrator. Verifies that no other client gained access in
     * that time.
     */
    static void requireExclusive(AdminClient client) throws CommandFailedException {
        AdminApi.Access access = client.put(
                "/admin/users",
                SecurityFiles.ADMINISTRATOR,
                new AdminApi.UserUpdate(Optional.empty(), Optional.of(Secrets.newToken())));
        if (access.users().size() != 1
                || access.tokens().size() != 1
                || !access.security().equals("required")
                || client.backup().backup().isPresent()) {
            throw new CommandFailedException(
                    "Another process changed the temporary cluster during startup. Nothing was restored.");
        }
    }

    private RunningCluster onFreePorts(Settings settings) throws CommandFailedException {
        for (int attempt = 1; ; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT);
            try {
                return RunningCluster.prepare(
                        new ClusterDirectory(directory),
                        new ClusterRequest(Optional.of(1), Optional.of(1), Optional.of(port), settings, true),
                        false,
                        this);
            } catch (CommandFailedException taken) {
                if (attempt == PORT_ATTEMPTS) {
                    throw taken;
                }
            }
        }
    }

    ClusterPlan plan() {
        return Objects.requireNonNull(cluster).plan();
    }

    /** Returns the cluster's CA certificate and administrator token. */
    SecurityFiles securityFiles() {
        return new SecurityFiles(directory);
    }

    /** Returns a new client of the restored cluster. */
    public QuorateClient client() throws CommandFailedException {
        QuorateClientBuilder builder = QuorateClient.builder()
                .address(plan().controllerAddresses().getFirst())
                .certificateAuthority(securityFiles().caCertificate())
                .deadline(TIMEOUT)
                .attemptTimeout(TIMEOUT);
        CredentialsFile.read(securityFiles().credentials()).addTo(builder);
        return builder.build();
    }

    /** Compares keys, values, elements, revisions and expiry times with the backup, and returns the number of keys. */
    long compare(Catalog catalog) throws CommandFailedException {
        long cutoffMillis = Instant.now().plus(EXPIRY_MARGIN).toEpochMilli();

        Set<Long> skipped = new HashSet<>();
        Checksum stored = new Checksum(cutoffMillis, skipped);
        try (Replay replay = Replay.ofAll(catalog, restorePoint.point(), KeyPrefix.ALL)) {
            replay.records().forEachRemaining(each -> {
                if (FieldTimes.of(each.record().value()).earliestMillis() <= cutoffMillis) {
                    skipped.add(each.key().hash(0));
                } else {
                    stored.add(BackupSource.read(replay, each));
                }
            });
        }
        Checksum served = new Checksum(cutoffMillis, skipped);
        try (QuorateClient client = client()) {
            ClusterKeys keys = new ClusterKeys(client);
            ExportTarget target = item -> {
                if (item instanceof Item.Key) {
                    served.add(StoredItems.write(item, keys.numbering()));
                }
            };
            new Exporter(keys, Cluster.RedisPort.NONE, KeyPrefix.ALL, target, _ -> {}, new Warnings(_ -> {}))
                    .run("", false);
        } catch (IOException | RequestFailedException e) {
            throw new CommandFailedException("The restore test failed: " + e.getMessage());
        }
        if (stored.keys != served.keys || stored.hashes != served.hashes) {
            throw new CommandFailedException("The restore test failed: the restored cluster differs from the backup's "
                    + stored.keys + " keys.");
        }
        return stored.keys;
    }

    @Override
    public void close() {
        shutdownHook.close();
        remove();
    }

    private void remove() {
        Optional.ofNullable(cluster).ifPresent(RunningCluster::stopAll);
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
