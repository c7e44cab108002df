package io.quorate.node.peer.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

public class FrameCodecTest {
    public static byte[] encoded(Frame frame) {
        ByteBuf out = Unpooled.buffer();
        FrameCodec.encode(frame, out);
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return bytes;
    }

    private static String hex(Frame frame) {
        return HexFormat.of().formatHex(encoded(frame));
    }

    @Test
    void aFrameMatchesTheGoldenBytes() {
        assertThat(hex(new Frame(Frame.Kind.REQUEST, Bytes.utf8("quorate"))))
                .isEqualTo("00000007" + "05" + "01" + "4c8ce8d4" + "71756f72617465");
        assertThat(hex(new Frame(Frame.Kind.PING, Bytes.EMPTY))).isEqualTo("00000000" + "04" + "01" + "ebcb9e55");
    }

    @Test
    void theKindCodesNeverChange() {
        assertThat(Frame.Kind.values()).extracting(Frame.Kind::code).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(Frame.Kind.values())
                .containsExactly(
                        Frame.Kind.HELLO,
                        Frame.Kind.WELCOME,
                        Frame.Kind.REJECTION,
                        Frame.Kind.PING,
                        Frame.Kind.REQUEST,
                        Frame.Kind.REPLY);
    }

    @Test
    void aFrameIsAppendedToTheBuffersContent() {
        Frame frame = new Frame(Frame.Kind.REQUEST, Bytes.utf8("x"));
        ByteBuf direct = Unpooled.directBuffer(4);
        direct.writeInt(7);
        FrameCodec.encode(frame, direct);
        byte[] bytes = new byte[FrameCodec.sizeBytes(frame)];
        direct.getBytes(4, bytes);
        assertThat(bytes).isEqualTo(encoded(frame));
        assertThat(direct.readInt()).isEqualTo(7);
        direct.release();
    }
}
