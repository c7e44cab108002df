package io.quorate.benchmarks.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class ContentTest {
    @Test
    void aKeyHasItsNumber() {
        ByteBuffer out = ByteBuffer.allocate(Content.KEY_BYTES);
        Content.key(out, 1_234_567_890);
        assertThat(FragmentedResponses.text(out)).isEqualTo("key-001234567890");
    }

    @Test
    void aValueIdentifiesItsWrite() {
        ByteBuffer out = ByteBuffer.allocate(100);
        new Content(100).value(out, Long.MAX_VALUE);
        assertThat(out.hasRemaining()).isFalse();
        assertThat(Content.stampAt(out, 0, 100)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aForeignValueHasNoStamp() {
        ByteBuffer other = ByteBuffer.wrap("hello, this is text".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        assertThat(Content.stampAt(other, 0, other.limit())).isEqualTo(Content.NO_STAMP);
        assertThat(Content.stampAt(other, 0, 3)).isEqualTo(Content.NO_STAMP);
    }
}
