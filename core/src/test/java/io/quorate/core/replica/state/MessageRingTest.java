package io.quorate.core.replica.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome.Published;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageRingTest {
    private final MessageRing.Pool pool = new MessageRing.Pool(100_000);
    private final MessageRing quiet = new MessageRing(pool, 1, 0);
    private final MessageRing busy = new MessageRing(pool, 1, 0);

    @Test
    void aBusyPartitionDisplacesOnlyItsOwnMessages() {
        apply(quiet, 2, 10_000);
        for (int index = 2; index <= 100; index++) {
            apply(busy, index, 10_000);
        }

        assertThat(quiet.hasAllAfter(1)).isTrue();
        assertThat(busy.after(0, Long.MAX_VALUE))
                .extracting(Published::index)
                .hasSize(8)
                .startsWith(93L);
        assertThat(busy.hasAllAfter(92)).isTrue();
        assertThat(busy.hasAllAfter(91)).isFalse();
        assertThat(busy.indexBefore(93)).hasValue(92);
        assertThat(busy.indexBefore(92)).isEmpty();
    }

    @Test
    void aMessageLargerThanThePoolIsKeptUntilTheNext() {
        apply(busy, 2, 200_000);

        assertThat(busy.after(1, 1)).hasSize(1);
    }

    @Test
    void aSnapshotIsAGapAndFreesTheMemory() {
        apply(busy, 2, 90_000);
        busy.reset(10, 10);
        apply(quiet, 2, 40_000);
        apply(quiet, 3, 40_000);

        assertThat(busy.hasAllAfter(9)).isFalse();
        assertThat(quiet.after(1, Long.MAX_VALUE)).hasSize(2);
        assertThat(quiet.after(1, 1_000)).hasSize(1);
    }

    /** The time is the index. */
    private static void apply(MessageRing ring, long index, int bytes) {
        var publication = new Publication(Bytes.EMPTY, Bytes.wrap(new byte[bytes]), false, Optional.empty());
        ring.applied(new Entry(1, index, 1, 0, 0, List.of(new Change.Publish(publication))), index);
    }
}
