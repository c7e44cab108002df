package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.api.json.ElementJson;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import tools.jackson.databind.json.JsonMapper;

/**
 * The keys of a scope, in the order of their stored keys, from a snapshot of each partition (ADR 86). Its calls fail with
 * {@link Problem#POSITION_GONE} once that has ended. Not thread-safe.
 */
final class ClusterSource implements AutoCloseable {
    private static final int PAGE_KEYS = 4_000;

    /** Each collection that a page does not include takes at least one request. */
    private static final int CONCURRENT_COLLECTIONS = 4;

    /** A snapshot ends after a minute without a page, which a large collection or a slow reader could cause. */
    private static final long RENEWAL_MILLIS = 15_000;

    private final ClusterReads reads;
    private final KeyPrefix scope;
    private final String snapshot;
    private final Thread renewal;
    private Bytes lastKey = Bytes.EMPTY;

    ClusterSource(ClusterReads reads, KeyPrefix scope) throws RequestFailedException {
        this.reads = reads;
        this.scope = scope;
        snapshot = reads.list(scope, ClusterReads.NEW_SNAPSHOT, PAGE_KEYS)
                .cursor()
                .orElseThrow(() -> RequestFailedException.of(ProblemBody.MALFORMED));
        renewal = Thread.startVirtualThread(this::renew);
    }

    private void renew() {
        while (Pause.millis(RENEWAL_MILLIS)) {
            try {
                reads.list(scope, snapshot, 1);
            } catch (RequestFailedException ignored) {
                // The next page reports it.
            }
        }
    }

    /** False within an unsharded database, whose keys must all be from one snapshot. */
    boolean isResumable() {
        return Database.of(lastKey).isSharded();
    }

    /**
     * Writes the keys of one page that the filter accepts before their elements are read.
     *
     * @param cursor empty for the first page
     * @return that of the next page; empty after the last one
     */
    String copyPage(String cursor, Predicate<Item.Key> filter, KeyTarget target)
            throws IOException, CommandFailedException {
        ClusterReads.Page found = reads.list(scope, snapshot + cursor, PAGE_KEYS);
        Numbering numbering = reads.numbering();
        List<WholeKey> page = found.records().stream()
                .filter(each -> each.key().compareTo(lastKey) > 0 && Key.isKey(each.key()))
                .map(ClusterSource::listed)
                .filter(listed -> filter.test(item(listed, numbering)))
                .toList();
        Iterator<AdminClient.Call<Optional<WholeKey>>> collections = page.stream()
                .filter(ClusterSource::lacksElements)
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, each -> read(each.key())))
                .iterator();
        for (WholeKey listed : page) {
            Optional<WholeKey> whole =
                    lacksElements(listed) ? collections.next().run() : Optional.of(listed);
            if (whole.isPresent()) {
                target.write(item(whole.get(), numbering));
            }
            lastKey = listed.key();
        }
        return found.cursor().map(text -> text.substring(text.indexOf('.') + 1)).orElse("");
    }

    private static Item.Key item(WholeKey stored, Numbering numbering) {
        Database database = Database.of(stored.key());
        return new Item.Key(numbering.number(database), stored.named(database.name(stored.key())));
    }

    /** In a snapshot, a small collection has its elements in place of its summary. */
    private static WholeKey listed(KeyedRecord each) {
        Value value = each.record().value();
        WholeKey whole = WholeKey.of(each);
        if (!value.contentType().equals(CollectionSummary.CONTENT_TYPE)
                || !value.bytes().startsWith(Bytes.utf8("[{"))) {
            return whole;
        }
        Object json = JsonMapper.shared().readValue(value.bytes().toArray(), Object.class);
        return whole.with(ElementSpool.of(ElementJson.read(json).orElseThrow().stream()));
    }

    private static boolean lacksElements(WholeKey listed) {
        return listed.elements().isEmpty() && WholeKey.isSummary(listed.record());
    }

    /** Runs on a thread of its own, so it returns what it would throw. */
    private AdminClient.Call<Optional<WholeKey>> read(Bytes key) {
        try {
            Optional<WholeKey> whole = reads.collection(key, Optional.of(snapshot));
            return () -> whole;
        } catch (RequestFailedException failure) {
            return () -> {
                throw failure;
            };
        }
    }

    @Override
    public void close() {
        renewal.interrupt();
    }
}
