package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Revision;
import io.quorate.client.call.CallRunner;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.http.WireRequest;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.stream.ResumingWatch;
import io.quorate.client.transaction.CommitResult;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * The operations that span the databases of a cluster, for programs that copy it; see {@link QuorateClient#allDatabases}.
 * Listings, counts and watches have no prefix here, and need the permission to read all databases. Thread-safe.
 */
public final class AllDatabases {
    /**
     * Something in a database.
     *
     * @param <T> the type of the item
     * @param database its number; -1 for {@link WatchEvent.Progress}
     */
    public record Item<T>(int database, T item) {}

    /** Like {@link PageResult.Page}. The keys of each database are in ascending order, but those of others may come between. */
    public record Page(List<Item<ListedKey>> items, Optional<String> cursor) {
        public Page {
            items = List.copyOf(items);
        }
    }

    /** Like {@link Watch}, with the database of each change. */
    public static final class Changes implements Iterable<Item<WatchEvent>>, AutoCloseable {
        private final ResumingWatch watch;
        private final Iterator<Item<WatchEvent>> events;

        private Changes(ResumingWatch watch) {
            this.watch = watch;
            this.events = StreamSupport.stream(new Watch(watch).spliterator(), false)
                    .map(event -> new Item<>(watch.database(), event))
                    .iterator();
        }

        @Override
        public Iterator<Item<WatchEvent>> iterator() {
            return events;
        }

        @Override
        public void close() {
            watch.close();
        }
    }

    private final CallRunner runner;
    private final CallRunner inAll;
    private final ClientWatches watches;

    AllDatabases(CallRunner runner, ClientWatches watches) {
        this.runner = runner;
        this.inAll = runner.in(WireRequest.ALL_DATABASES);
        this.watches = watches.in(WireRequest.ALL_DATABASES);
    }

    /**
     * As {@link QuorateClient#page}.
     *
     * @throws QuorateException if the request failed
     */
    public Page page(ListOptions options) {
        return inAll.call(ClientCalls.pageOfAll(options, Item<ListedKey>::new, Page::new));
    }

    /** Counts the keys of all databases. */
    public CountResult count() {
        return inAll.call(ClientCalls.count(Bytes.EMPTY));
    }

    /** As {@link QuorateClient#watch}. */
    public Changes watch(WatchOptions options) {
        return new Changes(watches.start(options, () -> {}));
    }

    /** As {@link QuorateClient#batch(List, String)}. */
    public List<BatchItemResult> batch(List<Item<BatchItem>> items, String idempotencyKey) {
        return inAll.call(ClientCalls.batch(items(items), databases(items), idempotencyKey));
    }

    /** As {@link QuorateClient#commit(List, WriteOptions)}. To resolve an unknown outcome, repeat it with its idempotency key. */
    public CommitResult commit(List<Item<Command>> commands, WriteOptions options) {
        String idempotencyKey = options.idempotencyKey().orElseGet(ClientCalls::randomKey);
        return inAll.call(
                ClientCalls.commit(items(commands), databases(commands), options.idempotencyKey(idempotencyKey)));
    }

    private static <T> List<T> items(List<Item<T>> items) {
        return items.stream().map(Item::item).toList();
    }

    private static <T> List<Integer> databases(List<Item<T>> items) {
        return items.stream().map(Item::database).toList();
    }

    /** Reads the libraries of Redis functions. The value is the payload of FUNCTION DUMP. */
    public ReadResult functions() {
        return runner.call(ClientCalls.functions());
    }

    /**
     * Replaces the libraries with a payload of FUNCTION DUMP. Workers use them within a second.
     *
     * @param expected the revision that {@link #functions} has returned, or {@link Revision#NONE} if they were missing
     */
    public WriteResult putFunctions(Bytes payload, Revision expected) {
        return runner.call(ClientCalls.putFunctions(payload, expected));
    }

    /**
     * Returns the definitions of the search indexes as the cluster stores them, by the number of each database that has some.
     *
     * @throws QuorateException if the request failed
     */
    public Map<Integer, Bytes> indexDefinitions() {
        return inAll.call(ClientCalls.indexDefinitions());
    }

    /** The same for one database, which needs only the permission to read all of its keys. */
    public Map<Integer, Bytes> indexDefinitions(int database) {
        return runner.in(database).call(ClientCalls.indexDefinitions());
    }
}
