package io.quorate.node.wiring.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoreQueueTest {
    private static final int SYNC = -1;

    private final StoreQueue queue = new StoreQueue();
    private final List<String> done = new ArrayList<>();

    @Test
    void aChunkWaitsOnlyForItsOwnPartition() {
        queue.add(1, false, () -> done.add("flush 1"));
        queue.add(() -> done.add("sync"));
        queue.add(2, false, () -> done.add("flush 2"));
        queue.add(2, true, () -> done.add("chunk 2"));
        queue.add(2, false, () -> done.add("later flush 2"));

        run(5);

        assertThat(done).containsExactly("flush 2", "chunk 2", "flush 1", "sync", "later flush 2");
    }

    @Test
    void chunksDoNotStarveAFlush() {
        queue.add(1, false, () -> done.add("flush"));
        for (int i = 0; i < 100; i++) {
            queue.add(2, true, () -> done.add("chunk"));
        }

        run(101);

        assertThat(done.indexOf("flush")).isEqualTo(StoreQueue.MAX_OVERTAKES);
    }

    @Test
    void eachPartitionKeepsItsOrderAndASyncFollowsAllEarlierWork() {
        Random random = new Random(1);
        TreeMap<Integer, Integer> waiting = new TreeMap<>();
        for (int i = 0; i < 5_000; i++) {
            int number = i;
            int partition = random.nextInt(SYNC, 5);
            waiting.put(number, partition);
            Runnable check = () -> {
                assertThat(waiting.remove(number)).isEqualTo(partition);
                assertThat(waiting.headMap(number).values())
                        .noneMatch(earlier -> partition == SYNC || earlier == partition);
            };
            if (partition == SYNC) {
                queue.add(check);
            } else {
                queue.add(partition, random.nextBoolean(), check);
            }
            run(Math.min(waiting.size(), random.nextInt(3)));
        }
        run(waiting.size());

        assertThat(waiting).isEmpty();
    }

    private void run(int count) {
        for (int i = 0; i < count; i++) {
            queue.take().run();
        }
    }
}
