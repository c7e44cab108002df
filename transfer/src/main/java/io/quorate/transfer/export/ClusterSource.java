package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.json.ElementJson;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.StagingKeys;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.cluster.DatabaseMarkers;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import tools.jackson.databind.json.JsonMapper;

/** The keys with a prefix, in order and under their stored names, from a snapshot of each partition (ADR 86). */
public final class ClusterSource implements KeySource {
    private static final int PAGE_KEYS = 4_000;

    /** Each collection that a page does not include takes at least one request. */
    private static final int CONCURRENT_COLLECTIONS = 4;

    /** A snapshot ends after a minute without a page, which a large collection or a slow reader could cause. */
    private static final long RENEWAL_MILLIS = 15_000;

    /** Chooses the keys that are read. */
    interface Filter {
        /** @param listed may lack its elements */
        boolean accepts(WholeKey listed) throws RequestFailedException;
    }

    /** Learns that the keys of a page have been written. */
    interface Pages {
        /**
         * @param cursor that of the next page; empty after the last one
         * @param isResumable false within a Redis database, whose keys must all be from one snapshot
         */
        void onEnd(String cursor, boolean isResumable) throws IOException;
    }

    private final ClusterReads reads;
    private final ListOptions listing;
    private final Filter filter;
    private final Pages pages;
    private String cursor;
    private Bytes lastKey = Bytes.EMPTY;

    /** Reads all keys. */
    public ClusterSource(ClusterReads reads) {
        this(reads, Bytes.EMPTY, "", _ -> true, (_, _) -> {});
    }

    /** @param cursor one that {@link Pages} has received, or empty to start at the first key */
    ClusterSource(ClusterReads reads, Bytes prefix, String cursor, Filter filter, Pages pages) {
        this.reads = reads;
        this.listing = ListOptions.of(prefix).withValues().pageSize(PAGE_KEYS);
        this.cursor = cursor;
        this.filter = filter;
        this.pages = pages;
    }

    /** Fails with {@link Problem#POSITION_GONE} if the snapshot ends first. */
    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        String snapshot = reads.list(listing.from(ClusterReads.NEW_SNAPSHOT))
                .cursor()
                .orElseThrow(() -> RequestFailedException.of(ProblemBody.MALFORMED));
        Thread renewal = Thread.startVirtualThread(() -> renew(snapshot));
        try {
            do {
                PageResult.Page page = reads.list(listing.from(snapshot + cursor));
                copy(page.items(), snapshot, target);
                cursor = page.cursor()
                        .map(text -> text.substring(text.indexOf('.') + 1))
                        .orElse("");
                pages.onEnd(cursor, Databases.of(lastKey) == 0);
            } while (!cursor.isEmpty());
        } finally {
            renewal.interrupt();
        }
    }

    private void renew(String snapshot) {
        while (Pause.millis(RENEWAL_MILLIS)) {
            try {
                reads.list(listing.pageSize(1).from(snapshot));
            } catch (RequestFailedException ignored) {
                // The next page reports it.
            }
        }
    }

    private void copy(List<ListedKey> items, String snapshot, KeyTarget target)
            throws IOException, CommandFailedException {
        List<WholeKey> page = new ArrayList<>();
        for (ListedKey item : items.isEmpty() || !lastKey.isEmpty() ? items : withMarker(items)) {
            WholeKey listed = listed(item);
            boolean isUpload = StagingKeys.matches(item.key()) && WholeKey.isSummary(listed.record());
            if (item.key().compareTo(lastKey) > 0 && !isUpload && filter.accepts(listed)) {
                page.add(listed);
            }
        }
        Iterator<AdminClient.Call<Optional<WholeKey>>> collections = page.stream()
                .filter(ClusterSource::lacksElements)
                .gather(Gatherers.mapConcurrent(CONCURRENT_COLLECTIONS, each -> read(each.key(), snapshot)))
                .iterator();
        for (WholeKey listed : page) {
            Optional<WholeKey> whole =
                    lacksElements(listed) ? collections.next().run() : Optional.of(listed);
            if (whole.isPresent()) {
                target.write(new Item.Key(0, whole.get()));
            }
            lastKey = listed.key();
        }
    }

    /** Without the marker, an import would take a part of a Redis database for keys of database 0. */
    private List<ListedKey> withMarker(List<ListedKey> items) throws RequestFailedException {
        int database = Databases.of(listing.prefix());
        List<ListedKey> all = new ArrayList<>(items);
        if (!Databases.isPrefix(listing.prefix())
                && database > 0
                && DatabaseMarkers.read(reads, database) == DatabaseMarkers.State.MARKED) {
            ListOptions first =
                    ListOptions.of(Databases.prefix(database)).withValues().pageSize(1);
            all.addAll(0, reads.list(first).items());
        }
        return all;
    }

    /** In a snapshot, a small collection has its elements in place of its summary. */
    private static WholeKey listed(ListedKey item) {
        Value value = item.value().orElseThrow();
        Record record =
                Record.of(value, item.revision(), 0, item.expiresMillis().orElse(Record.NEVER));
        WholeKey whole = new WholeKey(item.key(), record, Optional.empty());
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
