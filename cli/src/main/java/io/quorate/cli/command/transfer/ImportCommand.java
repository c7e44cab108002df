package io.quorate.cli.command.transfer;

import io.quorate.api.Problem;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.RedisTlsOptions;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.format.TextFormats;
import io.quorate.transfer.importer.FileFormats;
import io.quorate.transfer.importer.ImportCounts;
import io.quorate.transfer.importer.ImportInput;
import io.quorate.transfer.importer.ImportOptions;
import io.quorate.transfer.importer.Importer;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import io.quorate.transfer.redis.RedisAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate import}: writes the records of a file, a directory or a Redis server to a cluster. */
@Command(
        name = "import",
        description = {
            "Imports an export, or a data directory of STORAGE=json or of Quorate's Python prototype: values,"
                    + " content types and remaining TTLs.",
            "FILE may also be redis://HOST:PORT[/DATABASE], an RDB or CSV file, an appendonlydir of Redis, or the output of"
                    + " 'etcdctl get -w json' or 'consul kv export'.",
            "The import is not atomic: records written before a failure stay written. Running it again"
                    + " is safe and writes the same values.",
            "Keys get new revisions, so the fencing tokens of locks can be lower than in the source."
        })
public final class ImportCommand extends RemoteCommand {
    /** The ignored columns and members that are named. */
    private static final int MAX_IGNORED = 20;

    private final Set<String> ignored = new LinkedHashSet<>();

    @Mixin
    private TransferLocation location = new TransferLocation();

    @Option(names = "--prefix-with", paramLabel = "TEXT", description = "Prepends this text to the name of every key.")
    private String keyPrefix = "";

    @Option(
            names = "--db",
            paramLabel = "N|FROM:TO",
            split = ",",
            description =
                    "Imports only the database FROM, into database TO; may be repeated. N stands for N:N, and also receives"
                            + " the keys for which the input names no database. Default: every key keeps the number of its"
                            + " database, and a key without one goes to the sharded database.")
    private List<String> databases = new ArrayList<>();

    @Option(
            names = "--strict",
            description = "Exits with code 2 if there is a warning, such as for the TTLs of hash fields. The keys are"
                    + " still written, unless --dry-run is given.")
    private boolean strict;

    @Option(
            names = "--accept-loss",
            description =
                    "Succeeds without what Quorate cannot keep, such as an index that it refuses, and lets a database"
                            + " evict keys. Default: fails, and stops before any eviction.")
    private boolean acceptsLoss;

    @Option(names = "--if-absent", description = "Writes only keys that do not exist yet.")
    private boolean onlyAbsent;

    @Option(
            names = "--dry-run",
            description = "Validates the input and shows the first keys, without writing anything.")
    private boolean dryRun;

    @Option(names = "--resume", description = "Resumes an interrupted import, or starts a new one if there is none.")
    private boolean resume;

    @Option(
            names = "--skip-bad",
            description = "Skips malformed records. Default: stops before the batch that contains one.")
    private boolean skipMalformed;

    @Option(
            names = "--ignore-extra",
            description = "Ignores unknown CSV columns and JSON members, and names them. Default: they are errors.")
    private boolean ignoresExtra;

    @Option(
            names = "--base-only",
            description =
                    "Imports a Redis snapshot without what follows it, such as the later writes of an append-only file."
                            + " Default: refuses a snapshot that may be incomplete.")
    private boolean baseOnly;

    @Option(
            names = "--as-json",
            description = "Stores Redis hashes, lists, sets and sorted sets as JSON strings. Default: as collections.")
    private boolean asJson;

    @Option(
            names = "--quotes",
            paramLabel = "auto|csv|none",
            description = "What a quote at the start of a CSV cell means. csv: it opens a quoted cell. none: it is an"
                    + " ordinary character. Default: auto, which is csv but stops at a cell that seems to contain"
                    + " rows.")
    private TextFormats.Quotes quotes = TextFormats.Quotes.AUTO;

    @Mixin
    private RedisTlsOptions tls = new RedisTlsOptions();

    @Override
    protected void execute() throws CommandFailedException {
        validate();
        DatabaseMapping given = DatabaseMapping.parse(location.redis().flatMap(RedisAddress::database), databases);
        DatabaseMapping mapping =
                location.redis().isPresent() && (asJson || !keyPrefix.isEmpty()) ? given.converted() : given;
        try (Cluster target = BulkClient.cluster(cluster, out::note)) {
            run(input(mapping), mapping, target);
        }
    }

    private void run(ImportInput input, DatabaseMapping mapping, Cluster target) throws CommandFailedException {
        ImportOptions options =
                new ImportOptions(keyPrefix, onlyAbsent, dryRun, resume, skipMalformed, acceptsLoss, mapping);
        String resumeHint = input.path().isEmpty() || dryRun ? "" : " Continue with --resume.";
        Warnings warnings = new Warnings(out::note);
        Importer.Result result;
        try (ProgressMeter meter = new ProgressMeter(out, resumeHint)) {
            result = new Importer(input, options, target, System::currentTimeMillis, warnings, meter).run();
        } catch (IOException e) {
            String shown = location.redis().map(RedisAddress::toString).orElseGet(location::displayName);
            throw CommandFailedException.usage(shown + " cannot be read: " + FileFailure.reason(e) + ".");
        }
        printNotes(result);
        Map<String, Object> json = result.counts().json();
        result.stopped().ifPresent(why -> json.put("stopped", why));
        out.print((dryRun ? "Dry run, nothing was written: " : "") + result.counts(), json);
        if (result.exitCode() != ExitCode.OK) {
            throw new CommandFailedException(
                    result.exitCode(),
                    result.stopped()
                            .map(why -> "The import stopped at " + Sentence.terminated(why) + resumeHint)
                            .orElse("Some records could not be imported; they are listed above."));
        }
        if (!dryRun && location.redis().isEmpty()) {
            result.counts().revisionNote().ifPresent(out::note);
        }
        checkComplete(warnings.hasLoss(), warnings.hasWarned());
        checkFound(result);
    }

    private void checkFound(Importer.Result result) throws CommandFailedException {
        ImportCounts counts = result.counts();
        if (counts.total() == counts.expired()
                && !result.hasIndexes()
                && (result.libraries() == 0 || !databases.isEmpty())) {
            throw new CommandFailedException(
                    Problem.KEY_NOT_FOUND.exitCode(),
                    "Nothing is imported, because the input has no "
                            + (counts.expired() > 0 ? "unexpired keys" : "keys")
                            + (databases.isEmpty() ? "." : " in the databases of --db."));
        }
    }

    private void validate() throws CommandFailedException {
        location.validate();
        if (dryRun && resume) {
            throw CommandFailedException.usage(
                    "--dry-run always reads the entire input, and cannot be combined with --resume.");
        }
        if (location.redis().isPresent() ? resume : asJson) {
            throw CommandFailedException.usage(
                    "--as-json applies only to Redis servers, and --resume only to files and directories.");
        }
    }

    private void checkComplete(boolean isIncomplete, boolean hasWarned) throws CommandFailedException {
        if ((isIncomplete && !acceptsLoss) || (strict && hasWarned)) {
            throw CommandFailedException.usage((isIncomplete && !acceptsLoss
                            ? "The import is incomplete; the warnings above name what is missing or changed. Correct the source, or add --accept-loss."
                            : "--strict does not allow the warnings above.")
                    + (dryRun ? "" : " The keys that were written remain in the cluster."));
        }
    }

    private void printNotes(Importer.Result result) {
        result.destination(dryRun).ifPresent(out::note);
        if (result.libraries() > 0) {
            out.note("Function libraries: " + result.libraries() + ".");
        }
        if (!ignored.isEmpty()) {
            out.note("Ignored: '" + String.join("', '", ignored)
                    + (ignored.size() < MAX_IGNORED ? "'." : "', and possibly more."));
        }
        if (dryRun && !out.isJson()) {
            for (Item.Key each : result.sample()) {
                out.note((result.databases().size() > 1 ? "database " + each.database() + ": " : "")
                        + KeyText.printable(each.whole().key(), KeyText.MAX_VALUE_CHARS) + " = "
                        + KeyText.printable(each.whole().record().value().bytes(), KeyText.MAX_VALUE_CHARS));
            }
        }
    }

    private boolean ignores(String name) {
        if (ignoresExtra && ignored.size() < MAX_IGNORED) {
            ignored.add(KeyText.printable(name, KeyText.MAX_VALUE_CHARS));
        }
        return ignoresExtra;
    }

    private ImportInput input(DatabaseMapping mapping) throws CommandFailedException {
        Optional<RedisAddress> redis = location.redis();
        if (tls.needsTls() && redis.filter(RedisAddress::tls).isEmpty()) {
            throw CommandFailedException.usage("--redis-ca and --redis-cert require a rediss:// address.");
        }
        boolean hasKeyFiles = location.isDirectory() && !AppendOnlyFiles.hasManifest(location.path());
        if (redis.isPresent()) {
            return ImportInput.server(tls.sockets(redis.get()), asJson, mapping);
        }
        FileFormats formats = new FileFormats(
                new TextFormats(quotes, this::ignores), baseOnly ? LaterWrites.IGNORED : LaterWrites.UNKNOWN);
        if (location.isStandardStream()) {
            return ImportInput.stream(System.in, formats);
        }
        return hasKeyFiles
                ? ImportInput.directory(location.path(), formats)
                : ImportInput.file(location.path(), formats);
    }
}
