package io.quorate.resp.protocol;

import io.netty.buffer.ByteBuf;
import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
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

    private static final String TEXT_FORMAT = "txt:";

    private final int version;

    /** The remaining elements of the aggregates that have been begun, innermost first. */
    private final Deque<Iterator<Reply>> open = new ArrayDeque<>();

    /** The rest of a string that has been begun. */
    private @Nullable Bytes string;

    ReplyWriter(Reply reply, int version) {
        this.version = version;
        open.push(List.of(reply).iterator());
    }

    /** Continues until the buffer has about this size; returns whether the reply is complete. */
    boolean writeChunk(ByteBuf target, int chunkBytes) {
        try (RespOutput out = RespOutput.to(target)) {
            while (!open.isEmpty() && out.bytes() < chunkBytes) {
                if (string != null) {
                    int length = Math.min(string.length(), chunkBytes - out.bytes());
                    out.raw(string.view(0, length));
                    string = length == string.length() ? null : string.view(length, string.length());
                    if (string == null) {
                        out.endLine();
                    }
                } else if (!open.element().hasNext()) {
                    open.pop();
                } else {
                    writeElement(open.element().next(), out);
                }
            }
        }
        return open.isEmpty();
    }

    private void writeElement(Reply next, RespOutput out) {
        if (!(next instanceof Reply.Bulk(Bytes bytes))) {
            open.push(begin(next, version, out));
        } else if (bytes.length() <= RespOutput.MAX_COLLECTED_BYTES) {
            out.string('$', bytes);
        } else {
            out.number('$', bytes.length());
            string = bytes;
        }
    }

    public static void write(Reply reply, int version, ByteBuf target) {
        try (RespOutput out = RespOutput.to(target)) {
            write(reply, version, out);
        }
    }

    private static void write(Reply reply, int version, RespOutput out) {
        for (Iterator<Reply> elements = begin(reply, version, out); elements.hasNext(); ) {
            Reply next = elements.next();
            if (next instanceof Reply.Bulk(Bytes bytes)) {
                out.string('$', bytes);
            } else {
                write(next, version, out);
            }
        }
    }

    /** Writes a reply without its elements, and returns those. */
    private static Iterator<Reply> begin(Reply reply, int version, RespOutput out) {
        Iterator<Reply> elements = Collections.emptyIterator();
        switch (reply) {
            case Reply.Simple(String text) -> out.line('+', text);
            case Reply.ErrorReply(String text) -> out.line('-', text);
            case Reply.Int(long number) -> out.number(':', number);
            case Reply.Bulk(var bytes) -> out.string('$', bytes);
            case Reply.Verbatim(String text) -> text(text, version, out);
            case Reply.Null _ -> out.line(version == RESP3 ? '_' : '$', version == RESP3 ? "" : "-1");
            case Reply.NullArray _ -> out.line(version == RESP3 ? '_' : '*', version == RESP3 ? "" : "-1");
            case Reply.Bool(boolean value) ->
                out.line(version == RESP3 ? '#' : ':', version == RESP3 ? (value ? "t" : "f") : (value ? "1" : "0"));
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
            case Reply.Versioned both ->
                elements = List.of(both.in(version == RESP3)).iterator();
        }
        return elements;
    }

    private static void numeral(char kind, String text, int version, RespOutput out) {
        if (version == RESP3) {
            out.line(kind, text);
        } else {
            out.string('$', Bytes.utf8(text));
        }
    }

    private static Iterator<Reply> items(char kind, List<Reply> items, int version, RespOutput out) {
        out.number(version == RESP3 ? kind : '*', items.size());
        return items.iterator();
    }

    private static void text(String text, int version, RespOutput out) {
        boolean marked = version == RESP3;
        out.string(marked ? '=' : '$', Bytes.utf8(marked ? TEXT_FORMAT + text : text));
    }

    private static Iterator<Reply> pairs(List<Map.Entry<Reply, Reply>> pairs, int version, RespOutput out) {
        int size = pairs.size();
        out.number(version == RESP3 ? '%' : '*', version == RESP3 ? size : 2L * size);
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
}
