package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.state.DefaultSettings;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.NewCluster;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The setting DURABILITY of a separate controller. */
class DefaultDurabilityTest {
    private final NewCluster relaxed =
            new NewCluster(new UUID(1, 1), Optional.empty(), Optional.of(Durability.RELAXED));

    @Test
    void itAppliesToANewClusterAndOnlyWarnsInAnother() {
        MetadataBatch batch = new MetadataBatch();
        relaxed.propose(DefaultSettings.CONTROLLER, FeatureLevel.CURRENT, batch);
        RedisConfig stored = RedisConfig.NONE.withDefaultDurability(Durability.RELAXED);

        assertThat(batch.records()).contains(new MetadataRecord.RedisConfigured(stored));
        assertThat(relaxed.superseded(stored)).isEmpty();
        assertThat(relaxed.superseded(RedisConfig.NONE).orElseThrow())
                .contains("quorate config set durability relaxed");
    }
}
