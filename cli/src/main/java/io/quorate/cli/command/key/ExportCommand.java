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

/** {@code quorate export}: the keys of a cluster into a file or a folder. */
@Command(
        name = "export",
        description = {
            "Writes the keys of the cluster with their values, content types and expiries to a file with one"
                    + " JSON object per line, or to a folder with one JSON file per key.",
            "This is not a snapshot of one moment: a key that exists throughout is exported exactly once; one"
                    + " that is created or deleted meanwhile may or may not be.",
            "The export gets its name when it is complete; until then it is in FILE.part or DIR.part."
        })
public final class ExportCommand extends ClientCommand {
    @Mixin
    private TransferLocation location = new TransferLocation();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix. Default: all keys.")
    private String prefix = "";

    @Option(names = "--resume", description = "Continues an interrupted export, or starts one if there is none.")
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
        return keys + " keys are exported, then: ";
    }

    private String resumeHint() {
        return location.isStandardStream() ? "" : " Go on with --resume.";
    }
}
