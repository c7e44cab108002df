package io.quorate.transfer.importer;

import static io.quorate.transfer.importer.ProgressFile.require;

import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Saves the progress of an import next to its input, in {@code <name>.import-progress}. Not thread-safe. */
final class ImportJournal {
    private static final long SAVE_INTERVAL_MILLIS = 500;

    private final Optional<ProgressFile<ImportProgress>> file;
    private final LongSupplier clockMillis;
    private final Consumer<String> notes;
    private long savedMillis;
    private boolean unwritable;

    /** @param path the input; empty if progress is not saved */
    ImportJournal(Optional<Path> path, LongSupplier clockMillis, Consumer<String> notes) {
        this.file = path.map(at -> at.toAbsolutePath().normalize())
                .filter(at -> at.getFileName() != null)
                .map(at -> at.resolveSibling(at.getFileName() + ".import-progress"))
                .map(at -> new ProgressFile<>(at, ImportProgress.class));
        this.clockMillis = clockMillis;
        this.notes = notes;
    }

    /** Returns the saved progress if {@code resume} is set and there is any, and {@code start} otherwise. */
    ImportProgress open(ImportProgress start, boolean resume) throws IOException, CommandFailedException {
        if (!resume) {
            delete();
            return start;
        } else if (file.isEmpty()) {
            throw CommandFailedException.usage(
                    "An import from standard input cannot be resumed. Specify a file or a directory.");
        }
        ImportProgress saved = file.get().load(start);
        String path = file.get().path() + " ";
        if (saved.format() == 1) {
            notes.accept(path + "has no checksum of the imported records, so the import restarts from the beginning.");
            return start;
        }
        require(saved.format() == ImportProgress.FORMAT, path + "was written by another release.");
        require(
                saved.keyPrefix().equals(start.keyPrefix()),
                path + "belongs to an import with --prefix-with '" + saved.keyPrefix() + "'. Use the same prefix");
        ProgressFile.requireCluster(saved.cluster(), start.cluster());
        return saved;
    }

    void saveIfDue(ImportProgress progress) {
        if (clockMillis.getAsLong() - savedMillis >= SAVE_INTERVAL_MILLIS) {
            save(progress);
        }
    }

    /** Saves the progress. If the file cannot be written, the import continues without it. */
    void save(ImportProgress progress) {
        savedMillis = clockMillis.getAsLong();
        if (file.isEmpty() || unwritable) {
            return;
        }
        try {
            file.get().save(progress);
        } catch (IOException e) {
            unwritable = true;
            notes.accept("Progress cannot be saved (" + e + "); --resume will not continue from here.");
        }
    }

    void delete() throws IOException {
        if (file.isPresent() && Files.exists(file.get().path())) {
            Files.delete(file.get().path());
        }
    }
}
