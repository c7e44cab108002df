package io.quorate.cli;

import io.quorate.api.Bytes;
import io.quorate.cli.command.CommandGroup;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.storage.backup.BackupException;
import io.quorate.transfer.key.ElementSpool;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The entry point of {@code quorate}. Builds the picocli model from {@link Subcommand}, runs the command, and maps
 * failures to exit codes.
 */
@Command(
        name = "quorate",
        mixinStandardHelpOptions = true,
        versionProvider = VersionCommand.class,
        description = "A distributed, strongly consistent key-value store with automatic failover.",
        scope = CommandLine.ScopeType.INHERIT)
public final class Main extends CommandGroup {
    /** Short, because a restarted container may have a new IP address under the same name. */
    private static final String NAME_CACHE_SECONDS = "1";

    public static void main(String[] arguments) {
        shortenNameCache();
        System.exit(run(new FileOutputStream(FileDescriptor.out), arguments));
    }

    /** Must precede the first lookup, at which the JVM reads these properties. */
    static void shortenNameCache() {
        Security.setProperty("networkaddress.cache.ttl", NAME_CACHE_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", NAME_CACHE_SECONDS);
    }

    /** Runs the command and returns its exit code. A command whose output could not be written has failed. */
    static int run(OutputStream out, String... arguments) {
        StandardOutput standard = new StandardOutput(out);
        System.setOut(standard.printer());
        if (!areDecodable(arguments)) {
            System.err.println("An argument is not valid UTF-8, or no UTF-8 locale is installed. Nothing was"
                    + " changed. Use 'quorate batch' for binary keys and values.");
            return ExitCode.USAGE;
        }
        int code = commandLineFor(arguments)
                .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
                .execute(arguments);
        System.out.flush();
        Optional<String> failure = standard.failure();
        failure.ifPresent(why -> System.err.println("The output is incomplete: " + why + "."));
        return code == ExitCode.OK && failure.isPresent() ? ExitCode.FAILED : code;
    }

    /**
     * Whether the JVM decoded the arguments without loss. It replaces undecodable bytes with U+FFFD, but the user may
     * also have typed that character; only the kernel's copy of the command line shows which.
     */
    private static boolean areDecodable(String... arguments) {
        if (Stream.of(arguments).noneMatch(argument -> argument.contains("\uFFFD"))) {
            return true;
        }
        try {
            return "UTF-8".equals(System.getProperty("sun.jnu.encoding"))
                    && Bytes.wrap(Files.readAllBytes(Path.of("/proc/self/cmdline")))
                            .asUtf8()
                            .isPresent();
        } catch (IOException noSuchFile) {
            return false;
        }
    }

    /** Returns the command line with all commands. */
    public static CommandLine commandLine() {
        return commandLine(List.of(Subcommand.values()));
    }

    /** Returns the command line with only the commands that these arguments need. */
    static CommandLine commandLineFor(String... arguments) {
        return commandLine(Subcommand.neededFor(arguments));
    }

    private static CommandLine commandLine(List<Subcommand> commands) {
        CommandLine root = new CommandLine(new Main());
        commands.forEach(command -> command.addTo(root));
        // An argument that starts with @ is a value, not a file of arguments.
        return root.setExpandAtFiles(false)
                .setHelpFactory(CommandHelp::new)
                .setParameterExceptionHandler((error, _) -> UsageErrors.report(error))
                .setExecutionExceptionHandler(Main::handleFailure)
                .setUsageHelpAutoWidth(true)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static int handleFailure(Exception failure, CommandLine command, CommandLine.ParseResult parsed)
            throws Exception {
        int code = switch (failure) {
            case InvalidCertificateException _ -> ExitCode.USAGE;
            case BackupException _, ElementSpool.SpoolException _ -> ExitCode.FAILED;
            case CommandFailedException failed -> failed.exitCode();
            default -> throw failure;
        };
        command.getErr().println(failure.getMessage());
        command.getErr().flush();
        return code;
    }
}
