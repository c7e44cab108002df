package io.quorate.core.wire;

import io.quorate.api.Revision;
import io.quorate.api.SessionSequence;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.SessionState;
import io.quorate.core.log.Space;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Random entries and log records. */
final class RandomLog {
    private final RandomValues values;

    RandomLog(RandomValues values) {
        this.values = values;
    }

    LogRecord logRecord() {
        int partition = values.partition();
        return switch (values.below(6)) {
            case 0 -> new LogRecord.TermRaised(partition, values.number());
            case 1 -> new LogRecord.ReplicaCreated(partition, values.number(), values.intNumber());
            case 2 -> new LogRecord.ReplicaDropped(partition, values.number(), values.intNumber());
            case 3 -> new LogRecord.BaseSet(partition, values.intNumber(), values.position());
            default -> new LogRecord.EntryWritten(partition, entry());
        };
    }

    Entry entry() {
        Revision revision = values.revision();
        long logTimeMillis = values.anyLong();
        return new Entry(
                revision.term(),
                revision.index(),
                values.number(),
                logTimeMillis,
                values.number(),
                values.several(values.below(6), () -> change(revision, logTimeMillis)));
    }

    IdempotencyRecord idempotencyRecord() {
        return new IdempotencyRecord(
                values.anyLong(),
                values.oneOf(IdempotencyRecord.Status.values()),
                values.revision(),
                0,
                values.anyBoolean(),
                values.anyBoolean() ? Optional.empty() : Optional.of(values.bytes(30)));
    }

    SessionState session() {
        long lowest = values.number() / 2;
        SortedMap<Long, IdempotencyRecord> decided = new TreeMap<>();
        values.several(
                values.below(4),
                () -> decided.put(lowest + values.below(SessionSequence.MAX_OPEN), idempotencyRecord()));
        return new SessionState(lowest, decided);
    }

    private KeyRanges ranges() {
        KeyRanges ranges = new KeyRanges(Stream.generate(values::key)
                .limit(values.below(4))
                .distinct()
                .sorted()
                .toList());
        return values.anyBoolean() ? ranges : ranges.complement();
    }

    private Change change(Revision revision, long logTimeMillis) {
        return switch (values.below(9)) {
            case 0 -> new Change.Barrier();
            case 1 -> new Change.Checksum(values.anyLong());
            case 2 -> new Change.Delete(values.key());
            case 3 -> new Change.Expire(values.oneOf(Space.values()), values.key());
            case 4 -> new Change.RecordOutcome(values.id(), values.record(revision, logTimeMillis));
            case 5 -> values.anyBoolean() ? new Change.Time() : new Change.Clear(ranges());
            case 6 -> new Change.PutSystem(values.sessionId(), values.record(revision, logTimeMillis));
            default ->
                new Change.Put(
                        values.key(), values.record(revision, values.anyBoolean() ? logTimeMillis : values.anyLong()));
        };
    }
}
