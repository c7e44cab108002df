package io.quorate.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.redis.Reply;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespReaderTest {
    private static final String REPLIES =
            "*8\r\n+OK\r\n-ERR no\r\n:-9223372036854775808\r\n:9223372036854775807\r\n$4\r\na\r\nb\r\n$-1\r\n*-1\r\n*1\r\n*0\r\n";

    /** Its input arrives byte by byte. */
    private static RespReader reader(String text) {
        return new RespReader(
                (target, position) -> position < text.length()
                        ? target.put((byte) text.charAt((int) position)).position()
                        : -1,
                0);
    }

    @Test
    void everyKindOfReplyIsDecodedAndNoPartOfOne() throws IOException {
        assertThat(Resp.list(reader(REPLIES).reply()))
                .containsExactly(
                        Reply.OK,
                        new Reply.ErrorReply("ERR no"),
                        new Reply.Int(Long.MIN_VALUE),
                        new Reply.Int(Long.MAX_VALUE),
                        Reply.bulk("a\r\nb"),
                        Reply.NULL,
                        Reply.NULL,
                        Reply.array(Reply.array()));
        for (int length = 0; length < REPLIES.length(); length++) {
            assertThatThrownBy(reader(REPLIES.substring(0, length))::reply).isInstanceOf(EOFException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 400\r\n",
                ":\r\n",
                ":1x\r\n",
                ":9223372036854775808\r\n",
                ":99999999999999999999\r\n",
                "$1\r\nab\r\n",
                "$2147483648\r\n"
            })
    void anythingElseIsRejected(String text) {
        assertThatThrownBy(reader(text)::reply).isInstanceOf(ProtocolException.class);
    }

    @Test
    void nestingIsLimited() {
        assertThatThrownBy(reader("*1\r\n".repeat(100_000))::reply).isInstanceOf(ProtocolException.class);
    }

    @Test
    void aCommandThatIsIncompleteOrTooLargeCanBeReadAgain() throws IOException {
        String text = "*1\r\n$4\r\nPING\r\n";
        RespReader reader = reader(text);

        assertThat(reader.command(text.length() - 1, Long.MAX_VALUE, false)).isEmpty();
        assertThatThrownBy(() -> reader.command(text.length(), Reply.ELEMENT_BYTES + 3, false))
                .isInstanceOf(RespReader.TooLargeException.class);
        assertThat(reader.command(text.length(), Reply.ELEMENT_BYTES + 4, false))
                .contains(Resp.arguments("PING"));
        assertThat(reader.position()).isEqualTo(text.length());
    }

    @Test
    void aTimeoutLosesNoBytesAndInventsNone() throws IOException {
        Iterator<Boolean> arrives = List.of(false, true).iterator();
        RespReader reader = new RespReader(
                (target, _) -> {
                    if (!arrives.next()) {
                        throw new SocketTimeoutException();
                    }
                    return target.put((byte) 7).position();
                },
                0);

        assertThatThrownBy(reader::next).isInstanceOf(SocketTimeoutException.class);
        assertThat(reader.next()).isEqualTo((byte) 7);
    }
}
