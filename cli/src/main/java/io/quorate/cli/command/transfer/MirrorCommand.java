package io.quorate.cli.command.transfer;

import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.client.ListOptions;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.mirror.ClusterSite;
import io.quorate.transfer.mirror.Mirror;
import io.quorate.transfer.mirror.MirrorMetrics;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code quorate mirror}: replicates keys to another cluster. Resources stay open until the process exits, which is
 * safe at any time.
 */
@Command(
        name = "mirror",
        description = {
            "Continuously replicates this cluster's keys to another cluster, until Ctrl-C.",
            "After an outage of any length, it finds and repairs every difference, including deletions.",
            "Copies get new revisions, so the fencing tokens of locks can be lower than in the source."
        })
public final class MirrorCommand extends RemoteCommand {

    private static final long POLL_MILLIS = 200;

    private static final int POLLS_PER_LINE = 25;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "URL[,URL]",
            description = "The target cluster's controllers.")
    private String to = "";

    @Option(names = "--to-ca", paramLabel = "FILE", description = "Like --ca, for the target cluster.")
    private @Nullable Path toCa;

    @Option(
            names = "--to-credentials",
            paramLabel = "FILE",
            description = "Like --credentials, for the target cluster.")
    private @Nullable Path toCredentials;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description =
                    "Mirrors only the keys with this prefix. Default: all keys of --db, or without it of all databases.")
    private String prefix = "";

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Option(
            names = "--both-ways",
            description = "Replicates in both directions. If both clusters change a key, the last write wins."
                    + " Stops at a Redis collection.")
    private boolean bothWays;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            description = "The directory that records what has been replicated. Keep it between runs. Default:"
                    + " ./quorate-mirror.")
    private Path state = Path.of("quorate-mirror");

    @Option(names = "--once", description = "Exits as soon as the clusters are in sync.")
    private boolean once;

    @Option(
            names = "--metrics",
            paramLabel = "HOST:PORT",
            description = "Serves Prometheus metrics at /metrics on this address.")
    private @Nullable String metrics;

    @Override
    protected void execute() throws CommandFailedException {
        Optional<Integer> number = database.number();
        ClusterSite source = site(cluster);
        KeyPrefix scope = DatabaseOption.scope(number, prefix, source.numbering());
        ClusterSite target = targetSite(scope);
        if (source.id().equals(target.id())) {
            throw CommandFailedException.usage("--to refers to the source cluster. Specify a different cluster.");
        }
        DatabaseOption.renumbered("mirrored", scope, source.numbering(), target.numbering())
                .forEach(out::note);
        if (!prefix.isEmpty()) {
            database.prefixHint(source.cluster().keys().client(), prefix).ifPresent(out::note);
        }
        Mirror mirror = new Mirror(source, target, scope, bothWays, state, out::note);
        if (metrics != null) {
            MirrorMetrics.serve(
                    HostPort.parse(metrics)
                            .orElseThrow(() ->
                                    CommandFailedException.usage("--metrics must be HOST:PORT, such as 0.0.0.0:8090.")),
                    mirror);
        }
        if (!once) {
            mirror.followDefinitions();
        }
        // A signal is the normal end of a continuous mirror, but leaves the copy of --once incomplete.
        ShutdownHook signal = once
                ? ShutdownHook.beforeExit(
                        () -> out.note("Interrupted before the copy was complete. Run it again to continue."))
                : ShutdownHook.graceful(() -> {});
        try (signal) {
            reportProgress(mirror);
            if (once && !mirror.copyDefinitions()) {
                throw CommandFailedException.usage(
                        "The keys are copied, but not the search indexes or function libraries that the warnings above name."
                                + " Remove the cause, and run the command again.");
            }
        }
    }

    /** Connects to the target cluster. Errors are reworded to mention the {@code --to} options. */
    private ClusterSite targetSite(KeyPrefix scope) throws CommandFailedException {
        try {
            ClusterSite site = site(ControllerOption.of(to, toCa, toCredentials));
            site.cluster().keys().list(scope, ListOptions.of(scope.name()).pageSize(1));
            return site;
        } catch (CommandFailedException failure) {
            throw new CommandFailedException(
                    failure instanceof RequestFailedException request ? request.exitCode() : ExitCode.USAGE,
                    String.valueOf(failure.getMessage())
                            .replace("--controller or CONTROLLER", "--to")
                            .replace("--credentials or CREDENTIALS", "--to-credentials")
                            .replace(RequestFailedException.PASSWORD_HINT, "")
                            .replace("(see --ca)", "(see --to-ca)"));
        }
    }

    private static ClusterSite site(ControllerOption cluster) throws CommandFailedException {
        return ClusterSite.of(BulkClient.cluster(cluster, _ -> {}));
    }

    private void reportProgress(Mirror mirror) throws RequestFailedException {
        CompletableFuture<RequestFailedException> end = mirror.start();
        String shown = "";
        boolean done = false;
        for (long polls = 0; !done && Pause.millis(POLL_MILLIS); polls++) {
            Mirror.Status now = mirror.status();
            if (end.isDone()) {
                throw end.join();
            }
            done = once && now.lagMillis() == 0;
            String line = (now.lagMillis() == 0 ? "up to date" : "%.1f s behind".formatted(now.lagMillis() / 1e3))
                    + ", %,d changes copied".formatted(now.copied())
                    + now.evicting().stream()
                            .map(database -> "; database " + database + " of the target has evicted keys")
                            .collect(Collectors.joining())
                    + (now.trouble().isEmpty() ? "" : "; waiting: " + now.trouble());
            if ((done || polls % POLLS_PER_LINE == 0) && !line.equals(shown)) {
                out.print(line, now);
                shown = line;
            }
        }
    }
}
