package io.quorate.core.activity;

import java.util.List;

/**
 * What a worker knows of migrations. The component names are JSON members.
 *
 * @param running those that report to this worker
 * @param readOnly the numbers of the databases that its leaders refuse to write
 */
public record MigrationState(List<Report> running, List<Integer> readOnly) {
    public static final MigrationState NONE = new MigrationState(List.of(), List.of());
    public static final List<String> DIRECTIONS = List.of("forward", "reverse");
    public static final List<String> PHASES =
            List.of("receiving", "clearing", "loading", "pruning", "copying", "following");

    public record Report(String direction, String phase, long lagMillis, long keys) {}
}
