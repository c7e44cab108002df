package io.quorate.transfer.load;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.message.KeyCounts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import org.junit.jupiter.api.Test;

class SizeCheckTest {
    private static SizeCheck check(long... mebibytes) {
        PrimitiveIterator.OfLong sizes = Arrays.stream(mebibytes).iterator();
        return new SizeCheck(
                () -> Optional.of(
                        RedisConfig.NONE.with(new SizeLimit(Database.SHARDED, 2 << 20, SizeLimit.Policy.NOEVICTION))),
                () -> Optional.of(List.of(
                        new KeyCounts(Database.SHARDED, 1, 0, 99 << 20, false),
                        new KeyCounts(new Database(16), 1, 0, sizes.nextLong() << 20, true))));
    }

    @Test
    void dataThatShrinksToTheLimitFits() {
        assertThatCode(check(9, 2)::run).doesNotThrowAnyException();
    }

    @Test
    void dataThatStaysTooLargeEndsTheLoadWithTheSizeThatIsNeeded() {
        assertThatThrownBy(check(3, 3)::run)
                .isInstanceOf(LoadException.class)
                .hasMessageContainingAll("refuse writes", "'maxmemory 4mb'");
    }
}
