package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;

/** What came of reading one line or file of an import. */
public sealed interface ParseResult {
    /** A key of another store, if Quorate can have it. */
    static ParseResult of(byte[] key, Value value, long expiresMillis) {
        if (key.length == 0 || key.length > Limits.MAX_KEY_BYTES) {
            return new Unsupported("a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes");
        }
        return value.bytes().length() > Limits.MAX_VALUE_BYTES
                ? new Unsupported("a value has at most " + Limits.MAX_VALUE_BYTES + " bytes")
                : new Parsed(new KeyedRecord(Bytes.wrap(key), new Record(value, Revision.NONE, 0, expiresMillis, "")));
    }

    /** The text is a record. */
    record Parsed(KeyedRecord record) implements ParseResult {}

    /** The text has nothing to write, such as an empty line. */
    record Blank() implements ParseResult {}

    /** The text is no record, for the reason given. */
    record Malformed(String reason) implements ParseResult {}

    /** Neither, so that nothing behind it can be read; says why. */
    record Fatal(String reason) implements ParseResult {}

    /** No cluster could take it, for example because it is too long. */
    record Unsupported(String reason) implements ParseResult {}
}
