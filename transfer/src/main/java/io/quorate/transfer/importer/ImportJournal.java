package io.quorate.transfer.importer;

import static io.quorate.transfer.format.ProgressFile.require;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.format.ProgressFile;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records of an import, and saves its progress next to its input, in {@code <name>.import-progress}. A resumed import
 * reads the finished records again, and compares their checksum (ADR 139). Not thread-safe.
 */
final class ImportJournal {
    private static final int FORMAT = 2;
    private static final long SAVE_INTERVAL_MILLIS = 500;

    /**
     * The content of the file.
     *
     * @param format 2; format 1 has neither a cluster nor a checksum
     * @param cluster the ID of the target cluster; empty if unknown
     * @param place every record before this position has a final outcome
     * @param counts the outcomes of those records
     */
    record Progress(int format, String keyPrefix, @Nullable String cluster, Position place, ImportCounts counts) {}

    /**
     * @param number how many records precede it, including malformed ones
     * @param checksum their CRC32C, in hexadecimal
     */
    record Position(long number, @Nullable String checksum) {}

    private final LongSupplier clockMillis;
    private final Warnings warnings;
    private final CRC32C checksum = new CRC32C();
    private final Progress start;
    private final Optional<ProgressFile<Progress>> file;
    private Progress done;
    private long number;
    private long savedMillis;
    private boolean isUnwritable;

    /** @param input empty if progress is not saved */
    ImportJournal(
            Optional<Path> input, ImportOptions options, String cluster, LongSupplier clockMillis, Warnings warnings)
            throws IOException, CommandFailedException {
        this.clockMillis = clockMillis;
        this.warnings = warnings;
        file = input.map(at -> at.toAbsolutePath().normalize())
                .filter(at -> at.getFileName() != null)
                .map(at ->
                        new ProgressFile<>(at.resolveSibling(at.getFileName() + ".import-progress"), Progress.class));
        Progress first = new Progress(FORMAT, options.keyPrefix(), cluster, position(), ImportCounts.NONE);
        if (!options.resume()) {
            delete();
        }
        start = options.resume() ? load(first) : first;
        done = start;
    }

    private Progress load(Progress first) throws IOException, CommandFailedException {
        Progress saved = file.orElseThrow(() -> CommandFailedException.usage(
                        "An import from standard input cannot be resumed. Specify a file or a directory."))
                .load(first);
        String path = file.get().path() + " ";
        if (saved.format() == 1) {
            warnings.note(path + "has no checksum of the imported records, so the import restarts from the beginning.");
            return first;
        }
        require(saved.format() == FORMAT, path + "was written by another release.");
        require(
                saved.keyPrefix().equals(first.keyPrefix()),
                path + "belongs to an import with --prefix-with '" + saved.keyPrefix() + "'. Use the same prefix");
        ProgressFile.requireCluster(saved.cluster(), first.cluster());
        return saved;
    }

    /** Whether the next record was finished by the interrupted import. */
    boolean isSkipping() {
        return number < start.place().number();
    }

    /** Throws unless the records that have been skipped are all that the interrupted import has finished. */
    void requireResumed() throws CommandFailedException {
        if (number <= start.place().number() && !position().equals(start.place())) {
            throw CommandFailedException.usage("The first " + start.place().number()
                    + " records differ from the records that the interrupted import read. Run the command"
                    + " without --resume to import all of them.");
        }
    }

    /** The records that have been read. */
    long number() {
        return number;
    }

    /**
     * Passes a record. The checksum covers the parsed content rather than the raw text, so it works for every format.
     *
     * @param stored its key, unless it is rejected
     */
    void advance(Optional<WholeKey> stored) {
        addToChecksum(++number);
        stored.ifPresent(whole -> {
            Value value = whole.record().value();
            for (Bytes each : List.of(whole.key(), value.bytes(), Bytes.utf8(value.contentType()))) {
                addToChecksum(each.length());
                checksum.update(each.toArray());
            }
            addToChecksum(whole.record().expiresMillis());
            whole.elements().ifPresent(spool -> spool.addTo(checksum));
        });
    }

    private void addToChecksum(long field) {
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(field).flip());
    }

    private Position position() {
        return new Position(number, Long.toHexString(checksum.getValue()));
    }

    /** The outcomes of the records up to the last {@link #commit}. */
    ImportCounts counts() {
        return done.counts();
    }

    /** Records that all passed records have these outcomes. */
    void commit(ImportCounts counts) {
        done = new Progress(FORMAT, done.keyPrefix(), done.cluster(), position(), counts);
        if (clockMillis.getAsLong() - savedMillis >= SAVE_INTERVAL_MILLIS) {
            save();
        }
    }

    /** Saves the last commit. If the file cannot be written, the import continues without it. */
    void save() {
        savedMillis = clockMillis.getAsLong();
        try {
            if (file.isPresent() && !isUnwritable) {
                file.get().save(done);
            }
        } catch (IOException e) {
            isUnwritable = true;
            warnings.note("Progress cannot be saved (" + e + "); --resume will not continue from here.");
        }
    }

    void delete() throws IOException {
        if (file.isPresent() && Files.exists(file.get().path())) {
            Files.delete(file.get().path());
        }
    }
}
