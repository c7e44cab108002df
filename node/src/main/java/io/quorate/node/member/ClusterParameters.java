package io.quorate.node.member;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.node.config.MemberConfig.Parameters;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies MAXMEMORY, MAXMEMORY_POLICY, NOTIFY_KEYSPACE_EVENTS and DURABILITY, which hold for the whole cluster (ADR 83).
 *
 * <p>The latest change wins, whether it is a command or an edit of a node's settings. To recognize an edit, the node keeps
 * the settings of its last start in its {@link NodeState}. A node that joins has made no edit yet.
 */
final class ClusterParameters {
    /** Changes the cluster, and returns all its values. */
    interface Cluster {
        Parameters apply(Parameters change) throws IOException;
    }

    /** The settings of a node, with the defaults of Redis for those that it lacks. */
    private record Configured(long maxBytes, SizeLimit.Policy policy, String eventFlags, Durability durability) {
        static final Configured DEFAULT = new Configured(0, SizeLimit.Policy.NOEVICTION, "", Durability.DURABLE);

        Map<String, Object> fields() {
            Map<String, Object> fields = new HashMap<>(Map.of(
                    "maxmemory", maxBytes, "maxmemory-policy", policy.label(), "notify-keyspace-events", eventFlags));
            if (durability != Durability.DURABLE) {
                fields.put("durability", durability.label());
            }
            return fields;
        }

        /** Returns empty if release 0.6.0 has left an unreadable file, which counts as no edit. */
        static Optional<Configured> parse(Map<String, String> fields) {
            return SizeLimit.Policy.parse(fields.getOrDefault("maxmemory-policy", ""))
                    .map(policy -> new Configured(
                            Long.parseLong(fields.getOrDefault("maxmemory", "")),
                            policy,
                            fields.getOrDefault("notify-keyspace-events", ""),
                            Durability.parse(fields.getOrDefault("durability", ""))
                                    .orElse(Durability.DURABLE)));
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(ClusterParameters.class);

    private final Parameters given;
    private final Configured configured;
    private final NodeState state;
    private final boolean isFounder;

    ClusterParameters(Parameters given, NodeState state, boolean isFounder) {
        this.given = given;
        this.configured = new Configured(
                given.maxBytes().orElse(0L),
                given.policy().orElse(SizeLimit.Policy.NOEVICTION),
                given.eventFlags().orElse(""),
                given.durability().orElse(Durability.DURABLE));
        this.state = state;
        this.isFounder = isFounder;
    }

    /** Applies the edits since the last start. After a failure or a crash, it may be repeated. */
    void applyTo(Cluster cluster) throws IOException {
        Configured before = state.get(Section.PARAMETERS)
                .map(fields -> Configured.parse(fields).orElse(configured))
                .orElse(isFounder ? Configured.DEFAULT : configured);
        if (!configured.equals(Configured.DEFAULT)
                || !before.equals(configured)
                || given.durability().isPresent()) {
            Parameters current = cluster.apply(new Parameters(
                    ifEdited(before.maxBytes(), configured.maxBytes()),
                    ifEdited(before.policy(), configured.policy()),
                    ifEdited(before.eventFlags(), configured.eventFlags()),
                    ifEdited(before.durability(), configured.durability())));
            warnIfOverridden("MAXMEMORY", given.maxBytes(), current.maxBytes());
            warnIfOverridden(
                    "MAXMEMORY_POLICY",
                    given.policy().map(SizeLimit.Policy::label),
                    current.policy().map(SizeLimit.Policy::label));
            warnIfOverridden("NOTIFY_KEYSPACE_EVENTS", given.eventFlags(), current.eventFlags());
            warnIfOverridden(
                    "DURABILITY",
                    given.durability().map(Durability::label),
                    current.durability().map(Durability::label));
        }
        if (state.get(Section.PARAMETERS).isPresent() || !isFounder || !configured.equals(Configured.DEFAULT)) {
            state.put(Section.PARAMETERS, configured.fields());
        }
    }

    private static <T> Optional<T> ifEdited(T before, T now) {
        return before.equals(now) ? Optional.empty() : Optional.of(now);
    }

    private static <T> void warnIfOverridden(String setting, Optional<T> own, Optional<T> ofCluster) {
        if (own.isPresent() && !ofCluster.equals(own)) {
            LOG.warn(
                    "{} is '{}' on this node but '{}' in the cluster, whose value applies. Change that with {}.",
                    setting,
                    own.get(),
                    ofCluster.orElseThrow(),
                    setting.equals("DURABILITY") ? "'quorate config set'" : "CONFIG SET");
        }
    }
}
