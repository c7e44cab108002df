package io.quorate.core.replica.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkRingTest {
    private static final List<Change> SMALL = List.of(new Change.Time());

    private final ChunkRing chunks = new ChunkRing();

    private void add(long firstIndex, int entries) {
        add(firstIndex, entries, SMALL);
    }

    private void add(long firstIndex, int entries, List<Change> changes) {
        List<ReplicaLog.Slot> slots = new ArrayList<>();
        for (long index = firstIndex; index < firstIndex + entries; index++) {
            slots.add(new ReplicaLog.Slot(new Entry(1, index, 1, 0, 0, changes), index, index));
        }
        chunks.add(slots);
    }

    /** Removes the only chunk and adds another; returns whether the object was reused. */
    private boolean isFilledAgain(List<Change> changes) {
        PackedEntries before = chunks.first();
        chunks.removeFirst();
        add(before.last().index() + 1, 1, changes);
        return chunks.first() == before;
    }

    @Test
    void onlySmallChunksAreReused() {
        List<Change> large = Collections.nCopies(100, new Change.Delete(Bytes.wrap(new byte[1_000])));
        add(1, 1);
        assertThat(isFilledAgain(SMALL)).isTrue();
        assertThat(isFilledAgain(large)).isTrue();
        assertThat(isFilledAgain(SMALL)).isFalse();
    }

    @Test
    void findsEachEntryWhileChunksAreAddedAndRemoved() {
        long first = 1;
        long next = 1;
        for (int turn = 0; turn < 1_000; turn++) {
            int entries = 1 + turn % ReplicaLog.CHUNK_ENTRIES;
            add(next, entries);
            next += entries;
            // The log grows for a while and then shrinks, so that the ring wraps round at every length.
            for (int gone = 0; gone < (turn / 100 % 2 == 0 ? 0 : 2) && !chunks.isEmpty(); gone++) {
                first = chunks.first().last().index() + 1;
                chunks.removeFirst();
            }
            for (long index = first; index < next; index += 7) {
                assertThat(chunks.containing(index).sequence(index)).isEqualTo(index);
                assertThat(chunks.containing(index).entryAt(index).index()).isEqualTo(index);
            }
        }
    }

    @Test
    void isReusableAfterClear() {
        add(1, 3);
        chunks.clear();
        assertThat(chunks.isEmpty()).isTrue();
        add(50, 2);
        assertThat(chunks.first().firstIndex()).isEqualTo(50);
        assertThat(chunks.containing(51).sequence(51)).isEqualTo(51);
    }
}
