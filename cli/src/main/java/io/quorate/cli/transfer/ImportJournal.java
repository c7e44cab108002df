package io.quorate.cli.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Keeps beside what is imported how far that is, in {@code <name>.import-progress}. Not thread-safe. */
final class ImportJournal {
    private static final long SAVE_INTERVAL_MILLIS = 500;

    private final Optional<ProgressFile<ImportProgress>> file;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private long savedMillis;
    private boolean unwritable;

    /**
     * @param path where, if its progress is to be kept
     */
    ImportJournal(Optional<Path> path, LongSupplier clockMillis, Consumer<String> notes) {
        this.file = path.map(at -> at.toAbsolutePath().normalize())
                .filter(at -> at.getFileName() != null)
                .map(at -> at.resolveSibling(at.getFileName() + ".import-progress"))
                .map(at -> new ProgressFile<>(at, ImportProgress.class));
        this.clockMillis = clockMillis;
        this.notes = notes;
    }

    /** Where to begin: where an import was interrupted, if that is wanted and there is one, else at the start. */
    ImportProgress open(ImportProgress start, boolean resume) throws IOException, InvalidTransferException {
        if (file.isEmpty()) {
            if (resume) {
                throw new InvalidTransferException(
                        "An import from the standard input cannot be continued: name a file or a folder.");
            }
            return start;
        }
        if (!resume) {
            delete();
            return start;
        }
        ImportProgress saved = file.get().load().orElse(start);
        String path = file.get().path() + " ";
        if (saved.format() == 1) {
            notes.accept(path + "has no checksum of the records that were imported, so the import starts again.");
            return start;
        }
        if (saved.format() != ImportProgress.FORMAT) {
            throw new InvalidTransferException(path + "is of another release: begin without --resume.");
        }
        if (!saved.keyPrefix().equals(start.keyPrefix())) {
            throw new InvalidTransferException(path + "is of an import with --prefix-with '" + saved.keyPrefix()
                    + "': go on with that, or begin without --resume.");
        }
        ProgressFile.requireCluster(saved.cluster(), start.cluster());
        return saved;
    }

    /** Keeps how far it is, unless that was done a moment ago. */
    void saveIfDue(ImportProgress progress) {
        if (clockMillis.getAsLong() - savedMillis >= SAVE_INTERVAL_MILLIS) {
            save(progress);
        }
    }

    /** Keeps how far the import has got; where nothing can be written, it goes on without that. */
    void save(ImportProgress progress) {
        savedMillis = clockMillis.getAsLong();
        if (file.isEmpty() || unwritable) {
            return;
        }
        try {
            file.get().save(progress);
        } catch (IOException e) {
            unwritable = true;
            notes.accept("How far it is cannot be kept (" + e + "): --resume will not go on from here.");
        }
    }

    /** Removes the file, as the import is complete. */
    void delete() throws IOException {
        if (file.isPresent() && Files.exists(file.get().path())) {
            file.get().delete();
        }
    }
}
