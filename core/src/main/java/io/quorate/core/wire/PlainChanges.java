package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import java.util.Objects;

/**
 * A cursor over the changes of an {@linkplain EntryCodecV1 encoded entry}, which creates no objects for them. It reads
 * the <em>plain</em> changes, which most entries consist of: those that delete a key, a page, a retry record or a
 * record of a staged write, or set one to a short value of a common content type.
 *
 * <p>An entry with a change of any other kind is decoded by {@link EntryCodecV1}, so a new kind needs no case here. ADR 57
 * has the measurement that justifies this class.
 */
public final class PlainChanges {
    /** A plain value is shorter than this. */
    private static final int VALUE_BYTES_LIMIT = 16 << 10;

    private final ByteReader reader;
    private int left;
    private Space space = Space.KEYS;
    private int keyStart;
    private int keyEnd;

    /** The fields of the record: its head, its time relative to the entry's, and where the others start. */
    private int head;

    private long modifiedMillis;
    private int restStart;
    private int valueBytes;

    /** @param count the changes that follow the reader's position */
    PlainChanges(ByteReader reader, int count) {
        this.reader = reader;
        this.left = count;
    }

    public PlainChanges() {
        this(new ByteReader(Bytes.EMPTY), 0);
    }

    /** Moves before the first change of a {@linkplain Entry#plain plain} entry. */
    public PlainChanges open(Entry entry) {
        Entry.Plain plain = Objects.requireNonNull(entry.plain());
        reader.reset(EntryCodecV1.encode(entry), plain.start());
        left = plain.count();
        return this;
    }

    public boolean hasNext() {
        return left > 0;
    }

    /** Moves to the next change; returns false if it is not both plain and valid. */
    public boolean next() {
        left--;
        int kind = reader.u8();
        switch (kind) {
            case EntryCodecV1.PUT, EntryCodecV1.DELETE -> space = Space.KEYS;
            case EntryCodecV1.PUT_PAGE, EntryCodecV1.DELETE_PAGE -> space = Space.PAGES;
            case EntryCodecV1.RENEW_SESSION -> space = Space.SYSTEM;
            case EntryCodecV1.EXPIRE -> {
                space = Space.SYSTEM;
                if (reader.u8() != space.code()) {
                    return false;
                }
            }
            default -> {
                return false;
            }
        }
        int keyBytes = reader.skipBytes(Limits.MAX_STORED_KEY_BYTES);
        keyEnd = reader.position();
        keyStart = keyEnd - keyBytes;
        valueBytes = 0;
        boolean deletes =
                kind == EntryCodecV1.DELETE || kind == EntryCodecV1.DELETE_PAGE || kind == EntryCodecV1.EXPIRE;
        return keyBytes > 0 && (space != Space.SYSTEM || isPlainId(key())) && (deletes || skipRecord());
    }

    private static boolean isPlainId(Bytes id) {
        return SystemKeys.isRetryId(id) || SystemKeys.isStagingId(id);
    }

    private boolean skipRecord() {
        head = reader.u8();
        if (!ValueCodecV1.hasCommonType(head & ~RecordCodecV1.EXPIRES)) {
            return false;
        }
        modifiedMillis = reader.zigzag();
        restStart = reader.position();
        if ((head & RecordCodecV1.EXPIRES) != 0) {
            reader.zigzag();
        }
        valueBytes = reader.skipBytes(WireLimits.MAX_VALUE_BYTES);
        return valueBytes < VALUE_BYTES_LIMIT;
    }

    public Space space() {
        return space;
    }

    /** Returns a view of the encoding. */
    public Bytes key() {
        return reader.between(keyStart, keyEnd);
    }

    public boolean isDeletion() {
        return reader.position() == keyEnd;
    }

    /** The size of the key and the value. */
    public int dataBytes() {
        return keyEnd - keyStart + valueBytes;
    }

    /** Writes the record as {@link RecordCodecV1#write} would. */
    public void writeRecord(ByteWriter writer, Entry entry) {
        RecordCodecV1.writeHeader(writer, entry.term(), entry.index());
        writer.u8(head);
        writer.zigzag(entry.logTimeMillis() + modifiedMillis);
        reader.copySince(restStart, writer);
    }
}
