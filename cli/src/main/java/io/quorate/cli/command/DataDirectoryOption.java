package io.quorate.cli.command;

import io.quorate.node.cluster.ClusterDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --data} option of commands that manage a local cluster. */
public final class DataDirectoryOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of the cluster. Default: ./quorate-data.")
    private Path root = Path.of("quorate-data");

    public ClusterDirectory directory() {
        return new ClusterDirectory(root);
    }
}
