package io.quorate.server.wiring.controller;

import io.quorate.core.access.Caller;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.access.AuditLog;
import io.quorate.server.metadata.ControllerPeer;
import io.quorate.server.metadata.ControllerRecovery;
import io.quorate.server.metadata.MetadataLogException;
import io.quorate.server.wiring.DataDirectory;
import io.quorate.server.wiring.StartupException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a stopped controller knows whose group has lost its majority, and the step that makes it a group of its own.
 *
 * @param lost the other members, which are given up
 * @param epoch that of the last entry of its log
 * @param index that of the same entry
 * @param workers those that it knows
 * @param aside where its former log is kept; empty if nothing was changed
 */
public record GroupRecovery(
        String id, List<String> lost, long epoch, long index, List<String> workers, Optional<String> aside) {
    private static final int CONNECT_MILLIS = 1_000;

    /**
     * Reads a controller's data folder.
     *
     * @param confirmed whether to make it a group of its own as well
     * @throws StartupException when the folder is in use, damaged or of no help, or another member still runs
     */
    public static GroupRecovery of(Path dataDir, boolean confirmed) throws StartupException {
        if (!Files.isDirectory(dataDir.resolve(".quorate").resolve(DataDirectory.METADATA))) {
            throw new StartupException(dataDir + " is not the data folder of a controller: name its DATA_DIR.");
        }
        try (DataDirectory directory = DataDirectory.open(dataDir)) {
            MetadataRelay read = new MetadataRelay(_ -> {}, _ -> Optional.empty());
            ControllerRecovery survivor = ControllerRecovery.read(directory.internal(DataDirectory.METADATA), read);
            List<String> lost = lost(survivor, read.state());
            Optional<String> aside = Optional.empty();
            if (confirmed) {
                aside = Optional.of(survivor.forceNewGroup(read.snapshot(), System.currentTimeMillis())
                        .toString());
                try (AuditLog audit = new AuditLog(directory.internal(DataDirectory.AUDIT), AuditLog.Scope.ON)) {
                    audit.log(
                            "recovered",
                            Caller.anonymous("the command line"),
                            "without " + String.join(", ", lost) + ", from entry " + survivor.index(),
                            "done");
                }
            }
            return new GroupRecovery(
                    survivor.id(),
                    lost,
                    survivor.epoch(),
                    survivor.index(),
                    List.copyOf(read.state().workers().keySet()),
                    aside);
        } catch (MetadataLogException refused) {
            throw new StartupException(String.valueOf(refused.getMessage()), refused);
        } catch (IOException | MalformedException failed) {
            throw new StartupException(
                    "The controller in " + dataDir + " cannot be recovered (" + failed
                            + "); its log is kept: put that right, or take the folder of another.",
                    failed);
        }
    }

    private static List<String> lost(ControllerRecovery survivor, ClusterState state) throws StartupException {
        List<ControllerPeer> others = survivor.members().stream()
                .filter(peer -> !peer.id().equals(survivor.id()))
                .toList();
        if (state.settings().isEmpty() || others.size() == survivor.members().size()) {
            throw new StartupException(
                    "Controller " + survivor.id() + " is no member of a cluster: take the folder of another.");
        }
        if (others.isEmpty()) {
            throw new StartupException("Controller " + survivor.id() + " is a group of its own already: start it.");
        }
        for (ControllerPeer other : others) {
            if (listens(other)) {
                throw new StartupException(
                        "Controller " + other.id() + " still answers at " + other.address()
                                + ". If a majority is left, use 'quorate controller replace'; if not, stop all controllers first.");
            }
        }
        return others.stream().map(ControllerPeer::id).sorted().toList();
    }

    private static boolean listens(ControllerPeer peer) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }
}
