package io.quorate.cli.command.access;

import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cert}: creates TLS certificates. */
@Command(
        name = "cert",
        description = "Creates a certificate authority (CA) and TLS certificates for nodes and users.",
        subcommands = {
            CertCommands.Authority.class,
            CertCommands.Node.class,
            CertCommands.Worker.class,
            CertCommands.Controller.class,
            CertCommands.User.class
        })
public final class CertCommands extends CommandGroup {
    @Command(
            name = "authority",
            description = {
                "Creates a CA: DIR/ca.crt, which clients trust, and the signing key DIR/ca.key.",
                "Store the key on a machine that runs no node of the cluster."
            })
    static final class Authority extends PrintingCommand {
        private static final int YEARS = 10;
        private static final Duration VALIDITY = Duration.ofDays(365L * YEARS);

        @Parameters(paramLabel = "DIR", description = "The output directory.")
        private Path directory = Path.of(".");

        @Override
        public Integer call() throws InvalidCertificateException, GeneralSecurityException {
            PemDirectory files = new PemDirectory(directory);
            files.requireNoCa();
            CertificateAuthority issuer = CertificateAuthority.create("Quorate", VALIDITY);
            files.write(issuer);
            out.print(
                    "Created a CA in " + directory + ". It expires in " + YEARS + " years.",
                    Map.of("authority", directory.resolve("ca.crt").toString()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "node",
            description = {
                "Issues a certificate for 'quorate serve' with ID NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.",
                "A node started with TLS_DIR=DIR reloads the files when they change."
            })
    static final class Node extends IssueCommand {}

    @Command(
            name = "worker",
            description = {
                "Issues a certificate for the worker with ID NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.",
                "A node started with TLS_DIR=DIR reloads the files when they change."
            })
    static final class Worker extends IssueCommand {}

    @Command(
            name = "controller",
            description = {
                "Issues a certificate for the controller with ID NAME: DIR/tls.crt, DIR/tls.key and" + " DIR/ca.crt.",
                "A node started with TLS_DIR=DIR reloads the files when they change."
            })
    static final class Controller extends IssueCommand {}

    @Command(
            name = "user",
            description = "Issues a client certificate for the user NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.")
    static final class User extends IssueCommand {}

    /** Issues a certificate for the kind of subject that the command is named after. */
    abstract static class IssueCommand extends PrintingCommand {
        private static final int MAX_DAYS = 3_650;

        @Parameters(index = "0", paramLabel = "NAME", description = "The node ID or user name.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "DIR", description = "The output directory.")
        private Path directory = Path.of(".");

        @Option(
                names = "--authority",
                paramLabel = "DIR",
                required = true,
                description = "The directory of the signing CA.")
        private Path authority = Path.of(".");

        @Option(
                names = "--name",
                paramLabel = "NAME[,NAME]",
                split = ",",
                defaultValue = "localhost,127.0.0.1",
                description = "The host names and IP addresses of the node. Default: localhost,127.0.0.1.")
        private List<String> names = List.of();

        @Option(names = "--days", paramLabel = "N", description = "The validity period, 1 to 3650 days. Default: 730.")
        private int days = 730;

        @Option(names = "--replace", description = "Overwrites existing files, for example to renew a certificate.")
        private boolean replace;

        @Override
        public Integer call() throws CommandFailedException, InvalidCertificateException, GeneralSecurityException {
            if (days < 1 || days > MAX_DAYS) {
                throw CommandFailedException.usage("--days must be between 1 and " + MAX_DAYS + ", not " + days + ".");
            }
            PemDirectory files = new PemDirectory(directory);
            if (!replace) {
                files.requireNoCertificate("choose another directory, or add --replace.");
            }
            Subject.Kind kind = Subject.Kind.valueOf(spec.name().toUpperCase(Locale.ROOT));
            Subject subject = new Subject(kind, name);
            CertificateAuthority issuer = new PemDirectory(authority).authority();
            CertificateAuthority.Issued issued = issuer.issue(subject, names, Duration.ofDays(days));
            files.write(issuer, issued);
            String expiry = issued.certificate().getNotAfter().toInstant().toString();
            out.print(
                    "Issued a certificate for " + subject + " (" + String.join(", ", names) + ") in " + directory
                            + ". It expires on " + expiry.substring(0, 10) + ".",
                    Map.of("kind", kind.unit(), "name", name, "names", names, "folder", directory.toString()));
            return ExitCode.OK;
        }
    }
}
