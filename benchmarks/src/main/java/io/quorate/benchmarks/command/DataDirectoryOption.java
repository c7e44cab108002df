package io.quorate.benchmarks.command;

import io.quorate.benchmarks.peers.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --data} option. */
final class DataDirectoryOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The parent of the temporary data directory. It must be on a disk, not on tmpfs."
                    + " Default: the system's temporary directory.")
    private @Nullable Path parent;

    /** Creates a temporary directory, and rejects tmpfs. */
    Path make() {
        Path within = parent;
        try {
            Path directory = within == null
                    ? Files.createTempDirectory("quorate-bench-")
                    : Files.createTempDirectory(Files.createDirectories(within.toAbsolutePath()), "quorate-bench-");
            if (Machine.fileSystem(directory).equals("tmpfs")) {
                Files.delete(directory);
                throw new IllegalStateException(directory.getParent()
                        + " is on tmpfs, where fsync costs nothing. Choose a directory on a disk with --data.");
            }
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
