package io.quorate.core.watch;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The position of a watch: for each partition, the last entry from which a change was delivered and, if the entry was
 * delivered only in part, the number of its delivered changes. Immutable.
 *
 * <p>The text is URL-safe Base64 of a version byte, a compression byte, the body (deflated if it is long), and
 * the CRC32C of all these.
 */
public final class WatchPosition {
    /** The maximum length that {@link #parse} accepts. */
    public static final int MAX_TEXT_CHARS = 14_000;

    private static final int VERSION = 1;
    private static final int PLAIN = 0;
    private static final int DEFLATED = 1;
    private static final int DEFLATE_FROM_BYTES = 512;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final int CHECKSUM_BYTES = 4;

    private static final long UNKNOWN = -1;

    private final WatchScope scope;
    private final long[] indices;
    private final long[] terms;
    private final int[] items;

    private WatchPosition(WatchScope scope, long[] indices, long[] terms, int[] items) {
        this.scope = scope;
        this.indices = indices;
        this.terms = terms;
        this.items = items;
    }

    /** Returns the position of a watch whose partitions have not yet reported their start positions. */
    static WatchPosition unknown(WatchScope scope) {
        long[] indices = new long[scope.count()];
        Arrays.fill(indices, UNKNOWN);
        return new WatchPosition(scope, indices, new long[scope.count()], new int[scope.count()]);
    }

    public WatchScope scope() {
        return scope;
    }

    /** Returns the partition's last entry that was at least partly delivered, or empty if it is not yet known. */
    public Optional<Revision> after(int partition) {
        int at = partition - scope.first();
        return indices[at] == UNKNOWN ? Optional.empty() : Optional.of(new Revision(terms[at], indices[at]));
    }

    /** Returns how many changes of that entry were delivered; 0 means all. */
    int items(int partition) {
        return items[partition - scope.first()];
    }

    /** Returns this position with one partition advanced to the entry, with items as in {@link #items}. */
    WatchPosition with(int partition, Revision entry, int deliveredItems) {
        int at = partition - scope.first();
        long[] newIndices = indices.clone();
        long[] newTerms = terms.clone();
        int[] newItems = items.clone();
        newIndices[at] = entry.index();
        newTerms[at] = entry.term();
        newItems[at] = deliveredItems;
        return new WatchPosition(scope, newIndices, newTerms, newItems);
    }

    /** Returns the token with which a client resumes from this position. */
    public String text() {
        byte[] body = body();
        boolean isLong = body.length >= DEFLATE_FROM_BYTES;
        ByteWriter writer = new ByteWriter();
        writer.u8(VERSION);
        writer.u8(isLong ? DEFLATED : PLAIN);
        writer.raw(Bytes.wrap(isLong ? deflated(body) : body));
        writer.fixed32(checksum(writer.toArray()));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(writer.toArray());
    }

    private byte[] body() {
        ByteWriter writer = new ByteWriter();
        writer.uuid(scope.cluster());
        writer.nonNegative(scope.partitions());
        writer.nonNegative(scope.first());
        writer.nonNegative(scope.count());
        writeDifferences(writer, indices);
        writeDifferences(writer, terms);
        writer.nonNegative(Arrays.stream(items).filter(number -> number > 0).count());
        for (int i = 0; i < items.length; i++) {
            if (items[i] > 0) {
                writer.nonNegative(i);
                writer.nonNegative(items[i]);
            }
        }
        return writer.toArray();
    }

    private static void writeDifferences(ByteWriter writer, long[] numbers) {
        long before = 0;
        for (long number : numbers) {
            writer.zigzag(number - before);
            before = number;
        }
    }

    private static long[] readDifferences(ByteReader reader, int count) {
        long[] numbers = new long[count];
        long before = 0;
        for (int i = 0; i < count; i++) {
            before += reader.zigzag();
            if (before < 0) {
                throw reader.malformed("a position before the first entry");
            }
            numbers[i] = before;
        }
        return numbers;
    }

    /** Parses the result of {@link #text}. Returns empty if the text is malformed. */
    public static Optional<WatchPosition> parse(String text) {
        if (text.length() > MAX_TEXT_CHARS) {
            return Optional.empty();
        }
        try {
            byte[] decoded = Base64.getUrlDecoder().decode(text);
            int end = decoded.length - CHECKSUM_BYTES;
            if (end < 2 || decoded[0] != VERSION) {
                return Optional.empty();
            }
            int checksum = new ByteReader(Bytes.copyOf(decoded, end, CHECKSUM_BYTES)).fixed32();
            if (checksum != checksum(Arrays.copyOf(decoded, end))) {
                return Optional.empty();
            }
            byte[] body = Arrays.copyOfRange(decoded, 2, end);
            return Optional.of(read(new ByteReader(Bytes.wrap(decoded[1] == DEFLATED ? inflated(body) : body))));
        } catch (IllegalArgumentException | MalformedException | DataFormatException malformed) {
            return Optional.empty();
        }
    }

    private static WatchPosition read(ByteReader reader) {
        UUID cluster = reader.uuid();
        int partitions = reader.nonNegativeInt();
        int first = reader.nonNegativeInt();
        int count = reader.count(partitions, 1);
        WatchScope scope = new WatchScope(cluster, partitions, first, count);
        long[] indices = readDifferences(reader, count);
        long[] terms = readDifferences(reader, count);
        int[] items = new int[count];
        for (int left = reader.count(count, 2); left > 0; left--) {
            int offset = reader.nonNegativeInt();
            if (offset >= count) {
                throw reader.malformed("a position in a partition that is not watched");
            }
            items[offset] = reader.nonNegativeInt();
            if (indices[offset] == 0) {
                throw reader.malformed("a position within an entry that does not exist");
            }
        }
        reader.end();
        return new WatchPosition(scope, indices, terms, items);
    }

    private static byte[] deflated(byte[] body) {
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(body);
            deflater.finish();
            byte[] target = new byte[body.length + body.length / 8 + 64];
            int length = deflater.deflate(target);
            return Arrays.copyOf(target, length);
        }
    }

    private static byte[] inflated(byte[] deflated) throws DataFormatException {
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(deflated);
            byte[] target = new byte[MAX_BODY_BYTES];
            int length = inflater.inflate(target);
            if (!inflater.finished()) {
                throw new DataFormatException("position is too long");
            }
            return Arrays.copyOf(target, length);
        }
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
