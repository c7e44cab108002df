package io.quorate.cli.export;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.server.files.Directories;
import io.quorate.server.store.json.RecordDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Exports to a directory with one JSON file per key. The directory appears atomically when the export is complete. */
public final class DirectoryTarget implements ExportTarget {
    private final PartialExport export;

    /** @param destination a directory that is empty or does not exist */
    public DirectoryTarget(Path destination) throws IOException, InvalidTransferException {
        this.export = PartialExport.of(destination);
        if (Files.exists(export.destination()) && !isEmptyDirectory(export.destination())) {
            throw new InvalidTransferException(destination + " already exists. Specify a new or empty directory.");
        }
    }

    private static boolean isEmptyDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            return !files.iterator().hasNext();
        }
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws IOException, InvalidTransferException {
        ExportProgress start = export.open(prefix, resume);
        Path part = export.part();
        if (start.cursor().isEmpty()) {
            removeFiles(part);
        }
        Directories.ensurePrivate(part);
        if (isCaseInsensitive(part)) {
            throw new InvalidTransferException("The file system of " + part
                    + " is case-insensitive, so one key's file could overwrite another's. Export to a file instead.");
        }
        return start;
    }

    private static void removeFiles(Path part) throws IOException {
        if (Files.isDirectory(part)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(part)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
        }
    }

    private static boolean isCaseInsensitive(Path part) throws IOException {
        Path other = part.resolveSibling(String.valueOf(part.getFileName()).toUpperCase(Locale.ROOT));
        return Files.exists(other) && Files.isSameFile(part, other);
    }

    @Override
    public long write(List<KeyedRecord> page) throws IOException {
        new RecordDirectory(export.part()).write(page);
        return 0;
    }

    @Override
    public long write(KeyedRecord collection, ElementSpool elements) {
        throw new IllegalStateException("a directory holds only strings");
    }

    @Override
    public boolean holdsCollections() {
        return false;
    }

    @Override
    public void saveProgress(ExportProgress progress) throws IOException {
        export.saveProgress(progress);
    }

    @Override
    public void finish() throws IOException {
        export.finish();
    }

    @Override
    public void close() {}
}
