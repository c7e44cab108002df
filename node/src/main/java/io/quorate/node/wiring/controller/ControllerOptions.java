package io.quorate.node.wiring.controller;

import io.quorate.node.access.AuditLog;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.DataDirectory;
import io.quorate.platform.tls.NodeTls;
import io.quorate.storage.backup.BackupSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A controller's settings, plus the values that are derived from several settings or from the environment. A plain
 * setting is read from {@link #settings} where it is used.
 *
 * @param httpPort 0 binds any free port
 * @param group the 1, 3 or 5 initial controllers, including this one
 * @param expectedWorkers the number of workers that the initial placement waits for; 0 if unknown
 * @param tls empty for plaintext
 * @param nodeAccess present for the controller of a secured node
 */
public record ControllerOptions(
        Settings settings,
        String id,
        DataDirectory directory,
        String host,
        int httpPort,
        List<Peer> group,
        int expectedWorkers,
        Set<String> allowedHosts,
        Optional<NodeTls> tls,
        Optional<NodeAccess> nodeAccess,
        AuditLog.Scope audit,
        Optional<Path> adminPasswordFile,
        BackupSecrets backupSecrets) {
    public ControllerOptions {
        group = List.copyOf(group);
        allowedHosts = Set.copyOf(allowedHosts);
    }

    /** A member of the controller group, with its advertised addresses. */
    public record Peer(String id, String http, String peerHost, int peerPort) {}
}
