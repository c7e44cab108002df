package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.cli.FileFailure;
import io.quorate.cli.transfer.ImportProgress.Position;
import io.quorate.cli.transfer.RecordSource.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * Gathers records into batches, of different keys each, as the items of one are done at the same time. Not thread-safe.
 */
final class BatchSource {
    /** The most records of one request. */
    static final int MAX_RECORDS = WriteRequest.MAX_COMMANDS;

    /** A batch has at most so many bytes of keys and values, or one record. */
    static final int MAX_BYTES = 1 << 20;

    /** So many lines or files are passed over before it is kept that they are. */
    private static final int MAX_ENTRIES_PER_BATCH = 10_000;

    /** The years 2001 to 5138 in seconds. As milliseconds they end in 1973, and every such key would be dropped. */
    private static final long MIN_EPOCH_SECONDS = 1_000_000_000L;

    private static final long MAX_EPOCH_SECONDS = 100_000_000_000L;

    private final RecordSource source;
    private final Bytes keyPrefix;
    private final boolean stopsAtMalformed;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private Optional<Entry> lookahead = Optional.empty();
    private final CRC32C checksum = new CRC32C();
    private long number;

    /** One record of a batch. */
    record Item(String location, KeyedRecord record) {}

    /**
     * A batch.
     *
     * @param items may be none
     * @param skipped what was left out among them
     * @param after where the next batch begins
     * @param malformed what is no record, at which the import ends
     * @param isLast whether there is no further one
     */
    record Batch(List<Item> items, ImportCounts skipped, Position after, Optional<String> malformed, boolean isLast) {}

    /**
     * @param notes is told what is left out because it is no record
     */
    BatchSource(RecordSource source, ImportOptions options, LongSupplier clockMillis, Consumer<String> notes) {
        this.source = source;
        this.keyPrefix = Bytes.utf8(options.keyPrefix());
        this.stopsAtMalformed = !options.skipMalformed() && !options.dryRun();
        this.clockMillis = clockMillis;
        this.notes = notes;
    }

    /** Skips the records before the place, and returns whether they are the ones that it was taken after. */
    boolean skipTo(Position place) throws IOException {
        while (number < place.number()) {
            Optional<Entry> next = source.next();
            if (next.isEmpty() || next.get().result() instanceof ParseResult.Fatal) {
                return false;
            }
            advance(next.get().result());
        }
        return position().equals(place);
    }

    private Position position() {
        return new Position(number, Long.toHexString(checksum.getValue()));
    }

    /** The checksum covers what is imported and not how it is spelled, so it serves every format. */
    private void advance(ParseResult result) {
        if (result instanceof ParseResult.Blank) {
            return;
        }
        number++;
        addToChecksum(number);
        if (result instanceof ParseResult.Parsed(KeyedRecord(Bytes key, Record record))) {
            Value value = record.value();
            for (Bytes each : List.of(key, value.bytes(), Bytes.utf8(value.contentType()))) {
                addToChecksum(each.length());
                checksum.update(each.toArray());
            }
            addToChecksum(record.expiresMillis());
        }
    }

    private void addToChecksum(long field) {
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(field).flip());
    }

    /** A source that fails ends the import like a broken record, so that what was written is reported. */
    private Optional<Entry> read() {
        try {
            return source.next();
        } catch (IOException unreadable) {
            return Optional.of(
                    new Entry("record " + (number + 1), new ParseResult.Fatal(FileFailure.reason(unreadable))));
        }
    }

    Batch next(int maxRecords) {
        List<Item> items = new ArrayList<>();
        Set<Bytes> keys = new HashSet<>();
        ImportCounts skipped = ImportCounts.NONE;
        long bytes = 0;
        for (int lines = 0; items.size() < maxRecords && lines < MAX_ENTRIES_PER_BATCH; lines++) {
            Optional<Entry> next = lookahead.isPresent() ? lookahead : read();
            lookahead = Optional.empty();
            if (next.isEmpty()) {
                return new Batch(items, skipped, position(), Optional.empty(), true);
            }
            Entry entry = next.get();
            switch (prefixed(rejectExpiryInSeconds(entry.result()))) {
                case ParseResult.Blank _ -> {}
                case ParseResult.Fatal(String reason) -> {
                    return new Batch(items, skipped, position(), Optional.of(entry.location() + ": " + reason), true);
                }
                case ParseResult.Unsupported(String reason) -> {
                    notes.accept(entry.location() + ": " + reason);
                    skipped = skipped.plus(ImportCounts.REFUSED);
                }
                case ParseResult.Malformed(String reason) -> {
                    String line = entry.location() + ": " + reason;
                    if (stopsAtMalformed) {
                        return new Batch(items, skipped, position(), Optional.of(line), true);
                    }
                    notes.accept(line);
                    skipped = skipped.plus(ImportCounts.MALFORMED);
                }
                case ParseResult.Parsed(KeyedRecord record)
                when record.record().expiredAt(clockMillis.getAsLong()) -> skipped = skipped.plus(ImportCounts.EXPIRED);
                case ParseResult.Parsed(KeyedRecord record) -> {
                    bytes += record.key().length()
                            + record.record().value().bytes().length();
                    if (!items.isEmpty() && (bytes > MAX_BYTES || keys.contains(record.key()))) {
                        lookahead = next;
                        return new Batch(items, skipped, position(), Optional.empty(), false);
                    }
                    keys.add(record.key());
                    items.add(new Item(entry.location(), record));
                }
            }
            advance(entry.result());
        }
        return new Batch(items, skipped, position(), Optional.empty(), false);
    }

    private static ParseResult rejectExpiryInSeconds(ParseResult result) {
        return result instanceof ParseResult.Parsed(KeyedRecord(Bytes _, Record record))
                        && record.expiresMillis() >= MIN_EPOCH_SECONDS
                        && record.expiresMillis() < MAX_EPOCH_SECONDS
                ? new ParseResult.Malformed(
                        "expiresMillis " + record.expiresMillis() + " looks like seconds: multiply it by 1000")
                : result;
    }

    private ParseResult prefixed(ParseResult result) {
        if (keyPrefix.isEmpty() || !(result instanceof ParseResult.Parsed(KeyedRecord record))) {
            return result;
        }
        byte[] key = new byte[keyPrefix.length() + record.key().length()];
        keyPrefix.copyTo(key, 0);
        record.key().copyTo(key, keyPrefix.length());
        return key.length > Limits.MAX_KEY_BYTES
                ? new ParseResult.Malformed(
                        "with its prefix the key has " + key.length + " bytes, more than " + Limits.MAX_KEY_BYTES)
                : new ParseResult.Parsed(new KeyedRecord(Bytes.wrap(key), record.record()));
    }
}
