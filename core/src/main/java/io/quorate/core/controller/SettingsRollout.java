package io.quorate.core.controller;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.ControllerService.SettingsProgress.InForce;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reports how far a change of the cluster's settings has been rolled out to the partitions.
 *
 * <p>A partition counts once a leader with the new settings is established. Until then the previous leader may accept
 * writes under the old ones.
 */
final class SettingsRollout {
    private static final Comparator<Configuration> BY_SETTINGS = Comparator.<Configuration>comparingInt(
                    each -> each.members().size())
            .thenComparingInt(Configuration::writeQuorum);

    private static final String SALVAGE = "'quorate salvage'";

    private final ClusterState state;
    private final Optional<ActiveController> active;

    SettingsRollout(ClusterState state, Optional<ActiveController> active) {
        this.state = state;
        this.active = active;
    }

    SettingsProgress progress() {
        SortedMap<Configuration, Integer> inForce = new TreeMap<>(BY_SETTINGS);
        List<PartitionState> behind = new ArrayList<>();
        for (PartitionState partition : state.partitions().values()) {
            inForce.merge(partition.effectiveConfiguration(), 1, Integer::sum);
            if (!isMet(partition.effectiveConfiguration()) || !isMet(partition.configuration())) {
                behind.add(partition);
            }
        }
        return new SettingsProgress(
                inForce.entrySet().stream().map(SettingsRollout::counted).toList(),
                behind.size(),
                active.map(controller -> waitsFor(behind, controller)).orElse(""));
    }

    private boolean isMet(Configuration configuration) {
        return ControllerRules.STANDARD.matchesSettings(
                configuration, state.settings().orElseThrow());
    }

    private static InForce counted(Map.Entry<Configuration, Integer> each) {
        return new InForce(each.getKey().members().size(), each.getKey().writeQuorum(), each.getValue());
    }

    private String waitsFor(List<PartitionState> behind, ActiveController controller) {
        if (behind.isEmpty()) {
            return "";
        }
        if (controller.salvage.isRequired()) {
            return SALVAGE;
        }
        Workers workers = controller.workers;
        if (behind.stream()
                .anyMatch(partition ->
                        workers.canElect(partition) && controller.partitions.replacement.canProgress(partition))) {
            return "";
        }
        if (!behind.stream().allMatch(workers::canElect)) {
            return "lost workers to return, or for " + SALVAGE;
        }
        int missing = state.settings().orElseThrow().replicas() - workers.healthyProcesses();
        return missing > 0
                ? missing + (missing == 1 ? " more worker" : " more workers")
                : behind.stream()
                        .flatMap(partition -> partition.configuration().members().stream())
                        .filter(member -> !workers.alive(member))
                        .map(Member::worker)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
    }
}
