package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Codec;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.ResponseListener;
import io.quorate.platform.files.Closing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One connection and its requests in flight. Not thread-safe. */
final class LoadConnection implements ResponseListener {
    private static final int MIN_BUFFER_BYTES = 16 << 10;
    private static final int CONTROL_BYTES = 1 << 10;

    private final InetSocketAddress address;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Workload workload;
    private final Codec codec;
    private final ByteBuffer in;
    private final ByteBuffer out;
    private final @Nullable Request[] inFlight;
    private final Deque<Request> free = new ArrayDeque<>();
    private long written;
    private int outstanding;

    /** @param key the selection key of a connected, non-blocking channel */
    LoadConnection(
            InetSocketAddress address, SelectionKey key, Load load, CodecFactory codecFactory, Workload workload) {
        this.address = address;
        this.channel = (SocketChannel) key.channel();
        this.key = key;
        this.workload = workload;
        // Responses may arrive out of order, so at least four slots per request leave room for stragglers.
        int slots = Integer.highestOneBit(load.depth() * 8 - 1);
        this.codec = codecFactory.create(slots);
        this.inFlight = new Request[slots];
        this.in = ByteBuffer.allocateDirect(Math.max(MIN_BUFFER_BYTES, 2 * codec.responseBytes()));
        int requests = Math.min(load.depth(), Math.max(1, MIN_BUFFER_BYTES / codec.requestBytes()));
        this.out = ByteBuffer.allocateDirect(requests * codec.requestBytes() + CONTROL_BYTES);
        for (int i = 0; i < load.depth(); i++) {
            free.push(new Request());
        }
        codec.writePreface(out);
    }

    /** Returns the number of outstanding requests. */
    int outstanding() {
        return outstanding;
    }

    /**
     * Sends the workload's next requests while slots are free and the socket accepts them. A deep pipeline takes
     * several buffers.
     */
    void sendRequests() {
        boolean filled;
        do {
            filled = fillBuffer();
            flush();
        } while (filled && out.position() == 0);
    }

    /** Buffers the next requests, and returns whether it stopped because the buffer is full. */
    private boolean fillBuffer() {
        while (out.remaining() >= codec.requestBytes() + CONTROL_BYTES / 2) {
            Request request = codec.isOpen() && inFlight[slot(written)] == null ? nextRequest() : null;
            if (request == null) {
                return false;
            }
            inFlight[slot(written++)] = request;
            outstanding++;
            write(request);
        }
        return true;
    }

    private @Nullable Request nextRequest() {
        Request request = free.poll();
        if (request != null && !workload.next(request)) {
            free.push(request);
            return null;
        }
        return request;
    }

    private void write(Request request) {
        request.found = Content.NO_STAMP;
        switch (request.action) {
            case GET -> codec.get(out, request.key);
            case PUT -> codec.put(out, request.key, request.stamp);
        }
    }

    private void flush() {
        if (out.position() == 0) {
            return;
        }
        out.flip();
        try {
            channel.write(out);
        } catch (IOException e) {
            throw lost(e);
        }
        int interestOps = out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ;
        out.compact();
        if (key.interestOps() != interestOps) {
            key.interestOps(interestOps);
        }
    }

    /** Processes the available input and returns the number of bytes read. */
    int receive() {
        int received;
        try {
            received = channel.read(in);
        } catch (IOException e) {
            throw lost(e);
        }
        if (received < 0) {
            throw new LostServerException(
                    "%s closed a connection with %d requests in flight.".formatted(address, outstanding));
        }
        in.flip();
        codec.read(in, out, this);
        if (in.position() == 0 && in.limit() == in.capacity()) {
            throw new LostServerException("%s sent a response larger than %d bytes.".formatted(address, in.capacity()));
        }
        in.compact();
        return received;
    }

    private LostServerException lost(IOException e) {
        return new LostServerException("Lost the connection to %s: %s.".formatted(address, e.getMessage()), e);
    }

    @Override
    public void done(long request, long stamp) {
        Request completed = take(request);
        completed.found = stamp;
        workload.done(completed);
        free.push(completed);
    }

    @Override
    public void failed(long request, String error) {
        Request completed = take(request);
        workload.failed(completed, error);
        free.push(completed);
    }

    private Request take(long request) {
        Request completed = inFlight[slot(request)];
        if (completed == null) {
            throw new LostServerException(address + " sent a response without a request.");
        }
        inFlight[slot(request)] = null;
        outstanding--;
        return completed;
    }

    private int slot(long request) {
        return (int) request & (inFlight.length - 1);
    }

    void close() {
        Closing.quietly(channel);
    }
}
