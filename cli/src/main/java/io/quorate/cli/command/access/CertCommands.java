package io.quorate.cli.command.access;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.command.Output;
import io.quorate.server.tls.CertificateAuthority;
import io.quorate.server.tls.InvalidCertificateException;
import io.quorate.server.tls.PemDirectory;
import io.quorate.server.tls.Subject;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate cert}: certificates for TLS. */
@Command(
        name = "cert",
        description = "Makes certificates for TLS: an authority first, then one for each process, and for users.",
        subcommands = {
            CertCommands.Authority.class,
            CertCommands.Worker.class,
            CertCommands.Controller.class,
            CertCommands.User.class
        })
public final class CertCommands implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    /** Makes an authority. */
    @Command(
            name = "authority",
            description = {
                "Makes an authority: DIR/ca.crt, which clients trust, and DIR/ca.key, which signs.",
                "Keep the key where no process of the cluster runs."
            })
    static final class Authority implements Callable<Integer> {
        private static final int YEARS = 10;
        private static final Duration LIFETIME = Duration.ofDays(365L * YEARS);

        @Mixin
        private Output output = new Output();

        @Parameters(paramLabel = "DIR", description = "The folder for both files.")
        private Path directory = Path.of(".");

        @Override
        public Integer call() throws InvalidCertificateException, GeneralSecurityException {
            PemDirectory files = new PemDirectory(directory);
            files.requireNoCa();
            CertificateAuthority issuer = CertificateAuthority.create("Quorate", LIFETIME);
            files.write(issuer);
            output.print(
                    "Made an authority in " + directory + "; it ends in " + YEARS + " years.",
                    Map.of("authority", directory.resolve("ca.crt").toString()));
            return ExitCode.OK;
        }
    }

    /** Makes a certificate for a worker. */
    @Command(
            name = "worker",
            description = {
                "Makes a certificate for the worker with the id NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.",
                "A process that is started with TLS_DIR=DIR takes up new files by itself."
            })
    static final class Worker extends IssueCommand {
        Worker() {
            super(Subject.Kind.WORKER);
        }
    }

    /** Makes a certificate for a controller. */
    @Command(
            name = "controller",
            description = {
                "Makes a certificate for the controller with the id NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.",
                "A process that is started with TLS_DIR=DIR takes up new files by itself."
            })
    static final class Controller extends IssueCommand {
        Controller() {
            super(Subject.Kind.CONTROLLER);
        }
    }

    /** Makes a certificate for a user. */
    @Command(
            name = "user",
            description = "Makes a certificate for the user NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.")
    static final class User extends IssueCommand {
        User() {
            super(Subject.Kind.USER);
        }
    }

    /** What the certificates of processes and users have in common. */
    abstract static class IssueCommand implements Callable<Integer> {
        private static final int MAX_DAYS = 3_650;

        @Mixin
        private Output output = new Output();

        @Parameters(index = "0", paramLabel = "NAME", description = "Whom it is for.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "DIR", description = "The folder for the files.")
        private Path directory = Path.of(".");

        @Option(
                names = "--authority",
                paramLabel = "DIR",
                required = true,
                description = "The folder of the authority that signs it.")
        private Path authority = Path.of(".");

        @Option(
                names = "--name",
                paramLabel = "NAME[,NAME]",
                split = ",",
                defaultValue = "localhost,127.0.0.1",
                description = "Names and IP addresses under which a process is reached. Default: localhost,127.0.0.1.")
        private List<String> names = List.of();

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "730",
                description = "How long it lasts, 1 to 3650 days. Default: 730.")
        private int days;

        @Option(names = "--replace", description = "Replaces the files that are there, as when the old ones end.")
        private boolean replace;

        private final Subject.Kind kind;

        IssueCommand(Subject.Kind kind) {
            this.kind = kind;
        }

        @Override
        public Integer call() throws CommandFailedException, InvalidCertificateException, GeneralSecurityException {
            if (days < 1 || days > MAX_DAYS) {
                throw CommandFailedException.usage("--days is from 1 to " + MAX_DAYS + ", not " + days + ".");
            }
            PemDirectory files = new PemDirectory(directory);
            if (!replace) {
                files.requireNoCertificate("name another folder, or say --replace.");
            }
            Subject subject = new Subject(kind, name);
            CertificateAuthority issuer = new PemDirectory(authority).authority();
            CertificateAuthority.Issued issued = issuer.issue(subject, names, Duration.ofDays(days));
            files.write(issuer, issued);
            String expiry = issued.certificate().getNotAfter().toInstant().toString();
            output.print(
                    "Made a certificate for " + subject + " (" + String.join(", ", names) + ") in " + directory
                            + "; it ends on " + expiry.substring(0, 10) + ".",
                    Map.of("kind", kind.unit(), "name", name, "names", names, "folder", directory.toString()));
            return ExitCode.OK;
        }
    }
}
