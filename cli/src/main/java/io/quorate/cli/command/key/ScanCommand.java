package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Terminal;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.ListingEndedException;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.Refusal;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate scan}: lists or counts the keys with a prefix. */
@Command(
        name = "scan",
        description = {
            "Lists the keys with a prefix in ascending order, or counts them.",
            "Control characters, such as newlines, are shown as dots, and data that is not UTF-8 as"
                    + " Base64. -o json prints keys and values exactly, and 'quorate get KEY --file' writes one"
                    + " value to a file."
        })
public final class ScanCommand extends KeyClientCommand {
    /** A count scans all keys in one request, so its duration grows with their number. */
    private static final Duration COUNT_TIMEOUT = QuorateClientBuilder.MAX_DEADLINE;

    /** The interval between progress reports during a count. */
    private static final long REPORT_MILLIS = 4_000;

    @Parameters(index = "0", arity = "0..1", paramLabel = "PREFIX", description = "The key prefix. Default: all keys.")
    private String prefix = "";

    @Option(names = "--values", description = "Also prints the values.")
    private boolean values;

    @Option(
            names = "--count",
            description = "Prints only the number of keys; this may take up to five minutes. Cannot be"
                    + " combined with --values, --limit or --from.")
    private boolean count;

    @Option(names = "--limit", paramLabel = "N", description = "The maximum number of keys to list. Default: all.")
    private @Nullable Long limit;

    @Option(
            names = "--from",
            paramLabel = "CURSOR",
            description = "Resumes an interrupted scan of the same prefix. Default: starts at the first key.")
    private @Nullable String from;

    @Override
    void run() throws CommandFailedException {
        if (limit != null && limit < 1) {
            throw CommandFailedException.usage("--limit must be at least 1.");
        }
        if (count && (values || limit != null || from != null)) {
            throw CommandFailedException.usage("--count cannot be combined with --values, --limit or --from.");
        }
        if (!count) {
            super.run();
            return;
        }
        try (QuorateClient counter = client(builder -> builder.deadline(COUNT_TIMEOUT));
                QuorateClient probe = client(_ -> {})) {
            Thread reports = Thread.ofVirtual().start(() -> report(database.select(probe)));
            try {
                long keys = database.select(counter).count(prefix).orThrow();
                out.print(Long.toString(keys), Map.of("count", keys));
                if (keys == 0) {
                    database.prefixHint(probe, prefix).ifPresent(out::note);
                }
            } finally {
                reports.interrupt();
            }
        }
    }

    /**
     * Reports progress until the thread is interrupted. A count is one call that retries internally. A page of one key
     * needs the same partitions, so requesting one distinguishes a slow count from a blocked one.
     */
    private void report(QuorateClient probe) {
        ListOptions oneKey = new ListOptions(Bytes.utf8(prefix), 1, Optional.empty(), false);
        String before = "";
        while (Pause.millis(REPORT_MILLIS)) {
            out.note("Still counting.");
            String reason = probe.page(oneKey) instanceof PageResult.NotServed(Refusal why) ? why.detail() : "";
            if (!reason.isEmpty()
                    && !reason.equals(before)
                    && !Thread.currentThread().isInterrupted()) {
                out.note("The count is waiting: " + BulkClient.withAdvice(reason));
            }
            before = reason;
        }
    }

    @Override
    void run(QuorateClient client) throws RequestFailedException {
        long printed = 0;
        try {
            int pageSize = limit == null ? ListOptions.PAGE_SIZE : (int) Math.min(limit, ListOptions.PAGE_SIZE);
            for (ListedKey each :
                    client.list(new ListOptions(Bytes.utf8(prefix), pageSize, Optional.ofNullable(from), values))) {

                out.print(line(each), json(each));
                printed++;
                if ((limit != null && printed == limit) || out.isClosed()) {
                    return;
                }
            }
            if (printed == 0 && from == null) {
                database.prefixHint(client, prefix).ifPresent(out::note);
            }
        } catch (ListingEndedException ended) {
            OptionalLong remaining = limit == null ? OptionalLong.empty() : OptionalLong.of(limit - printed);
            ended.cursor().ifPresent(cursor -> printResumeCommand(cursor, remaining));
            throw RequestFailedException.notApplied(ended.why());
        }
    }

    private void printResumeCommand(String cursor, OptionalLong remaining) {
        List<String> args = spec.root().commandLine().getParseResult().originalArgs();
        out.note("Continue with: " + ResumeCommandLine.of(args, cursor, remaining));
    }

    /** Without {@code --values}, a pipe receives no summaries of collections, because scripts expect only keys. */
    private String line(ListedKey each) {
        String key = KeyText.onOneLine(each.key());
        return each.value()
                .filter(_ -> values || Terminal.isStdout())
                .map(value -> key + "\t" + KeyText.onOneLine(value.bytes()))
                .orElse(key);
    }

    private Map<String, Object> json(ListedKey each) {
        Map<String, Object> json = KeyText.json(each.key());
        each.value().ifPresent(value -> KeyText.putValue(json, value));
        json.put("revision", each.revision().toString());
        each.expiresMillis().ifPresent(millis -> json.put("expiresMillis", millis));
        return json;
    }
}
