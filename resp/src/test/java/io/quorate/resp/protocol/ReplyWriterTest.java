package io.quorate.resp.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.redis.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The exact encoding of every reply type in RESP2 and RESP3. */
class ReplyWriterTest {
    @Test
    void mostTypesAreIdenticalInBothVersions() {
        for (int version : new int[] {ReplyWriter.RESP2, ReplyWriter.RESP3}) {
            assertThat(written(Reply.OK, version)).isEqualTo("+OK\r\n");
            assertThat(written(new Reply.ErrorReply("ERR no"), version)).isEqualTo("-ERR no\r\n");
            assertThat(written(new Reply.Int(-7), version)).isEqualTo(":-7\r\n");
            assertThat(written(Reply.bulk("ä"), version)).isEqualTo("$2\r\nä\r\n");
            assertThat(written(Reply.bulk(""), version)).isEqualTo("$0\r\n\r\n");
            assertThat(written(new Reply.Array(List.of(Reply.ONE, new Reply.Array(List.of()))), version))
                    .isEqualTo("*2\r\n:1\r\n*0\r\n");
        }
    }

    @Test
    void resp3HasNullMapAndVerbatimTypes() {
        Reply pairs = new Reply.MapReply(List.of(Map.entry(Reply.bulk("a"), Reply.ONE)));
        assertThat(written(Reply.NULL, ReplyWriter.RESP2)).isEqualTo("$-1\r\n");
        assertThat(written(Reply.NULL, ReplyWriter.RESP3)).isEqualTo("_\r\n");
        assertThat(written(new Reply.NullArray(), ReplyWriter.RESP2)).isEqualTo("*-1\r\n");
        assertThat(written(new Reply.NullArray(), ReplyWriter.RESP3)).isEqualTo("_\r\n");
        assertThat(written(pairs, ReplyWriter.RESP2)).isEqualTo("*2\r\n$1\r\na\r\n:1\r\n");
        assertThat(written(pairs, ReplyWriter.RESP3)).isEqualTo("%1\r\n$1\r\na\r\n:1\r\n");
        assertThat(written(new Reply.Verbatim("x:1"), ReplyWriter.RESP2)).isEqualTo("$3\r\nx:1\r\n");
        assertThat(written(new Reply.Verbatim("x:1"), ReplyWriter.RESP3)).isEqualTo("=7\r\ntxt:x:1\r\n");
    }

    @Test
    void lineBreaksInTextCannotEndALine() {
        assertThat(written(new Reply.ErrorReply("ERR a\r\n+OK"), ReplyWriter.RESP2))
                .isEqualTo("-ERR a  +OK\r\n");
    }

    @Test
    void numbersAndTextsOfAnyLengthFollowEachOther() {
        List<Reply> items = new ArrayList<>();
        StringBuilder expected = new StringBuilder();
        for (int length = 0; length < 1_200; length++) {
            long number = (length % 2 == 0 ? Long.MIN_VALUE : Long.MAX_VALUE) / (long) Math.pow(10, length % 19);
            String text = "x".repeat(length);
            items.addAll(List.of(new Reply.Int(number), Reply.bulk(text), new Reply.Simple(text + "ä")));
            expected.append(":%d\r\n$%d\r\n%s\r\n+%sä\r\n".formatted(number, length, text, text));
        }

        assertThat(written(new Reply.Array(items), ReplyWriter.RESP2)).isEqualTo("*3600\r\n" + expected);
    }

    private static String written(Reply reply, int version) {
        ByteBuf out = Unpooled.buffer();
        ReplyWriter.write(reply, version, out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
