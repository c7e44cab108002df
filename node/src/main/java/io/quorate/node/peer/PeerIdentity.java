package io.quorate.node.peer;

import io.quorate.core.cluster.Incarnation;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * The identity that a node presents in the handshake.
 *
 * @param clusterUuid empty until a new node has joined a cluster
 * @param id the node ID: 1 to {@link PeerLimits#MAX_ID_BYTES} bytes of UTF-8 without whitespace or control characters
 * @param diskUuid the UUID of the data directory
 * @param incarnation increases with each startup from that directory
 */
public record PeerIdentity(Optional<UUID> clusterUuid, String id, PeerRole role, UUID diskUuid, long incarnation) {
    public PeerIdentity {
        if (!isValidId(id)) {
            throw new IllegalArgumentException("A node ID must be 1 to " + PeerLimits.MAX_ID_BYTES
                    + " bytes without whitespace or control characters");
        }
    }

    public static boolean isValidId(String id) {
        int sizeBytes = id.getBytes(StandardCharsets.UTF_8).length;
        return sizeBytes > 0
                && sizeBytes <= PeerLimits.MAX_ID_BYTES
                && id.chars().noneMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c));
    }

    /** Whether both have the same cluster UUID, or at least one has none yet. */
    public boolean mayShareClusterWith(PeerIdentity other) {
        return clusterUuid.isEmpty() || other.clusterUuid.isEmpty() || clusterUuid.equals(other.clusterUuid);
    }

    public boolean isSameIncarnationAs(PeerIdentity other) {
        return diskUuid.equals(other.diskUuid) && incarnation == other.incarnation;
    }

    /** Whether a connection from this identity may replace an existing one from {@code present}. */
    public boolean replaces(PeerIdentity present) {
        return isSameIncarnationAs(present)
                || (diskUuid.equals(present.diskUuid) && Incarnation.isLater(incarnation, present.incarnation));
    }
}
