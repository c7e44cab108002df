package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Encodes the per-command results of an atomic write: {@code version:u8 count (flags:u8 [result:bytes] [record])...}.
 * Across partitions, the revision of each command's key follows.
 */
public final class ItemResultsV1 {
    static final int VERSION = 1;

    private static final int EXISTED = 1;
    private static final int HAS_RESULT = 1 << 1;
    private static final int HAS_RECORD = 1 << 2;

    private ItemResultsV1() {}

    /** Returns the results of an applied write, in command order. */
    public static List<ItemResult> of(WriteRequest request, Outcome.Applied applied) {
        return request.isAtomic()
                ? decode(applied.result().orElseThrow())
                : List.of(new ItemResult(applied.existed(), applied.result()));
    }

    /** Returns the revision that each command's key got if it changed; empty if the write is within one partition. */
    public static List<Revision> revisions(Outcome.Applied applied) {
        ByteReader reader = new ByteReader(applied.result().orElseThrow());
        return readRevisions(reader, readResults(reader).size());
    }

    /** @param revisions see {@link #revisions} */
    public static Bytes encode(List<ItemResult> results, List<Revision> revisions) {
        ByteWriter writer = new ByteWriter();
        writer.u8(VERSION);
        writer.count(results.size(), WriteRequest.MAX_COMMANDS);
        for (ItemResult each : results) {
            writer.u8((each.existed() ? EXISTED : 0)
                    | (each.result().isPresent() ? HAS_RESULT : 0)
                    | (each.found().isPresent() ? HAS_RECORD : 0));
            each.result().ifPresent(result -> writer.bytes(result, IdempotencyRecordCodecV1.MAX_RESULT_BYTES));
            each.found().ifPresent(record -> RecordCodecV1.write(writer, record));
        }
        revisions.forEach(revision -> OutcomeCodecV1.writeRevision(writer, revision));
        return writer.toBytes();
    }

    public static List<ItemResult> decode(Bytes encoded) {
        ByteReader reader = new ByteReader(encoded);
        List<ItemResult> results = readResults(reader);
        readRevisions(reader, results.size());
        reader.end();
        return results;
    }

    private static List<Revision> readRevisions(ByteReader reader, int count) {
        return Stream.generate(() -> OutcomeCodecV1.readRevision(reader))
                .limit(reader.remaining() > 0 ? count : 0)
                .toList();
    }

    private static List<ItemResult> readResults(ByteReader reader) {
        reader.version("results of an atomic write", VERSION);
        int count = reader.count(WriteRequest.MAX_COMMANDS, 1);
        List<ItemResult> results = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int flags = reader.u8();
            if ((flags & ~(EXISTED | HAS_RESULT | HAS_RECORD)) != 0) {
                throw reader.unknown("result flags", flags);
            }
            Optional<Bytes> result = (flags & HAS_RESULT) == 0
                    ? Optional.empty()
                    : Optional.of(reader.bytes(IdempotencyRecordCodecV1.MAX_RESULT_BYTES));
            Optional<Record> found =
                    (flags & HAS_RECORD) == 0 ? Optional.empty() : Optional.of(RecordCodecV1.read(reader));
            results.add(new ItemResult((flags & EXISTED) != 0, result, found));
        }
        return results;
    }
}
