package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * The positions at which SCANs continue, in a bounded table. A cursor that a client gets names a place in it.
 *
 * <p>A cursor is a number below 2^53, so that it survives in every language: which worker keeps the position, the place
 * in its table, and a mark by which a place that was used again is told from the one that was meant. Used on the event
 * loop alone.
 */
public final class ScanPositions {
    /** Positions that are kept at once; then the oldest is given up. */
    static final int SLOTS = 8_192;

    /** How long a position is kept. */
    static final long TTL_MINUTES = 10;

    private static final int SLOT_BITS = 13;
    private static final int NONCE_BITS = 16;
    private static final int WORKER_BITS = 24;
    private static final int WORKER_SHIFT = SLOT_BITS + NONCE_BITS;

    private record Entry(int nonce, Position position, long storedNanos) {}

    private final LongSupplier nanos;
    private final PositionSource source;
    private final List<Optional<Entry>> slots;
    private int next;

    /** @param nanos the monotonic clock */
    public ScanPositions(LongSupplier nanos, PositionSource source) {
        this.nanos = nanos;
        this.source = source;
        this.slots = new ArrayList<>(Collections.nCopies(SLOTS, Optional.empty()));
    }

    PositionSource source() {
        return source;
    }

    /** Keeps a position; answers its cursor, more than 0. */
    public long store(String worker, Position position) {
        int slot = next;
        next = (next + 1) % SLOTS;
        int nonce = 1 + ThreadLocalRandom.current().nextInt((1 << NONCE_BITS) - 1);
        slots.set(slot, Optional.of(new Entry(nonce, position, nanos.getAsLong())));
        return (long) hash(worker) << WORKER_SHIFT | (long) nonce << SLOT_BITS | slot;
    }

    /** The position behind a cursor of this worker, if it is still kept. */
    public Optional<Position> find(long cursor) {
        int nonce = (int) (cursor >>> SLOT_BITS) & ((1 << NONCE_BITS) - 1);
        return slots.get((int) (cursor & (SLOTS - 1)))
                .filter(entry -> entry.nonce() == nonce)
                .filter(entry -> nanos.getAsLong() - entry.storedNanos() < TimeUnit.MINUTES.toNanos(TTL_MINUTES))
                .map(Entry::position);
    }

    /** Whether the cursor may be one of that worker. */
    static boolean belongsTo(String worker, long cursor) {
        return hash(worker) == cursor >>> WORKER_SHIFT;
    }

    private static int hash(String worker) {
        CRC32C crc = new CRC32C();
        crc.update(Bytes.utf8(worker).asBuffer());
        return (int) (crc.getValue() & ((1 << WORKER_BITS) - 1));
    }

    /**
     * Where a SCAN goes on: at a key of a partition, and then in the partitions after it.
     *
     * @param from keys are not less than it
     */
    public record Position(int partition, Bytes from) {
        public static final Position BEGIN = new Position(0, Bytes.EMPTY);

        /** The form in which another worker gets it: the partition in four bytes, then the key. */
        public Bytes encoded() {
            ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + from.length());
            buffer.putInt(partition);
            from.putTo(buffer);
            return Bytes.wrap(buffer.array());
        }

        /** What {@link #encoded} has written. */
        static Position decoded(Bytes encoded) {
            return new Position(encoded.asBuffer().getInt(), encoded.slice(Integer.BYTES, encoded.length()));
        }
    }
}
