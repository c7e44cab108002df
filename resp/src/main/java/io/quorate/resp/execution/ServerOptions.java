package io.quorate.resp.execution;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.platform.net.DescriptorBudget;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

/**
 * What CONFIG and SHUTDOWN show and change beyond one port.
 *
 * @param described parameters that only CONFIG GET uses, such as {@code dir}
 * @param configured {@link #TIMEOUT} and {@link #MAX_CLIENTS} as the process was started
 * @param changed the values from CONFIG SET, which the loops of the process share
 * @param shutdown stops the process; empty if clients may not
 */
public record ServerOptions(
        Listeners listeners,
        Map<String, String> described,
        Map<String, Integer> configured,
        ConcurrentMap<String, String> changed,
        DefaultLimit defaultLimit,
        Optional<Runnable> shutdown,
        SnapshotLink link) {
    public static final String TIMEOUT = "timeout";
    public static final String MAX_CLIENTS = "maxclients";

    /** Changes the cluster's default size limit. */
    public interface DefaultLimit {
        /** Replaces the parts that are present. Calls back with a problem, after which it may be repeated. */
        void change(Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy, Consumer<Optional<String>> callback);
    }

    public Optional<Snapshots> snapshots() {
        return link.snapshots();
    }

    /** 0 if idle connections stay open. */
    public int idleTimeoutSeconds() {
        return current(TIMEOUT);
    }

    /** The limit on the connections of one loop, which is lower than the setting if there are fewer file descriptors. */
    public int maxClients() {
        return Math.min(current(MAX_CLIENTS), DescriptorBudget.PROCESS.maxClients());
    }

    private int current(String name) {
        String value = changed.get(name);
        return value == null ? configured.getOrDefault(name, 0) : Integer.parseInt(value);
    }
}
