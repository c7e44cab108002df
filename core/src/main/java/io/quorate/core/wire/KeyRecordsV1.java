package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import java.util.Iterator;
import java.util.stream.IntStream;

/** Encodes a snapshot chunk: {@code version:u8 count:fixed32 (space:u8 key record)...}. */
public final class KeyRecordsV1 {
    static final int VERSION = 1;

    private static final int COUNT_AT = 1;
    private static final int MIN_PAIR_BYTES = 1 + KeyCodecV1.MIN_BYTES + 3 + RecordCodecV1.MIN_BODY_BYTES;

    private KeyRecordsV1() {}

    public record KeyRecord(Space space, Bytes key, Record record) {}

    /** Builds consecutive chunks. Not thread-safe. */
    public static final class Packer {
        private final ByteWriter writer = new ByteWriter();
        private int count;

        public Packer() {
            clear();
        }

        /**
         * Adds the record if the chunk is empty or stays within {@code maxBytes}.
         *
         * @return whether it was added; if not, call {@link #finishChunk} and add it again
         */
        public boolean add(Space space, Bytes key, Record record, int maxBytes) {
            int before = writer.size();
            long atLeast = (long) before + key.length() + record.value().bytes().length();
            if (count > 0 && atLeast > maxBytes) {
                return false;
            }
            KeyCodecV1.writeSpace(writer, space);
            KeyCodecV1.write(writer, key);
            RecordCodecV1.write(writer, record);
            if (count > 0 && writer.size() > maxBytes) {
                writer.truncate(before);
                return false;
            }
            count++;
            return true;
        }

        public boolean isEmpty() {
            return count == 0;
        }

        /** Returns the chunk and starts an empty one. */
        public Bytes finishChunk() {
            writer.fixed32At(COUNT_AT, count);
            Bytes chunk = writer.toBytes();
            clear();
            return chunk;
        }

        private void clear() {
            count = 0;
            writer.clear();
            writer.u8(VERSION);
            writer.fixed32(0);
        }
    }

    /**
     * Decodes a chunk lazily, in insertion order. Both this method and the iterator throw {@link MalformedException}.
     * Trailing bytes are detected when the last record is read.
     */
    public static Iterator<KeyRecord> read(Bytes chunk) {
        ByteReader reader = new ByteReader(chunk);
        reader.version("a snapshot chunk", VERSION);
        int count = reader.fixed32();
        if (count < 0 || (long) count * MIN_PAIR_BYTES > reader.remaining()) {
            throw reader.malformed("count " + count + " with only " + reader.remaining() + " bytes left");
        }
        if (count == 0) {
            reader.end();
        }
        return IntStream.range(0, count)
                .mapToObj(index -> readPair(reader, index == count - 1))
                .iterator();
    }

    private static KeyRecord readPair(ByteReader reader, boolean isLast) {
        KeyRecord pair =
                new KeyRecord(KeyCodecV1.readSpace(reader), KeyCodecV1.read(reader), RecordCodecV1.read(reader));
        if (isLast) {
            reader.end();
        }
        return pair;
    }
}
