package io.quorate.resp.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.FastThreadLocal;
import io.quorate.api.Bytes;

/** Writes the lines and strings of RESP. It collects them in an array, because a buffer checks each access at some cost. */
final class RespOutput implements AutoCloseable {
    /** A longer string or line is written directly. */
    static final int MAX_COLLECTED_BYTES = 1 << 10;

    private static final int CAPACITY = 8 << 10;

    /** A type, a sign, 19 digits and two line ends. */
    private static final int MAX_FRAMING_BYTES = 25;

    private static final FastThreadLocal<RespOutput> OF_THREAD = new FastThreadLocal<>() {
        @Override
        protected RespOutput initialValue() {
            return new RespOutput();
        }
    };

    private final byte[] collected = new byte[CAPACITY];
    private int end;
    private ByteBuf target = Unpooled.EMPTY_BUFFER;

    /** Returns the thread's instance. The target is complete after {@link #close}. */
    static RespOutput to(ByteBuf target) {
        RespOutput out = OF_THREAD.get();
        out.target = target;
        out.end = 0;
        return out;
    }

    /** The size that the target has with all that has been written. */
    int bytes() {
        return target.readableBytes() + end;
    }

    /** Line breaks within the text become spaces, since they would end the line. */
    void line(char kind, String text) {
        reserve(Math.min(text.length(), MAX_COLLECTED_BYTES));
        collected[end++] = (byte) kind;
        int plain = 0;
        while (plain < Math.min(text.length(), MAX_COLLECTED_BYTES) && isPlain(text.charAt(plain))) {
            collected[end++] = (byte) text.charAt(plain++);
        }
        if (plain < text.length()) {
            ByteBufUtil.writeUtf8(
                    flush(), text.substring(plain).replace('\r', ' ').replace('\n', ' '));
        }
        endLine();
    }

    private static boolean isPlain(char character) {
        return character >= ' ' && character <= '~';
    }

    void number(char kind, long number) {
        reserve(0);
        collected[end++] = (byte) kind;
        if (number < 0) {
            collected[end++] = '-';
        }
        // The least number has no positive counterpart.
        long negated = -Math.abs(number);
        for (long rest = negated; rest <= -10; rest /= 10) {
            end++;
        }
        int at = end++;
        do {
            collected[at--] = (byte) ('0' - negated % 10);
            negated /= 10;
        } while (negated != 0);
        endLine();
    }

    void string(char kind, Bytes content) {
        number(kind, content.length());
        raw(content);
        endLine();
    }

    void raw(Bytes content) {
        if (content.length() <= MAX_COLLECTED_BYTES) {
            reserve(content.length());
            content.copyTo(collected, end);
            end += content.length();
        } else {
            flush().ensureWritable(content.length() + Short.BYTES);
            content.putTo(target.internalNioBuffer(target.writerIndex(), content.length()));
            target.writerIndex(target.writerIndex() + content.length());
        }
    }

    /** The other methods leave room for it. */
    void endLine() {
        collected[end++] = '\r';
        collected[end++] = '\n';
    }

    private void reserve(int bytes) {
        if (end + bytes + MAX_FRAMING_BYTES > CAPACITY) {
            flush();
        }
    }

    private ByteBuf flush() {
        target.writeBytes(collected, 0, end);
        end = 0;
        return target;
    }

    @Override
    public void close() {
        flush();
        target = Unpooled.EMPTY_BUFFER;
    }
}
