package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a log entry, identically in the shared log and in an append. This is on the hot path, so it is written by
 * hand.
 * <pre>
 * entry  = term index (term - previousTerm):zigzag logTime:zigzag (index - commitIndex):zigzag count change...
 * change = PUT key body | DELETE key | EXPIRE space:u8 key | RECORD_OUTCOME id:bytes body | RENEW_SESSION id:bytes body
 *        | CHECKSUM comparison | BARRIER | TIME | CLEAR | CLEAR_RANGES count bound:bytes...
 *        | PUBLISH channel:bytes message:bytes flags:u8 (partition index)? (offset totalBytes)?
 *        | PUT_PAGE key body | DELETE_PAGE key | PUT_PREPARED revision key body
 * </pre>
 *
 * <p>A body is a {@linkplain RecordCodecV1 record} without its version and revision, and with its modification time
 * relative to log time. A non-zero clock offset precedes the changes as {@code CLOCK_OFFSET
 * zigzag} and is included in the count.
 */
public final class EntryCodecV1 {
    static final int MIN_BYTES = 6;

    static final int PUT = 1;
    static final int DELETE = 2;
    private static final int BARRIER = 3;
    private static final int CHECKSUM = 4;
    static final int EXPIRE = 5;
    private static final int RECORD_OUTCOME = 6;
    private static final int TIME = 7;
    static final int RENEW_SESSION = 8;
    private static final int CLEAR = 9;
    private static final int CLOCK_OFFSET = 10;
    private static final int PUBLISH = 11;
    private static final int CLEAR_RANGES = 12;
    static final int PUT_PAGE = 13;
    static final int DELETE_PAGE = 14;
    private static final int PUT_PREPARED = 15;

    /** Two for each Redis database. */
    private static final int MAX_BOUNDS = 512;

    private static final int MIN_CHANGE_BYTES = 1;
    private static final int MAX_VARINT_BYTES = 10;
    private static final int MAX_ENTRY_BYTES = 8 * MAX_VARINT_BYTES;
    private static final int MAX_CHANGE_BYTES = 7 * MAX_VARINT_BYTES;
    private static final int MAX_BYTES_PER_CHAR = 3;

    /** Longer encodings are not cached, because they would double the memory of entries that are in flight. */
    private static final int MAX_CACHED_BYTES = 1 << 20;

    /** Above this average size of its changes, encoding an entry costs no more than copying its encoding. */
    private static final int MAX_CACHED_BYTES_PER_CHANGE = 8 << 10;

    private EntryCodecV1() {}

    /** Encodes a new entry once for the disk, the followers and the memtable, unless it is too large. */
    public static void cacheEncoding(Entry entry) {
        long bytes = upperBoundBytes(entry);
        int count = entry.changes().size();
        if (bytes <= Math.min(MAX_CACHED_BYTES, (long) MAX_CACHED_BYTES_PER_CHANGE * count)) {
            ByteWriter writer = new ByteWriter((int) bytes, WireLimits.MAX_ENCODED_BYTES);
            int start = writeFields(writer, entry);
            ByteReader reader = new ByteReader(Bytes.EMPTY);
            reader.reset(writer.view(), start);
            entry.cacheEncoding(writer.view(), skipPlain(reader, 0, count));
        }
    }

    /** Returns a tight upper bound of the entry's encoded length, for batches that must stay below a limit. */
    public static long upperBoundBytes(Entry entry) {
        Bytes cached = entry.encoding();
        if (cached != null) {
            return cached.length();
        }
        long bytes = MAX_ENTRY_BYTES;
        for (Change change : entry.changes()) {
            bytes += MAX_CHANGE_BYTES;
            bytes += switch (change) {
                case Change.Put put -> put.key().length() + upperBoundBytes(put.record());
                case Change.Delete delete -> delete.key().length();
                case Change.PutPage put -> put.key().length() + upperBoundBytes(put.record());
                case Change.DeletePage delete -> delete.key().length();
                case Change.Expire expire -> expire.key().length();
                case Change.RecordOutcome recorded -> recorded.id().length() + upperBoundBytes(recorded.record());
                case Change.PutSystem renew -> renew.id().length() + upperBoundBytes(renew.record());
                case Change.Publish publish -> publish.publication().bytes();
                case Change.Clear(KeyRanges keys) ->
                    keys.bytes() + (long) keys.bounds().size() * MAX_VARINT_BYTES;
                case Change.Barrier(), Change.Time() -> 0;
                case Change.Checksum checksum -> MAX_VARINT_BYTES;
            };
        }
        return bytes;
    }

    public static void write(ByteWriter writer, Entry entry) {
        Bytes cached = entry.encoding();
        if (cached != null) {
            writer.raw(cached);
        } else {
            writeFields(writer, entry);
        }
    }

    /** Returns the position of the first change. */
    private static int writeFields(ByteWriter writer, Entry entry) {
        writer.nonNegative(entry.term());
        writer.nonNegative(entry.index());
        writer.below(entry.term(), entry.previousTerm());
        writer.zigzag(entry.logTimeMillis());
        writer.below(entry.index(), entry.commitIndex());
        List<Change> changes = entry.changes();
        boolean hasOffset = !entry.clockOffset().isNone();
        writer.count(changes.size() + (hasOffset ? 1 : 0), WireLimits.MAX_CHANGES);
        if (hasOffset) {
            writer.u8(CLOCK_OFFSET);
            writer.zigzag(entry.clockOffset().millis());
        }
        int start = writer.size();
        for (Change change : changes) {
            writeChange(writer, entry, change);
        }
        return start;
    }

    public static Bytes encode(Entry entry) {
        Bytes cached = entry.encoding();
        if (cached != null) {
            return cached;
        }
        ByteWriter writer = new ByteWriter(Math.toIntExact(upperBoundBytes(entry)), WireLimits.MAX_ENCODED_BYTES);
        writeFields(writer, entry);
        return writer.view();
    }

    /** Validates an entry. Its encoding, and the values that it sets, are views of the input. */
    public static Entry read(ByteReader reader) {
        int start = reader.position();
        Entry entry = readFields(reader, true);
        entry.cacheEncoding(reader.since(start), entry.plain());
        return entry;
    }

    /** Returns the changes of an encoded entry. The values that they set are views of it. */
    public static List<Change> decodeChanges(Bytes encoding) {
        return readFields(new ByteReader(encoding), false).changes();
    }

    /** @param isLazy whether {@link PlainChanges} are only validated */
    private static Entry readFields(ByteReader reader, boolean isLazy) {
        int entryStart = reader.position();
        long term = reader.nonNegative();
        long index = reader.nonNegative();
        long previousTerm = reader.below(term);
        long logTimeMillis = reader.zigzag();
        long commitIndex = reader.below(index);
        int count = reader.count(WireLimits.MAX_CHANGES, MIN_CHANGE_BYTES);
        ClockOffset offset = readOffset(reader, count);
        count -= offset.isNone() ? 0 : 1;
        Entry.Plain plain = isLazy ? skipPlain(reader, entryStart, count) : null;
        if (plain != null) {
            return new Entry(term, index, previousTerm, logTimeMillis, offset, commitIndex, plain);
        }
        List<Change> changes = new ArrayList<>(count);
        Revision revision = new Revision(term, index);
        while (changes.size() < count) {
            changes.add(readChange(reader, reader.u8(), revision, logTimeMillis));
        }
        return new Entry(term, index, previousTerm, logTimeMillis, offset, commitIndex, changes);
    }

    private static ClockOffset readOffset(ByteReader reader, int count) {
        int start = reader.position();
        if (count > 0 && reader.u8() == CLOCK_OFFSET) {
            return ClusterCodecV1.readClockOffset(reader);
        }
        reader.rewind(start);
        return ClockOffset.NONE;
    }

    /** Skips the changes if all of them are plain. */
    private static Entry.@Nullable Plain skipPlain(ByteReader reader, int entryStart, int count) {
        int start = reader.position();
        int dataBytes = 0;
        for (PlainChanges cursor = new PlainChanges(reader, count); cursor.hasNext(); dataBytes += cursor.dataBytes()) {
            if (!cursor.next()) {
                reader.rewind(start);
                return null;
            }
        }
        return new Entry.Plain(start - entryStart, count, dataBytes, EntryCodecV1::decodeChanges);
    }

    private static void writeChange(ByteWriter writer, Entry entry, Change change) {
        switch (change) {
            case Change.Put(Bytes key, Record record)
            when record.revision().index() < entry.index() -> {
                writer.u8(PUT_PREPARED);
                OutcomeCodecV1.writeRevision(writer, record.revision());
                KeyCodecV1.write(writer, key);
                RecordCodecV1.writeBody(writer, record, entry.logTimeMillis());
            }
            case Change.Put put -> writePut(writer, PUT, entry, put.key(), put.record());
            case Change.PutPage put -> writePut(writer, PUT_PAGE, entry, put.key(), put.record());
            case Change.DeletePage delete -> {
                writer.u8(DELETE_PAGE);
                KeyCodecV1.write(writer, delete.key());
            }
            case Change.Delete delete -> {
                writer.u8(DELETE);
                KeyCodecV1.write(writer, delete.key());
            }
            case Change.Expire expire -> {
                writer.u8(EXPIRE);
                KeyCodecV1.writeSpace(writer, expire.space());
                KeyCodecV1.write(writer, expire.key());
            }
            case Change.RecordOutcome put -> writeSystem(writer, RECORD_OUTCOME, entry, put.id(), put.record());
            case Change.PutSystem put -> writeSystem(writer, RENEW_SESSION, entry, put.id(), put.record());
            case Change.Publish publish -> {
                writer.u8(PUBLISH);
                RedisCodecV1.writePublication(writer, publish.publication());
            }
            case Change.Time() -> writer.u8(TIME);
            case Change.Barrier() -> writer.u8(BARRIER);
            case Change.Clear(KeyRanges keys) -> writeClear(writer, keys);
            case Change.Checksum checksum -> {
                writer.u8(CHECKSUM);
                writer.varint(checksum.comparison());
            }
        }
    }

    private static void writePut(ByteWriter writer, int kind, Entry entry, Bytes key, Record record) {
        writer.u8(kind);
        KeyCodecV1.write(writer, key);
        requireRevision(entry, record);
        RecordCodecV1.writeBody(writer, record, entry.logTimeMillis());
    }

    private static void writeClear(ByteWriter writer, KeyRanges keys) {
        if (keys.equals(KeyRanges.ALL)) {
            writer.u8(CLEAR);
        } else {
            writer.u8(CLEAR_RANGES);
            writer.list(keys.bounds(), MAX_BOUNDS, (out, bound) -> out.bytes(bound, LongKeys.SHORT_BYTES));
        }
    }

    private static KeyRanges readRanges(ByteReader reader) {
        List<Bytes> bounds = new ArrayList<>();
        for (int left = reader.count(MAX_BOUNDS, 1); left > 0; left--) {
            Bytes bound = reader.bytes(LongKeys.SHORT_BYTES);
            if (!bounds.isEmpty() && bounds.getLast().compareTo(bound) >= 0) {
                throw reader.malformed("the bounds of key ranges do not ascend");
            }
            bounds.add(bound);
        }
        return new KeyRanges(bounds);
    }

    private static void writeSystem(ByteWriter writer, int kind, Entry entry, Bytes id, Record record) {
        writer.u8(kind);
        writer.bytes(id, SystemKeys.MAX_BYTES);
        requireRevision(entry, record);
        RecordCodecV1.writeBody(writer, record, entry.logTimeMillis());
    }

    private static Bytes readId(ByteReader reader) {
        Bytes id = reader.bytes(SystemKeys.MAX_BYTES);
        if (!SystemKeys.isValid(id)) {
            throw reader.malformed("invalid ID length " + id.length());
        }
        return id;
    }

    private static Change readChange(ByteReader reader, int kind, Revision revision, long logTimeMillis) {
        return switch (kind) {
            case PUT ->
                new Change.Put(KeyCodecV1.read(reader), RecordCodecV1.readBody(reader, revision, logTimeMillis, true));
            case PUT_PREPARED -> {
                Revision intent = OutcomeCodecV1.readRevision(reader);
                if (intent.index() >= revision.index()) {
                    throw reader.malformed("the intent " + intent + " does not precede its entry");
                }
                yield readChange(reader, PUT, intent, logTimeMillis);
            }
            case DELETE -> new Change.Delete(KeyCodecV1.read(reader));
            case PUT_PAGE ->
                new Change.PutPage(
                        KeyCodecV1.read(reader), RecordCodecV1.readBody(reader, revision, logTimeMillis, true));
            case DELETE_PAGE -> new Change.DeletePage(KeyCodecV1.read(reader));
            case EXPIRE -> new Change.Expire(KeyCodecV1.readSpace(reader), KeyCodecV1.read(reader));
            case RECORD_OUTCOME ->
                new Change.RecordOutcome(
                        readId(reader), RecordCodecV1.readBody(reader, revision, logTimeMillis, false));
            case RENEW_SESSION ->
                new Change.PutSystem(readId(reader), RecordCodecV1.readBody(reader, revision, logTimeMillis, false));
            case PUBLISH -> new Change.Publish(RedisCodecV1.readPublication(reader));
            case TIME -> new Change.Time();
            case BARRIER -> new Change.Barrier();
            case CLEAR -> new Change.Clear();
            case CLEAR_RANGES -> new Change.Clear(readRanges(reader));
            case CHECKSUM -> new Change.Checksum(reader.varint());
            default -> throw reader.unknown("change kind", kind);
        };
    }

    private static void requireRevision(Entry entry, Record record) {
        Revision revision = record.revision();
        if (revision.term() != entry.term() || revision.index() != entry.index()) {
            throw new IllegalArgumentException(
                    "record with revision " + revision + " in entry " + entry.term() + "-" + entry.index());
        }
    }

    private static long upperBoundBytes(Record record) {
        Value value = record.value();
        long chars = (long) value.contentType().length() + record.origin().length();
        return value.bytes().length() + chars * MAX_BYTES_PER_CHAR;
    }
}
