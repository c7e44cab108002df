package io.quorate.cli.command.admin;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** What a controller says of settings that not every partition has yet; one of the first release says nothing of it. */
final class SettingsRollout {
    private SettingsRollout() {}

    /** Whether partitions are taking them over at present. */
    static boolean isInProgress(JsonNode settings) {
        return settings.path("behind").asInt(0) > 0
                && settings.path("waitsFor").asString("").isEmpty();
    }

    /** What is in force instead, and what is waited for; empty when every partition has what was set. */
    static Optional<String> describe(JsonNode settings) {
        int behind = settings.path("behind").asInt(0);
        if (behind == 0) {
            return Optional.empty();
        }
        String others = settings.path("inForce").values().stream()
                .filter(each -> !isSet(settings, each))
                .map(each -> each.path("partitions").asInt(0) + " partitions have REPLICAS="
                        + each.path("replicas").asInt(0) + " WRITE_QUORUM="
                        + each.path("writeQuorum").asInt(0))
                .collect(Collectors.joining(", "));
        String waitsFor = settings.path("waitsFor").asString("");
        return Optional.of("Not everywhere yet: " + (others.isEmpty() ? behind + " partitions elect leaders" : others)
                + (waitsFor.isEmpty() ? "; they follow one after the other." : "; this waits for " + waitsFor + "."));
    }

    private static boolean isSet(JsonNode settings, JsonNode inForce) {
        return List.of("replicas", "writeQuorum").stream()
                .allMatch(name ->
                        settings.path(name).asInt(0) == inForce.path(name).asInt(-1));
    }
}
