package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.StateChanges;
import java.util.HashMap;
import java.util.Map;

/** The committed cluster metadata, built by applying committed commands as every controller does. */
final class CommittedMetadata {
    private final Coverage coverage;
    final ClusterState state = new ClusterState();
    private final Map<Integer, PartitionState> before = new HashMap<>();

    CommittedMetadata(Coverage coverage) {
        this.coverage = coverage;
    }

    /** Applies a command and returns its changes. */
    StateChanges committed(Bytes command, long epoch) {
        StateChanges changes = state.apply(MetadataCodec.decodeCommand(command), epoch);
        if (changes.contains(StateChanges.Part.SETTINGS) && !state.partitions().isEmpty()) {
            coverage.record(Coverage.RareEvent.SETTINGS_CHANGED);
        }
        changes.partitions().stream()
                .forEach(number -> state.partition(number).ifPresent(now -> {
                    PartitionState previous = before.put(number, now);
                    if (previous != null) {
                        compare(previous, now);
                    }
                }));
        return changes;
    }

    private void compare(PartitionState previous, PartitionState now) {
        if (now.term() > previous.term() && previous.elected().isEmpty()) {
            coverage.record(Coverage.RareEvent.TERM_WITHOUT_LEADER);
        }
        if (now.term() > previous.term() && previous.elected().isPresent() && !previous.established()) {
            coverage.record(Coverage.RareEvent.LEADER_NEVER_ESTABLISHED);
        }
        if (previous.move().isPresent() && now.move().isEmpty()) {
            coverage.record(
                    now.established() && previous.inLastPhase()
                            ? Coverage.RareEvent.REPLACEMENT_DONE
                            : Coverage.RareEvent.REPLACEMENT_ABORTED);
        }
    }
}
