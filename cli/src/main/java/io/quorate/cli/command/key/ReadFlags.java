package io.quorate.cli.command.key;

import io.quorate.api.Consistency;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Revision;
import io.quorate.client.ReadOptions;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The consistency options of a read. */
final class ReadFlags {
    @Option(
            names = "--consistency",
            paramLabel = "linearizable|bounded|local",
            description = "linearizable: the latest value; bounded: the value of any replica that is at most"
                    + " --max-staleness behind; local: the value of any replica. Default: linearizable.")
    private String consistency = "linearizable";

    @Option(
            names = "--max-staleness",
            paramLabel = "TIME",
            description = "The maximum staleness of a bounded read: 1ms to 1h. Default: 500ms.")
    private @Nullable String maxStaleness;

    @Option(
            names = "--min-revision",
            paramLabel = "REVISION",
            description = "Reads at this revision or later. Use a revision that 'put' or 'get -o json' printed"
                    + " for a key of the same partition.")
    private @Nullable String minRevision;

    ReadOptions options() throws RequestFailedException {
        return new ReadOptions(consistency(), staleness(), minimum());
    }

    private Consistency consistency() throws RequestFailedException {
        return switch (consistency) {
            case "linearizable" -> Consistency.LINEARIZABLE;
            case "bounded" -> Consistency.BOUNDED;
            case "local" -> Consistency.LOCAL;
            default ->
                throw RequestFailedException.badRequest(
                        "Unknown consistency '" + consistency + "'. Use linearizable, bounded or local.");
        };
    }

    private Optional<Duration> staleness() throws RequestFailedException {
        if (maxStaleness == null) {
            return Optional.empty();
        }
        if (LifetimeText.parse(maxStaleness).orElse(Lifetime.FOREVER) instanceof Lifetime.For(long millis)) {
            return Optional.of(Duration.ofMillis(millis));
        }
        throw RequestFailedException.badRequest(
                "--max-staleness must be an integer with the unit ms, s, m or h, from 1ms to 1h, not '" + maxStaleness
                        + "'.");
    }

    private Optional<Revision> minimum() throws RequestFailedException {
        if (minRevision == null) {
            return Optional.empty();
        }
        Optional<Revision> revision = Revision.parse(minRevision.replace("\"", ""));
        if (revision.isEmpty()) {
            throw RequestFailedException.badRequest(
                    "--min-revision must be a revision such as 7-41, not '" + minRevision + "'.");
        }
        return revision;
    }
}
