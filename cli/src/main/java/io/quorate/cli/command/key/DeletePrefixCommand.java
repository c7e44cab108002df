package io.quorate.cli.command.key;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.transfer.Patience;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate del-prefix}: deletes all keys with a prefix. */
@Command(
        name = "del-prefix",
        description = {
            "Deletes all keys with a prefix, and shows its progress.",
            "The deletion is not atomic: keys deleted before a failure stay deleted, and the command can"
                    + " be run again. With -o json, the outcome is then partly_applied, or unknown if some"
                    + " deletions are in doubt."
        })
public final class DeletePrefixCommand extends ClientCommand {
    private static final int PAGE = 1_000;

    @Parameters(index = "0", paramLabel = "PREFIX", description = "The key prefix; \"\" for all keys.")
    private String prefix = "";

    @Option(names = "--yes", description = "Confirms the deletion.")
    private boolean yes;

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        if (!yes) {
            throw CommandFailedException.usage("This deletes every key that starts with '" + prefix
                    + "'. Add --yes to confirm; 'quorate scan --count' shows how many there are.");
        }
        String begin = "/kv?confirm=yes&limit=" + PAGE + "&prefix=" + ClusterClient.encoded(prefix);
        long deleted = 0;
        try {
            Optional<String> from = Optional.empty();
            do {
                JsonNode answer = page(client, begin + cursor(from), from.isPresent(), out);
                long now = answer.path("deleted").asLong(0);
                deleted += now;
                requireProgress(answer, now);
                from = next(answer);
                if (from.isPresent()) {
                    out.note(deleted + " keys deleted so far");
                }
            } while (from.isPresent());
        } catch (RequestFailedException refused) {
            if (deleted == 0) {
                throw refused;
            }
            throw stopped(deleted, refused, out);
        }
        out.print(deleted + " keys deleted", json(deleted));
    }

    /** Asks again only where nothing is deleted or open, and, where nobody was there at first, not at all. */
    private static JsonNode page(ClusterClient client, String target, boolean begun, Output out)
            throws RequestFailedException {
        return Patience.USUAL
                .reportingTo(out::note)
                .ask(
                        () -> client.anyWorker("DELETE", target),
                        refused -> !refused.isUnknown()
                                && Patience.passes(refused.exitCode())
                                && (begun || !refused.isUnreachable()));
    }

    /** A page of which only a part is deleted is asked for again: what is left of it is deleted, or refused with its reason. */
    private static void requireProgress(JsonNode answer, long deleted) throws RequestFailedException {
        if (answer.has("detail") && (deleted == 0 || answer.path("unknown").asLong(0) > 0)) {
            throw RequestFailedException.unknownOutcome(answer.path("detail").asString(""));
        }
    }

    private static CommandFailedException stopped(long deleted, RequestFailedException refused, Output out) {
        if (out.isJson()) {
            Map<String, Object> json = json(deleted);
            json.putAll(refused.json());
            if (!refused.isUnknown()) {
                json.put("outcome", "partly_applied");
            }
            out.print("", json);
        }
        return new CommandFailedException(
                refused.exitCode(),
                deleted + " keys are deleted, then: " + (refused.isUnknown() ? "Unknown outcome: " : "")
                        + Sentence.terminated(String.valueOf(refused.getMessage())) + " Run it again to go on.");
    }

    private static Map<String, Object> json(long deleted) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("deleted", deleted);
        return json;
    }

    private static String cursor(Optional<String> cursor) {
        return cursor.map(from -> "&cursor=" + ClusterClient.encoded(from)).orElse("");
    }

    private static Optional<String> next(JsonNode page) {
        return Optional.of(page.path("cursor").asString("")).filter(text -> !text.isEmpty());
    }
}
