package io.quorate.transfer.importer;

import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.transfer.collection.WholeKey;
import java.util.List;

/** The result of parsing one entry of an import: a line, a file or a Redis key. */
public sealed interface ParseResult {
    /** Converts an entry of another store, checking Quorate's size limits. */
    static ParseResult of(WholeKey whole) {
        if (whole.key().isEmpty() || whole.key().length() > Limits.MAX_KEY_BYTES) {
            return new Unsupported("a key must have 1 to " + Limits.MAX_KEY_BYTES + " bytes");
        }
        return whole.record().value().bytes().length() > Limits.MAX_STRING_BYTES
                ? new Unsupported("a value must have at most " + Limits.MAX_STRING_BYTES + " bytes")
                : new Parsed(whole);
    }

    record Parsed(WholeKey whole) implements ParseResult {
        Parsed(KeyedRecord string) {
            this(WholeKey.of(string));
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
