package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import java.util.Optional;

/** A scan of keys replaces each string value with its size, in decimal digits. Before 0.3.0 it sent no bytes. */
public final class OmittedValues {
    private OmittedValues() {}

    /** Returns the record as a scan of keys reports it. */
    public static Record of(Record record) {
        Value size = new Value(
                Bytes.utf8(Integer.toString(record.value().bytes().length())),
                "",
                record.value().form());
        return record.withValue(size).withOrigin("");
    }

    /** Returns the size in bytes of the value that was omitted; empty for a collection, or if it is unknown. */
    public static Optional<Integer> size(Value omitted) {
        return omitted.bytes().asUtf8().filter(text -> text.matches("\\d{1,9}")).map(Integer::valueOf);
    }
}
