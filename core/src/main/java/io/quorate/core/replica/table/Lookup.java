package io.quorate.core.replica.table;

import io.quorate.api.Record;

/** The result of looking a key up in memory. */
public sealed interface Lookup {
    record Found(Record record) implements Lookup {}

    record Absent() implements Lookup {
        public static final Absent ABSENT = new Absent();
    }

    /** The store must be consulted. */
    record NotInMemory() implements Lookup {
        public static final NotInMemory NOT_IN_MEMORY = new NotInMemory();
    }
}
