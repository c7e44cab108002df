package io.quorate.cli.command.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Partitions that are unhealthy for the same reason. */
record UnhealthyPartitions(String state, String detail, List<Integer> partitions) {
    private static final List<String> WORST_FIRST = List.of("stuck", "electing", "under-replicated", "moving");
    private static final int MAX_LINES = 12;

    /** Groups the partitions that {@code GET /partitions} lists, the worst first. */
    static List<UnhealthyPartitions> group(JsonNode partitions) {
        Map<List<String>, UnhealthyPartitions> groups = new LinkedHashMap<>();
        for (JsonNode partition : partitions) {
            String state = partition.path("state").asString("");
            String detail = partition.path("detail").asString("");
            if (!state.equals("healthy")) {
                groups.computeIfAbsent(
                                List.of(state, detail), _ -> new UnhealthyPartitions(state, detail, new ArrayList<>()))
                        .partitions()
                        .add(partition.path("partition").asInt(0));
            }
        }
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> WORST_FIRST.indexOf(group.state())))
                .toList();
    }

    /** One indented line for each group, each preceded by a line break. */
    static String text(List<UnhealthyPartitions> groups) {
        StringBuilder text = new StringBuilder();
        groups.stream()
                .limit(MAX_LINES)
                .forEach(group -> text.append("%n  %s (%s): %s"
                        .formatted(
                                PlanText.partitions(group.partitions().stream()
                                        .map(String::valueOf)
                                        .toList()),
                                group.state(),
                                group.detail())));
        return groups.size() > MAX_LINES
                ? text + "%n  'quorate map' lists the other unhealthy partitions".formatted()
                : text.toString();
    }
}
