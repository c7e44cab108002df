package io.quorate.cli.command.admin;

import io.quorate.core.port.ControllerService.PartitionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Partitions that are unhealthy for the same reason. */
record UnhealthyPartitions(String state, String detail, List<Integer> partitions) {
    private static final List<String> WORST_FIRST = List.of("stuck", "electing", "under-replicated", "moving");
    private static final int MAX_LINES = 12;

    /** Groups the unhealthy partitions, the worst first. */
    static List<UnhealthyPartitions> group(List<PartitionView> partitions) {
        Map<List<String>, UnhealthyPartitions> groups = new LinkedHashMap<>();
        for (PartitionView each : partitions) {
            if (!each.state().equals("healthy")) {
                groups.computeIfAbsent(
                                List.of(each.state(), each.detail()),
                                _ -> new UnhealthyPartitions(each.state(), each.detail(), new ArrayList<>()))
                        .partitions()
                        .add(each.partition());
            }
        }
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> WORST_FIRST.indexOf(group.state())))
                .toList();
    }

    static List<String> lines(List<UnhealthyPartitions> groups) {
        List<String> lines = new ArrayList<>();
        for (UnhealthyPartitions group : groups.subList(0, Math.min(MAX_LINES, groups.size()))) {
            lines.add("  " + PlanText.partitions(group.partitions()) + " (" + group.state() + "): " + group.detail());
        }
        if (groups.size() > MAX_LINES) {
            lines.add("  'quorate map' lists the other unhealthy partitions");
        }
        return lines;
    }
}
