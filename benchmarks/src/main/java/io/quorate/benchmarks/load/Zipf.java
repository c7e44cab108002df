package io.quorate.benchmarks.load;

import java.util.random.RandomGenerator;

/**
 * A Zipfian distribution with YCSB's exponent of 0.99. The algorithm is from Gray et al., "Quickly Generating
 * Billion-Record Synthetic Databases" (1994). Not thread-safe.
 */
final class Zipf {
    private static final double EXPONENT = 0.99;

    private final int count;
    private final double sum;
    private final double alpha = 1 / (1 - EXPONENT);
    private final double eta;

    /** @param count the exclusive upper bound */
    Zipf(int count) {
        this.count = count;
        double sumOfAll = 0;
        for (int i = 1; i <= count; i++) {
            sumOfAll += Math.pow(i, -EXPONENT);
        }
        sum = sumOfAll;
        double sumOfTwo = 1 + Math.pow(0.5, EXPONENT);
        eta = (1 - Math.pow(2.0 / count, 1 - EXPONENT)) / (1 - sumOfTwo / sum);
    }

    int next(RandomGenerator random) {
        double drawn = random.nextDouble();
        double share = drawn * sum;
        if (share < 1) {
            return 0;
        }
        if (share < 1 + Math.pow(0.5, EXPONENT)) {
            return Math.min(1, count - 1);
        }
        return Math.clamp((long) (count * Math.pow(eta * drawn - eta + 1, alpha)), 0, count - 1);
    }
}
