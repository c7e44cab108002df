package io.quorate.cli.command.access;

import io.quorate.api.Bytes;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.command.Terminal;
import io.quorate.core.access.Passwords;
import io.quorate.server.text.TextDecoding;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The password that somebody is given, which is never on the command line. */
final class PasswordOption {
    private static final String STDIN = "-";
    private static final int MAX_BYTES = 1 << 10;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Takes the password from this file; - for the standard input. Default: asks on the terminal.")
    private @Nullable String file;

    /** Whether somebody has to be asked for it. */
    boolean isInteractive() {
        return file == null;
    }

    /** From the file, or else from the person at the terminal. */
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
            if (text.lines().count() == 1) {
                return text.lines().findFirst().orElseThrow();
            }
        } catch (CharacterCodingException malformed) {
            throw CommandFailedException.usage("The password in " + (file.equals(STDIN) ? "the standard input" : file)
                    + " is not valid UTF-8 or UTF-16. Convert it to UTF-8.");
        } catch (IOException e) {
            throw CommandFailedException.usage("The password cannot be read from " + file + " ("
                    + e.getClass().getSimpleName() + "): name a file that is yours.");
        }
        throw CommandFailedException.usage("A password is one line, and " + file + " has not one.");
    }

    private static String prompt(String user) throws CommandFailedException {
        if (!Terminal.isStdout()) {
            throw CommandFailedException.usage(
                    "There is no terminal to ask for the password: name a file with --password-file, or - for the"
                            + " standard input.");
        }
        Console console = Objects.requireNonNull(System.console());
        Optional<char[]> first = Optional.ofNullable(console.readPassword("New password for %s: ", user));
        Optional<char[]> second = Optional.ofNullable(console.readPassword("The same again: "));
        if (first.isEmpty() || second.isEmpty() || !Arrays.equals(first.get(), second.get())) {
            throw CommandFailedException.usage("The two are not the same. Nothing was changed.");
        }
        return new String(first.get());
    }
}
