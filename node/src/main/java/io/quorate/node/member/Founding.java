package io.quorate.node.member;

import io.quorate.core.cluster.LoopId;
import io.quorate.node.access.Authenticator;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.text.Urls;
import io.quorate.platform.threads.Pause;
import io.quorate.platform.tls.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Decides whether a node that belongs to no cluster creates one (ADR 111).
 *
 * <p>With JOIN, only the node that is listed first does, once all others have replied that they belong to none. Without
 * it, a node does unless another one {@linkplain PeerCalls calls} it or a {@link MemberMarker} exists. Both show that it has lost
 * its data.
 */
final class Founding {
    private static final Logger LOG = LoggerFactory.getLogger(Founding.class);

    /** Two intervals between the reconnects of a peer. */
    private static final Duration LOCAL_WAIT = Duration.ofMillis(200);

    /** Other machines may also have to repeat a lost SYN, or to look the name up again. */
    private static final Duration REMOTE_WAIT = Duration.ofMillis(2_500);

    private static final long QUERY_PAUSE_MILLIS = 200;

    private final NodeSecurity security;
    private final NodeConfig config;
    private final List<String> seeds;

    Founding(NodeSecurity security) {
        this.security = security;
        this.config = security.config();
        this.seeds = config.member().seeds();
    }

    /** Returns the node in the locked data directory. One that belongs to no cluster yet is decided and stored. */
    NodeIdentity identify(DataDirectory directory, NodeState state) throws IOException, StartupException {
        Optional<NodeIdentity> stored = NodeIdentity.of(state);
        NodeIdentity node;
        if (stored.isEmpty()) {
            node = decide(config.id());
        } else {
            check(stored.get());
            node = isUndecided(directory, stored.get()) ? decideAgain(directory, stored.get()) : stored.get();
        }
        node.store(state);
        return node;
    }

    /** Whether the node has only waited for a cluster so far, for example because of a mistake in JOIN. */
    private boolean isUndecided(DataDirectory directory, NodeIdentity node) throws StartupException {
        return !node.isFounder()
                && (node.controllers().isEmpty() || config.member().mustCreate())
                && !WorkerDisk.hasJoined(directory);
    }

    private NodeIdentity decideAgain(DataDirectory directory, NodeIdentity earlier)
            throws IOException, StartupException {
        NodeIdentity node = decide(Optional.of(earlier.id()));
        if (!node.isFounder()) {
            node = earlier.withControllers(node.controllers());
        } else if (Files.exists(directory.metadata())) {
            // That controller would still wait to be added.
            Files.move(
                    directory.metadata(), directory.controller().resolve("aside-metadata-" + earlier.controllerId()));
        }
        return node;
    }

    private void check(NodeIdentity node) throws StartupException {
        if (!config.id().orElse(node.id()).equals(node.id())) {
            throw new StartupException("The data directory " + config.directory() + " belongs to node " + node.id()
                    + ", not " + config.id().orElseThrow()
                    + ". Correct ID, or choose another directory with --data-dir or DATA_DIR.");
        }
        if (node.isAlone() && !mayFound()) {
            throw new StartupException("The node in " + config.directory() + " has created a cluster of its own, and"
                    + " clusters cannot merge. To join another one, choose an empty directory with --data-dir. To keep"
                    + " this one, omit --join, or list " + config.network().url() + " first.");
        }
    }

    private boolean mayFound() {
        return seeds.isEmpty() || config.network().isOwn(seeds.getFirst());
    }

    private NodeIdentity decide(Optional<String> id) throws StartupException {
        if (!mayFound() || config.member().mustCreate()) {
            return NodeIdentity.create(id, mayFound());
        }
        if (seeds.size() > 1) {
            return NodeIdentity.create(id, areOthersEmpty());
        }
        String bound = config.network().host();
        Optional<PeerCalls.Call> call = PeerCalls.await(
                bound, config.workerNetwork().peerPort(), Authenticator.isExposed(bound) ? REMOTE_WAIT : LOCAL_WAIT);
        List<String> markers = MemberMarker.found(config);
        if (call.isEmpty() && !markers.isEmpty()) {
            throw new StartupException(
                    "The data directory " + config.directory() + " is empty, but had a node of a larger"
                            + " cluster, whose other nodes are not running. They may have the only copy of the data, so this node"
                            + " creates no cluster. Start them, and then this node with --join. If they have no majority of"
                            + " the votes, see docs/recovery.md#losing-most-voters. For a new, empty cluster, remove "
                            + String.join(" and ", markers) + ".");
        }
        return call.map(caller -> called(id, caller)).orElseGet(() -> NodeIdentity.create(id, true));
    }

    /**
     * Under the ID that the caller expects, the node is told the controllers' addresses. Over TLS it learns no ID, and
     * can only assume that the caller has the same ports.
     */
    private NodeIdentity called(Optional<String> id, PeerCalls.Call call) {
        LOG.warn(
                "This node has an empty disk, but a node on {} expects a member of its cluster here, so it joins that"
                        + " cluster. If that fails, start it with --join URL and the cluster's secret."
                        + " '--join no' creates a new cluster.",
                call.host());
        Optional<String> expected =
                call.greeting().targetId().map(loop -> LoopId.processOf(loop).id());
        return NodeIdentity.create(id.or(() -> expected), false)
                .withControllers(List.of("http://" + call.host() + ":"
                        + Network.portOf(config.network().url()).orElseThrow()));
    }

    /** Waits for every reply, because a node that is down may have the only copy of the data. */
    private boolean areOthersEmpty() throws StartupException {
        List<String> others = seeds.subList(1, seeds.size());
        NodeClient client = new NodeClient(security.tls(config.id().orElse("new")));
        StartDeadline deadline = new StartDeadline(config, System.nanoTime());
        List<String> silent = new ArrayList<>(others);
        LOG.info(
                "This node creates the cluster when these have replied that they are empty: {}",
                String.join(", ", others));
        while (!silent.isEmpty()) {
            for (String other : List.copyOf(silent)) {
                JsonNode health = health(client, other);
                if (health.hasNonNull("cluster")) {
                    LOG.info("{} belongs to a cluster, so this node joins it", other);
                    return false;
                } else if (health.has("cluster")) {
                    silent.remove(other);
                }
            }
            if (!silent.isEmpty() && deadline.hasPassed(System.nanoTime())) {
                throw new StartupException("No node has answered at " + String.join(", ", silent) + deadline.ending()
                        + "This node is empty, and creates no cluster while another may have the data. Start that node,"
                        + " and then this one again.");
            }
            if (!silent.isEmpty() && !Pause.millis(QUERY_PAUSE_MILLIS)) {
                throw new StartupException("Interrupted while waiting for " + String.join(", ", silent) + ".");
            }
        }
        return true;
    }

    private static JsonNode health(NodeClient client, String node) throws StartupException {
        try {
            return client.get(workerOf(node), "/health").json();
        } catch (IOException silent) {
            if (ClusterSecret.MISMATCH.equals(silent.getMessage())) {
                throw new StartupException("The node at " + node + " has a different secret. Give all nodes the same.");
            }
            return MissingNode.getInstance();
        }
    }

    /** The controller of a node without a vote knows no cluster, but its worker does. */
    private static String workerOf(String node) {
        int port = Urls.components(node).getPort();
        return node.replaceFirst(":\\d+$", ":" + (port + 1));
    }
}
