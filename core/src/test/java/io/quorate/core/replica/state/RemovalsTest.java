package io.quorate.core.replica.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.log.Change;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemovalsTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private final Removals removals = new Removals(1);

    private void watchOthers() {
        IntStream.range(0, Removals.MAX_WATCHED).forEach(key -> removals.watch(Bytes.utf8("watched" + key)));
    }

    private void removeOthers(int count, long index) {
        IntStream.range(0, count).forEach(key -> removals.added(new Change.Delete(Bytes.utf8("other" + key)), index));
    }

    @Test
    void otherKeysEndAWatchOnlyBeyondBothLimits() {
        Revision watched = removals.watch(KEY);
        removeOthers(2 * Removals.MAX_UNWATCHED, 5);
        watchOthers();
        Revision newer = removals.watch(Bytes.utf8("newer"));
        removeOthers(Removals.MAX_UNWATCHED, 6);
        assertThat(removals.lastOf(KEY)).isEqualTo(watched);

        removeOthers(Removals.MAX_UNWATCHED + 1, 7);
        assertThat(removals.lastOf(KEY)).isGreaterThan(watched);
        assertThat(removals.lastOf(Bytes.utf8("newer"))).isLessThanOrEqualTo(newer);
    }

    @Test
    void noRemovalOfAWatchedKeyIsForgotten() {
        Runnable remove =
                () -> removals.added(new Change.Delete(KEY), removals.last().index() + 1);
        Runnable removeOthers =
                () -> removeOthers(Removals.MAX_UNWATCHED + 1, removals.last().index() + 1);
        List<Runnable> steps = List.of(remove, removeOthers, this::watchOthers, () -> removals.watch(KEY));
        Random random = new Random(1);
        for (int round = 0; round < 50; round++) {
            Revision watched = removals.watch(KEY);
            random.ints(2, 0, steps.size()).forEach(step -> steps.get(step).run());
            remove.run();
            random.ints(3, 1, steps.size()).forEach(step -> steps.get(step).run());
            assertThat(removals.copy().lastOf(KEY)).isGreaterThan(watched);
        }
    }
}
