package io.quorate.resp.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.core.redis.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyBufferTest {
    private static final Reply LONG = Reply.bulk("0123456789".repeat(300_000));

    private final ReplyBuffer buffer = new ReplyBuffer(new UnpooledByteBufAllocator(false));

    @ParameterizedTest
    @ValueSource(ints = {ReplyWriter.RESP2, ReplyWriter.RESP3})
    void largeRepliesLeaveInChunksAndInOrder(int version) {
        Reply pairs = new Reply.PairArray(Collections.nCopies(50_000, Map.entry(Reply.bulk(""), Reply.ONE)));
        ByteBuf expected = Unpooled.buffer();
        for (Reply reply : List.of(Reply.OK, LONG, Reply.ONE, new Reply.Array(List.of(pairs, LONG)), Reply.NULL)) {
            buffer.add(reply, version, Reply.memoryBytes(reply), 1, 0);
            ReplyWriter.write(reply, version, expected);
        }

        ByteBuf sent = Unpooled.buffer();
        while (!buffer.isEmpty()) {
            ByteBuf chunk = buffer.take();
            assertThat(chunk.readableBytes()).isLessThan(ReplyBuffer.CHUNK_BYTES + Reply.HEADER_BYTES);
            sent.writeBytes(chunk);
        }
        assertThat(sent).isEqualTo(expected);
        assertThat(buffer.bytes()).isZero();
    }

    @Test
    void theChunksOfAPipelineOfStringsHaveTheirSizeAtOnce() {
        Reply value = Reply.bulk("v".repeat(10_000));
        long bytes = Reply.memoryBytes(value);
        for (int following = 29; following >= 0; following--) {
            buffer.add(value, ReplyWriter.RESP2, bytes, 1, following * bytes);
        }

        assertThat(buffer.take().capacity()).isEqualTo(ReplyBuffer.CHUNK_BYTES);
        assertThat(buffer.take().capacity()).isEqualTo(4 * bytes);
        assertThat(buffer.isEmpty()).isTrue();
    }

    @Test
    void subscribersShareTheMemoryOfOneLargeMessage() {
        buffer.add(LONG, ReplyWriter.RESP2, 3_000_000, 10, 0);
        buffer.add(LONG, ReplyWriter.RESP2, 3_000_000, 10, 0);

        assertThat(buffer.firstLargeBytes()).isEqualTo(300_000);
        assertThat(buffer.bytes()).isEqualTo(3_300_000);
    }
}
