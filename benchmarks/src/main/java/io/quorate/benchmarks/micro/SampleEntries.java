package io.quorate.benchmarks.micro;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import java.util.List;
import java.util.stream.IntStream;

/** Sample log entries: puts with 16-byte keys and 100-byte values. */
public final class SampleEntries {
    private static final int VALUE_BYTES = 100;
    private static final long LOG_TIME_MILLIS = 1_700_000_000_000L;

    private SampleEntries() {}

    /** Returns the entry at {@code index} in term 1, with puts to distinct keys. */
    public static Entry at(long index, int puts) {
        return new Entry(1, index, index == 1 ? 0 : 1, LOG_TIME_MILLIS, index - 1, changes(index, puts));
    }

    private static List<Change> changes(long index, int puts) {
        Revision revision = new Revision(1, index);
        Value value = Value.raw(Bytes.wrap(new byte[VALUE_BYTES]), Value.OCTET_STREAM);
        return IntStream.range(0, puts)
                .mapToObj(number -> put(
                        "key-%012d".formatted(index * puts + number),
                        new Record(value, revision, LOG_TIME_MILLIS, Record.NEVER, "")))
                .toList();
    }

    private static Change put(String key, Record record) {
        return new Change.Put(Bytes.utf8(key), record);
    }
}
