package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.KeyText;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.KeyVersions;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.transfer.admin.AdminClient;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate history}: the versions of a key in a backup. */
@Command(name = "history", description = "Shows the past versions of a key from a backup.")
public final class HistoryCommand extends AdminCommand {
    private static final int MAX_LIMIT = 100_000;

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Option(
            names = "--from",
            paramLabel = "TARGET",
            description = BackupSecretOptions.TARGET + " Default: the target of the running backup.")
    private @Nullable String target;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of versions, counting from the newest. Default: 100.")
    private int limit = 100;

    @Mixin
    private BackupSecretOptions secrets = new BackupSecretOptions();

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw CommandFailedException.usage("--limit must be between 1 and " + MAX_LIMIT + ", not " + limit + ".");
        }
        Optional<Integer> number = database.number();
        String from = target == null
                ? admin.backup().backup().map(AdminApi.Backup::target).orElse("")
                : target;
        if (from.isEmpty()) {
            throw CommandFailedException.usage("No backup is running. Specify a backup target with --from.");
        }
        Catalog catalog = secrets.open(from, Catalog.Check.EXISTS);
        RestorePoints points = new RestorePoints(catalog);
        RestorePoints.Restorable newest = points.at(Optional.empty(), OptionalInt.empty());
        Numbering numbering = catalog.numbering(newest.point());
        Database chosen = DatabaseOption.of(number, Bytes.utf8(key), numbering);
        List<KeyVersions.Version> versions = versions(catalog, newest, chosen);
        versions.forEach(this::print);
        if (points.spans().size() > 1 || !catalog.lost().isEmpty()) {
            out.note("The backup has gaps, so versions may be missing.");
        }
        if (versions.isEmpty()) {
            boolean isInZero = number.isEmpty()
                    && numbering.sharded() != 0
                    && !versions(catalog, newest, numbering.database(0)).isEmpty();
            throw new CommandFailedException(
                    Problem.KEY_NOT_FOUND.exitCode(),
                    "The backup, which ends at " + newest.time() + ", contains no version of this key in database "
                            + numbering.number(chosen) + (isInZero ? ", but it does in database 0. Add --db 0." : "."));
        }
    }

    private List<KeyVersions.Version> versions(Catalog catalog, RestorePoints.Restorable newest, Database chosen) {
        return catalog.retryingWithoutLostFiles(
                () -> KeyVersions.of(catalog, newest.point().partitioning(), chosen.stored(Bytes.utf8(key)), limit));
    }

    private void print(KeyVersions.Version version) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("time", Instant.ofEpochMilli(version.millis()).toString());
        json.put("revision", version.revision().toString());
        json.put("event", version.event().name().toLowerCase(Locale.ROOT));
        String line = String.format("%-24s  %-8s  %s", json.values().toArray());
        Optional<Value> value = version.record().map(Record::value);
        value.ifPresent(stored -> KeyText.putValue(json, stored));
        out.print(
                line
                        + value.map(stored -> "  " + KeyText.printable(stored.bytes(), KeyText.MAX_VALUE_CHARS))
                                .orElse(""),
                json);
    }
}
