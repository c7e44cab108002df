package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.client.ListOptions;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Sentence;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.Replay;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.storage.backup.RestorePoints.Restorable;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.importer.BackupSource;
import io.quorate.transfer.importer.ImportCounts;
import io.quorate.transfer.importer.ImportInput;
import io.quorate.transfer.importer.ImportOptions;
import io.quorate.transfer.importer.Importer;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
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
            "With --key, --prefix or --db, writes the matching keys into any cluster as new versions. In another cluster, the"
                    + " fencing tokens of locks can be lower than before."
        })
public final class RestoreCommand extends RemoteCommand {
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

    @Option(names = "--key", paramLabel = "KEY", description = "Restores only this key, unless it exists.")
    private @Nullable String key;

    @Option(names = "--dry-run", description = "Lists what the restore would change, and changes nothing.")
    private boolean isDryRun;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description =
                    "Restores only the keys with this prefix, skipping keys that exist. Without --db, '' stands for the keys of all databases.")
    private @Nullable String prefix;

    @Option(
            names = "--db",
            paramLabel = "N|FROM:TO",
            description =
                    "Restores only the keys of database N, or those of database FROM into database TO. Redis clients start in 0. Default: with a key or a prefix, the sharded database.")
    private @Nullable String database;

    @Option(
            names = "--overwrite",
            description = "With --key, --prefix or --db: also replaces existing keys. No key is deleted.")
    private boolean overwrite;

    @Option(
            names = "--prefix-with",
            paramLabel = "TEXT",
            description = "With --key, --prefix or --db: prepends this text to the name of every key.")
    private String keyPrefix = "";

    @Option(
            names = "--accept-loss",
            description =
                    "With --key, --prefix or --db: lets a database evict keys, and succeeds without an index that is refused.")
    private boolean acceptsLoss;

    @Option(names = "--users", description = "Also restores missing users and roles. Tokens are never restored.")
    private boolean users;

    @Override
    protected void execute() throws CommandFailedException {
        if (key != null && prefix != null) {
            throw CommandFailedException.usage("Use either --key or --prefix.");
        }
        boolean isFull = key == null && prefix == null && database == null;
        if (isFull && (overwrite || !keyPrefix.isEmpty())) {
            throw CommandFailedException.usage(
                    "--overwrite and --prefix-with require --key, --prefix or --db. Use --prefix '' for all keys.");
        }
        DatabaseMapping mapping =
                DatabaseMapping.parse(Optional.empty(), database == null ? List.of() : List.of(database));
        Optional<Instant> time =
                at == null ? Optional.empty() : Optional.of(Timestamps.parse("--at", at, ZoneId.systemDefault()));
        try (Cluster destination = BulkClient.cluster(cluster, out::note)) {
            BackupOperations operations = new BackupOperations(destination.controllers(), out::note);
            time.ifPresent(operations::flushFor);
            Catalog catalog = secrets.open(target, Catalog.Check.EXISTS);
            Restorable point =
                    new RestorePoints(catalog).at(time, span == null ? OptionalInt.empty() : OptionalInt.of(span));
            catalog.lost().stream()
                    .findFirst()
                    .ifPresent(lost -> out.note("Some restore points may be lost: " + lost + "."));
            if (isDryRun) {
                preview(new BackupState(catalog, point), mapping, destination, isFull);
                return;
            }
            Optional<CommandFailedException> shortfall = isFull
                    ? restoreAll(new BackupState(catalog, point), operations, destination)
                    : write(new BackupState(catalog, point), mapping, destination);
            if (users) {
                operations.restoreUsers(BackupSecretOptions.absolute(target));
                out.note("Missing users and roles are restored. Existing ones and the security setting are unchanged.");
            }
            if (shortfall.isPresent()) {
                throw shortfall.get();
            }
        }
    }

    private Optional<CommandFailedException> restoreAll(
            BackupState backup, BackupOperations operations, Cluster destination) throws CommandFailedException {
        Restorable point = backup.point();
        operations.restore(BackupSecretOptions.absolute(target), point.location());
        out.print("restored to " + point.time(), BackupTargetCommands.json(point));
        point.point()
                .redis()
                .filter(RedisConfig::hasRelaxed)
                .ifPresent(redis ->
                        out.note("As in the backup, these databases are relaxed: " + redis.relaxedRanges() + "."));
        backup.catalog()
                .latestRedisConfig()
                .filter(latest ->
                        point.point().redis().isEmpty() && !latest.limits().isEmpty())
                .ifPresent(latest -> noteOmitted(latest, limits(destination).keySet()));
        return Optional.of(foundNothing("the backup had no keys", point)).filter(_ -> isEmpty(destination));
    }

    private void preview(BackupState backup, DatabaseMapping mapping, Cluster destination, boolean isFull)
            throws CommandFailedException {
        if (isFull && !isEmpty(destination)) {
            throw new CommandFailedException(
                    "A restore of the whole backup would be refused, because the cluster has keys."
                            + " Choose keys with --key, --prefix or --db.");
        }
        Selection selection = select(backup, mapping, destination);
        Selection chosen =
                isFull ? new Selection(selection.scope(), Optional.empty(), backup.numbering()::number) : selection;
        if (!isFull && !acceptsLoss) {
            checkRoom(backup, chosen, destination);
        }
        var preview = new RestorePreview(destination.keys(), Bytes.utf8(keyPrefix), overwrite, out);
        String summary =
                backup.read(chosen.scope(), replay -> preview.list(chosen.source(replay, new Warnings(out::note))));
        if (isFull) {
            out.note(
                    "The Redis settings, size limits and durabilities of the backup would replace those of the cluster.");
        }
        if (users) {
            Set<String> missing =
                    new TreeSet<>(backup.catalog().access().users().keySet());
            missing.removeAll(destination.controllers().access().users().keySet());
            missing.forEach(name -> out.print("create   user " + name, Map.of("change", "create", "user", name)));
        }
        out.note("As of " + backup.point().time() + ": " + summary + ". Nothing was changed.");
    }

    /** The keys of a backup that the options choose, and the database that receives each. */
    private record Selection(KeyPrefix scope, Optional<Bytes> onlyKey, ToIntFunction<Database> numbers) {
        BackupSource source(Replay replay, Warnings warnings) {
            return new BackupSource(replay, onlyKey, numbers, warnings);
        }
    }

    private Selection select(BackupState backup, DatabaseMapping mapping, Cluster destination)
            throws CommandFailedException {
        Optional<Integer> from = Optional.of(mapping.firstSource()).filter(_ -> database != null);
        Bytes name = Bytes.utf8(Objects.requireNonNullElse(key, ""));
        KeyPrefix scope = key == null
                ? DatabaseOption.scope(from, Objects.requireNonNullElse(prefix, ""), backup.numbering())
                : KeyPrefix.of(DatabaseOption.of(from, name, backup.numbering()), name);
        Numbering numbering = destination.keys().numbering();
        List<String> renumbered = DatabaseOption.renumbered("restored", scope, backup.numbering(), numbering);
        if (from.isEmpty() && !renumbered.isEmpty() && (key != null || prefix != null)) {
            out.note(String.join(" ", renumbered) + " With --db N, a database keeps its number.");
        }
        return new Selection(
                scope,
                Optional.ofNullable(key).map(_ -> scope.database().stored(name)),
                each -> from.flatMap(mapping::target).orElse(numbering.number(each)));
    }

    /** A user who may restore need not be allowed to list keys. */
    private static boolean isEmpty(Cluster destination) {
        try {
            var page = destination.keys().list(KeyPrefix.ALL, ListOptions.of("").pageSize(1));
            return page.records().isEmpty() && page.cursor().isEmpty();
        } catch (RequestFailedException unknown) {
            return false;
        }
    }

    /** Returns none if the user may not see them. */
    private Map<Database, DatabaseLimit> limits(Cluster destination) {
        try {
            return destination.limits();
        } catch (RequestFailedException unknown) {
            out.note("The size limits of the databases were not checked: "
                    + Sentence.terminated(String.valueOf(unknown.getMessage())));
            return Map.of();
        }
    }

    /** Names the limits of a backup's label that a full restore has left out. */
    private void noteOmitted(RedisConfig latest, Set<Database> limited) {
        String cause = ", because the backup does not record the limits of that time. To set its latest one, run ";
        SizeLimit fallback = latest.defaultLimit();
        if (fallback.maxBytes() > 0 && limited.size() < Database.UNSHARDED.size()) {
            out.note("There is no default size limit%s'CONFIG SET maxmemory %d maxmemory-policy %s'."
                    .formatted(cause, fallback.maxBytes(), fallback.policy().label()));
        }
        for (SizeLimit limit : latest.limits()) {
            if (latest.hasOwnLimit(limit.database()) && !limited.contains(limit.database())) {
                out.note("Database %1$d has no size limit%2$s'quorate database limit %1$d %3$d --policy %4$s'."
                        .formatted(
                                latest.numbering().number(limit.database()),
                                cause,
                                limit.maxBytes(),
                                limit.policy().label()));
            }
        }
    }

    /** The keys of a backup at a restore point. */
    private record BackupState(Catalog catalog, Restorable point) {
        interface Reading<T> {
            T of(Replay replay) throws IOException, CommandFailedException;
        }

        Numbering numbering() {
            return catalog.numbering(point.point());
        }

        <T> T read(KeyPrefix scope, Reading<T> reading) {
            return catalog.retryingWithoutLostFiles(() -> {
                try (Replay replay = Replay.ofAll(catalog, point.point(), scope)) {
                    return reading.of(replay);
                } catch (IOException | CommandFailedException e) {
                    throw new IllegalStateException("importing records does not access files", e);
                }
            });
        }
    }

    /** Returns the failure if everything that could be restored is, but that is nothing, or incomplete. */
    private Optional<CommandFailedException> write(BackupState backup, DatabaseMapping mapping, Cluster destination)
            throws CommandFailedException {
        Selection selection = select(backup, mapping, destination);
        KeyPrefix scope = selection.scope();
        if (!acceptsLoss) {
            checkRoom(backup, selection, destination);
        }
        var options = new ImportOptions(keyPrefix, !overwrite, false, false, false, acceptsLoss, DatabaseMapping.ALL);
        Warnings warnings = new Warnings(out::note);
        Importer.Result result;
        try (ProgressMeter meter = new ProgressMeter(out, " It is safe to run the restore again.")) {
            result = backup.read(scope, replay -> {
                ImportInput input = new ImportInput(Optional.empty(), _ -> selection.source(replay, warnings));
                return new Importer(input, options, destination, System::currentTimeMillis, warnings, meter).run();
            });
        }
        report(result, backup.point());
        return !acceptsLoss && warnings.hasLoss()
                ? Optional.of(
                        CommandFailedException.usage(
                                "The restore is incomplete; the warnings above name what is missing. To do without it, add --accept-loss."))
                : ifNothingWritten(result.counts(), backup, scope);
    }

    /** Refuses keys that do not fit even into an empty database. The import stops before other evictions. */
    private void checkRoom(BackupState backup, Selection selection, Cluster destination) throws CommandFailedException {
        KeyPrefix scope = selection.scope();
        Map<Integer, DatabaseLimit> evicting = limits(destination).values().stream()
                .filter(DatabaseLimit::evicts)
                .collect(Collectors.toMap(DatabaseLimit::number, each -> each));
        int prefixBytes = Bytes.utf8(keyPrefix).length();
        List<DatabaseLimit> exceeded = evicting.isEmpty()
                ? List.of()
                : backup.read(
                        scope,
                        replay -> DatabaseLimit.exceededBy(
                                selection.source(replay, new Warnings(_ -> {})), evicting, prefixBytes));
        if (!exceeded.isEmpty()) {
            Database source =
                    scope.spansDatabases() ? exceeded.getFirst().limit().database() : scope.database();
            String earlier = backup.point()
                    .point()
                    .redis()
                    .map(then -> then.limitOf(source).maxBytes())
                    .map(bytes ->
                            " At the restore point, its limit was " + (bytes == 0 ? "none" : Output.size(bytes)) + ".")
                    .orElse("");
            throw new CommandFailedException("Nothing was restored: "
                    + exceeded.getFirst().advice() + ", choose a longer prefix, or add --accept-loss." + earlier);
        }
    }

    private void report(Importer.Result result, Restorable point) throws CommandFailedException {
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
            ImportCounts counts, BackupState backup, KeyPrefix scope) {
        if (counts.written() + counts.writtenOrExisting() > 0) {
            return Optional.empty();
        }
        if (counts.existing() > 0) {
            return Optional.of(new CommandFailedException(
                    Problem.CONDITION_FAILED.exitCode(),
                    "Nothing was restored: the keys exist in the cluster. To replace their values, add --overwrite"
                            + (at == null ? " and choose a time before the change with --at." : ".")));
        }
        Numbering numbering = backup.numbering();
        String where = scope.spansDatabases() ? "" : " in database " + numbering.number(scope.database());
        String had = key == null
                ? " had the prefix '" + Objects.requireNonNullElse(prefix, "") + "'"
                : " had the name '" + key + "'";
        if (counts.expired() > 0) {
            return Optional.of(foundNothing("the TTLs have ended of all keys" + where + " that" + had, backup.point()));
        }
        boolean isInZero = database == null
                && !scope.spansDatabases()
                && numbering.sharded() != 0
                && backup.read(KeyPrefix.of(numbering.database(0), scope.name()), replay -> {
                    Iterator<KeyedRecord> records = replay.records();
                    // A key comes before all others that begin with it.
                    return records.hasNext()
                            && (key == null
                                    || records.next()
                                            .key()
                                            .equals(numbering.database(0).stored(scope.name())));
                });
        return Optional.of(
                isInZero
                        ? new CommandFailedException(
                                Problem.KEY_NOT_FOUND.exitCode(),
                                "Nothing was restored: no key" + where + had + " at "
                                        + backup.point().time() + ", but some in database 0 did. Add --db 0.")
                        : foundNothing("no key" + where + had, backup.point()));
    }

    private static CommandFailedException foundNothing(String reason, Restorable point) {
        return new CommandFailedException(
                Problem.KEY_NOT_FOUND.exitCode(),
                "Nothing was restored: " + reason + " at " + point.time()
                        + ". If the keys were deleted before then, choose an earlier time with --at; 'quorate history"
                        + " KEY' shows when a key was deleted.");
    }
}
