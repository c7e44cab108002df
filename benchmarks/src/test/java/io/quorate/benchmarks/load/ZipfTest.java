package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class ZipfTest {
    @Test
    void theFirstRankHasItsZipfianFrequency() {
        Zipf zipf = new Zipf(1_000);
        SplittableRandom random = new SplittableRandom(1);
        int[] drawn = new int[1_000];
        for (int i = 0; i < 100_000; i++) {
            drawn[zipf.next(random)]++;
        }
        // The sum of i^-0.99 for i from 1 to 1000 is 7.73.
        assertThat(drawn[0] / 100_000.0).isBetween(0.125, 0.134);
        assertThat(drawn[0]).isGreaterThan(drawn[1]);
        assertThat(drawn[1]).isGreaterThan(drawn[9]);
    }

    @Test
    void aRangeOfOneAlwaysYieldsZero() {
        assertThat(new Zipf(1).next(new SplittableRandom(1))).isZero();
    }
}
