package io.quorate.benchmarks.wire;

import static io.quorate.benchmarks.wire.RedisCodec.bytes;

import java.nio.ByteBuffer;

/** The HTTP/1.1 API of a worker at {@code /kv}. Responses must have a Content-Length. */
public final class HttpCodec implements Codec {
    private static final byte[] GET = bytes("GET /kv/");
    private static final byte[] GET_END = bytes(" HTTP/1.1\r\nHost: localhost\r\n\r\n");
    private static final byte[] PUT = bytes("PUT /kv/");
    private static final byte[] LENGTH = bytes("content-length: ");
    private static final int STATUS_AT = "HTTP/1.1 ".length();
    private static final int OVERHEAD_BYTES = 2_048;
    private static final int NOT_FOUND = 404;

    private final Content content;
    private final byte[] putEnd;
    private long completed;
    private int bodyBytes;

    public HttpCodec(Content content) {
        this.content = content;
        this.putEnd = bytes(" HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/octet-stream\r\nContent-Length: "
                + content.valueBytes() + "\r\n\r\n");
    }

    @Override
    public int requestBytes() {
        return content.valueBytes() + 256;
    }

    @Override
    public int responseBytes() {
        return content.valueBytes() + OVERHEAD_BYTES;
    }

    @Override
    public void get(ByteBuffer out, int key) {
        out.put(GET);
        Content.key(out, key);
        out.put(GET_END);
    }

    @Override
    public void put(ByteBuffer out, int key, long stamp) {
        out.put(PUT);
        Content.key(out, key);
        out.put(putEnd);
        content.value(out, stamp);
    }

    @Override
    public void read(ByteBuffer in, ByteBuffer out, ResponseListener responses) {
        while (in.hasRemaining()) {
            int begin = in.position();
            int body = bodyOf(in, begin);
            if (body < 0 || body + bodyBytes > in.limit()) {
                return;
            }
            onResponse(in, begin, body, responses);
            in.position(body + bodyBytes);
        }
    }

    private void onResponse(ByteBuffer in, int begin, int body, ResponseListener responses) {
        int status = (in.get(begin + STATUS_AT) - '0') * 100
                + (in.get(begin + STATUS_AT + 1) - '0') * 10
                + in.get(begin + STATUS_AT + 2)
                - '0';
        if (status / 100 == 2) {
            responses.done(completed++, Content.stampAt(in, body, bodyBytes));
        } else if (status == NOT_FOUND) {
            responses.done(completed++, Content.NO_STAMP);
        } else {
            responses.failed(completed++, status + " " + RedisCodec.text(in, body, body + bodyBytes));
        }
    }

    /** Returns the offset of the body and sets {@code bodyBytes}, or returns -1 if the headers are incomplete. */
    private int bodyOf(ByteBuffer in, int begin) {
        bodyBytes = 0;
        int lineBegin = begin;
        for (int at = begin; at < in.limit(); at++) {
            if (in.get(at) != '\n') {
                continue;
            }
            if (at - lineBegin <= 1) {
                return at + 1;
            }
            if (isLength(in, lineBegin, at)) {
                bodyBytes = RedisCodec.number(in, lineBegin + LENGTH.length);
            }
            lineBegin = at + 1;
        }
        return -1;
    }

    private static boolean isLength(ByteBuffer in, int begin, int end) {
        if (end - begin <= LENGTH.length || (in.get(begin) | 0x20) != 'c') {
            return false;
        }
        for (int i = 0; i < LENGTH.length; i++) {
            // Setting bit 0x20 lowercases letters; the dash, the colon and the space already have it.
            if ((in.get(begin + i) | 0x20) != LENGTH[i]) {
                return false;
            }
        }
        return true;
    }
}
