package io.quorate.cli.command.admin;

import io.quorate.http.controller.AdminApi.Rollout;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes settings that some partitions have not adopted yet. */
final class SettingsRollout {
    private SettingsRollout() {}

    /** Whether some partitions still have the old settings, and nothing blocks the rollout. */
    static boolean isInProgress(Rollout rollout) {
        return rollout.behind() > 0 && rollout.waitsFor().isEmpty();
    }

    /** Returns the old settings still in use, and what blocks the rollout; empty if it is complete. */
    static Optional<String> describe(Rollout rollout) {
        int behind = rollout.behind();
        if (behind == 0) {
            return Optional.empty();
        }
        String old = rollout.inForce().stream()
                .filter(each -> each.replicas() != rollout.replicas() || each.writeQuorum() != rollout.writeQuorum())
                .map(each -> each.partitions() + " partitions have REPLICAS=" + each.replicas() + " WRITE_QUORUM="
                        + each.writeQuorum())
                .collect(Collectors.joining(", "));
        String waitsFor = rollout.waitsFor();
        return Optional.of("Rollout incomplete: " + (old.isEmpty() ? behind + " partitions are electing leaders" : old)
                + (waitsFor.isEmpty() ? "; they are being updated." : "; waiting for " + waitsFor + "."));
    }
}
