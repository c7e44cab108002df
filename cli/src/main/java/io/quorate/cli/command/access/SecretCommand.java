package io.quorate.cli.command.access;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.directory.SecretFile;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.tls.ClusterSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate secret}: prints a new secret, or that of a node. */
@Command(name = "secret", description = "Prints a new secret for the nodes of a cluster, or the one that a node uses.")
public final class SecretCommand extends PrintingCommand {
    @Option(
            names = {"--data-dir", "--data"},
            paramLabel = "DIR",
            description = "Prints the secret of the node with this data directory, or with this dir of Redis.")
    private @Nullable Path directory;

    @Override
    public Integer call() throws CommandFailedException {
        String secret = (directory == null ? ClusterSecret.generate() : stored(directory)).text();
        out.print(secret, Map.of("secret", secret));
        return ExitCode.OK;
    }

    private static ClusterSecret stored(Path directory) throws CommandFailedException {
        try {
            Optional<ClusterSecret> secret = SecretFile.read(directory);
            return (secret.isPresent() ? secret : SecretFile.read(directory.resolve("quorate")))
                    .orElseThrow(
                            () -> new CommandFailedException(
                                    "There is no secret in " + directory + ". A node has one"
                                            + " once it has been started with SECRET or PASSWORD; check the directory in its output."));
        } catch (IOException e) {
            throw new CommandFailedException("Cannot read the secret in " + directory + " ("
                    + e.getClass().getSimpleName() + "). Run this command as the user that runs the node.");
        }
    }
}
