package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.AdminApi;
import org.junit.jupiter.api.Test;

class SettingsRolloutTest {
    private static AdminApi.Settings settings(String progress) {
        return parse("{\"replicas\":3,\"writeQuorum\":3%s}".formatted(progress), AdminApi.Settings.class);
    }

    @Test
    void aCompletedRolloutIsNotReported() {
        AdminApi.Settings done = settings(
                ",\"inForce\":[{\"replicas\":3,\"writeQuorum\":3,\"partitions\":64}],\"behind\":0,\"waitsFor\":\"\"");
        assertThat(SettingsRollout.describe(done)).isEmpty();
        assertThat(SettingsRollout.isInProgress(done)).isFalse();
    }

    @Test
    void partitionsWithOldSettingsAreCounted() {
        AdminApi.Settings half = settings(",\"inForce\":[{\"replicas\":3,\"writeQuorum\":2,\"partitions\":32},"
                + "{\"replicas\":3,\"writeQuorum\":3,\"partitions\":32}],\"behind\":32,\"waitsFor\":\"\"");
        assertThat(SettingsRollout.isInProgress(half)).isTrue();
        assertThat(SettingsRollout.describe(half))
                .contains("Rollout incomplete: 32 partitions have REPLICAS=3 WRITE_QUORUM=2;"
                        + " they are being updated.");
    }

    @Test
    void aBlockedRolloutShowsItsCause() {
        AdminApi.Settings blocked =
                settings(",\"inForce\":[{\"replicas\":2,\"writeQuorum\":2,\"partitions\":64}],\"behind\":64,"
                        + "\"waitsFor\":\"1 more worker\"");
        assertThat(SettingsRollout.isInProgress(blocked)).isFalse();
        assertThat(SettingsRollout.describe(blocked))
                .contains("Rollout incomplete: 64 partitions have REPLICAS=2 WRITE_QUORUM=2;"
                        + " waiting for 1 more worker.");
    }
}
