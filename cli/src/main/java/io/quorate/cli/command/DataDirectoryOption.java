package io.quorate.cli.command;

import io.quorate.cli.cluster.ClusterDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The folder of the cluster that a verb is about. */
public final class DataDirectoryOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "quorate-data",
            description = "The cluster's folder. Default: ./quorate-data.")
    private Path root = Path.of("quorate-data");

    public ClusterDirectory directory() {
        return new ClusterDirectory(root);
    }
}
