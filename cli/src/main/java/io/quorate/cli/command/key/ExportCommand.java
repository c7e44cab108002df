package io.quorate.cli.command.key;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.transfer.DirectoryTarget;
import io.quorate.cli.transfer.ExportTarget;
import io.quorate.cli.transfer.Exporter;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.cli.transfer.JsonLinesTarget;
import io.quorate.cli.transfer.StreamTarget;
import io.quorate.client.QuorateClient;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate export}: writes the keys of a cluster to a file or directory. */
@Command(
        name = "export",
        description = {
            "Exports keys with their values, content types and expiry times to a JSON Lines file, or to"
                    + " a directory with one JSON file per key.",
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

    @Override
    protected void execute(ControllerOption cluster, Output out) throws CommandFailedException {
        location.validate();
        ProgressMeter meter = new ProgressMeter(out, resumeHint());
        Exporter run = new Exporter(meter);
        try (QuorateClient client = BulkClient.open(cluster, out);
                ExportTarget target = target()) {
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
