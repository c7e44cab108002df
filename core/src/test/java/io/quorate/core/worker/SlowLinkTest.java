package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.message.Message;
import io.quorate.core.wire.MessageCodecV1;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The link from the leader to w3 loses nothing, but a large message takes much longer than the resend timeout. */
class SlowLinkTest {
    private static final int BYTES_PER_SECOND = 10_000;
    private static final int STEPS_PER_SECOND = 10;

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);
    private final Deque<Message> queued = new ArrayDeque<>();
    private long transmittedBytes;

    @Test
    void aFollowerCatchesUpAfterABurstWhileWritesContinue() {
        run("workers w1 w2 w3 quorum 2; create term 1; sync; lead w1 term 1; settle");
        run("put burst=" + "1".repeat(3 * BYTES_PER_SECOND) + " at w1");

        for (int second = 1; second <= 10; second++) {
            run("put k=" + second + " at w1");
            pass(1);
        }

        pass(1);
        run("expect w3 holds k=10");
    }

    @Test
    void aSnapshotTakesLittleLongerThanItsChunks() {
        cluster.chunkPadding = 2 * BYTES_PER_SECOND;
        run("workers w1 w2 w3 quorum 2 retain 0; create term 1; sync; cut w1 w3; lead w1 term 1; settle");
        for (int key = 1; key <= 20; key++) {
            run("put k" + key + "=1 at w1; settle");
        }
        run("join w1 w3");

        pass(55);

        run("expect w3 holds k20=1");
        assertThat(queued).isEmpty();
    }

    @Test
    void entriesThatWereDroppedAreSentAgain() {
        run("workers w1 w2 w3 quorum 2; create term 1; sync; lead w1 term 1; settle; put k=1 at w1");
        cluster.intercept("w1", "w3");

        pass(1);

        run("expect w3 holds k=1");
    }

    private void pass(int seconds) {
        for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
            queued.addAll(cluster.intercept("w1", "w3"));
            transmittedBytes = queued.isEmpty() ? 0 : transmittedBytes + BYTES_PER_SECOND / STEPS_PER_SECOND;
            while (!queued.isEmpty() && size(queued.getFirst()) <= transmittedBytes) {
                transmittedBytes -= size(queued.getFirst());
                cluster.deliver("w1", "w3", queued.removeFirst());
            }
            cluster.deliver("w1", "w2");
            run("sync");
            cluster.deliver("w2", "w1");
            cluster.deliver("w3", "w1");
            run("wait " + 1_000 / STEPS_PER_SECOND + "ms");
        }
    }

    private static int size(Message message) {
        return MessageCodecV1.encode(message).length();
    }

    private void run(String commands) {
        Stream.of(commands.split("; ")).forEach(script::run);
    }
}
