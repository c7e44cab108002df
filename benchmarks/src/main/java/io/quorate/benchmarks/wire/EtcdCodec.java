package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The etcd protocol, gRPC over plaintext HTTP/2: {@code KV/Put} and linearizable {@code KV/Range}. Each request has its
 * own stream, so responses may arrive in any order. A value must fit into one frame together with its key.
 */
public final class EtcdCodec implements Codec {

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int MAX_FRAME_BYTES = 16_384;
    private static final int PREFIX_BYTES = 5;
    private static final int INITIAL_WINDOW = 65_535;
    private static final int RECEIVE_WINDOW = 1 << 30;
    private static final short INITIAL_WINDOW_SIZE = 4;

    private final Content content;
    private final @Nullable KeyPicker transfers;
    private final HeaderFields headers = new HeaderFields();
    private final int[] receivedBytes;
    private final boolean[] reads;
    private final long[] stamps;
    private long written;
    private long windowBytes = INITIAL_WINDOW;
    private long consumedBytes;

    /** @param slots a power of two; the numbers of requests in flight are distinct modulo this value */
    public EtcdCodec(Content content, int slots) {
        this(content, slots, null);
    }

    /** Returns a codec whose writes are {@code KV/Txn} requests that each set two of that many accounts. */
    public static EtcdCodec ofTransfers(Content content, int slots, int accounts) {
        return new EtcdCodec(content, slots, new KeyPicker(accounts));
    }

    private EtcdCodec(Content content, int slots, @Nullable KeyPicker transfers) {
        this.transfers = transfers;
        this.content = content;
        this.receivedBytes = new int[slots];
        this.reads = new boolean[slots];
        this.stamps = new long[slots];
    }

    @Override
    public void writePreface(ByteBuffer out) {
        out.put(PREFACE);
        frame(out, 6, SETTINGS, 0, 0);
        out.putShort(INITIAL_WINDOW_SIZE).putInt(RECEIVE_WINDOW);
        frame(out, 4, WINDOW_UPDATE, 0, 0);
        out.putInt(RECEIVE_WINDOW);
    }

    @Override
    public boolean isOpen() {
        return windowBytes >= requestBytes();
    }

    @Override
    public int requestBytes() {
        return content.valueBytes() + 256;
    }

    @Override
    public int responseBytes() {
        return FRAME_HEADER_BYTES + MAX_FRAME_BYTES;
    }

    @Override
    public void put(ByteBuffer out, int key, long stamp) {
        int begin = begin(out, false);
        if (transfers != null) {
            putInTransaction(out, KeyPicker.account(key));
            putInTransaction(out, transfers.payee(key, stamp));
            end(out, begin);
            return;
        }
        keyField(out, key);
        out.put((byte) (2 << 3 | 2));
        varint(out, content.valueBytes());
        content.value(out, stamp);
        end(out, begin);
    }

    /** Writes an element of {@code TxnRequest.success}: a {@code RequestOp} with a {@code PutRequest} of a one-byte value. */
    private static void putInTransaction(ByteBuffer out, String key) {
        int putBytes = key.length() + 5;
        out.put((byte) (2 << 3 | 2)).put((byte) (putBytes + 2));
        out.put((byte) (2 << 3 | 2)).put((byte) putBytes);
        out.put((byte) (1 << 3 | 2)).put((byte) key.length()).put(key.getBytes(StandardCharsets.US_ASCII));
        out.put((byte) (2 << 3 | 2)).put((byte) 1).put((byte) '1');
    }

    @Override
    public void get(ByteBuffer out, int key) {
        int begin = begin(out, true);
        keyField(out, key);
        end(out, begin);
    }

    private static void keyField(ByteBuffer out, int key) {
        out.put((byte) (1 << 3 | 2)).put((byte) Content.KEY_BYTES);
        Content.key(out, key);
    }

    private static void varint(ByteBuffer out, int number) {
        int left = number;
        while (left > 0x7F) {
            out.put((byte) (left | 0x80));
            left >>>= 7;
        }
        out.put((byte) left);
    }

    private int stream() {
        return (int) (written * 2 + 1);
    }

    /** Writes the HEADERS frame and the start of the DATA frame, and returns the offset of the DATA frame. */
    private int begin(ByteBuffer out, boolean isRead) {
        reads[slot(written)] = isRead;
        int begin = out.position();
        frame(out, 0, HEADERS, END_HEADERS, stream());
        headers.write(out, isRead ? headers.range : transfers == null ? headers.put : headers.transaction);
        length(out, begin, out.position() - begin - FRAME_HEADER_BYTES);
        int data = out.position();
        frame(out, 0, DATA, END_STREAM, stream());
        out.put((byte) 0).putInt(0);
        return data;
    }

    private void end(ByteBuffer out, int begin) {
        int bytes = out.position() - begin - FRAME_HEADER_BYTES;
        length(out, begin, bytes);
        out.putInt(begin + FRAME_HEADER_BYTES + 1, bytes - PREFIX_BYTES);
        windowBytes -= bytes;
        int slot = slot(written++);
        receivedBytes[slot] = 0;
        stamps[slot] = Content.NO_STAMP;
    }

    private static void frame(ByteBuffer out, int length, int type, int flags, int stream) {
        out.put((byte) 0).putShort((short) length).put((byte) type).put((byte) flags);
        out.putInt(stream);
    }

    private static void length(ByteBuffer out, int begin, int bytes) {
        out.putShort(begin + 1, (short) bytes);
    }

    private int slot(long number) {
        return (int) number & (receivedBytes.length - 1);
    }

    @Override
    public void read(ByteBuffer in, ByteBuffer out, ResponseListener responses) {
        while (in.remaining() >= FRAME_HEADER_BYTES) {
            int begin = in.position();
            int length = in.getInt(begin) >>> 8;
            int end = begin + FRAME_HEADER_BYTES + length;
            if (end > in.limit()) {
                return;
            }
            frame(in, begin, end, out, responses);
            in.position(end);
        }
    }

    private void frame(ByteBuffer in, int begin, int end, ByteBuffer out, ResponseListener responses) {
        int flags = in.get(begin + 4);
        int stream = in.getInt(begin + 5);
        int number = stream >>> 1;
        int payload = begin + FRAME_HEADER_BYTES;
        switch (in.get(begin + 3)) {
            case DATA -> data(in, payload, end, slot(number), out);
            case HEADERS -> {
                if ((flags & END_STREAM) != 0) {
                    onEndOfStream(number, responses);
                }
            }
            case RST_STREAM -> responses.failed(number, "etcd reset the stream");
            case SETTINGS -> acknowledge(in, payload, payload, flags, SETTINGS, out);
            case PING -> acknowledge(in, payload, end, flags, PING, out);
            case WINDOW_UPDATE -> windowBytes += stream == 0 ? in.getInt(payload) : 0;
            case GOAWAY -> throw new IllegalStateException("etcd closed a connection (GOAWAY)");
            default -> {}
        }
    }

    private static void acknowledge(ByteBuffer in, int begin, int end, int flags, int type, ByteBuffer out) {
        if ((flags & ACK) == 0) {
            frame(out, end - begin, type, ACK, 0);
            for (int at = begin; at < end; at++) {
                out.put(in.get(at));
            }
        }
    }

    private void data(ByteBuffer in, int begin, int end, int slot, ByteBuffer out) {
        int before = receivedBytes[slot];
        receivedBytes[slot] += end - begin;
        int message = begin + Math.max(0, PREFIX_BYTES - before);
        if (reads[slot] && before <= PREFIX_BYTES && message < end) {
            stamps[slot] = RangeResponse.stamp(in, message, end);
        }
        consumedBytes += end - begin;
        if (consumedBytes > RECEIVE_WINDOW / 2) {
            frame(out, 4, WINDOW_UPDATE, 0, 0);
            out.putInt((int) consumedBytes);
            consumedBytes = 0;
        }
    }

    /** An error response has no message, only a status in the trailers. */
    private void onEndOfStream(long number, ResponseListener responses) {
        int slot = slot(number);
        if (receivedBytes[slot] < PREFIX_BYTES) {
            responses.failed(number, "etcd rejected the request");

        } else {
            responses.done(number, stamps[slot]);
        }
    }
}
