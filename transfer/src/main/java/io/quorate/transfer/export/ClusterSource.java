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
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import tools.jackson.databind.json.JsonMapper;

/** The keys of a scope, in the order of their stored keys, from a snapshot of each partition (ADR 86). */
public final class ClusterSource implements KeySource {
    private static final int PAGE_KEYS = 4_000;

    /** Each collection that a page does not include takes at least one request. */
    private static final int CONCURRENT_COLLECTIONS = 4;

    /** A snapshot ends after a minute without a page, which a large collection or a slow reader could cause. */
    private static final long RENEWAL_MILLIS = 15_000;

    /** Chooses the keys that are read. */
    interface Filter {
        /** @param listed may lack its elements */
        boolean accepts(Item.Key listed);
    }

    /** Learns that the keys of a page have been written. */
    interface Pages {
        /**
         * @param cursor that of the next page; empty after the last one
         * @param isResumable false within an unsharded database, whose keys must all be from one snapshot
         */
        void onEnd(String cursor, boolean isResumable) throws IOException;
    }

    private final ClusterReads reads;
    private final KeyPrefix scope;
    private final Filter filter;
    private final Pages pages;
    private String cursor;
    private Bytes lastKey = Bytes.EMPTY;

    /** Reads all keys. */
    public ClusterSource(ClusterReads reads) {
        this(reads, KeyPrefix.ALL, "", _ -> true, (_, _) -> {});
    }

    /** @param cursor one that {@link Pages} has received, or empty to start at the first key */
    ClusterSource(ClusterReads reads, KeyPrefix scope, String cursor, Filter filter, Pages pages) {
        this.reads = reads;
        this.scope = scope;
        this.cursor = cursor;
        this.filter = filter;
        this.pages = pages;
    }

    /** Fails with {@link Problem#POSITION_GONE} if the snapshot ends first. */
    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        String snapshot = reads.list(scope, ClusterReads.NEW_SNAPSHOT, PAGE_KEYS)
                .cursor()
                .orElseThrow(() -> RequestFailedException.of(ProblemBody.MALFORMED));
        Thread renewal = Thread.startVirtualThread(() -> renew(snapshot));
        try {
            do {
                ClusterReads.Page page = reads.list(scope, snapshot + cursor, PAGE_KEYS);
                copy(page.records(), snapshot, target);
                cursor = page.cursor()
                        .map(text -> text.substring(text.indexOf('.') + 1))
                        .orElse("");
                pages.onEnd(cursor, Database.of(lastKey).isSharded());
            } while (!cursor.isEmpty());
        } finally {
            renewal.interrupt();
        }
    }

    private void renew(String snapshot) {
        while (Pause.millis(RENEWAL_MILLIS)) {
            try {
                reads.list(scope, snapshot, 1);
            } catch (RequestFailedException ignored) {
                // The next page reports it.
            }
        }
    }

    private void copy(List<KeyedRecord> records, String snapshot, KeyTarget target)
            throws IOException, CommandFailedException {
        Numbering numbering = reads.numbering();
        List<WholeKey> page = records.stream()
                .filter(each -> each.key().compareTo(lastKey) > 0 && Key.isKey(each.key()))
                .map(ClusterSource::listed)
                .filter(listed -> filter.accepts(item(listed, numbering)))
                .toList();
        Iterator<AdminClient.Call<Optional<WholeKey>>> collections = page.stream()
                .filter(ClusterSource::lacksElements)
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, each -> read(each.key(), snapshot)))
                .iterator();
        for (WholeKey listed : page) {
            Optional<WholeKey> whole =
                    lacksElements(listed) ? collections.next().run() : Optional.of(listed);
            if (whole.isPresent()) {
                target.write(item(whole.get(), numbering));
            }
            lastKey = listed.key();
        }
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
    private AdminClient.Call<Optional<WholeKey>> read(Bytes key, String snapshot) {
        try {
            Optional<WholeKey> whole = reads.collection(key, Optional.of(snapshot));
            return () -> whole;
        } catch (RequestFailedException failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
