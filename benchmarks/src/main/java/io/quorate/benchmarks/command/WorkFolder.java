package io.quorate.benchmarks.command;

import io.quorate.benchmarks.peers.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the stores of a run keep their files. */
final class WorkFolder {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Where the stores keep their files, in a new folder that is removed afterwards. It must be on a"
                            + " disk, not in memory. Default: the system's temporary folder.")
    private @Nullable Path parent;

    /** Makes a new one, on a disk that is one. */
    Path make() {
        Path within = parent;
        try {
            Path folder = within == null
                    ? Files.createTempDirectory("quorate-bench-")
                    : Files.createTempDirectory(Files.createDirectories(within.toAbsolutePath()), "quorate-bench-");
            if (Machine.fileSystem(folder).equals("tmpfs")) {
                Files.delete(folder);
                throw new IllegalStateException(folder.getParent()
                        + " is in memory, which syncs in no time: name a folder on a disk with --data.");
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
