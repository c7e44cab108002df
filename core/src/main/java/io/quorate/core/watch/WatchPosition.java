package io.quorate.core.watch;

import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.UUID128;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.Checksums;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.Codec;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The position of a watch: for each partition, the last entry from which a change was delivered and, if the entry was
 * delivered only in part, the number of its delivered changes. Immutable.
 *
 * <p>The text is URL-safe Base64 of a version byte, a compression byte, the {@link #BODY} (deflated if it is long), and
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

    private static final Codec<WatchScope> SCOPE = Codec.record(f -> new WatchScope(
            f.field(UUID128, WatchScope::cluster),
            f.field(INT, WatchScope::partitions),
            f.field(INT, WatchScope::first),
            f.field(INT, WatchScope::count)));

    private static final Codec<WatchPosition> BODY = Codec.record(f -> {
        WatchScope scope = f.field(SCOPE, WatchPosition::scope);
        long[] indices = f.field(deltas(scope.count()), position -> position.indices);
        long[] terms = f.field(deltas(scope.count()), position -> position.terms);
        Map<Integer, Integer> partial =
                f.field(Codec.map(scope.count(), INT, INT, TreeMap::new), WatchPosition::partialEntries);
        int[] items = new int[scope.count()];
        partial.forEach((offset, delivered) -> {
            if (offset >= items.length || indices[offset] == 0) {
                throw new IllegalArgumentException("position within an entry that does not exist");
            }
            items[offset] = delivered;
        });
        return new WatchPosition(scope, indices, terms, items);
    });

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
        byte[] body = BODY.encode(this).toArray();
        boolean isLong = body.length >= DEFLATE_FROM_BYTES;
        ByteWriter writer = new ByteWriter();
        writer.u8(VERSION);
        writer.u8(isLong ? DEFLATED : PLAIN);
        writer.raw(Bytes.wrap(isLong ? deflated(body) : body));
        writer.fixed32(Checksums.crc32c(writer.asBuffer()));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(writer.toArray());
    }

    /** Returns the non-zero {@link #items}, by the partition's offset in the scope. */
    private Map<Integer, Integer> partialEntries() {
        Map<Integer, Integer> partial = new TreeMap<>();
        for (int i = 0; i < items.length; i++) {
            if (items[i] > 0) {
                partial.put(i, items[i]);
            }
        }
        return partial;
    }

    /** Describes non-negative numbers, each as the zigzag of its difference from the previous one. */
    private static Codec<long[]> deltas(int count) {
        return Codec.of(
                (out, numbers) -> {
                    for (int i = 0; i < count; i++) {
                        out.zigzag(numbers[i] - (i == 0 ? 0 : numbers[i - 1]));
                    }
                },
                in -> {
                    // Each number takes at least one byte, so the reader fails before a shorter array overflows.
                    long[] numbers = new long[Math.min(count, in.remaining())];
                    long number = 0;
                    for (int i = 0; i < count; i++) {
                        number += in.zigzag();
                        if (number < 0) {
                            throw in.malformed("position before the first entry");
                        }
                        numbers[i] = number;
                    }
                    return numbers;
                });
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
            if (ByteBuffer.wrap(decoded).getInt(end) != Checksums.crc32c(ByteBuffer.wrap(decoded, 0, end))) {
                return Optional.empty();
            }
            byte[] body = Arrays.copyOfRange(decoded, 2, end);
            return Optional.of(BODY.decode(Bytes.wrap(decoded[1] == DEFLATED ? inflated(body) : body)));
        } catch (IllegalArgumentException | MalformedException | DataFormatException malformed) {
            return Optional.empty();
        }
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
}
