package io.quorate.server.redis.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.quorate.core.redis.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes replies as RESP2 or RESP3. An instance encodes one large reply in chunks. */
public final class ReplyWriter {
    public static final int RESP2 = 2;

    /** Adds maps and a null type; clients opt in with HELLO. */
    public static final int RESP3 = 3;

    private static final int LINE_END = '\r' << Byte.SIZE | '\n';
    private static final String TEXT_FORMAT = "txt:";

    private final int version;

    /** The remaining elements of the aggregates that have been begun, innermost first. */
    private final Deque<Iterator<Reply>> open = new ArrayDeque<>();

    /** The rest of a string that has been begun. */
    private @Nullable ByteBuffer string;

    ReplyWriter(Reply reply, int version) {
        this.version = version;
        open.push(List.of(reply).iterator());
    }

    /** Continues until the buffer has about this size; returns whether the reply is complete. */
    boolean writeChunk(ByteBuf out, int chunkBytes) {
        while (!open.isEmpty() && out.readableBytes() < chunkBytes) {
            if (string != null) {
                out.writeBytes(string.limit(
                        Math.min(string.capacity(), string.position() + chunkBytes - out.readableBytes())));
                if (string.position() == string.capacity()) {
                    out.writeShort(LINE_END);
                    string = null;
                }
            } else if (open.element().hasNext()) {
                Reply next = open.element().next();
                if (next instanceof Reply.Bulk(var bytes)) {
                    number(out, '$', bytes.length());
                    string = bytes.asBuffer();
                } else {
                    open.push(begin(next, version, out));
                }
            } else {
                open.pop();
            }
        }
        return open.isEmpty();
    }

    public static void write(Reply reply, int version, ByteBuf out) {
        for (Iterator<Reply> elements = begin(reply, version, out); elements.hasNext(); ) {
            write(elements.next(), version, out);
        }
    }

    /** Writes a reply without its elements, and returns those. */
    private static Iterator<Reply> begin(Reply reply, int version, ByteBuf out) {
        Iterator<Reply> elements = Collections.emptyIterator();
        switch (reply) {
            case Reply.Simple(String text) -> line(out, '+', text);
            case Reply.ErrorReply(String text) -> line(out, '-', text);
            case Reply.Int(long number) -> number(out, ':', number);
            case Reply.Bulk(var bytes) -> {
                number(out, '$', bytes.length());
                out.ensureWritable(bytes.length() + Short.BYTES);
                bytes.putTo(out.internalNioBuffer(out.writerIndex(), bytes.length()));
                out.writerIndex(out.writerIndex() + bytes.length());
                out.writeShort(LINE_END);
            }
            case Reply.Verbatim(String text) -> text(text, version, out);
            case Reply.Null _ -> line(out, version == RESP3 ? '_' : '$', version == RESP3 ? "" : "-1");
            case Reply.NullArray _ -> line(out, version == RESP3 ? '_' : '*', version == RESP3 ? "" : "-1");
            case Reply.Bool(boolean value) ->
                line(out, version == RESP3 ? '#' : ':', version == RESP3 ? (value ? "t" : "f") : (value ? "1" : "0"));
            case Reply.DoubleReply(String text) -> numeral(',', text, version, out);
            case Reply.BigNumber(String digits) -> numeral('(', digits, version, out);
            case Reply.Array(var items) -> elements = items('*', items, version, out);
            case Reply.SetReply(var items) -> elements = items('~', items, version, out);
            case Reply.Push(var items) -> elements = items('>', items, version, out);
            case Reply.MapReply(var pairs) -> elements = pairs(pairs, version, out);
            case Reply.PairArray(var pairs)
            when version == RESP3 -> elements = items('*', Reply.nested(pairs), version, out);
            case Reply.PairArray(var pairs) -> elements = pairs(pairs, version, out);
            case Reply.NestedMap(var pairs) when version == RESP3 -> elements = pairs(pairs, version, out);
            case Reply.NestedMap(var pairs) -> elements = items('*', Reply.nested(pairs), version, out);
        }
        return elements;
    }

    private static void numeral(char kind, String text, int version, ByteBuf out) {
        if (version == RESP3) {
            line(out, kind, text);
        } else {
            write(Reply.bulk(text), version, out);
        }
    }

    private static Iterator<Reply> items(char kind, List<Reply> items, int version, ByteBuf out) {
        number(out, version == RESP3 ? kind : '*', items.size());
        return items.iterator();
    }

    private static void text(String text, int version, ByteBuf out) {
        boolean marked = version == RESP3;
        byte[] bytes = (marked ? TEXT_FORMAT + text : text).getBytes(StandardCharsets.UTF_8);
        number(out, marked ? '=' : '$', bytes.length);
        out.writeBytes(bytes);
        out.writeShort(LINE_END);
    }

    private static Iterator<Reply> pairs(List<Map.Entry<Reply, Reply>> pairs, int version, ByteBuf out) {
        int size = pairs.size();
        number(out, version == RESP3 ? '%' : '*', version == RESP3 ? size : 2L * size);
        return new Iterator<>() {
            private int at;

            @Override
            public boolean hasNext() {
                return at < 2 * size;
            }

            @Override
            public Reply next() {
                Map.Entry<Reply, Reply> pair = pairs.get(at / 2);
                return at++ % 2 == 0 ? pair.getKey() : pair.getValue();
            }
        };
    }

    /** Writes a line. Line breaks within the text become spaces, since they would end it. */
    private static void line(ByteBuf out, char kind, String text) {
        out.writeByte(kind);
        ByteBufUtil.writeUtf8(out, text.replace('\r', ' ').replace('\n', ' '));
        out.writeShort(LINE_END);
    }

    private static void number(ByteBuf out, char kind, long number) {
        out.writeByte(kind);
        if (number < 0) {
            out.writeByte('-');
        }
        digits(out, number);
        out.writeShort(LINE_END);
    }

    private static void digits(ByteBuf out, long number) {
        if (number / 10 != 0) {
            digits(out, number / 10);
        }
        out.writeByte('0' + (int) Math.abs(number % 10));
    }
}
