package io.quorate.transfer.export;

import static io.quorate.transfer.format.ProgressFile.require;

import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.format.ProgressFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The temporary files of an incomplete export: the data in {@code <name>.part}, and the progress in {@code
 * <name>.export-progress}.
 */
abstract class PartialExport implements ExportTarget {
    private final Path destination;
    private final String layout;
    private @Nullable FileChannel file;

    /** @param layout see {@link ExportProgress} */
    PartialExport(Path path, String layout, boolean isFile) throws CommandFailedException {
        this.destination = path.toAbsolutePath().normalize();
        this.layout = layout;
        if (destination.getFileName() == null) {
            throw CommandFailedException.usage(path + " is not a valid name for an export.");
        }
        if (isFile && Files.exists(destination) && !Files.isRegularFile(destination)) {
            throw CommandFailedException.usage(path
                    + " is not a regular file. Specify a file, - for standard output, or a directory with --folder.");
        }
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
    ExportProgress start(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = ExportProgress.start(scope, layout);

        if (Files.exists(part()) && !Files.exists(progress().path())) {
            throw CommandFailedException.usage(
                    part() + " already exists and does not belong to an export. Move or delete it.");
        }
        if (!Files.exists(part()) || !resume) {
            progress().save(start);
            return start;
        }
        ExportProgress saved = progress().load(start);
        String started = "The export in " + part() + " was started with ";
        require(saved.format() == ExportProgress.FORMAT, progress().path() + " was written by another release.");
        require(saved.prefix().equals(start.prefix()), started + "another --prefix or --db. Use the same options");
        require(
                Objects.requireNonNullElse(saved.layout(), "").equals(layout),
                started + "another format or other databases. Use the same options");
        return saved;
    }

    /** Opens the data at the position of the progress, and discards what follows it. */
    FileChannel openFile(ExportProgress start) throws IOException, CommandFailedException {
        require(start.bytes() == 0 || Files.size(part()) >= start.bytes(), part() + " has been truncated.");
        close();
        file = FileChannel.open(
                        part(),
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                        Directories.PRIVATE_FILE)
                .truncate(start.bytes())
                .position(start.bytes());
        return file;
    }

    @Override
    public long sync() throws IOException {
        Objects.requireNonNull(file).force(true);
        return file.size();
    }

    @Override
    public void saveProgress(ExportProgress progress) throws IOException {
        progress().save(progress);
    }

    @Override
    public void finish() throws IOException, CommandFailedException {
        DurableFiles.move(part(), destination);
        Directories.sync(destination.resolveSibling(""));
        Files.deleteIfExists(progress().path());
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
