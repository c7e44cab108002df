package io.quorate.resp.execution;

import io.quorate.core.cluster.SizeLimit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What ACL, CONFIG and SHUTDOWN show and change beyond one port.
 *
 * @param described parameters that only CONFIG GET uses, such as {@code dir}
 * @param shutdown stops the process; empty if clients may not
 */
public record ServerOptions(
        Listeners listeners,
        Map<String, String> described,
        UserChanges users,
        DefaultLimit defaultLimit,
        Optional<Runnable> shutdown,
        SnapshotLink link) {
    /** Changes the cluster's default size limit. */
    public interface DefaultLimit {
        /** Replaces the parts that are present. Calls back with a problem, after which it may be repeated. */
        void change(Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy, Consumer<Optional<String>> callback);
    }

    public Optional<Snapshots> snapshots() {
        return link.snapshots();
    }
}
