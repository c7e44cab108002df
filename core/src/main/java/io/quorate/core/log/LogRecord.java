package io.quorate.core.log;

import io.quorate.core.cluster.LogPosition;

/** A record in a worker's shared log. Recovery replays the records in the order in which they were written. */
public sealed interface LogRecord {
    int partition();

    /**
     * An entry. If the index already holds an entry of another term, that entry and all later ones are discarded. If it
     * holds one of the same term, this is a duplicate and has no effect.
     */
    record EntryWritten(int partition, Entry entry) implements LogRecord {}

    /** The replica's term was raised. From here on it acknowledges, grants and serves nothing in older terms. */
    record TermRaised(int partition, long term) implements LogRecord {}

    /** An empty replica was created by a controller's directive. */
    record ReplicaCreated(int partition, long term, int generation) implements LogRecord {}

    /** The replica was deleted; its term is retained. */
    record ReplicaDropped(int partition, long term, int generation) implements LogRecord {}

    /** A snapshot replaced the replica's state, so entries written before this record are obsolete. */
    record BaseSet(int partition, int generation, LogPosition base) implements LogRecord {}
}
