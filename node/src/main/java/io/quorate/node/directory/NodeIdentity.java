package io.quorate.node.directory;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Who a node with both roles is.
 *
 * @param id the ID of the node and of its worker
 * @param controllerId the ID with a random suffix, so that a node with a new disk never has its predecessor's vote
 * @param isFounder whether the node has created its cluster. Any other node waits to be given a vote.
 * @param controllers the URLs at which it last knew the cluster's controllers
 */
public record NodeIdentity(String id, String controllerId, boolean isFounder, List<String> controllers) {
    private static final int RANDOM_DIGITS = 6;

    /** Leaves room for the suffix in an ID of 64 characters. */
    private static final int MAX_PREFIX_LENGTH = 57;

    public NodeIdentity {
        controllers = List.copyOf(controllers);
    }

    public static NodeIdentity create(Optional<String> givenId, boolean isFounder) {
        String id = givenId.orElseGet(() -> "n-" + random());
        String prefix = id.substring(0, Math.min(id.length(), MAX_PREFIX_LENGTH));
        return new NodeIdentity(id, prefix + "." + random(), isFounder, List.of());
    }

    private static String random() {
        return UUID.randomUUID().toString().substring(0, RANDOM_DIGITS);
    }

    /** Whether the node has created its cluster, and knows no other node. */
    public boolean isAlone() {
        return isFounder && controllers.size() <= 1;
    }

    public NodeIdentity withControllers(List<String> addresses) {
        return new NodeIdentity(id, controllerId, isFounder, addresses);
    }

    /** Returns empty if the directory has no node. */
    public static Optional<NodeIdentity> of(NodeState state) {
        return state.get(NodeState.Section.IDENTITY)
                .map(fields -> new NodeIdentity(
                        fields.getOrDefault("id", ""),
                        fields.getOrDefault("controller", ""),
                        Boolean.parseBoolean(fields.get("founder")),
                        Stream.of(fields.getOrDefault("controllers", "").split(","))
                                .filter(url -> !url.isEmpty())
                                .toList()));
    }

    public void store(NodeState state) throws IOException {
        state.put(
                NodeState.Section.IDENTITY,
                Map.ofEntries(
                        Map.entry("id", id),
                        Map.entry("controller", controllerId),
                        Map.entry("founder", isFounder),
                        Map.entry("controllers", String.join(",", controllers))));
    }
}
