package io.quorate.node.directory;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.text.TextDecoding;
import io.quorate.platform.tls.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file {@code secret} in a node's data directory. It has only the secret, so that a copy can serve as SECRET_FILE. */
public final class SecretFile {
    private SecretFile() {}

    public static Path in(Path directory) {
        return directory.resolve("secret");
    }

    /** Returns empty if the node has no secret. */
    public static Optional<ClusterSecret> read(Path directory) throws IOException, StartupException {
        Path file = in(directory);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        ClusterSecret secret = ClusterSecret.parse(TextDecoding.decode(Bytes.wrap(Files.readAllBytes(file))));
        if (secret.problem().isPresent()) {
            throw new StartupException("File " + file + " is corrupt. Start the node with the cluster's SECRET.");
        }
        return Optional.of(secret);
    }

    /** Replaces the file atomically and durably, unless it has this secret. Only its owner can read it. */
    public static void write(Path directory, ClusterSecret secret) throws IOException {
        Path file = in(directory);
        Bytes content = Bytes.utf8(secret.text() + "\n");
        if (Files.notExists(file) || !Bytes.wrap(Files.readAllBytes(file)).equals(content)) {
            DurableFiles.replacePrivately(file, content);
        }
    }
}
