package io.quorate.resp.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.Deque;

/** The unsent replies of one connection. Small ones are encoded at once, and large ones as the socket accepts them. */
public final class ReplyBuffer {
    /** A reply that takes more memory is large. */
    public static final int LARGE_BYTES = 2 << 20;

    static final int CHUNK_BYTES = 256 << 10;
    private static final int FIRST_BUFFER_BYTES = 2 << 10;

    private sealed interface Segment {
        record Encoded(ByteBuf chunk) implements Segment {}

        record Large(ReplyWriter writer, long bytes) implements Segment {}
    }

    private final ByteBufAllocator allocator;
    private final Deque<Segment> segments = new ArrayDeque<>(2);
    private final Deque<Segment.Large> large = new ArrayDeque<>(0);
    private long bytes;

    public ReplyBuffer(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /**
     * @param receivers the connections that share the reply's memory; only the first large reply is counted in part
     * @param followingBytes the memory of further replies that are complete, and will probably be added next
     */
    public void add(Reply reply, int version, long memoryBytes, int receivers, long followingBytes) {
        if (memoryBytes > LARGE_BYTES) {
            large.add(new Segment.Large(
                    new ReplyWriter(reply, version), memoryBytes / (large.isEmpty() ? receivers : 1)));
            segments.add(large.getLast());
            bytes += large.getLast().bytes();
            return;
        }
        // A chunk that grows is copied. Only the memory of a string tells how much room it needs.
        int needed = reply instanceof Reply.Bulk ? (int) memoryBytes : 0;
        ByteBuf chunk = segments.peekLast() instanceof Segment.Encoded(ByteBuf last)
                        && last.readableBytes() + needed < CHUNK_BYTES
                ? last
                : addChunk(needed == 0 ? 0 : Math.max(needed, Math.min(CHUNK_BYTES, needed + followingBytes)));
        int before = chunk.readableBytes();
        ReplyWriter.write(reply, version, chunk);
        bytes += chunk.readableBytes() - before;
    }

    private ByteBuf addChunk(long expectedBytes) {
        ByteBuf chunk = allocator.buffer((int) Math.max(FIRST_BUFFER_BYTES, expectedBytes));
        segments.add(new Segment.Encoded(chunk));
        return chunk;
    }

    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /** The memory that the replies take. */
    public long bytes() {
        return bytes;
    }

    /** The part of {@link #bytes} that the first large reply takes. */
    public long firstLargeBytes() {
        return large.isEmpty() ? 0 : large.getFirst().bytes();
    }

    /** Removes the next chunk, which the caller must release. */
    public ByteBuf take() {
        return switch (segments.getFirst()) {
            case Segment.Encoded(ByteBuf chunk) -> {
                segments.removeFirst();
                bytes -= chunk.readableBytes();
                yield chunk;
            }
            case Segment.Large(ReplyWriter writer, long _) -> {
                ByteBuf chunk = allocator.buffer(CHUNK_BYTES + FIRST_BUFFER_BYTES);
                if (writer.writeChunk(chunk, CHUNK_BYTES)) {
                    segments.removeFirst();
                    bytes -= large.removeFirst().bytes();
                }
                yield chunk;
            }
        };
    }

    public void clear() {
        for (Segment segment : segments) {
            if (segment instanceof Segment.Encoded(ByteBuf chunk)) {
                chunk.release();
            }
        }
        segments.clear();
        large.clear();
        bytes = 0;
    }
}
