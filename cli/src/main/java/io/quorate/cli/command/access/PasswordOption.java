package io.quorate.cli.command.access;

import io.quorate.api.Bytes;
import io.quorate.cli.command.Terminal;
import io.quorate.core.access.Passwords;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.TextDecoding;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads a new password from a file or the terminal, never from the command line. */
final class PasswordOption {
    private static final String STDIN = "-";
    private static final int MAX_BYTES = 1 << 10;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Reads the password from this file, or from standard input for -. Default: prompts for it.")
    private @Nullable String file;

    boolean isInteractive() {
        return file == null;
    }

    String get(String user) throws CommandFailedException {
        String password = file == null ? prompt(user) : read(file);
        Optional<String> problem = Passwords.problem(password);
        if (problem.isPresent()) {
            throw CommandFailedException.usage(problem.get());
        }
        return password;
    }

    private static String read(String file) throws CommandFailedException {
        try (InputStream in = file.equals(STDIN) ? System.in : Files.newInputStream(Path.of(file))) {
            String text = TextDecoding.decode(Bytes.wrap(in.readNBytes(MAX_BYTES)));
            List<String> lines = text.lines().filter(line -> !line.isEmpty()).toList();
            if (lines.size() == 1) {
                return lines.getFirst();
            }
        } catch (CharacterCodingException malformed) {
            throw CommandFailedException.usage("The password in " + (file.equals(STDIN) ? "standard input" : file)
                    + " is not valid UTF-8 or UTF-16. Convert it to UTF-8.");
        } catch (IOException e) {
            throw CommandFailedException.usage("Cannot read the password from " + file + " ("
                    + e.getClass().getSimpleName() + "). Check the path and its permissions.");
        }
        throw CommandFailedException.usage("The password file " + file + " must contain exactly one line.");
    }

    private static String prompt(String user) throws CommandFailedException {
        if (!Terminal.isStdout()) {
            throw CommandFailedException.usage(
                    "Cannot prompt for a password without a terminal. Use --password-file FILE, or"
                            + " --password-file - for standard input.");
        }
        Console console = Objects.requireNonNull(System.console());
        Optional<char[]> first = Optional.ofNullable(console.readPassword("New password for %s: ", user));
        Optional<char[]> second = Optional.ofNullable(console.readPassword("Repeat the password: "));
        if (first.isEmpty() || second.isEmpty() || !Arrays.equals(first.get(), second.get())) {
            throw CommandFailedException.usage("The passwords do not match. Nothing was changed.");
        }
        return new String(first.get());
    }
}
