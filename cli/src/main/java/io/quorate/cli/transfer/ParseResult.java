package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.cli.collection.ElementSpool;
import java.util.List;
import java.util.Optional;

/** The result of parsing one entry of an import: a line, a file or a Redis key. */
public sealed interface ParseResult {
    /** Converts an entry of another store, checking Quorate's size limits. */
    static ParseResult of(byte[] key, Value value, long expiresMillis) {
        if (key.length == 0 || key.length > Limits.MAX_KEY_BYTES) {
            return new Unsupported("a key must have 1 to " + Limits.MAX_KEY_BYTES + " bytes");
        }
        return value.bytes().length() > Limits.MAX_STRING_BYTES
                ? new Unsupported("a value must have at most " + Limits.MAX_STRING_BYTES + " bytes")
                : new Parsed(new KeyedRecord(Bytes.wrap(key), Record.of(value, Revision.NONE, 0, expiresMillis)));
    }

    /** Returns a collection with the key, revision and expiry time of a record. */
    static ParseResult of(KeyedRecord keyed, ElementSpool elements) {
        Record record = Record.of(
                elements.summary().toValue(),
                keyed.record().revision(),
                0,
                keyed.record().expiresMillis());
        return new Parsed(new KeyedRecord(keyed.key(), record), Optional.of(elements));
    }

    /** @param elements those of a collection, whose summary is the record's value; the reader closes them */
    record Parsed(KeyedRecord record, Optional<ElementSpool> elements) implements ParseResult {
        Parsed(KeyedRecord record) {
            this(record, Optional.empty());
        }
    }

    /**
     * One line of a collection.
     *
     * @param record the same in all parts
     * @param number from 0
     */
    record Part(KeyedRecord record, List<Element> elements, long number, boolean hasMore) implements ParseResult {}

    /** An entry without a record, such as an empty line. */
    record Blank() implements ParseResult {}

    /** An entry that cannot be parsed. The following entries can still be read. */
    record Malformed(String reason) implements ParseResult {}

    /** An error that prevents reading any further. */
    record Fatal(String reason) implements ParseResult {}

    /** An entry that no cluster can store, for example because it is too large. */
    record Unsupported(String reason) implements ParseResult {}
}
