package io.quorate.acceptance.fuzz;

import java.util.List;
import java.util.random.RandomGenerator;

/** Random choices. */
record RandomChoices(RandomGenerator random) {
    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns true with probability {@code 1 / times}. */
    boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    char anyByte() {
        return (char) random.nextInt(256);
    }
}
