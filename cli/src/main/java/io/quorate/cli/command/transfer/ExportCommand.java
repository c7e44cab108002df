package io.quorate.cli.command.transfer;

import io.quorate.cli.command.ProgressMeter;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.key.BulkClient;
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
            "It is a snapshot of each partition, and so of each Redis database from 1 on, while writes continue.",
            "The output is written to FILE.part or DIR.part, and renamed when it is complete."
        })
public final class ExportCommand extends RemoteCommand {
    @Mixin
    private TransferLocation location = new TransferLocation();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Exports only keys with this prefix. Default: all keys.")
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
            paramLabel = "FROM:TO",
            split = ",",
            description = "Exports only the Redis database FROM, as database TO of an RDB file; may be repeated."
                    + " Default: all, under the numbers that Redis clients see.")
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
        String resumeHint = location.isStandardStream() ? "" : " Continue with --resume.";
        AtomicLong keys = new AtomicLong();
        Warnings warnings = new Warnings(out::note);
        try (ProgressMeter meter = new ProgressMeter(out, resumeHint);
                Cluster source = BulkClient.cluster(cluster, out::note);
                ExportTarget target = target(rdb, source, warnings)) {
            new Exporter(source.keys(), source::redis, prefix, target, meter.andThen(keys::set), warnings)
                    .run(source.identity().id(), resume);
        } catch (RequestFailedException | IOException e) {
            String reason = e instanceof IOException unwritable
                    ? location.displayName() + " cannot be written: " + FileFailure.reason(unwritable)
                    : String.valueOf(e.getMessage());
            throw new CommandFailedException(
                    e instanceof RequestFailedException failure ? failure.exitCode() : ExitCode.FAILED,
                    keys + " keys were exported before this error: " + Sentence.terminated(reason) + resumeHint);
        }
        if (location.isStandardStream()) {
            out.note(keys.get() + " keys written");
        } else {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(location.isDirectory() ? "folder" : "file", location.displayName());
            json.put("keys", keys.get());
            out.print(keys.get() + " keys written to " + location.displayName(), json);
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
        if (rdb.isEmpty() && !databases.isEmpty()) {
            throw CommandFailedException.usage("--db requires --format rdb. For JSON, use --prefix '{redis:1}'.");
        }
        if (rdb.isPresent() && (location.isDirectory() || location.isStandardStream())) {
            throw CommandFailedException.usage("An RDB export requires a FILE, not a directory or standard output.");
        }
        if (format == null && location.displayName().endsWith(".rdb")) {
            out.note("Warning: " + location.displayName() + " is written as JSON. For an RDB file, add --format rdb.");
        }
        return rdb;
    }

    private ExportTarget target(Optional<RdbFormat> rdb, Cluster source, Warnings warnings)
            throws IOException, CommandFailedException {
        if (rdb.isPresent()) {
            DatabaseMapping mapping = source.resolve(DatabaseMapping.parse(Optional.empty(), databases), true);
            return new RdbTarget(location.path(), rdb.get(), mapping, source.keys(), warnings);
        } else if (location.isStandardStream()) {
            return new StreamTarget(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        }
        return location.isDirectory() ? new DirectoryTarget(location.path()) : new JsonLinesTarget(location.path());
    }
}
