package io.quorate.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SettingsRolloutTest {
    private static JsonNode settings(String progress) {
        return new JsonMapper().readTree("{\"replicas\":3,\"writeQuorum\":3%s}".formatted(progress));
    }

    @Test
    void aCompletedRolloutIsNotReported() {
        JsonNode done = settings(
                ",\"inForce\":[{\"replicas\":3,\"writeQuorum\":3,\"partitions\":64}],\"behind\":0,\"waitsFor\":\"\"");
        assertThat(SettingsRollout.describe(done)).isEmpty();
        assertThat(SettingsRollout.isInProgress(done)).isFalse();
    }

    @Test
    void release010ReportsNoRollout() {
        assertThat(SettingsRollout.describe(settings(""))).isEmpty();
        assertThat(SettingsRollout.isInProgress(settings(""))).isFalse();
    }

    @Test
    void partitionsWithOldSettingsAreCounted() {
        JsonNode half = settings(",\"inForce\":[{\"replicas\":3,\"writeQuorum\":2,\"partitions\":32},"
                + "{\"replicas\":3,\"writeQuorum\":3,\"partitions\":32}],\"behind\":32,\"waitsFor\":\"\"");
        assertThat(SettingsRollout.isInProgress(half)).isTrue();
        assertThat(SettingsRollout.describe(half))
                .contains("Not everywhere yet: 32 partitions have REPLICAS=3 WRITE_QUORUM=2;"
                        + " they follow one after the other.");
    }

    @Test
    void aBlockedRolloutShowsItsCause() {
        JsonNode blocked = settings(",\"inForce\":[{\"replicas\":2,\"writeQuorum\":2,\"partitions\":64}],\"behind\":64,"
                + "\"waitsFor\":\"1 more worker\"");
        assertThat(SettingsRollout.isInProgress(blocked)).isFalse();
        assertThat(SettingsRollout.describe(blocked))
                .contains("Not everywhere yet: 64 partitions have REPLICAS=2 WRITE_QUORUM=2;"
                        + " this waits for 1 more worker.");
    }
}
