package io.quorate.node.metadata;

import java.nio.file.Path;
import java.util.List;

/**
 * The settings of one controller's metadata log.
 *
 * @param controllerId this controller's ID; must be among the peers
 * @param peers all 1, 3 or 5 controllers, identical on each; after a membership change they only supply addresses
 * @param groupName the cluster name; controllers with the same name and peers form one group
 * @param directory this controller's exclusive storage directory
 * @param bindHost the listen address for Raft traffic
 * @param snapshotEveryEntries the number of entries between snapshots, which compact the log
 * @param electionTimeoutMillis the actual timeout is randomized between one and two times this
 * @param joins whether an empty controller waits to be added to a running group instead of bootstrapping one
 * @param awaitsAll whether bootstrapping needs a reply from every peer, since an unreachable one may have the only log
 */
public record MetadataLogSettings(
        String controllerId,
        List<ControllerPeer> peers,
        String groupName,
        Path directory,
        String bindHost,
        long snapshotEveryEntries,
        int electionTimeoutMillis,
        boolean joins,
        boolean awaitsAll) {

    public MetadataLogSettings {
        peers = List.copyOf(peers);
    }

    public ControllerPeer self() {
        return peers.stream()
                .filter(peer -> peer.id().equals(controllerId))
                .findFirst()
                .orElseThrow();
    }

    public boolean isSingleNode() {
        return peers.size() == 1;
    }
}
