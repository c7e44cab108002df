package io.quorate.cli.transfer;

import io.quorate.server.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What an export writes until it is whole, beside the name that it then gets: {@code <name>.part}, and in
 * {@code <name>.export-progress} how far it is.
 *
 * @param destination the name, absolute
 */
record PartialExport(Path destination) {
    static PartialExport of(Path path) throws InvalidTransferException {
        Path destination = path.toAbsolutePath().normalize();
        if (destination.getFileName() == null) {
            throw new InvalidTransferException(path + " is not a name that an export can have.");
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

    /** Where to begin: where an interrupted export ended, if that is wanted and there is one, else at the start. */
    ExportProgress open(String prefix, boolean resume) throws IOException, InvalidTransferException {
        ExportProgress start = ExportProgress.start(prefix);
        boolean hasProgress = Files.exists(progress().path());
        if (Files.exists(part()) && !hasProgress) {
            throw new InvalidTransferException(part() + " is in the way, and not of an export: move it away.");
        }
        if (!Files.exists(part()) || !resume) {
            progress().save(start);
            return start;
        }
        ExportProgress saved = progress().load().orElse(start);
        if (saved.format() != ExportProgress.FORMAT) {
            throw new InvalidTransferException(progress().path() + " is of another release: begin without --resume.");
        }
        if (!saved.prefix().equals(prefix)) {
            throw new InvalidTransferException("The export in " + part() + " is of the keys with the prefix '"
                    + saved.prefix() + "': go on with that, or begin without --resume.");
        }
        return saved;
    }

    void saveProgress(ExportProgress progress) throws IOException {
        progress().save(progress);
    }

    /** Gives what is on disk its name. */
    void finish() throws IOException {
        DurableFiles.move(part(), destination);
        DurableFiles.syncDirectory(ProgressFile.directoryOf(destination));
        progress().delete();
    }
}
