package io.quorate.acceptance.torture.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.history.Result;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class KeySpaceTest {
    private final KeySpace keys = new KeySpace();

    @Test
    void aKeyIsRetiredAfterAFixedNumberOfOperations() {
        int before = keys.all().size();
        KeySpace.ActiveKey activeKey = keys.pick(new SplittableRandom(1));

        for (int i = 0; i < 1_000; i++) {
            keys.onCompleted(activeKey, new Result.NotApplied());
        }

        assertThat(keys.all()).hasSize(before + 1).contains(activeKey.key());
        assertThat(keys.pick(new SplittableRandom(1)).key()).isNotEqualTo(activeKey.key());
    }

    @Test
    void aKeyIsRetiredSoonerWhenManyOutcomesAreUnknown() {
        int before = keys.all().size();
        KeySpace.ActiveKey activeKey = keys.pick(new SplittableRandom(1));

        for (int i = 0; i < 10; i++) {
            keys.onCompleted(activeKey, new Result.Unknown());
        }

        assertThat(keys.all()).hasSize(before + 1);
    }
}
