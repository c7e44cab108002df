package io.quorate.cli.command.transfer;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.transfer.redis.RedisAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file or directory argument of an export or import. */
final class TransferLocation {
    private static final String STANDARD = "-";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "A JSON Lines or RDB file; - for standard output or input.")
    private @Nullable String file;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Instead of FILE: a directory with one JSON file per key, as written by STORAGE=json and by"
                    + " Quorate's Python prototype.")
    private @Nullable String directory;

    /** Requires exactly one of FILE and {@code --folder}. */
    void validate() throws CommandFailedException {
        if ((file == null) == (directory == null)) {
            throw CommandFailedException.usage(
                    "Specify either a FILE (- for standard output or input) or --folder DIR.");
        }
    }

    boolean isStandardStream() {
        return STANDARD.equals(file);
    }

    /** Returns the Redis address, if FILE is a URL. */
    Optional<RedisAddress> redis() throws CommandFailedException {
        return file != null && RedisAddress.isUrl(file)
                ? Optional.of(RedisAddress.parse(file, Optional.ofNullable(System.getenv("REDISCLI_AUTH"))))
                : Optional.empty();
    }

    boolean isDirectory() {
        return directory != null;
    }

    /** Returns the location as it was given, without credentials. */
    String displayName() {
        return isStandardStream() ? "standard output or input" : given().replaceFirst("://.*@", "://");
    }

    private String given() {
        return String.valueOf(directory == null ? file : directory);
    }

    Path path() throws CommandFailedException {
        try {
            return Path.of(given());
        } catch (InvalidPathException e) {
            throw CommandFailedException.usage(displayName() + " is not a valid path: " + FileFailure.reason(e) + ".");
        }
    }
}
