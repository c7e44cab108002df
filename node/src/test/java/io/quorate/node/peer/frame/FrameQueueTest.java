package io.quorate.node.peer.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameQueueTest {
    private static final long NO_LIMIT = Long.MAX_VALUE;
    private static final int COUNTED_BEYOND_PAYLOAD = FrameCodec.HEADER_BYTES + FrameQueue.OVERHEAD_BYTES;

    private final FrameQueue queue = new FrameQueue();

    private static Frame ofSize(int sizeBytes) {
        return new Frame(Frame.Kind.REQUEST, Bytes.wrap(new byte[sizeBytes - FrameCodec.HEADER_BYTES]));
    }

    @Test
    void aFrameThatWouldExceedTheLimitIsRejected() {
        Frame frame = new Frame(Frame.Kind.REQUEST, Bytes.wrap(new byte[100]));
        long bound = 2L * (100 + COUNTED_BEYOND_PAYLOAD);
        assertThat(queue.offer(frame, bound)).isTrue();
        assertThat(queue.offer(frame, bound)).isTrue();
        assertThat(queue.offer(frame, bound)).isFalse();
        assertThat(queue.queuedBytes()).isEqualTo(bound);
    }

    @Test
    void emptyMessagesCountTowardsTheLimit() {
        Frame empty = new Frame(Frame.Kind.REQUEST, Bytes.EMPTY);
        assertThat(queue.offer(empty, COUNTED_BEYOND_PAYLOAD)).isTrue();
        assertThat(queue.offer(empty, 2 * COUNTED_BEYOND_PAYLOAD - 1)).isFalse();
    }

    @Test
    void anEmptyQueueAcceptsAFrameAboveTheLimit() {
        assertThat(queue.offer(ofSize(100), 10)).isTrue();
        assertThat(queue.offer(ofSize(100), 10)).isFalse();
    }

    @Test
    void aChunkHoldsAsManyFramesAsFit() {
        int third = FrameQueue.CHUNK_BYTES / 3;
        for (int i = 0; i < 4; i++) {
            queue.offer(ofSize(third), NO_LIMIT);
        }
        assertThat(queue.nextChunk()).hasSize(3);
        assertThat(queue.nextChunk()).hasSize(1);
    }

    @Test
    void aFrameLargerThanAChunkIsAChunkOfItsOwn() {
        List<Frame> frames = List.of(ofSize(100), ofSize(FrameQueue.CHUNK_BYTES * 2), ofSize(101));
        frames.forEach(frame -> queue.offer(frame, NO_LIMIT));
        frames.forEach(frame -> assertThat(queue.nextChunk()).containsExactly(frame));
    }

    @Test
    void removingFramesReleasesTheirBytes() {
        queue.offer(ofSize(1_000), NO_LIMIT);
        queue.offer(ofSize(1_000), NO_LIMIT);
        queue.nextChunk();
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.queuedBytes()).isZero();
    }

    @Test
    void clearDropsAllFrames() {
        queue.offer(ofSize(1_000), NO_LIMIT);
        queue.offer(ofSize(1_000), NO_LIMIT);
        queue.clear();
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.queuedBytes()).isZero();
    }
}
