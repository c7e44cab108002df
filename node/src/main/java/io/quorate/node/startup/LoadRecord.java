package io.quorate.node.startup;

import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.transfer.load.FoundFiles;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What the {@link NodeState} says about a load, from its start until Redis's files have been moved aside. */
final class LoadRecord {
    private LoadRecord() {}

    /** @param isComplete whether the load has ended, so that clients may write from now on */
    static void store(NodeState state, long digest, boolean isComplete) throws IOException {
        state.put(
                Section.LOAD,
                Map.of("complete", isComplete, "digest", Long.toHexString(digest), "time", Instant.now()));
    }

    /** Whether the node has begun a load, and so has served nobody. */
    static boolean isUnfinished(NodeState state) {
        return state.get(Section.LOAD).isPresent() && completed(state).isEmpty();
    }

    static Optional<FoundFiles.Loaded> completed(NodeState state) {
        return state.get(Section.LOAD)
                .filter(fields -> Boolean.parseBoolean(fields.get("complete")))
                .map(fields -> new FoundFiles.Loaded(
                        Long.parseLong(fields.getOrDefault("digest", ""), 16),
                        Instant.parse(fields.getOrDefault("time", ""))));
    }

    /** The record stays for as long as the files do. */
    static void moveAside(FoundFiles files, NodeState state) throws IOException {
        if (files.moveAside(completed(state))) {
            state.remove(Section.LOAD);
        }
    }
}
