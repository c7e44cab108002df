package io.quorate.benchmarks.command;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.SyncLatency;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A subcommand that starts its own clusters in a temporary directory. */
abstract class ClusterCommand extends ToolCommand {
    static final int VALUE_BYTES = 100;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The parent of the temporary data directory. It must be on a disk, not on tmpfs."
                    + " Default: the system's temporary directory.")
    private @Nullable Path parent;

    Workspace workspace(int keys, int valueBytes) {
        return workspace(keys, valueBytes, SyncLatency.NONE);
    }

    Workspace workspace(int keys, int valueBytes, SyncLatency latency) {
        return new Workspace(Unchecked.io(this::createDirectory), new Content(valueBytes), keys, latency);
    }

    void progress(String line) {
        output.event("progress", line);
    }

    /** Returns the launcher of the build that an option names. */
    Path launcher(String option, Path build) {
        Path launcher = build.toAbsolutePath().resolve("bin/quorate");
        if (!Files.isExecutable(launcher)) {
            throw usageError(option + " must be a directory that contains bin/quorate, but " + build + " does not.");
        }
        return launcher;
    }

    /** Creates a temporary directory, and rejects tmpfs. */
    private Path createDirectory() throws IOException {
        Path within = parent;
        Path directory = within == null
                ? Files.createTempDirectory("quorate-bench-")
                : Files.createTempDirectory(Files.createDirectories(within.toAbsolutePath()), "quorate-bench-");
        if (Machine.fileSystem(directory).equals("tmpfs")) {
            Files.delete(directory);
            throw new IllegalStateException(directory.getParent()
                    + " is on tmpfs, where fsync costs nothing. Choose a directory on a disk with --data.");
        }
        return directory;
    }
}
