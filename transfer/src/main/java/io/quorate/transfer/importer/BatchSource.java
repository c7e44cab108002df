package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.collection.BytePacker;
import io.quorate.platform.failure.FileFailure;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.importer.ImportProgress.Position;
import io.quorate.transfer.importer.RecordSource.Entry;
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
 * Groups the records of an import into batches. The writes of a batch are unordered, so a repeated key starts a new
 * batch. Not thread-safe.
 */
final class BatchSource {
    /** The records per batch if the number of partitions is unknown. */
    static final int MAX_RECORDS = WriteRequest.MAX_COMMANDS;

    /** The maximum bytes of keys and values in a batch. A larger record is a batch of its own. */
    static final int MAX_BYTES = 1 << 20;

    /** A batch ends after this many entries, including skipped ones, so that progress is saved regularly. */
    private static final int MAX_ENTRIES_PER_BATCH = 10_000;

    /**
     * The years 2001 to 5138 in seconds. Read as milliseconds, they end in 1973, and every such key would be dropped as
     * expired.
     */
    private static final long MIN_EPOCH_SECONDS = 1_000_000_000L;

    private static final long MAX_EPOCH_SECONDS = 100_000_000_000L;

    private final JoinedSource source;
    private final Bytes keyPrefix;
    private final boolean stopsAtMalformed;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private Optional<Entry> lookahead = Optional.empty();
    private final CRC32C checksum = new CRC32C();
    private long number;

    /** A key, with its location in the input. */
    record Item(String location, WholeKey whole) {}

    /**
     * One batch of records.
     *
     * @param items may be empty
     * @param skipped the counts of the entries that were skipped between them
     * @param after the position at which the next batch starts
     * @param malformed the error that stops the import, if any
     */
    record Batch(List<Item> items, ImportCounts skipped, Position after, Optional<String> malformed, boolean isLast) {}

    /** @param notes receives a warning for each invalid record that is skipped */
    BatchSource(RecordSource source, ImportOptions options, LongSupplier clockMillis, Consumer<String> notes) {
        this.source = new JoinedSource(source);
        this.keyPrefix = Bytes.utf8(options.keyPrefix());
        this.stopsAtMalformed = !options.skipMalformed() && !options.dryRun();
        this.clockMillis = clockMillis;
        this.notes = notes;
    }

    /** Skips to a saved position, and returns whether the checksum of the skipped records matches. */
    boolean skipTo(Position saved) throws IOException {
        while (number < saved.number()) {
            Optional<Entry> next = source.next();
            if (next.isEmpty() || next.get().result() instanceof ParseResult.Fatal) {
                return false;
            }
            advance(next.get().result());
            discard(next.get().result());
        }
        return position().equals(saved);
    }

    private Position position() {
        return new Position(number, Long.toHexString(checksum.getValue()));
    }

    /** The checksum covers the parsed content rather than the raw text, so it works for every format. */
    private void advance(ParseResult result) {
        if (result instanceof ParseResult.Blank) {
            return;
        }
        number++;
        addToChecksum(number);
        if (result instanceof ParseResult.Parsed(WholeKey(Bytes key, Record record, var elements))) {
            Value value = record.value();
            for (Bytes each : List.of(key, value.bytes(), Bytes.utf8(value.contentType()))) {
                addToChecksum(each.length());
                checksum.update(each.toArray());
            }
            addToChecksum(record.expiresMillis());
            elements.ifPresent(spool -> spool.addTo(checksum));
        }
    }

    private static void discard(ParseResult result) {
        if (result instanceof ParseResult.Parsed parsed) {
            parsed.whole().close();
        }
    }

    private void addToChecksum(long field) {
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(field).flip());
    }

    /** An I/O error stops the import like a fatal syntax error, so that the records written so far are reported. */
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
            int before = items.size();
            switch (prefixed(rejectExpiryInSeconds(entry.result()))) {
                case ParseResult.Blank _, ParseResult.Part _ -> {}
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
                case ParseResult.Parsed(WholeKey whole)
                when whole.record().expiredAt(clockMillis.getAsLong()) -> skipped = skipped.plus(ImportCounts.EXPIRED);
                case ParseResult.Parsed(WholeKey whole) -> {
                    bytes += whole.key().length() + whole.bytes();
                    if (!items.isEmpty() && (bytes > MAX_BYTES || keys.contains(whole.key()))) {
                        lookahead = next;
                        return new Batch(items, skipped, position(), Optional.empty(), false);
                    }
                    keys.add(whole.key());
                    items.add(new Item(entry.location(), whole));
                }
            }
            advance(entry.result());
            if (items.size() == before) {
                discard(entry.result());
            }
        }
        return new Batch(items, skipped, position(), Optional.empty(), false);
    }

    private static ParseResult rejectExpiryInSeconds(ParseResult result) {
        return result instanceof ParseResult.Parsed(WholeKey(Bytes _, Record record, var _))
                        && record.expiresMillis() >= MIN_EPOCH_SECONDS
                        && record.expiresMillis() < MAX_EPOCH_SECONDS
                ? new ParseResult.Malformed(
                        "expiresMillis " + record.expiresMillis() + " looks like seconds: multiply it by 1000")
                : result;
    }

    private ParseResult prefixed(ParseResult result) {
        if (keyPrefix.isEmpty() || !(result instanceof ParseResult.Parsed(WholeKey whole))) {
            return result;
        }
        Bytes key = BytePacker.join(List.of(keyPrefix, whole.key()));
        return key.length() > Limits.MAX_KEY_BYTES
                ? new ParseResult.Malformed(
                        "with its prefix the key has " + key.length() + " bytes, more than " + Limits.MAX_KEY_BYTES)
                : new ParseResult.Parsed(whole.named(key));
    }
}
