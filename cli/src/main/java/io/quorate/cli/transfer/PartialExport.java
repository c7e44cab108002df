package io.quorate.cli.transfer;

import io.quorate.server.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The temporary files of an incomplete export: the data in {@code <name>.part}, and the progress in {@code
 * <name>.export-progress}.
 *
 * @param destination the absolute final path
 */
record PartialExport(Path destination) {
    static PartialExport of(Path path) throws InvalidTransferException {
        Path destination = path.toAbsolutePath().normalize();
        if (destination.getFileName() == null) {
            throw new InvalidTransferException(path + " is not a valid name for an export.");
        }
        return new PartialExport(destination);
    }

    Path part() {
        return sibling(".part");
    }

    private ProgressFile<ExportProgress> progress() {
        return new ProgressFile<>(sibling(".export-progress"), ExportProgress.class);
    }

    private Path sibling(String suffix) {
        return destination.resolveSibling(destination.getFileName() + suffix);
    }

    /** Returns the saved progress if {@code resume} is set and there is any, and the initial progress otherwise. */
    ExportProgress open(String prefix, boolean resume) throws IOException, InvalidTransferException {
        ExportProgress start = ExportProgress.start(prefix);
        boolean hasProgress = Files.exists(progress().path());
        if (Files.exists(part()) && !hasProgress) {
            throw new InvalidTransferException(
                    part() + " already exists and does not belong to an export. Move or delete it.");
        }
        if (!Files.exists(part()) || !resume) {
            progress().save(start);
            return start;
        }
        ExportProgress saved = progress().load().orElse(start);
        if (saved.format() != ExportProgress.FORMAT) {
            throw new InvalidTransferException(
                    progress().path() + " was written by another release. Run the command without --resume.");
        }
        if (!saved.prefix().equals(prefix)) {
            throw new InvalidTransferException("The export in " + part() + " was started with the prefix '"
                    + saved.prefix() + "'. Use the same prefix, or run the command without --resume.");
        }
        return saved;
    }

    void saveProgress(ExportProgress progress) throws IOException {
        progress().save(progress);
    }

    /** Renames the data, which must already be synced, to its final name. */
    void finish() throws IOException {
        DurableFiles.move(part(), destination);
        DurableFiles.syncDirectory(ProgressFile.directoryOf(destination));
        progress().delete();
    }
}
