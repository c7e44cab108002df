package io.quorate.server.wiring.controller;

import io.quorate.core.access.Caller;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.access.AuditLog;
import io.quorate.server.metadata.ControllerPeer;
import io.quorate.server.metadata.MetadataLogRefused;
import io.quorate.server.metadata.Survivor;
import io.quorate.server.wiring.DataFolder;
import io.quorate.server.wiring.StartRefusedException;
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
     * @throws StartRefusedException when the folder is in use, damaged or of no help, or another member still runs
     */
    public static GroupRecovery of(Path dataDir, boolean confirmed) throws StartRefusedException {
        if (!Files.isDirectory(dataDir.resolve(".quorate").resolve(DataFolder.METADATA))) {
            throw new StartRefusedException(dataDir + " is not the data folder of a controller: name its DATA_DIR.");
        }
        try (DataFolder folder = DataFolder.open(dataDir)) {
            MetadataRelay read = new MetadataRelay(_ -> {}, _ -> Optional.empty());
            Survivor survivor = Survivor.read(folder.own(DataFolder.METADATA), read);
            List<String> lost = lost(survivor, read.state());
            Optional<String> aside = Optional.empty();
            if (confirmed) {
                aside = Optional.of(survivor.goOnAlone(read.snapshot(), System.currentTimeMillis())
                        .toString());
                try (AuditLog audit = new AuditLog(folder.own(DataFolder.AUDIT), AuditLog.Extent.ON)) {
                    audit.note(
                            "recovered",
                            Caller.nobody("the command line"),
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
        } catch (MetadataLogRefused refused) {
            throw new StartRefusedException(String.valueOf(refused.getMessage()), refused);
        } catch (IOException | MalformedException failed) {
            throw new StartRefusedException(
                    "The controller in " + dataDir + " cannot be recovered (" + failed
                            + "); its log is kept: put that right, or take the folder of another.",
                    failed);
        }
    }

    private static List<String> lost(Survivor survivor, ClusterState state) throws StartRefusedException {
        List<ControllerPeer> others = survivor.members().stream()
                .filter(peer -> !peer.id().equals(survivor.id()))
                .toList();
        if (state.settings().isEmpty() || others.size() == survivor.members().size()) {
            throw new StartRefusedException(
                    "Controller " + survivor.id() + " is no member of a cluster: take the folder of another.");
        }
        if (others.isEmpty()) {
            throw new StartRefusedException(
                    "Controller " + survivor.id() + " is a group of its own already: start it.");
        }
        for (ControllerPeer other : others) {
            if (listens(other)) {
                throw new StartRefusedException(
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
