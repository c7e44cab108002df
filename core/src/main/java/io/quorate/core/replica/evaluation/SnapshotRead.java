package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Consistency;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.json.ElementJson;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageSource;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Footprint;
import io.quorate.core.replica.state.Removals;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import io.quorate.core.wire.CopyCommandsV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs one read at a time on a snapshot that it keeps: a page of keys, or of a collection (ADR 86). */
public final class SnapshotRead implements LongTask {
    /** A page of keys has the elements of each collection up to these sizes, which saves a request for it. */
    private static final int MAX_INLINE_ELEMENTS = 1_000;

    private static final int MAX_INLINE_BYTES = 64 << 10;

    private final Entry start;
    private LongEvaluation.@Nullable Input input;
    private Optional<Reply> reply = Optional.empty();

    /** @param start the entry whose state and time the snapshot has */
    public SnapshotRead(Entry start) {
        this.start = start;
    }

    /** Sets the read of the next run. The first run has none, and only takes the snapshot. */
    public void prepare(LongEvaluation.Input read) {
        input = read;
    }

    /** Returns the reply of the last run; empty if the store was unreadable. */
    public Optional<Reply> takeReply() {
        Optional<Reply> taken = reply;
        reply = Optional.empty();
        return taken;
    }

    @Override
    public boolean keepsSnapshot() {
        return true;
    }

    @Override
    public void run(Host host) {
        if (input == null) {
            reply = Optional.of(Reply.OK);
        } else if (input.request().command().keyword(0).equals(CopyCommandsV1.LIST)) {
            reply = Optional.of(CopyCommandsV1.encode(list(input.commands(), input.request(), host)));
        } else {
            var read = new LongEvaluation(
                    input,
                    start,
                    new Footprint(Claim.toClear(), List.of(), start.logTimeMillis()),
                    new Removals(start.term()),
                    0);
            read.run(host);
            reply = read.result().map(LongEvaluation.Result::reply);
        }
    }

    private ScanOutcome list(CommandEngine commands, RedisBatch request, Host host) {
        Arguments list = request.command();
        var scan = new ScanRequest(
                request.partition(),
                list.at(1),
                list.at(2),
                Integer.parseInt(list.keyword(3)),
                Integer.parseInt(list.keyword(4)),
                ScanDetail.VALUES);
        ScannedPage page = MemoryRange.empty(start.logTimeMillis())
                .page(
                        scan,
                        (prefix, from, limit) ->
                                RecordChunk.of(prefix, host.store().recordsFrom(from, limit)));
        List<KeyedRecord> records = new ArrayList<>();
        for (long bytes = 0; records.size() < page.records().size() && bytes < scan.maxBytes(); ) {
            KeyedRecord listed = start.clockOffset().toWallTime(page.records().get(records.size()));
            records.add(
                    StoredCollection.summarizedType(listed.record().value()).isEmpty()
                            ? listed
                            : withElements(commands, listed, host));
            bytes += records.getLast().record().bytes();
        }
        return new ScanOutcome.Page(
                records,
                records.size(),
                records.size() < page.records().size()
                        ? Optional.of(page.records().get(records.size()).key())
                        : page.next(),
                new ReadOutcome.Served(
                        "", "leader", Consistency.LINEARIZABLE, start.position().revision()));
    }

    private KeyedRecord withElements(CommandEngine commands, KeyedRecord listed, Host host) {
        Record stored = host.store().read(Space.KEYS, listed.key()).orElseThrow();
        Value root = start.clockOffset().toWallTime(stored).value();
        FewPages pages = new FewPages(host, root.bytes().length());
        if (StoredCollection.lengthOf(root) > MAX_INLINE_ELEMENTS) {
            return listed;
        }
        try {
            return commands.elements(StoredCollection.open(root, pages), MAX_INLINE_ELEMENTS)
                    .filter(all -> all.stream().mapToLong(Element::bytes).sum() <= MAX_INLINE_BYTES)
                    .map(all -> Value.raw(Bytes.utf8(ElementJson.write(all)), CollectionSummary.CONTENT_TYPE))
                    .map(json -> new KeyedRecord(listed.key(), listed.record().withValue(json)))
                    .orElse(listed);
        } catch (PageUnavailable tooLarge) {
            return listed;
        }
    }

    /** Supplies pages until the collection is known to be too large. */
    private static final class FewPages implements PageSource {
        private final Host host;
        private long bytes;

        FewPages(Host host, long rootBytes) {
            this.host = host;
            this.bytes = rootBytes;
        }

        /** A page in chunks announces its size here, before any memory is taken for it. */
        @Override
        public void countCopied(int copied) {
            bytes = Math.max(bytes, copied);
        }

        @Override
        public boolean isOverLimit() {
            return bytes > MAX_INLINE_BYTES;
        }

        @Override
        public @Nullable Bytes read(CollectionType type, Bytes pageKey) {
            Optional<Record> page =
                    bytes > MAX_INLINE_BYTES ? Optional.empty() : host.store().read(Space.PAGES, pageKey);
            bytes += page.map(Record::bytes).orElse(0L);
            return page.map(found -> found.value().bytes()).orElse(null);
        }
    }
}
