package io.quorate.cli.command.access;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.command.Output;
import io.quorate.server.tls.CertificateRefusedException;
import io.quorate.server.tls.Issuer;
import io.quorate.server.tls.PemFolder;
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
        subcommands = {Cert.Authority.class, Cert.Worker.class, Cert.Controller.class, Cert.User.class})
public final class Cert implements Runnable {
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
        private static final Duration LIFE = Duration.ofDays(365L * YEARS);

        @Mixin
        private Output output = new Output();

        @Parameters(paramLabel = "DIR", description = "The folder for both files.")
        private Path folder = Path.of(".");

        @Override
        public Integer call() throws CertificateRefusedException, GeneralSecurityException {
            PemFolder files = new PemFolder(folder);
            files.mustLackAuthority();
            Issuer issuer = Issuer.create("Quorate", LIFE);
            files.write(issuer);
            output.print(
                    "Made an authority in " + folder + "; it ends in " + YEARS + " years.",
                    Map.of("authority", folder.resolve("ca.crt").toString()));
            return ExitCode.DONE;
        }
    }

    /** Makes a certificate for a worker. */
    @Command(
            name = "worker",
            description = {
                "Makes a certificate for the worker with the id NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.",
                "A process that is started with TLS_DIR=DIR takes up new files by itself."
            })
    static final class Worker extends Certificate {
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
    static final class Controller extends Certificate {
        Controller() {
            super(Subject.Kind.CONTROLLER);
        }
    }

    /** Makes a certificate for a user. */
    @Command(
            name = "user",
            description = "Makes a certificate for the user NAME: DIR/tls.crt, DIR/tls.key and DIR/ca.crt.")
    static final class User extends Certificate {
        User() {
            super(Subject.Kind.USER);
        }
    }

    /** What the certificates of processes and users have in common. */
    abstract static class Certificate implements Callable<Integer> {
        private static final int MOST_DAYS = 3_650;

        @Mixin
        private Output output = new Output();

        @Parameters(index = "0", paramLabel = "NAME", description = "Whom it is for.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "DIR", description = "The folder for the files.")
        private Path folder = Path.of(".");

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

        Certificate(Subject.Kind kind) {
            this.kind = kind;
        }

        @Override
        public Integer call() throws CommandRefusedException, CertificateRefusedException, GeneralSecurityException {
            if (days < 1 || days > MOST_DAYS) {
                throw CommandRefusedException.usage("--days is from 1 to " + MOST_DAYS + ", not " + days + ".");
            }
            PemFolder files = new PemFolder(folder);
            if (!replace) {
                files.mustLackCertificate("name another folder, or say --replace.");
            }
            Subject whom = new Subject(kind, name);
            Issuer issuer = new PemFolder(authority).authority();
            Issuer.Issued issued = issuer.issue(whom, names, Duration.ofDays(days));
            files.write(issuer, issued);
            String ends = issued.certificate().getNotAfter().toInstant().toString();
            output.print(
                    "Made a certificate for " + whom + " (" + String.join(", ", names) + ") in " + folder
                            + "; it ends on " + ends.substring(0, 10) + ".",
                    Map.of("kind", kind.unit(), "name", name, "names", names, "folder", folder.toString()));
            return ExitCode.DONE;
        }
    }
}
