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
    void aDatabaseHasTheDefaultDurabilityUnlessItHasItsOwn() {
        Database cache = new Database(1);
        Database queue = new Database(2);
        RedisConfig own = RedisConfig.NONE
                .withDurability(cache, Optional.of(Durability.RELAXED))
                .withDurability(queue, Optional.of(Durability.RELAXED))
                .withDurability(queue, Optional.of(Durability.DURABLE));
        RedisConfig relaxed = own.withDefaultDurability(Durability.RELAXED).withProfile(true);

        assertThat(RedisConfig.NONE.hasRelaxed()).isFalse();
        assertThat(own.hasRelaxed()).isTrue();
        assertThat(relaxed.relaxedRanges()).isEqualTo("0-1,3-255");
        assertThat(own.withDurability(Database.SHARDED, Optional.of(Durability.RELAXED))
                        .withProfile(true)
                        .relaxedRanges())
                .isEqualTo("1,16");
        assertThat(Database.ALL).filteredOn(own::isRelaxed).containsExactly(cache);
        assertThat(Database.ALL).filteredOn(each -> !relaxed.isRelaxed(each)).containsExactly(queue);
        assertThat(own.withDurability(cache, Optional.empty()).withDurability(queue, Optional.empty()))
                .isEqualTo(RedisConfig.NONE);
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
