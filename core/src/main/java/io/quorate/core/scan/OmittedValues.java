package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import java.util.Optional;
import java.util.regex.Pattern;

/** A scan of keys replaces each string value with its size, in decimal digits. Only a document keeps its content type. */
public final class OmittedValues {
    private static final Pattern SIZE = Pattern.compile("\\d{1,9}");

    private OmittedValues() {}

    /** Returns the record as a scan of keys reports it. */
    public static Record of(Record record) {
        Value size = new Value(
                Bytes.utf8(Integer.toString(record.value().bytes().length())),
                record.value().isDocument() ? Value.DOCUMENT : "",
                record.value().form());
        return record.withValue(size).withOrigin("");
    }

    /** Returns the size in bytes of the value that was omitted; empty for a collection, or if it is unknown. */
    public static Optional<Integer> size(Value omitted) {
        return omitted.bytes().asUtf8().filter(SIZE.asMatchPredicate()).map(Integer::valueOf);
    }
}
