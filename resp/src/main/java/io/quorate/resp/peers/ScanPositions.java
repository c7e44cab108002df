package io.quorate.resp.peers;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * A fixed-size table that maps SCAN cursors to positions until {@link SharedCursors} is enabled. Confined to the event loop.
 *
 * <p>A cursor is below 2^53, so that every language represents it exactly. From the top, it has 24 bits of the worker
 * id's hash, a 16-bit nonce that detects a reused slot, and the 13-bit slot number.
 */
public final class ScanPositions {
    /** When the table is full, the oldest position is evicted. */
    private static final int SLOTS = 8_192;

    private static final long TTL_MINUTES = 10;

    private static final int SLOT_BITS = 13;
    private static final int NONCE_BITS = 16;
    private static final int WORKER_BITS = 24;
    private static final int WORKER_SHIFT = SLOT_BITS + NONCE_BITS;

    /** Fetches the position behind a cursor from the worker that issued it. */
    public interface Source {
        /** Calls back once, on the event loop, with the encoded position; empty if the worker does not return it. */
        void fetch(String httpAddress, long cursor, Consumer<Optional<Bytes>> callback);
    }

    private record Entry(int nonce, Position position, long storedNanos) {}

    private final LongSupplier nanos;
    private final Source source;
    private final List<Optional<Entry>> slots;
    private int next;

    /** @param nanos the monotonic clock */
    public ScanPositions(LongSupplier nanos, Source source) {
        this.nanos = nanos;
        this.source = source;
        this.slots = new ArrayList<>(Collections.nCopies(SLOTS, Optional.empty()));
    }

    public Source source() {
        return source;
    }

    /** Stores a position and returns its cursor, which is greater than 0. */
    public long store(String worker, Position position) {
        int slot = next;
        next = (next + 1) % SLOTS;
        int nonce = 1 + ThreadLocalRandom.current().nextInt((1 << NONCE_BITS) - 1);
        slots.set(slot, Optional.of(new Entry(nonce, position, nanos.getAsLong())));
        return (long) hash(worker) << WORKER_SHIFT | (long) nonce << SLOT_BITS | slot;
    }

    /** Resolves one of this worker's cursors; empty if it has expired or was evicted. */
    public Optional<Position> find(long cursor) {
        int nonce = (int) (cursor >>> SLOT_BITS) & ((1 << NONCE_BITS) - 1);
        return slots.get((int) (cursor & (SLOTS - 1)))
                .filter(entry -> entry.nonce() == nonce)
                .filter(entry -> nanos.getAsLong() - entry.storedNanos() < TimeUnit.MINUTES.toNanos(TTL_MINUTES))
                .map(Entry::position);
    }

    /** Whether the worker may have issued the cursor; hashes can collide. */
    public static boolean belongsTo(String worker, long cursor) {
        return hash(worker) == cursor >>> WORKER_SHIFT;
    }

    private static int hash(String worker) {
        CRC32C crc = new CRC32C();
        crc.update(Bytes.utf8(worker).asBuffer());
        return (int) (crc.getValue() & ((1 << WORKER_BITS) - 1));
    }

    /**
     * The partition and key at which a SCAN resumes.
     *
     * @param from the inclusive lower bound
     * @param layout on the cluster port, a checksum of the slots' owners when the scan began; otherwise 0
     */
    public record Position(int partition, Bytes from, short layout) {
        /** Encodes the position for another worker: the layout and the partition in two bytes each, then the key. */
        public Bytes encoded() {
            ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + from.length());
            buffer.putShort(layout).putShort((short) partition);
            from.putTo(buffer);
            return Bytes.wrap(buffer.array());
        }

        public static Position decoded(Bytes encoded) {
            int head = encoded.asBuffer().getInt();
            return new Position(
                    (short) head, encoded.slice(Integer.BYTES, encoded.length()), (short) (head >> Short.SIZE));
        }
    }
}
