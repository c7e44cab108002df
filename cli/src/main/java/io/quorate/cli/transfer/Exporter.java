package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Exports all keys with a prefix, one page at a time. Progress is saved after every page, so that an interrupted export
 * can be resumed.
 */
public final class Exporter {
    private final LongConsumer progress;
    private long keys;

    /** @param progress receives the number of keys written */
    public Exporter(LongConsumer progress) {
        this.progress = progress;
    }

    /**
     * Runs the export.
     *
     * @param cluster the ID of the cluster; empty if unknown
     * @param resume whether to resume an interrupted export, if there is one
     */
    public void run(QuorateClient client, String cluster, String prefix, ExportTarget target, boolean resume)
            throws RequestFailedException, IOException, InvalidTransferException {
        ExportProgress done = target.open(prefix, resume);
        ProgressFile.requireCluster(done.cluster(), cluster);
        boolean more = true;
        while (more) {
            keys = done.keys();
            progress.accept(keys);
            PageResult.Page page = page(client, prefix, done.cursor());
            List<KeyedRecord> records =
                    page.items().stream().map(Exporter::record).toList();
            String next = page.cursor().orElse("");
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

    private static PageResult.Page page(QuorateClient client, String prefix, String cursor)
            throws RequestFailedException {
        ListOptions options = ListOptions.of(Bytes.utf8(prefix)).withValues();
        return switch (client.page(cursor.isEmpty() ? options : options.from(cursor))) {
            case PageResult.Page page
            when page.items().stream().allMatch(item -> item.value().isPresent()) -> page;
            case PageResult.Page _ -> throw RequestFailedException.of(ProblemBody.MALFORMED);
            case PageResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    private static KeyedRecord record(ListedKey item) {
        long expiresMillis = item.expiresMillis().orElse(Record.NEVER);
        return new KeyedRecord(
                item.key(), new Record(item.value().orElseThrow(), item.revision(), 0, expiresMillis, ""));
    }
}
