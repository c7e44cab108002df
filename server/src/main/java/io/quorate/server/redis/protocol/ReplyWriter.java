package io.quorate.server.redis.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.quorate.core.redis.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Encodes replies as RESP2 or RESP3. */
public final class ReplyWriter {
    public static final int RESP2 = 2;

    /** Adds maps and a null type; clients opt in with HELLO. */
    public static final int RESP3 = 3;

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final String TEXT_FORMAT = "txt:";

    private ReplyWriter() {}

    public static void write(Reply reply, int version, ByteBuf out) {
        switch (reply) {
            case Reply.Simple(String text) -> line(out, '+', text);
            case Reply.ErrorReply(String text) -> line(out, '-', text);
            case Reply.Int(long number) -> number(out, ':', number);
            case Reply.Bulk(var bytes) -> {
                number(out, '$', bytes.length());
                out.writeBytes(bytes.asBuffer());
                out.writeBytes(LINE_END);
            }
            case Reply.Verbatim(String text) -> text(text, version, out);
            case Reply.Null _ -> line(out, version == RESP3 ? '_' : '$', version == RESP3 ? "" : "-1");
            case Reply.NullArray _ -> line(out, version == RESP3 ? '_' : '*', version == RESP3 ? "" : "-1");
            case Reply.Bool(boolean value) ->
                line(out, version == RESP3 ? '#' : ':', version == RESP3 ? (value ? "t" : "f") : (value ? "1" : "0"));
            case Reply.DoubleReply(String text) -> numeral(',', text, version, out);
            case Reply.BigNumber(String digits) -> numeral('(', digits, version, out);
            case Reply.Array(var items) -> items('*', items, version, out);
            case Reply.SetReply(var items) -> items('~', items, version, out);
            case Reply.Push(var items) -> items('>', items, version, out);
            case Reply.MapReply(var pairs) -> pairs(pairs, version, out);
            case Reply.PairArray(var pairs) when version == RESP3 -> items('*', Reply.nested(pairs), version, out);
            case Reply.PairArray(var pairs) -> pairs(pairs, version, out);
            case Reply.NestedMap(var pairs) when version == RESP3 -> pairs(pairs, version, out);
            case Reply.NestedMap(var pairs) -> items('*', Reply.nested(pairs), version, out);
        }
    }

    private static void numeral(char kind, String text, int version, ByteBuf out) {
        if (version == RESP3) {
            line(out, kind, text);
        } else {
            write(Reply.bulk(text), version, out);
        }
    }

    private static void items(char kind, List<Reply> items, int version, ByteBuf out) {
        number(out, version == RESP3 ? kind : '*', items.size());
        items.forEach(each -> write(each, version, out));
    }

    private static void text(String text, int version, ByteBuf out) {
        boolean marked = version == RESP3;
        byte[] bytes = (marked ? TEXT_FORMAT + text : text).getBytes(StandardCharsets.UTF_8);
        number(out, marked ? '=' : '$', bytes.length);
        out.writeBytes(bytes);
        out.writeBytes(LINE_END);
    }

    private static void pairs(List<Map.Entry<Reply, Reply>> pairs, int version, ByteBuf out) {
        int size = pairs.size();
        number(out, version == RESP3 ? '%' : '*', version == RESP3 ? size : 2L * size);
        for (Map.Entry<Reply, Reply> each : pairs) {
            write(each.getKey(), version, out);
            write(each.getValue(), version, out);
        }
    }

    /** Writes a line. Line breaks within the text become spaces, since they would end it. */
    private static void line(ByteBuf out, char kind, String text) {
        out.writeByte(kind);
        ByteBufUtil.writeUtf8(out, text.replace('\r', ' ').replace('\n', ' '));
        out.writeBytes(LINE_END);
    }

    private static void number(ByteBuf out, char kind, long number) {
        out.writeByte(kind);
        ByteBufUtil.writeAscii(out, Long.toString(number));
        out.writeBytes(LINE_END);
    }
}
