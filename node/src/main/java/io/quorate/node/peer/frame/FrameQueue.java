package io.quorate.node.peer.frame;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The send queue of one connection, limited in bytes. Payloads are not copied. */
public final class FrameQueue {
    /** Charged for each frame in addition to its size, so that the number of tiny frames is limited too. */
    static final int OVERHEAD_BYTES = 64;

    /** The maximum size of one write, unless a single frame is larger. */
    static final int CHUNK_BYTES = 256 << 10;

    private final ArrayDeque<Frame> frames = new ArrayDeque<>();
    private long queuedBytes;

    /** Adds a frame unless the queue would exceed {@code maxBytes}. An empty queue accepts any frame. */
    public boolean offer(Frame frame, long maxBytes) {
        long after = queuedBytes + countedBytes(frame);
        if (after > maxBytes && !frames.isEmpty()) {
            return false;
        }
        frames.add(frame);
        queuedBytes = after;
        return true;
    }

    public boolean isEmpty() {
        return frames.isEmpty();
    }

    public long queuedBytes() {
        return queuedBytes;
    }

    /** Removes as many frames as fit in a chunk, and at least one. */
    public List<Frame> nextChunk() {
        List<Frame> chunk = new ArrayList<>(Math.min(frames.size(), CHUNK_BYTES / OVERHEAD_BYTES));
        int sizeBytes = 0;
        do {
            Frame frame = frames.remove();
            queuedBytes -= countedBytes(frame);
            sizeBytes += FrameCodec.sizeBytes(frame);
            chunk.add(frame);
        } while (!frames.isEmpty() && sizeBytes + FrameCodec.sizeBytes(frames.element()) <= CHUNK_BYTES);
        return chunk;
    }

    public void clear() {
        frames.clear();
        queuedBytes = 0;
    }

    private static long countedBytes(Frame frame) {
        return FrameCodec.sizeBytes(frame) + (long) OVERHEAD_BYTES;
    }
}
