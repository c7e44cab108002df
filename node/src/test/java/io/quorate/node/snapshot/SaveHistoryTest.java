package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaveHistoryTest {
    private static final SavePoints REDIS = SavePoints.parse("3600 1 300 100 60 10000");

    private long seconds;
    private long changes;
    private final SaveHistory history = new SaveHistory(() -> Instant.ofEpochSecond(seconds), () -> changes);

    private void save(long durationSeconds) {
        long counted = history.started();
        seconds += durationSeconds;
        history.succeeded(counted);
    }

    @ParameterizedTest
    @CsvSource({"59, 10000, false", "60, 10000, true", "299, 9999, false", "300, 100, true", "9999, 0, false"})
    void aSaveIsDueAtAnySavePoint(long after, long changed, boolean isDue) {
        save(0);
        seconds += after;
        changes += changed;

        assertThat(history.isDue(REDIS)).isEqualTo(isDue);
    }

    @Test
    void withoutSavePointsOnlyAnExistingFileIsRefreshed() {
        seconds += 3_600;
        changes++;
        assertThat(history.isDue(SavePoints.parse(""))).isFalse();

        save(0);
        seconds += 3_600;
        changes++;
        assertThat(history.isDue(SavePoints.parse(""))).isTrue();
    }

    @Test
    void aLongSaveIsFollowedByALongerPause() {
        save(100);
        changes += 10_000;
        seconds += 199;
        assertThat(history.isDue(REDIS)).isFalse();
        seconds++;
        assertThat(history.isDue(REDIS)).isTrue();
    }

    @Test
    void flushallReplacesTheFileOnlyWithSavePoints() {
        save(0);
        history.flushed();

        assertThat(history.isDue(SavePoints.parse(""))).isFalse();
        assertThat(history.isDue(REDIS)).isTrue();
        save(0);
        assertThat(history.isDue(REDIS)).isFalse();
    }

    @Test
    void aWriteDuringASaveStillCounts() {
        long counted = history.started();
        changes++;
        history.succeeded(counted);

        assertThat(history.isCurrent()).isFalse();
        assertThat(history.status(false).changes()).isOne();
    }
}
