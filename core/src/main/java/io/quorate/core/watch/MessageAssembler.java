package io.quorate.core.watch;

import io.quorate.api.Bytes;
import io.quorate.core.log.Publication;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Joins the fragments of large pub/sub messages, which are consecutive among the messages of their partition. */
public final class MessageAssembler {

    /** By default, Redis disconnects the subscribers of a larger message. */
    private static final long REDIS_MESSAGE_BYTES = 32 << 20;

    private final long maxBytes;
    private final Map<Integer, byte[]> byPartition = new TreeMap<>();
    private long bytes;

    /** @param unsentBytes the limit on the unsent messages of the worker's subscribers */
    public MessageAssembler(long unsentBytes) {
        this.maxBytes = maxMessageBytes(unsentBytes);
    }

    /** Beside its unsent messages, a worker can hold one of three times that size, which is the size of its largest request. */
    public static long maxMessageBytes(long unsentBytes) {
        return Math.max(unsentBytes, Math.min(3 * unsentBytes, REDIS_MESSAGE_BYTES));
    }

    /**
     * Returns a whole message, or the first fragment of one for which there is no memory. A message that began before the
     * feed did is ignored.
     */
    public Optional<Publication> add(int partition, Publication next) {
        if (!next.isFragment() || (next.offset() == 0 && bytes + next.totalBytes() > maxBytes)) {
            return Optional.of(next);
        }
        if (next.offset() == 0) {
            byte[] abandoned = byPartition.put(partition, new byte[next.totalBytes()]);
            bytes += next.totalBytes() - (abandoned == null ? 0 : abandoned.length);
        }
        byte[] whole = byPartition.get(partition);
        if (whole == null || whole.length != next.totalBytes()) {
            return Optional.empty();
        }
        next.message().copyTo(whole, next.offset());
        if (next.offset() + next.message().length() < whole.length) {
            return Optional.empty();
        }
        byPartition.remove(partition);
        bytes -= whole.length;
        return Optional.of(new Publication(next.channel(), Bytes.wrap(whole), next.isShard(), Optional.empty()));
    }

    public void clear() {
        byPartition.clear();
        bytes = 0;
    }
}
