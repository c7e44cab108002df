package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.cli.FileFailure;
import io.quorate.cli.transfer.ImportProgress.Place;
import io.quorate.cli.transfer.RecordSource.Read;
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
    private static final int MAX_PASSED = 10_000;

    /** The years 2001 to 5138 in seconds. As milliseconds they end in 1973, and every such key would be dropped. */
    private static final long MIN_EPOCH_SECONDS = 1_000_000_000L;

    private static final long MAX_EPOCH_SECONDS = 100_000_000_000L;

    private final RecordSource source;
    private final Bytes keyPrefix;
    private final boolean stopsAtMalformed;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private Optional<Read> waiting = Optional.empty();
    private final CRC32C checksum = new CRC32C();
    private long number;

    /** One record of a batch. */
    record Item(String where, KeyedRecord record) {}

    /**
     * A batch.
     *
     * @param items may be none
     * @param passed what was left out among them
     * @param after where the next batch begins
     * @param malformed what is no record, at which the import ends
     * @param isLast whether there is no further one
     */
    record Batch(List<Item> items, ImportCounts passed, Place after, Optional<String> malformed, boolean isLast) {}

    /**
     * @param notes is told what is left out because it is no record
     */
    BatchSource(RecordSource source, ImportPlan plan, LongSupplier clockMillis, Consumer<String> notes) {
        this.source = source;
        this.keyPrefix = Bytes.utf8(plan.keyPrefix());
        this.stopsAtMalformed = !plan.skipMalformed() && !plan.dryRun();
        this.clockMillis = clockMillis;
        this.notes = notes;
    }

    /** Skips the records before the place, and returns whether they are the ones that it was taken after. */
    boolean skipTo(Place place) throws IOException {
        while (number < place.number()) {
            Optional<Read> next = source.next();
            if (next.isEmpty() || next.get().reading() instanceof Reading.Broken) {
                return false;
            }
            pass(next.get().reading());
        }
        return place().equals(place);
    }

    private Place place() {
        return new Place(number, Long.toHexString(checksum.getValue()));
    }

    /** The checksum covers what is imported and not how it is spelled, so it serves every format. */
    private void pass(Reading reading) {
        if (reading instanceof Reading.Nothing) {
            return;
        }
        number++;
        sum(number);
        if (reading instanceof Reading.Found(KeyedRecord(Bytes key, Record record))) {
            Value value = record.value();
            for (Bytes each : List.of(key, value.bytes(), Bytes.utf8(value.contentType()))) {
                sum(each.length());
                checksum.update(each.toArray());
            }
            sum(record.expiresMillis());
        }
    }

    private void sum(long field) {
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(field).flip());
    }

    /** A source that fails ends the import like a broken record, so that what was written is reported. */
    private Optional<Read> read() {
        try {
            return source.next();
        } catch (IOException unreadable) {
            return Optional.of(new Read("record " + (number + 1), new Reading.Broken(FileFailure.reason(unreadable))));
        }
    }

    Batch next(int mostRecords) {
        List<Item> items = new ArrayList<>();
        Set<Bytes> keys = new HashSet<>();
        ImportCounts passed = ImportCounts.NONE;
        long bytes = 0;
        for (int lines = 0; items.size() < mostRecords && lines < MAX_PASSED; lines++) {
            Optional<Read> next = waiting.isPresent() ? waiting : read();
            waiting = Optional.empty();
            if (next.isEmpty()) {
                return new Batch(items, passed, place(), Optional.empty(), true);
            }
            Read read = next.get();
            switch (prefixed(plausible(read.reading()))) {
                case Reading.Nothing _ -> {}
                case Reading.Broken(String why) -> {
                    return new Batch(items, passed, place(), Optional.of(read.where() + ": " + why), true);
                }
                case Reading.Unfit(String why) -> {
                    notes.accept(read.where() + ": " + why);
                    passed = passed.plus(ImportCounts.REFUSED);
                }
                case Reading.Malformed(String why) -> {
                    String line = read.where() + ": " + why;
                    if (stopsAtMalformed) {
                        return new Batch(items, passed, place(), Optional.of(line), true);
                    }
                    notes.accept(line);
                    passed = passed.plus(ImportCounts.MALFORMED);
                }
                case Reading.Found(KeyedRecord record)
                when record.record().expiredAt(clockMillis.getAsLong()) -> passed = passed.plus(ImportCounts.EXPIRED);
                case Reading.Found(KeyedRecord record) -> {
                    bytes += record.key().length()
                            + record.record().value().bytes().length();
                    if (!items.isEmpty() && (bytes > MAX_BYTES || keys.contains(record.key()))) {
                        waiting = next;
                        return new Batch(items, passed, place(), Optional.empty(), false);
                    }
                    keys.add(record.key());
                    items.add(new Item(read.where(), record));
                }
            }
            pass(read.reading());
        }
        return new Batch(items, passed, place(), Optional.empty(), false);
    }

    private static Reading plausible(Reading reading) {
        return reading instanceof Reading.Found(KeyedRecord(Bytes _, Record record))
                        && record.expiresMillis() >= MIN_EPOCH_SECONDS
                        && record.expiresMillis() < MAX_EPOCH_SECONDS
                ? new Reading.Malformed(
                        "expiresMillis " + record.expiresMillis() + " looks like seconds: multiply it by 1000")
                : reading;
    }

    private Reading prefixed(Reading reading) {
        if (keyPrefix.isEmpty() || !(reading instanceof Reading.Found(KeyedRecord record))) {
            return reading;
        }
        byte[] key = new byte[keyPrefix.length() + record.key().length()];
        keyPrefix.copyTo(key, 0);
        record.key().copyTo(key, keyPrefix.length());
        return key.length > Limits.MAX_KEY_BYTES
                ? new Reading.Malformed(
                        "with its prefix the key has " + key.length + " bytes, more than " + Limits.MAX_KEY_BYTES)
                : new Reading.Found(new KeyedRecord(Bytes.wrap(key), record.record()));
    }
}
