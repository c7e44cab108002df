package io.quorate.cli.command.key;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.source.RedisAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file or the folder of an export or import. */
final class TransferPlace {
    private static final String STANDARD = "-";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "A file with one JSON object per line; - for the standard output or input.")
    private @Nullable String file;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Instead of FILE: a folder with one JSON file per key, like the data folder of the Python"
                    + " prototype and of STORAGE=json.")
    private @Nullable String folder;

    /** Refuses a command line that names neither or both. */
    void check() throws CommandRefusedException {
        if ((file == null) == (folder == null)) {
            throw CommandRefusedException.usage(
                    "Name either a FILE, - for the standard output or input, or a --folder.");
        }
    }

    boolean isStandard() {
        return STANDARD.equals(file);
    }

    /** The address of a Redis, if FILE is meant as one. */
    Optional<RedisAddress> redis() throws CommandRefusedException {
        return file != null && RedisAddress.isUrl(file)
                ? Optional.of(RedisAddress.parse(file, Optional.ofNullable(System.getenv("REDISCLI_AUTH"))))
                : Optional.empty();
    }

    boolean isFolder() {
        return folder != null;
    }

    /** The place as it was given, without a password. */
    String shown() {
        return isStandard() ? "the standard output or input" : given().replaceFirst("://.*@", "://");
    }

    private String given() {
        return String.valueOf(folder == null ? file : folder);
    }

    Path path() throws CommandRefusedException {
        try {
            return Path.of(given());
        } catch (InvalidPathException e) {
            throw CommandRefusedException.usage(shown() + " is not a path: " + FileFailure.reason(e) + ".");
        }
    }
}
