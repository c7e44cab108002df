package io.quorate.acceptance.fuzz;

import java.util.List;
import java.util.random.RandomGenerator;

/** The random draws from which the fuzzer builds requests. */
record RandomChoices(RandomGenerator generator) {
    <T> T any(List<T> choices) {
        return choices.get(generator.nextInt(choices.size()));
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
    int below(int bound) {
        return generator.nextInt(bound);
    }

    /** Returns true with probability {@code 1 / times}. */
    boolean oneIn(int times) {
        return generator.nextInt(times) == 0;
    }

    char anyByte() {
        return (char) generator.nextInt(256);
    }
}
