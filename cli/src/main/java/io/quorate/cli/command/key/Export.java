package io.quorate.cli.command.key;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.command.ClientVerb;
import io.quorate.cli.command.Output;
import io.quorate.cli.transfer.ExportRun;
import io.quorate.cli.transfer.ExportTarget;
import io.quorate.cli.transfer.FolderTarget;
import io.quorate.cli.transfer.LinesTarget;
import io.quorate.cli.transfer.Patience;
import io.quorate.cli.transfer.StreamTarget;
import io.quorate.cli.transfer.TransferRefusedException;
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
public final class Export extends ClientVerb {
    @Mixin
    private TransferPlace place = new TransferPlace();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix. Default: all keys.")
    private String prefix = "";

    @Option(names = "--resume", description = "Continues an interrupted export, or starts one if there is none.")
    private boolean resume;

    @Override
    protected void run(ClusterClient client, Output out) throws AnswerRefusedException, CommandRefusedException {
        place.check();
        KeysPace pace = new KeysPace(out, again());
        ExportRun run = new ExportRun(new ClusterPages(client), Patience.USUAL.reportingTo(out::note), pace);
        try (ExportTarget target = target()) {
            run.run(prefix, target, resume);
        } catch (AnswerRefusedException refused) {
            throw new CommandRefusedException(
                    refused.exitCode(),
                    stopped(run.keys()) + Sentence.ended(String.valueOf(refused.getMessage())) + again());
        } catch (TransferRefusedException refused) {
            throw CommandRefusedException.usage(String.valueOf(refused.getMessage()));
        } catch (IOException e) {
            throw new CommandRefusedException(stopped(run.keys()) + place.shown() + " cannot be written: "
                    + FileFailure.reason(e) + "." + again());
        } finally {
            pace.end();
        }
        if (place.isStandard()) {
            out.note(run.keys() + " keys written");
        } else {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(place.isFolder() ? "folder" : "file", place.shown());
            json.put("keys", run.keys());
            out.print(run.keys() + " keys written to " + place.shown(), json);
        }
    }

    private record ClusterPages(ClusterClient client) implements ExportRun.Pages {
        @Override
        public JsonNode page(String target) throws AnswerRefusedException {
            return client.anyWorker("GET", target);
        }

        @Override
        public String sourceCluster() {
            try {
                return client.controller("/map").path("cluster").asString("");
            } catch (AnswerRefusedException reportedByTheFirstPage) {
                return "";
            }
        }
    }

    private ExportTarget target() throws IOException, TransferRefusedException, CommandRefusedException {
        if (place.isStandard()) {
            return new StreamTarget(new FileOutputStream(FileDescriptor.out));
        }
        return place.isFolder() ? new FolderTarget(place.path()) : new LinesTarget(place.path());
    }

    private static String stopped(long keys) {
        return keys + " keys are exported, then: ";
    }

    private String again() {
        return place.isStandard() ? "" : " Go on with --resume.";
    }
}
