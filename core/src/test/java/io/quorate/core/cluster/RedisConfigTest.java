package io.quorate.core.cluster;

import static io.quorate.core.cluster.SizeLimit.Policy.ALLKEYS_LRU;
import static io.quorate.core.cluster.SizeLimit.Policy.NOEVICTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.key.Database;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RedisConfigTest {
    @Test
    void theDefaultLimitAppliesToEveryDatabaseWithoutItsOwnExceptTheShardedOne() {
        SizeLimit own = new SizeLimit(new Database(2), 900, NOEVICTION);
        RedisConfig config = RedisConfig.NONE.with(own).withDefaultLimit(Optional.of(500L), Optional.of(ALLKEYS_LRU));

        assertThat(config.limitOf(Database.SHARDED)).isEqualTo(new SizeLimit(Database.SHARDED, 0, NOEVICTION));
        assertThat(config.limitOf(new Database(1))).isEqualTo(new SizeLimit(new Database(1), 500, ALLKEYS_LRU));
        assertThat(config.limitOf(new Database(2))).isEqualTo(own);
        assertThat(config.with(new SizeLimit(new Database(2), 0, NOEVICTION)).limitOf(new Database(2)))
                .isEqualTo(new SizeLimit(new Database(2), 500, ALLKEYS_LRU));
    }

    @Test
    void theDefaultPolicyMayBeSetBeforeItsSize() {
        RedisConfig policyOnly = RedisConfig.NONE.withDefaultLimit(Optional.empty(), Optional.of(ALLKEYS_LRU));

        assertThat(policyOnly
                        .withDefaultLimit(Optional.of(500L), Optional.empty())
                        .limitOf(new Database(1)))
                .isEqualTo(new SizeLimit(new Database(1), 500, ALLKEYS_LRU));
        assertThat(policyOnly.withDefaultLimit(Optional.empty(), Optional.of(NOEVICTION)))
                .isEqualTo(RedisConfig.NONE);
    }
}
