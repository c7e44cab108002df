package io.quorate.cli.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.core.redis.rdb.Payload;
import io.quorate.core.redis.rdb.RdbFormat;
import io.quorate.core.redis.rdb.ValueWriter;
import java.util.Optional;

/** An item of an RDB file. */
public sealed interface RdbRecord {
    /** A property of the file, such as {@code repl-offset}. */
    record Aux(String name, Bytes value) implements RdbRecord {}

    /** A library of functions. */
    record Library(Bytes source) implements RdbRecord {}

    /** A key whose value no cluster can store. */
    record Unsupported(int database, Bytes key, String reason) implements RdbRecord {}

    /**
     * @param expiresMillis a Unix time, which may have passed, or {@link Record#NEVER}
     * @param string the value, unless there are elements
     * @param elements those of a collection, or of a string of more than 1 MiB
     */
    record Key(int database, Bytes key, long expiresMillis, Bytes string, Optional<ElementSpool> elements)
            implements RdbRecord, AutoCloseable {
        /** About the size of the {@link #payload}. */
        public long bytes() {
            return string.length() + elements.map(ElementSpool::bytes).orElse(0L);
        }

        /** Returns the value as RESTORE takes it. */
        public Bytes payload() {
            return elements.map(all -> Payload.encode(all, RdbFormat.REDIS_7_2))
                    .orElseGet(() -> Payload.encode(ValueWriter.of(string)));
        }

        @Override
        public void close() {
            elements.ifPresent(ElementSpool::close);
        }
    }
}
