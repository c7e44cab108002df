package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Sentence;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.importer.ImportCounts;
import io.quorate.transfer.importer.ImportInput;
import io.quorate.transfer.importer.ImportOptions;
import io.quorate.transfer.importer.Importer;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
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
            "With --prefix or --db, writes the matching keys into any cluster as new versions. In another cluster, the"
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
            description =
                    "Restores only the keys with this prefix, skipping keys that exist. Without --db, '' stands for the keys of all databases.")
    private @Nullable String prefix;

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Option(
            names = "--into-db",
            paramLabel = "N",
            description = "With --db: writes the keys into this database instead.")
    private @Nullable Integer intoNumber;

    @Option(
            names = "--overwrite",
            description = "With --prefix or --db: also replaces existing keys. No key is deleted.")
    private boolean overwrite;

    @Option(
            names = "--prefix-with",
            paramLabel = "TEXT",
            description = "With --prefix or --db: prepends this text to the name of every key.")
    private String keyPrefix = "";

    @Option(
            names = "--accept-loss",
            description =
                    "With --prefix or --db: lets a database evict keys, and succeeds without an index that is refused.")
    private boolean acceptsLoss;

    @Option(names = "--users", description = "Also restores missing users and roles. Tokens are never restored.")
    private boolean users;

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        boolean isFull = prefix == null && database.number().isEmpty();
        if (isFull && (overwrite || !keyPrefix.isEmpty())) {
            throw CommandFailedException.usage(
                    "--overwrite and --prefix-with require --prefix or --db. Use --prefix '' for all keys.");
        }
        if (intoNumber != null && (database.number().isEmpty() || !Numbering.isValid(intoNumber))) {
            throw CommandFailedException.usage("--into-db requires --db, and a number from 0 to 255.");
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
        if (isFull) {
            operations.restore(BackupSecretOptions.absolute(target), point.location());
            out.print("restored to " + point.time(), BackupTargetCommands.json(point));
            catalog.latestRedisConfig()
                    .filter(latest ->
                            point.point().redis().isEmpty() && !latest.limits().isEmpty())
                    .ifPresent(latest -> new LimitCheck(admin, out::note).noteOmitted(latest));
            shortfall = isEmpty() ? Optional.of(foundNothing("the backup had no keys", point)) : Optional.empty();
        } else {
            shortfall = write(admin, catalog, point);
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
            var page = new ClusterKeys(client)
                    .list(KeyPrefix.ALL, ListOptions.of("").pageSize(1));
            return page.records().isEmpty() && page.cursor().isEmpty();
        } catch (RequestFailedException unknown) {
            return false;
        }
    }

    /** Returns the failure if everything that could be restored is, but that is nothing, or incomplete. */
    private Optional<CommandFailedException> write(AdminClient admin, Catalog catalog, RestorePoints.Restorable point)
            throws CommandFailedException {
        Numbering ofBackup = catalog.numbering(point.point());
        KeyPrefix scope = DatabaseOption.scope(database.number(), Objects.requireNonNullElse(prefix, ""), ofBackup);
        Optional<Integer> into = intoNumber == null ? database.number() : Optional.of(intoNumber);
        ImportOptions options = new ImportOptions(keyPrefix, !overwrite, false, false, false, acceptsLoss);
        Warnings warnings = new Warnings(out::note);
        Importer.Result result;
        try (ProgressMeter meter = new ProgressMeter(out, " It is safe to run the restore again.");
                Cluster destination = BulkClient.cluster(cluster, out::note)) {
            if (!acceptsLoss) {
                Optional<Database> chosen = into.map(destination.keys().numbering()::database);
                new LimitCheck(admin, out::note)
                        .checkRoom(
                                catalog,
                                point.point(),
                                scope,
                                chosen,
                                Bytes.utf8(keyPrefix).length());
            }
            result = catalog.retryingWithoutLostFiles(() -> {
                try (Replay replay = Replay.ofAll(catalog, point.point(), scope)) {
                    ImportInput input = ImportInput.backup(replay, into);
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
                : ifNothingWritten(result.counts(), catalog, point, scope);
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
        result.destination(false).ifPresent(out::note);
        result.counts().revisionNote().ifPresent(out::note);
    }

    private Optional<CommandFailedException> ifNothingWritten(
            ImportCounts counts, Catalog catalog, RestorePoints.Restorable point, KeyPrefix scope)
            throws CommandFailedException {
        if (counts.written() + counts.writtenOrExisting() > 0) {
            return Optional.empty();
        }
        if (counts.existing() > 0) {
            return Optional.of(new CommandFailedException(
                    Problem.CONDITION_FAILED.exitCode(),
                    "Nothing was restored: the keys exist in the cluster. To replace their values, add --overwrite"
                            + (at == null ? " and choose a time before the change with --at." : ".")));
        }
        Numbering numbering = catalog.numbering(point.point());
        String where = scope.spansDatabases() ? "" : " in database " + numbering.number(scope.database());
        String had = " had the prefix '" + Objects.requireNonNullElse(prefix, "") + "'";
        if (database.number().isEmpty()
                && !scope.spansDatabases()
                && numbering.sharded() != 0
                && counts.expired() == 0
                && hasKeys(catalog, point, KeyPrefix.of(numbering.database(0), scope.name()))) {
            return Optional.of(new CommandFailedException(
                    Problem.KEY_NOT_FOUND.exitCode(),
                    "Nothing was restored: no key" + where + had + " at " + point.time()
                            + ", but some in database 0 did. Add --db 0."));
        }
        return Optional.of(foundNothing(
                counts.expired() > 0
                        ? "the TTLs have ended of all keys" + where + " that" + had
                        : "no key" + where + had,
                point));
    }

    private static boolean hasKeys(Catalog catalog, RestorePoints.Restorable point, KeyPrefix scope) {
        return catalog.retryingWithoutLostFiles(() -> {
            try (Replay replay = Replay.ofAll(catalog, point.point(), scope)) {
                return replay.records().hasNext();
            }
        });
    }

    private static CommandFailedException foundNothing(String reason, RestorePoints.Restorable point) {
        return new CommandFailedException(
                Problem.KEY_NOT_FOUND.exitCode(),
                "Nothing was restored: " + reason + " at " + point.time()
                        + ". If the keys were deleted before then, choose an earlier time with --at; 'quorate history"
                        + " KEY' shows when a key was deleted.");
    }
}
