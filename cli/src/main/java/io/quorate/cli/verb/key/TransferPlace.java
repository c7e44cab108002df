package io.quorate.cli.verb.key;

import io.quorate.cli.CommandRefusedException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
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
    Optional<URI> redis() throws CommandRefusedException {
        if (file == null || !file.matches("(?s)(redis|valkey)s?://.*")) {
            return Optional.empty();
        }
        try {
            URI address = new URI(file.replaceFirst("^valkey", "redis")).parseServerAuthority();
            if (address.getHost() != null && address.getPath().matches("(/\\d{0,9})?")) {
                return Optional.of(address);
            }
        } catch (URISyntaxException malformed) { // Its message would show the password.
        }
        throw CommandRefusedException.usage(shown() + " is not an address such as redis://localhost:6379/0.");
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
            throw CommandRefusedException.usage(shown() + " is not a path: " + reason(e) + ".");
        }
    }

    static String reason(Exception e) {
        if (e instanceof CharacterCodingException) {
            return "it is not UTF-8 or UTF-16; save it as UTF-8";
        }
        return e.getClass() == IOException.class
                ? String.valueOf(e.getMessage()).replaceFirst("\\.$", "")
                : e.getClass().getSimpleName().replace("Exception", "") + " (" + e.getMessage() + ")";
    }
}
