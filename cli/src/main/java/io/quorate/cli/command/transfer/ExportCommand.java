package io.quorate.cli.command.transfer;

import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.export.DirectoryTarget;
import io.quorate.transfer.export.ExportTarget;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.export.JsonLinesTarget;
import io.quorate.transfer.export.RdbTarget;
import io.quorate.transfer.export.StreamTarget;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Warnings;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate export}: writes the keys of a cluster to a file or directory. */
@Command(
        name = "export",
        description = {
            "Exports keys with their values, content types and expiry times to a JSON Lines file, or to"
                    + " a directory with one JSON file per key. With --format rdb, writes a file that Valkey and Redis load.",
            "It is a snapshot of each partition, and so of each database other than the sharded one, while writes continue.",
            "The output is written to FILE.part or DIR.part, and renamed when it is complete."
        })
public final class ExportCommand extends RemoteCommand {
    @Mixin
    private TransferLocation location = new TransferLocation();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Exports only the keys with this prefix, in the database of --db or else in the sharded one.")
    private String prefix = "";

    @Option(names = "--resume", description = "Resumes an interrupted export, or starts a new one if there is none.")
    private boolean resume;

    @Option(
            names = "--format",
            paramLabel = "json|rdb|rdb-redis",
            description = "The format of FILE, whatever its name. If hash fields have TTLs, rdb requires Valkey 9,"
                    + " and rdb-redis requires Redis 7.4. Default: json.")
    private @Nullable String format;

    @Option(
            names = "--db",
            paramLabel = "N|FROM:TO",
            split = ",",
            description = "Exports only the database N. For an RDB file, it may be repeated, and FROM:TO writes FROM as"
                    + " database TO. Default: all databases, unless there is a prefix.")
    private List<String> databases = new ArrayList<>();

    @Option(
            names = "--accept-loss",
            description =
                    "Succeeds without the search indexes or function libraries that cannot be read. Default: writes"
                            + " the rest, and exits with code 2.")
    private boolean acceptsLoss;

    @Override
    protected void execute() throws CommandFailedException {
        location.validate();
        Optional<RdbFormat> rdb = rdbFormat();
        DatabaseMapping mapping = DatabaseMapping.parse(Optional.empty(), databases);
        if (databases.size() > 1 && !prefix.isEmpty()) {
            throw CommandFailedException.usage("--prefix applies to one database, so it allows only one --db.");
        }
        Optional<Integer> only = Optional.of(mapping.firstSource()).filter(_ -> databases.size() == 1);
        String resumeHint = location.isStandardStream() ? "" : " Continue with --resume.";
        AtomicLong keys = new AtomicLong();
        Warnings warnings = new Warnings(out::note);
        try (ProgressMeter meter = new ProgressMeter(out, resumeHint);
                Cluster source = BulkClient.cluster(cluster, out::note);
                ExportTarget target = target(rdb, mapping, source, warnings)) {
            KeyPrefix scope = DatabaseOption.scope(only, prefix, source.keys().numbering());
            new Exporter(source.keys(), source::redis, scope, target, meter.andThen(keys::set), warnings)
                    .run(source.identity().id(), resume);
            if (keys.get() == 0 && databases.isEmpty() && !prefix.isEmpty()) {
                new DatabaseOption().prefixHint(source.keys().client(), prefix).ifPresent(out::note);
            }
        } catch (RequestFailedException | IOException e) {
            String reason = e instanceof IOException unwritable
                    ? location.displayName() + " cannot be written: " + FileFailure.reason(unwritable)
                    : String.valueOf(e.getMessage());
            throw new CommandFailedException(
                    e instanceof RequestFailedException failure ? failure.exitCode() : ExitCode.FAILED,
                    keys + " keys were exported before this error: " + Sentence.terminated(reason) + resumeHint);
        }
        report(keys.get(), warnings);
    }

    private void report(long keys, Warnings warnings) throws CommandFailedException {
        if (location.isStandardStream()) {
            out.note(keys + " keys written");
        } else {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(location.isDirectory() ? "folder" : "file", location.displayName());
            json.put("keys", keys);
            out.print(keys + " keys written to " + location.displayName(), json);
        }
        if (warnings.hasLoss() && !acceptsLoss) {
            throw CommandFailedException.usage(
                    "The export has all keys, but lacks what the warnings above name. Export as a"
                            + " user who may read it, or add --accept-loss.");
        }
    }

    /** The name of the file does not choose the format, because scripts for earlier releases expect JSON under any name. */
    private Optional<RdbFormat> rdbFormat() throws CommandFailedException {
        Optional<RdbFormat> rdb = switch (Objects.requireNonNullElse(format, "json")) {
            case "json" -> Optional.empty();
            case "rdb" -> Optional.of(RdbFormat.VALKEY_9);
            case "rdb-redis" -> Optional.of(RdbFormat.REDIS_7_4);
            default -> throw CommandFailedException.usage("--format must be json, rdb or rdb-redis.");
        };
        if (rdb.isEmpty() && String.join(":", databases).contains(":")) {
            throw CommandFailedException.usage(
                    "FROM:TO and a repeated --db require --format rdb. For JSON, use --db N.");
        }
        if (rdb.isPresent() && (location.isDirectory() || location.isStandardStream())) {
            throw CommandFailedException.usage("An RDB export requires a FILE, not a directory or standard output.");
        }
        if (format == null && location.displayName().endsWith(".rdb")) {
            out.note("Warning: " + location.displayName() + " is written as JSON. For an RDB file, add --format rdb.");
        }
        return rdb;
    }

    private ExportTarget target(Optional<RdbFormat> rdb, DatabaseMapping mapping, Cluster source, Warnings warnings)
            throws IOException, CommandFailedException {
        if (rdb.isPresent()) {

            return new RdbTarget(location.path(), rdb.get(), mapping, source.keys(), warnings);
        } else if (location.isStandardStream()) {
            return new StreamTarget(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        }
        return location.isDirectory()
                ? new DirectoryTarget(location.path(), source.keys().numbering())
                : new JsonLinesTarget(location.path());
    }
}
