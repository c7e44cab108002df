package io.quorate.node.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpTest {
    /** A command that fails at once leaves its loops cold. */
    @Test
    void everySampleSucceedsOnTheEventLoopsBudgetAndAsALongRequest() {
        WarmUp warmUp = new WarmUp();

        assertThat(warmUp.pass()).isEmpty();
        assertThat(warmUp.pass()).isEmpty();
    }
}
