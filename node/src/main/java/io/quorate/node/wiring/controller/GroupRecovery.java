package io.quorate.node.wiring.controller;

import io.quorate.core.access.Caller;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.wire.MalformedException;
import io.quorate.node.access.AuditLog;
import io.quorate.node.config.Network;
import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.LegacyLayout;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.Occupant;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.ratis.ControllerRecovery;
import io.quorate.node.wiring.SettingsCopy;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.HttpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Recovers a stopped controller as a single-member group after its group has lost its majority.
 *
 * @param lost the other members, which are abandoned
 * @param epoch the epoch of its last log entry; 0 for a node without a vote, which has no log
 * @param index the index of that entry
 * @param workers the workers registered in its state
 * @param aside the quarantine directory of its former log; empty if nothing was changed
 */
public record GroupRecovery(
        String id, List<String> lost, long epoch, long index, List<String> workers, Optional<String> aside) {
    private static final int CONNECT_MILLIS = 1_000;

    /**
     * Inspects the data directory of a controller, or of a node with both roles, which need not have a vote.
     *
     * @param confirmed whether to perform the recovery as well
     * @throws StartupException if the directory is in use, corrupt or unsuitable, or another member is still running
     */
    public static GroupRecovery of(Path dataDir, boolean confirmed) throws StartupException {
        boolean isNode = Occupant.NODE.isIn(dataDir);
        DataDirectory directory = isNode ? DataDirectory.ofNode(dataDir) : DataDirectory.of(dataDir, Role.CONTROLLER);
        if (LegacyLayout.isMigrating(dataDir)) {
            throw new StartupException("The node in " + dataDir + " was stopped while it moved its files. Start it once"
                    + " to complete that, stop it, and repeat this command.");
        }
        if (!Files.isDirectory(directory.metadata())) {
            throw new StartupException(dataDir + " is not a controller's data directory. Specify its DATA_DIR.");
        }
        try (var _ = directory.lock(Duration.ZERO)) {
            List<String> voters = NodeIdentity.of(NodeState.read(directory))
                    .map(NodeIdentity::controllers)
                    .orElse(List.of());
            MetadataRelay relay = new MetadataRelay(_ -> {}, _ -> Optional.empty());
            ControllerRecovery survivor = ControllerRecovery.read(directory.metadata(), relay);
            boolean votes =
                    survivor.members().stream().anyMatch(peer -> peer.id().equals(survivor.id()));
            Optional<ClusterState> copied = votes ? Optional.empty() : new SettingsCopy(directory).read();
            ClusterState state = copied.orElse(relay.state());
            List<String> lost = copied.isPresent() ? stopped(voters) : lost(survivor, state);
            Optional<String> aside = Optional.empty();
            if (confirmed) {
                aside = Optional.of(survivor.forceNewGroup(MetadataCodec.encode(state), System.currentTimeMillis())
                        .toString());
                try (AuditLog audit = new AuditLog(directory.audit(), AuditLog.Scope.ON)) {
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
                    copied.isPresent() ? 0 : survivor.epoch(),
                    copied.isPresent() ? 0 : survivor.index(),
                    List.copyOf(state.workers().keySet()),
                    aside);
        } catch (IOException | MalformedException failed) {
            throw new StartupException(
                    "Cannot recover the controller in " + dataDir + " (" + failed
                            + "). Its log is preserved. Fix the cause, or use another controller's data directory.",
                    failed);
        }
    }

    private static List<String> lost(ControllerRecovery survivor, ClusterState state) throws StartupException {
        List<ControllerPeer> others = survivor.members().stream()
                .filter(peer -> !peer.id().equals(survivor.id()))
                .toList();
        if (state.settings().isEmpty() || others.size() == survivor.members().size()) {
            throw new StartupException("Controller " + survivor.id()
                    + " is not a member of a cluster. Use another controller's data directory.");
        }
        if (others.isEmpty()) {
            throw new StartupException("Controller " + survivor.id() + " is already a single-member group. Start it.");
        }
        for (ControllerPeer other : others) {
            if (Network.isListening(other.host(), other.port(), CONNECT_MILLIS)) {
                throw new StartupException("Controller " + other.id() + " is still running at " + other.address()
                        + ". If a majority remains, use 'quorate controller replace'; otherwise stop all"
                        + " controllers first.");
            }
        }
        return others.stream().map(ControllerPeer::id).sorted().toList();
    }

    private static List<String> stopped(List<String> voters) throws StartupException {
        for (String url : voters) {
            if (HttpAddress.parse(url)
                    .filter(address -> Network.isListening(address.host(), address.port(), CONNECT_MILLIS))
                    .isPresent()) {
                throw new StartupException(
                        "This node has no vote, and the one at " + url
                                + ", which has, is still running. If the cluster has lost its majority, stop that node and recover it instead.");
            }
        }
        return voters;
    }
}
