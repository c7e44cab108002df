package io.quorate.cli.export;

import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.cli.transfer.ProgressFile;
import io.quorate.server.files.Directories;
import io.quorate.server.store.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;

/**
 * The temporary files of an incomplete export: the data in {@code <name>.part}, and the progress in {@code
 * <name>.export-progress}.
 *
 * @param destination the absolute final path
 * @param layout see {@link ExportProgress}
 */
record PartialExport(Path destination, String layout) {
    static PartialExport of(Path path) throws InvalidTransferException {
        Path destination = path.toAbsolutePath().normalize();
        if (destination.getFileName() == null) {
            throw new InvalidTransferException(path + " is not a valid name for an export.");
        }
        return new PartialExport(destination, "");
    }

    /** @param path a file, which is replaced if it exists */
    static PartialExport ofFile(Path path, String layout) throws InvalidTransferException {
        Path destination = of(path).destination();
        if (Files.exists(destination) && !Files.isRegularFile(destination)) {
            throw new InvalidTransferException(
                    path + " is not a regular file. Specify a file, - for standard output, or a directory with"
                            + " --folder.");
        }
        return new PartialExport(destination, layout);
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
        ExportProgress start = ExportProgress.start(prefix, layout);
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
        if (!Objects.requireNonNullElse(saved.layout(), "").equals(layout)) {
            throw new InvalidTransferException("The export in " + part() + " was started with another format or other"
                    + " databases. Use the same options, or run the command without --resume.");
        }
        return saved;
    }

    /** Opens the data at the position of the progress, and discards what follows it. */
    FileChannel openFile(ExportProgress start) throws IOException, InvalidTransferException {
        if (start.bytes() > 0 && Files.size(part()) < start.bytes()) {
            throw new InvalidTransferException(part() + " has been truncated. Run the command without --resume.");
        }
        return FileChannel.open(
                        part(),
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                        Directories.PRIVATE_FILE)
                .truncate(start.bytes())
                .position(start.bytes());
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
