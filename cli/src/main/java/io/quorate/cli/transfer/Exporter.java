package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;

/**
 * Exports all keys with a prefix, one page at a time. Progress is saved after every page, so that an interrupted export
 * can be resumed.
 */
public final class Exporter {
    /** The most keys of one page. */
    static final int PAGE = 1_000;

    private final Pages pages;
    private final Patience patience;
    private final LongConsumer progress;
    private long keys;

    /** Answers requests for pages of keys. */
    public interface Pages {
        /** What is answered to a GET of the target. */
        JsonNode page(String target) throws RequestFailedException;

        /** The ID of the cluster; empty if it is unknown. */
        default String sourceCluster() {
            return "";
        }
    }

    /** @param progress receives the number of keys written */
    public Exporter(Pages pages, Patience patience, LongConsumer progress) {
        this.pages = pages;
        this.patience = patience;
        this.progress = progress;
    }

    /**
     * Runs the export.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    public void run(String prefix, ExportTarget target, boolean resume)
            throws RequestFailedException, IOException, InvalidTransferException {
        ExportProgress done = target.open(prefix, resume);
        String cluster = pages.sourceCluster();
        ProgressFile.requireCluster(done.cluster(), cluster);
        boolean more = true;
        while (more) {
            keys = done.keys();
            progress.accept(keys);
            String from = done.cursor();
            JsonNode page = patience.ask(() -> page(prefix, from));
            List<KeyedRecord> records = records(page);
            String next = page.path("cursor").asString("");
            done = done.afterPage(next, records.size(), target.write(records), cluster);
            more = !next.isEmpty();
            if (more) {
                target.saveProgress(done);
            }
        }
        target.finish();
        keys = done.keys();
        progress.accept(keys);
    }

    /** Returns the number of keys written, including those written before a resume. */
    public long keys() {
        return keys;
    }

    private JsonNode page(String prefix, String cursor) throws RequestFailedException {
        JsonNode page = pages.page("/kv?values=true&limit=" + PAGE + "&prefix=" + ClusterClient.encoded(prefix)
                + (cursor.isEmpty() ? "" : "&cursor=" + ClusterClient.encoded(cursor)));
        if (!page.path("items").isArray()) {
            throw notUnderstood("it is not a page of keys");
        }
        return page;
    }

    private static List<KeyedRecord> records(JsonNode page) throws RequestFailedException {
        List<KeyedRecord> records = new ArrayList<>();
        for (JsonNode item : page.path("items")) {
            switch (RecordLine.read(item)) {
                case ParseResult.Parsed(KeyedRecord record) -> records.add(record);
                case ParseResult.Blank _, ParseResult.Fatal _, ParseResult.Unsupported _ ->
                    throw notUnderstood("an item is not a record");
                case ParseResult.Malformed(String why) -> throw notUnderstood("of an item, " + why);
            }
        }
        return records;
    }

    private static RequestFailedException notUnderstood(String why) {
        return RequestFailedException.notApplied(
                Problem.INTERNAL, "The answer of a worker is not understood: " + why + ".");
    }
}
