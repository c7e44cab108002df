package io.quorate.server.store;

import static io.quorate.server.store.StorePacer.FLUSH_BYTES_PER_SECOND;
import static io.quorate.server.store.StorePacer.LIGHT_REPORTS;
import static io.quorate.server.store.StorePacer.MIN_BYTES_PER_SECOND;
import static io.quorate.server.store.StorePacer.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorePacerTest {
    private final AtomicLong limit = new AtomicLong(UNLIMITED);
    private final StorePacer pacer = new StorePacer(limit::set);

    @BeforeEach
    void reportALightLoad() {
        for (int report = 0; report < LIGHT_REPORTS; report++) {
            assertThat(limit).hasValue(UNLIMITED);
            pacer.pace(true);
        }
    }

    @Test
    void theLimitGrowsWithTheBacklogUntilCompactionsFallBehind() {
        pacer.flushed(1 << 20, false);
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND);

        pacer.flushed(60L << 30, false);
        assertThat(limit).hasValue(1 << 30);

        pacer.flushed(0, true);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void heavyWritesLiftTheLimitOfARunningFlush() {
        pacer.flushing();
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND + FLUSH_BYTES_PER_SECOND);

        pacer.pace(false);
        pacer.pace(true);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void aFlushDoesNotLimitAnAwaitedCompaction() {
        pacer.awaited(true);
        pacer.flushed(0, false);
        assertThat(limit).hasValue(UNLIMITED);

        pacer.awaited(false);
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND);
    }
}
