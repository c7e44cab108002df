package io.quorate.server.wiring.worker;

import io.quorate.server.access.AuditLog;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.config.InvalidSettingsException;
import io.quorate.server.config.MemoryBudget;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import io.quorate.server.tls.NodeTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A worker's settings, plus the values that are derived from several settings or from the environment. A plain setting
 * is read from {@link #settings} where it is used.
 *
 * @param id empty to use the stored ID, or to generate one
 * @param controllers URLs of the controllers, at least one
 * @param httpPort 0 binds any free port, as for the other ports
 * @param redisPort empty to disable the Redis protocol
 * @param advertisedHttp empty to advertise the bound address
 * @param advertisedPeer empty to advertise the bound host and port
 * @param encryption empty for plaintext
 */
public record WorkerOptions(
        Settings settings,
        Optional<String> id,
        Path dataDir,
        List<String> controllers,
        String host,
        int httpPort,
        int peerPort,
        OptionalInt redisPort,
        Optional<String> advertisedHttp,
        Optional<String> advertisedPeer,
        StorageKind storage,
        MemoryBudget memory,
        Set<String> allowedHosts,
        Optional<NodeTls> encryption,
        AuditLog.Scope audit,
        BackupSecrets backupSecrets) {
    public WorkerOptions {
        controllers = List.copyOf(controllers);
        allowedHosts = Set.copyOf(allowedHosts);
    }

    public boolean strictMultikey() {
        return settings.isYes(Setting.STRICT_MULTIKEY);
    }

    public boolean allowFlush() {
        return settings.isYes(Setting.ALLOW_FLUSH);
    }

    public String zone() {
        return settings.text(Setting.ZONE);
    }

    public Optional<Integer> writeQuorum() {
        return settings.givenNumber(Setting.WRITE_QUORUM);
    }

    public long requestTimeoutMillis() {
        return settings.millis(Setting.REQUEST_TIMEOUT);
    }

    public long heartbeatIntervalMillis() {
        return settings.millis(Setting.HEARTBEAT_INTERVAL);
    }

    public long logMaxBytes() {
        return settings.bytes(Setting.LOG_MAX_BYTES);
    }

    public long diskReserveBytes() {
        return settings.bytes(Setting.DISK_RESERVE);
    }

    public int maxValueBytes() {
        return settings.number(Setting.MAX_VALUE_BYTES);
    }

    public long accessLifetimeMillis() {
        return settings.millis(Setting.ACCESS_LIFETIME);
    }

    public long spoolBytes() {
        return settings.bytes(Setting.BACKUP_SPOOL);
    }

    WorkerOptions(
            Optional<String> id,
            Path dataDir,
            List<String> controllers,
            String host,
            int httpPort,
            int peerPort,
            OptionalInt redisPort,
            boolean strictMultikey,
            boolean allowFlush,
            Optional<String> advertisedHttp,
            Optional<String> advertisedPeer,
            String zone,
            Optional<Integer> writeQuorum,
            StorageKind storage,
            long requestTimeoutMillis,
            long heartbeatIntervalMillis,
            MemoryBudget memory,
            long logMaxBytes,
            long diskReserveBytes,
            int maxValueBytes,
            Set<String> allowedHosts,
            Optional<NodeTls> encryption,
            AuditLog.Scope audit,
            long accessLifetimeMillis,
            BackupSecrets backupSecrets,
            long spoolBytes)
            throws InvalidSettingsException {
        this(
                Settings.of(Role.WORKER, Map.of(), Map.of(), PropertiesFile.NONE),
                id,
                dataDir,
                controllers,
                host,
                httpPort,
                peerPort,
                redisPort,
                advertisedHttp,
                advertisedPeer,
                storage,
                memory,
                allowedHosts,
                encryption,
                audit,
                backupSecrets);
    }
}
