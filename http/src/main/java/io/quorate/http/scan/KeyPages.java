package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.core.JsonGenerator;

/** {@code /keys}: the parameters and responses for listing the keys stored on workers. */
public final class KeyPages {
    public static final List<String> PARAMETERS = List.of(RequestKeys.DB, "prefix", "limit", "cursor");
    private static final int MAX_LIMIT = 10_000;
    private static final int DEFAULT_LIMIT = 1_000;
    private static final int MAX_PAGE_BYTES = 4 << 20;

    private static final Bytes LATE_NAME = Bytes.wrap(new byte[] {-1, -1, -1, -1});

    private KeyPages() {}

    public static KeyQuery query(Query query, KeyPrefix prefix) {
        int limit = query.number("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
        return new KeyQuery(
                prefix.stored(),
                Optional.of(Cursors.next(query.text("cursor"))).filter(last -> !last.isEmpty()),
                limit);
    }

    /** Returns the keys of a page that are in the selected database. The range of the sharded one encloses the others. */
    public static KeyPage within(KeyPage page, KeyPrefix prefix) {
        return new KeyPage(page.keys().stream().filter(prefix::contains).toList(), page.more());
    }

    /** Returns the query that continues near the end of a key's database, which is not the selected one. */
    public static KeyQuery beyond(KeyQuery query, Bytes storedKey) {
        Bytes nearEnd = Database.of(storedKey).storedPrefix(LATE_NAME);
        boolean skips = !Database.of(storedKey).isSharded() && nearEnd.compareTo(storedKey) > 0;
        return new KeyQuery(query.prefix(), Optional.of(skips ? nearEnd : storedKey), query.limit());
    }

    /** Responds with a page, truncated to the size limit. A non-UTF-8 key becomes an object with {@code keyBase64}. */
    public static void respond(Exchange exchange, KeyPage page) {
        KeyPage truncated = truncated(page);
        exchange.json(200, json -> {
            json.writeArrayPropertyStart("keys");
            truncated.keys().forEach(key -> write(json, key));
            json.writeEndArray();
            json.writeNumberProperty("count", truncated.keys().size());
            if (truncated.more()) {
                json.writeStringProperty(
                        "cursor", Cursors.ofNext(truncated.keys().getLast()));
            }
        });
    }

    /** Merges the pages of several loops, up to the last key at which none of them can have more. */
    public static KeyPage merged(List<KeyPage> pages, int limit) {
        Optional<Bytes> completeTo = pages.stream()
                .filter(page -> page.more() && !page.keys().isEmpty())
                .map(page -> page.keys().getLast())
                .min(Bytes::compareTo);
        NavigableSet<Bytes> all = new TreeSet<>();
        pages.forEach(page -> all.addAll(page.keys()));
        List<Bytes> keys = completeTo.map(last -> all.headSet(last, true)).orElse(all).stream()
                .limit(limit)
                .toList();
        return new KeyPage(keys, keys.size() < all.size() || pages.stream().anyMatch(KeyPage::more));
    }

    private static KeyPage truncated(KeyPage page) {
        long bytes = 0;
        for (int i = 0; i < page.keys().size(); i++) {
            bytes += page.keys().get(i).length();
            if (bytes > MAX_PAGE_BYTES && i > 0) {
                return new KeyPage(page.keys().subList(0, i), true);
            }
        }
        return page.keys().isEmpty() ? new KeyPage(List.of(), false) : page;
    }

    private static void write(JsonGenerator json, Bytes key) {
        Optional<String> text = Database.of(key).name(key).asUtf8();
        if (text.isPresent()) {
            json.writeString(text.get());
        } else {
            json.writeStartObject();
            ResponseJson.key(json, key);
            json.writeEndObject();
        }
    }
}
