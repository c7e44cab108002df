package io.quorate.cli.command.key;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.transfer.DirectoryTarget;
import io.quorate.cli.transfer.ExportTarget;
import io.quorate.cli.transfer.Exporter;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.cli.transfer.JsonLinesTarget;
import io.quorate.cli.transfer.Patience;
import io.quorate.cli.transfer.StreamTarget;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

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
public final class ExportCommand extends ClientCommand {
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
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        location.validate();
        ProgressMeter meter = new ProgressMeter(out, resumeHint());
        Exporter run = new Exporter(new ClusterPages(client), Patience.USUAL.reportingTo(out::note), meter);
        try (ExportTarget target = target()) {
            run.run(prefix, target, resume);
        } catch (RequestFailedException refused) {
            throw new CommandFailedException(
                    refused.exitCode(),
                    stopped(run.keys()) + Sentence.terminated(String.valueOf(refused.getMessage())) + resumeHint());
        } catch (InvalidTransferException refused) {
            throw CommandFailedException.usage(String.valueOf(refused.getMessage()));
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

    private record ClusterPages(ClusterClient client) implements Exporter.Pages {
        @Override
        public JsonNode page(String target) throws RequestFailedException {
            return client.anyWorker("GET", target);
        }

        @Override
        public String sourceCluster() {
            try {
                return client.controller("/map").path("cluster").asString("");
            } catch (RequestFailedException reportedByTheFirstPage) {
                return "";
            }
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
