package io.quorate.cli.command.key;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.export.DirectoryTarget;
import io.quorate.cli.export.ExportTarget;
import io.quorate.cli.export.Exporter;
import io.quorate.cli.export.JsonLinesTarget;
import io.quorate.cli.export.RdbTarget;
import io.quorate.cli.export.StreamTarget;
import io.quorate.cli.rdb.PayloadPipeline;
import io.quorate.cli.source.DatabaseMapping;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.client.QuorateClient;
import io.quorate.core.redis.rdb.RdbFormat;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
            "The export is not a point-in-time snapshot: a key that exists throughout is exported"
                    + " exactly once; a key that is created or deleted meanwhile may be missing.",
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

    @Override
    protected void execute(ControllerOption cluster, Output out) throws CommandFailedException {
        location.validate();
        Optional<RdbFormat> rdb = rdbFormat(out);
        ProgressMeter meter = new ProgressMeter(out, resumeHint());
        Exporter run = new Exporter(meter);
        try (QuorateClient client = BulkClient.open(cluster, out);
                ExportTarget target = rdb.isEmpty()
                        ? target()
                        : new RdbTarget(
                                location.path(),
                                rdb.get(),
                                databases.isEmpty()
                                        ? BulkClient.swapped(mapping(), cluster, out)
                                        : BulkClient.chosen(mapping(), true, cluster, out),
                                client,
                                new PayloadPipeline(() -> BulkClient.redisPorts(cluster), out::note),
                                out::note)) {
            run.run(client, BulkClient.clusterInfo(cluster).id(), prefix, target, resume);
        } catch (RequestFailedException failure) {
            throw new CommandFailedException(
                    failure.exitCode(),
                    stopped(run.keys()) + Sentence.terminated(String.valueOf(failure.getMessage())) + resumeHint());
        } catch (InvalidTransferException failure) {
            throw CommandFailedException.usage(String.valueOf(failure.getMessage()));
        } catch (IOException e) {
            throw new CommandFailedException(stopped(run.keys()) + location.displayName() + " cannot be written: "
                    + FileFailure.reason(e) + "." + resumeHint());
        } finally {
            meter.finish();
        }
        if (location.isStandardStream()) {
            out.note(run.keys() + " keys written");
        } else {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(location.isDirectory() ? "folder" : "file", location.displayName());
            json.put("keys", run.keys());
            out.print(run.keys() + " keys written to " + location.displayName(), json);
        }
    }

    /** The name of the file does not choose the format, because scripts for earlier releases expect JSON under any name. */
    private Optional<RdbFormat> rdbFormat(Output out) throws CommandFailedException {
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

    private DatabaseMapping mapping() throws CommandFailedException {
        return databases.isEmpty()
                ? DatabaseMapping.of(Optional.empty(), false)
                : DatabaseMapping.parse(Optional.empty(), databases);
    }

    private ExportTarget target() throws IOException, InvalidTransferException, CommandFailedException {
        if (location.isStandardStream()) {
            return new StreamTarget(new FileOutputStream(FileDescriptor.out));
        }
        return location.isDirectory() ? new DirectoryTarget(location.path()) : new JsonLinesTarget(location.path());
    }

    private static String stopped(long keys) {
        return keys + " keys were exported before this error: ";
    }

    private String resumeHint() {
        return location.isStandardStream() ? "" : " Continue with --resume.";
    }
}
