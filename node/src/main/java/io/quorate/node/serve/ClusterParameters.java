package io.quorate.node.serve;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.wiring.worker.RedisParameters.Values;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies MAXMEMORY, MAXMEMORY_POLICY and NOTIFY_KEYSPACE_EVENTS, which hold for the whole cluster (ADR 115).
 *
 * <p>The latest change wins, whether it is a CONFIG SET or an edit of a node's settings. To recognize an edit, the node keeps
 * the settings of its last start in its {@link NodeState}. A node that joins has made no edit yet.
 */
final class ClusterParameters {
    /** Changes the cluster, and returns all its values. */
    interface Cluster {
        Values apply(Values change) throws IOException;
    }

    /** The settings of a node, with the defaults of Redis for those that it lacks. */
    private record Configured(long maxBytes, SizeLimit.Policy policy, String eventFlags) {
        static final Configured DEFAULT = new Configured(0, SizeLimit.Policy.NOEVICTION, "");

        Map<String, Object> fields() {
            return Map.of(
                    "maxmemory", maxBytes, "maxmemory-policy", policy.label(), "notify-keyspace-events", eventFlags);
        }

        /** Returns empty if release 0.6.0 has left an unreadable file, which counts as no edit. */
        static Optional<Configured> parse(Map<String, String> fields) {
            return SizeLimit.Policy.parse(fields.getOrDefault("maxmemory-policy", ""))
                    .map(policy -> new Configured(
                            Long.parseLong(fields.getOrDefault("maxmemory", "")),
                            policy,
                            fields.getOrDefault("notify-keyspace-events", "")));
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(ClusterParameters.class);

    private final Settings settings;
    private final Configured configured;
    private final NodeState state;
    private final boolean isFounder;

    ClusterParameters(Settings settings, NodeState state, boolean isFounder) {
        this.settings = settings;
        this.configured = new Configured(
                settings.isGiven(Setting.MAXMEMORY) ? SizeLimit.supported(settings.bytes(Setting.MAXMEMORY)) : 0,
                SizeLimit.Policy.parse(settings.text(Setting.MAXMEMORY_POLICY)).orElse(SizeLimit.Policy.NOEVICTION),
                KeyspaceEvents.parse(settings.text(Setting.NOTIFY_KEYSPACE_EVENTS))
                        .orElseThrow());
        this.state = state;
        this.isFounder = isFounder;
    }

    /** Applies the edits since the last start. After a failure or a crash, it may be repeated. */
    void applyTo(Cluster cluster) throws IOException {
        Configured before = state.get(Section.PARAMETERS)
                .map(fields -> Configured.parse(fields).orElse(configured))
                .orElse(isFounder ? Configured.DEFAULT : configured);
        if (!configured.equals(Configured.DEFAULT) || !before.equals(configured)) {
            Values current = cluster.apply(new Values(
                    ifEdited(before.maxBytes(), configured.maxBytes()),
                    ifEdited(before.policy(), configured.policy()),
                    ifEdited(before.eventFlags(), configured.eventFlags())));
            warnIfOverridden(Setting.MAXMEMORY, configured.maxBytes(), current.maxBytes());
            warnIfOverridden(
                    Setting.MAXMEMORY_POLICY,
                    configured.policy().label(),
                    current.policy().map(SizeLimit.Policy::label));
            warnIfOverridden(Setting.NOTIFY_KEYSPACE_EVENTS, configured.eventFlags(), current.eventFlags());
        }
        if (state.get(Section.PARAMETERS).isPresent() || !isFounder || !configured.equals(Configured.DEFAULT)) {
            state.put(Section.PARAMETERS, configured.fields());
        }
    }

    private static <T> Optional<T> ifEdited(T before, T now) {
        return before.equals(now) ? Optional.empty() : Optional.of(now);
    }

    private <T> void warnIfOverridden(Setting setting, T own, Optional<T> ofCluster) {
        if (settings.isGiven(setting) && !ofCluster.equals(Optional.of(own))) {
            LOG.warn(
                    "{} is '{}' on this node but '{}' in the cluster, whose value applies. Change that with CONFIG SET.",
                    setting,
                    own,
                    ofCluster.orElseThrow());
        }
    }
}
