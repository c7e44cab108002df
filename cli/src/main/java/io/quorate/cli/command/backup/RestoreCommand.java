package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Sentence;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.DatabaseMarkers;
import io.quorate.transfer.importer.ImportCounts;
import io.quorate.transfer.importer.ImportInput;
import io.quorate.transfer.importer.ImportOptions;
import io.quorate.transfer.importer.Importer;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate restore}: restores a whole backup into an empty cluster, or a key prefix into any cluster. */
@Command(
        name = "restore",
        description = {
            "Restores a backup, including revisions, into a running cluster that has no keys.",
            "With --prefix, writes the matching keys into any cluster as new versions. In another cluster, the"
                    + " fencing tokens of locks can be lower than before."
        })
public final class RestoreCommand extends AdminCommand {
    @Parameters(paramLabel = "TARGET", description = BackupSecretOptions.TARGET)
    private String target = "";

    @Mixin
    private BackupSecretOptions secrets = new BackupSecretOptions();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Uses the last restore point before this time, such as 2026-12-20T10:15:00Z or the output of"
                    + " date. Default: the newest.")
    private @Nullable String at;

    @Option(
            names = "--span",
            paramLabel = "N",
            description = "Uses only this span, as numbered by 'quorate backup list'.")
    private @Nullable Integer span;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Restores only the keys with this prefix, skipping keys that exist.")
    private @Nullable String prefix;

    @Option(names = "--overwrite", description = "With --prefix: also replaces existing keys. No key is deleted.")
    private boolean overwrite;

    @Option(
            names = "--prefix-with",
            paramLabel = "TEXT",
            description = "With --prefix: prepends this text to every key.")
    private String keyPrefix = "";

    @Option(
            names = "--accept-loss",
            description = "With --prefix: lets a database evict keys, and succeeds without an index that is refused.")
    private boolean acceptsLoss;

    @Option(names = "--users", description = "Also restores missing users and roles. Tokens are never restored.")
    private boolean users;

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        if (prefix == null && (overwrite || !keyPrefix.isEmpty())) {
            throw CommandFailedException.usage(
                    "--overwrite and --prefix-with require --prefix. Use --prefix '' for all keys.");
        }
        if (prefix != null) {
            DatabaseMarkers.requireNamedDatabases(prefix);
        }
        Optional<Instant> time =
                at == null ? Optional.empty() : Optional.of(Timestamps.parse("--at", at, ZoneId.systemDefault()));
        BackupOperations operations = new BackupOperations(admin, out::note);
        time.ifPresent(operations::flushFor);
        Catalog catalog = secrets.open(target, Catalog.Check.EXISTS);
        RestorePoints.Restorable point =
                new RestorePoints(catalog).at(time, span == null ? OptionalInt.empty() : OptionalInt.of(span));
        catalog.lost().stream()
                .findFirst()
                .ifPresent(lost -> out.note("Some restore points may be lost: " + lost + "."));
        Optional<CommandFailedException> shortfall;
        if (prefix == null) {
            operations.restore(BackupSecretOptions.absolute(target), point.location());
            out.print("restored to " + point.time(), BackupTargetCommands.json(point));
            catalog.latestRedisConfig()
                    .filter(latest ->
                            point.point().redis().isEmpty() && !latest.limits().isEmpty())
                    .ifPresent(latest -> new LimitCheck(admin, out::note).noteOmitted(latest));
            shortfall = isEmpty() ? Optional.of(foundNothing("the backup had no keys", point)) : Optional.empty();
        } else {
            if (!acceptsLoss) {
                new LimitCheck(admin, out::note)
                        .checkRoom(catalog, point.point(), Bytes.utf8(prefix), Bytes.utf8(keyPrefix));
            }
            shortfall = write(catalog, point, Bytes.utf8(prefix));
        }
        if (users) {
            operations.restoreUsers(BackupSecretOptions.absolute(target));
            out.note("Missing users and roles are restored. Existing ones and the security setting are unchanged.");
        }
        if (shortfall.isPresent()) {
            throw shortfall.get();
        }
    }

    /** A user who may restore need not be allowed to list keys. */
    private boolean isEmpty() throws CommandFailedException {
        try (QuorateClient client = BulkClient.open(cluster, out::note)) {
            return client.page(ListOptions.of("").pageSize(1)) instanceof PageResult.Page page
                    && page.items().isEmpty()
                    && page.cursor().isEmpty();
        }
    }

    /** Returns the failure if everything that could be restored is, but that is nothing, or incomplete. */
    private Optional<CommandFailedException> write(Catalog catalog, RestorePoints.Restorable point, Bytes keys)
            throws CommandFailedException {
        ImportOptions options = new ImportOptions(keyPrefix, !overwrite, false, false, false, acceptsLoss);
        Warnings warnings = new Warnings(out::note);
        Importer.Result result;
        try (ProgressMeter meter = new ProgressMeter(out, " It is safe to run the restore again.");
                Cluster destination = BulkClient.cluster(cluster, out::note)) {
            result = catalog.retryingWithoutLostFiles(() -> {
                try (Replay replay = Replay.ofAll(catalog, point.point(), keys)) {
                    ImportInput input = ImportInput.backup(replay, keys);
                    return new Importer(input, options, destination, System::currentTimeMillis, warnings, meter).run();
                } catch (IOException | CommandFailedException e) {
                    throw new IllegalStateException("importing records does not access files", e);
                }
            });
        }
        report(result, point);
        return !acceptsLoss && warnings.hasLoss()
                ? Optional.of(
                        CommandFailedException.usage(
                                "The restore is incomplete; the warnings above name what is missing. To do without it, add --accept-loss."))
                : ifNothingWritten(result.counts(), point);
    }

    private void report(Importer.Result result, RestorePoints.Restorable point) throws CommandFailedException {
        Map<String, Object> json = result.counts().json();
        json.putAll(BackupTargetCommands.json(point));
        out.print("as of " + point.time() + ": " + result.counts(), json);
        if (result.exitCode() != ExitCode.OK) {
            throw new CommandFailedException(
                    result.exitCode(),
                    result.stopped()
                            .map(why -> "The restore stopped at " + Sentence.terminated(why)
                                    + " It is safe to run it again.")
                            .orElse("The cluster rejected the keys listed above."));
        }
        result.counts().revisionNote().ifPresent(out::note);
    }

    private Optional<CommandFailedException> ifNothingWritten(ImportCounts counts, RestorePoints.Restorable point) {
        if (counts.written() + counts.writtenOrExisting() > 0) {
            return Optional.empty();
        }
        if (counts.existing() > 0) {
            return Optional.of(new CommandFailedException(
                    Problem.CONDITION_FAILED.exitCode(),
                    "Nothing was restored: the keys exist in the cluster. To replace their values, add --overwrite"
                            + (at == null ? " and choose a time before the change with --at." : ".")));
        }
        return Optional.of(foundNothing(
                counts.expired() > 0
                        ? "the TTLs have ended of all keys that had the prefix '" + prefix + "'"
                        : "no key had the prefix '" + prefix + "'",
                point));
    }

    private static CommandFailedException foundNothing(String reason, RestorePoints.Restorable point) {
        return new CommandFailedException(
                Problem.KEY_NOT_FOUND.exitCode(),
                "Nothing was restored: " + reason + " at " + point.time()
                        + ". If the keys were deleted before then, choose an earlier time with --at; 'quorate history"
                        + " KEY' shows when a key was deleted.");
    }
}
