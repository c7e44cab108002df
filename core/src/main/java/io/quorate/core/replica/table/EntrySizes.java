package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.LogRecord;
import java.util.List;

/** Estimates how much memory entries and records take, in bytes. */
public final class EntrySizes {
    static final int OBJECT_BYTES = 96;

    private EntrySizes() {}

    public static int of(LogRecord record) {
        return record instanceof LogRecord.EntryWritten written ? of(written.entry()) : OBJECT_BYTES;
    }

    public static int of(Entry entry) {
        Entry.Plain plain = entry.plain();
        if (plain != null) {
            return (1 + plain.count()) * OBJECT_BYTES + plain.dataBytes();
        }
        int sum = OBJECT_BYTES;
        for (int index = 0; index < entry.changes().size(); index++) {
            sum += of(entry.changes().get(index));
        }
        return sum;
    }

    public static int of(Change change) {
        return switch (change) {
            case Change.Put put -> of(put.key(), put.record());
            case Change.Delete delete -> OBJECT_BYTES + delete.key().length();
            case Change.PutPage put -> of(put.key(), put.record());
            case Change.DeletePage delete -> OBJECT_BYTES + delete.key().length();
            case Change.Expire expire -> OBJECT_BYTES + expire.key().length();
            case Change.RecordOutcome recorded -> of(recorded.id(), recorded.record());
            case Change.PutSystem renew -> of(renew.id(), renew.record());
            case Change.Publish publish -> OBJECT_BYTES + publish.publication().bytes();
            case Change.Clear(KeyRanges keys) -> OBJECT_BYTES + keys.bytes();
            case Change.Barrier _, Change.Checksum _, Change.Time _ -> OBJECT_BYTES;
        };
    }

    public static long of(List<Command> commands) {
        long sum = 0;
        for (Command command : commands) {
            sum += of(command);
        }
        return sum;
    }

    public static int of(Command command) {
        int bytes = OBJECT_BYTES + command.key().length();
        return switch (command) {
            case Command.Put put -> bytes + put.value().bytes().length();
            case Command.Replicate replicate ->
                bytes + replicate.value().bytes().length();
            case Command.Delete _,
                    Command.Add _,
                    Command.Retime _,
                    Command.Get _,
                    Command.OpenSession _,
                    Command.Clear _ -> bytes;
        };
    }

    /** The size of the records that the commands of a write read. */
    public static long ofResults(List<ItemResult> items) {
        return items.stream()
                .flatMap(item -> item.found().stream())
                .mapToLong(record -> of(Bytes.EMPTY, record))
                .sum();
    }

    static int of(Bytes key, Record record) {
        return OBJECT_BYTES + key.length() + record.value().bytes().length();
    }
}
