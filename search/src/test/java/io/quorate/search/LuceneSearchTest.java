package io.quorate.search;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.Permissions;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.search.IndexCatalog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes documents at random, and compares each view with a scan, through restarts, crashes and damaged files. */
class LuceneSearchTest {
    private static final int PARTITION = 3;
    private static final int DATABASE = 1;
    private static final int KEYS = 2_500;
    private static final int COLORS = 5;

    private static final Budget.Allowance UNLIMITED = new Budget.Allowance() {
        @Override
        public long maxWork() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean reserve(long bytes) {
            return true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }
    };

    private record Keys(NavigableMap<Bytes, Record> records, long timeMillis, Runnable onList)
            implements SearchEngine.Snapshot {
        @Override
        public Optional<Record> key(Bytes storedKey) {
            return Optional.ofNullable(records.get(storedKey));
        }

        @Override
        public Optional<Record> page(Bytes pageKey) {
            return key(pageKey);
        }

        @Override
        public PartitionView.Page list(Bytes prefix, Bytes from) {
            onList.run();
            List<Bytes> keys = records.tailMap(from).keySet().stream()
                    .takeWhile(key -> key.startsWith(prefix))
                    .limit(300)
                    .toList();
            return new PartitionView.Page(
                    keys.stream()
                            .filter(key -> !key(key).orElseThrow().expiredAt(timeMillis))
                            .toList(),
                    keys.isEmpty()
                            ? Optional.empty()
                            : Optional.of(keys.getLast().successor()));
        }

        @Override
        public long countKeys(Database database) {
            return records.size();
        }
    }

    private final Random random = new Random(Long.getLong("quorate.seed", 0));
    private final NavigableMap<Bytes, Record> records = new TreeMap<>();
    private final Set<Bytes> changed = new LinkedHashSet<>();
    private final Path directory;
    private LuceneSearch engine;
    private long nowMillis = 1_000;
    private long lastIndex;
    private int listedPages;
    private boolean isIncomplete;

    LuceneSearchTest(@TempDir Path root) {
        this.directory = root.resolve("search");
        this.engine = open(directory);
    }

    private static LuceneSearch open(Path directory) {
        return new LuceneSearch(
                directory,
                new LuceneSearch.Settings(1 << 20, 1 << 16, 0),
                Thread.ofPlatform().daemon().factory());
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private static Arguments command(String line) {
        return new Arguments(Stream.of(line.split(" ")).map(Bytes::utf8).toList());
    }

    private void put(Bytes key, @Nullable Value value, long expiresMillis) {
        putStored(new Database(DATABASE).stored(key), value, expiresMillis);
    }

    private void putStored(Bytes stored, @Nullable Value value, long expiresMillis) {
        records.compute(
                stored,
                (_, _) -> value == null
                        ? null
                        : Record.of(value, new Revision(1, ++lastIndex), nowMillis, expiresMillis));
        changed.add(stored);
    }

    private void define(String schema) {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.definitions()
                .put(Bytes.utf8("index"), command("FT.CREATE index ON JSON PREFIX 3 b: a: a:1 SCHEMA " + schema));
        putStored(InternalRecord.INDEXES.in(new Database(DATABASE)), catalog.encode(), Record.NEVER);
    }

    private void write(int count) {
        for (int write = 0; write < count; write++) {
            int number = random.nextInt(KEYS);
            String text = "{\"color\":\"c%d\",\"other\":%d}".formatted(random.nextInt(COLORS), write);
            put(
                    Bytes.utf8("abc".charAt(number % 3) + ":" + number),
                    switch (random.nextInt(8)) {
                        case 0 -> null;
                        case 1 -> Value.raw(Bytes.utf8(text), Value.OCTET_STREAM);
                        default -> Value.document(text);
                    },
                    random.nextInt(4) == 0 ? nowMillis + 1 + random.nextInt(100) : Record.NEVER);
        }
    }

    private Keys snapshot() {
        return new Keys(new TreeMap<>(records), nowMillis, () -> listedPages++);
    }

    private SearchEngine.View update(SearchEngine.Snapshot keys, boolean hasSpace) {
        var changes = new SearchEngine.Changes(
                isIncomplete ? Set.of() : new LinkedHashSet<>(changed), isIncomplete, hasSpace);
        changed.clear();
        isIncomplete = false;
        return engine.update(PARTITION, keys, changes);
    }

    /** Writes continue during the build. */
    private SearchEngine.View build() {
        for (int updates = 0; updates < KEYS; updates++) {
            SearchEngine.View view = update(snapshot(), random.nextBoolean());
            if (engine.usage().building() + engine.usage().failed() == 0) {
                return view;
            }
            assertThat(query(view, snapshot(), "FT.SEARCH index *")
                            .filter(reply -> !(reply instanceof Reply.ErrorReply)))
                    .isEmpty();
            view.close();
            write(20);
        }
        throw new AssertionError("the build does not end");
    }

    private static Optional<Reply> query(SearchEngine.View view, Keys keys, String line) {
        var scope = new CommandEngine.Scope("", Permissions.ALL, Map.of(), _ -> true, Optional.empty());
        return view.open(keys, UNLIMITED)
                .query(new SearchEngine.Query(new Database(DATABASE), command(line), scope, true, false), List.of())
                .map(reply -> reply instanceof Reply.Versioned both ? both.resp2() : reply);
    }

    private void check(SearchEngine.View view, Keys keys) {
        List<Map.Entry<Bytes, Record>> scanned = check(view, keys, line -> query(view, keys, line));
        assertThat(view.expiresMillis()).isGreaterThan(keys.timeMillis());
        assertThat(scanned).allMatch(each -> each.getValue().expiresMillis() >= view.expiresMillis());
    }

    /** Compares a search with a scan, whose result it returns. */
    private List<Map.Entry<Bytes, Record>> check(
            SearchEngine.View view, Keys keys, Function<String, Optional<Reply>> search) {
        String color = "c" + random.nextInt(COLORS);
        List<Map.Entry<Bytes, Record>> scanned = keys.records().entrySet().stream()
                .filter(each -> view.covered().contains(each.getKey())
                        && !each.getValue().expiredAt(keys.timeMillis()))
                .filter(each -> each.getValue().value().isDocument()
                        && each.getValue().value().bytes().toString().contains(color))
                .toList();
        List<Reply> found = ((Reply.Array) search.apply("FT.SEARCH index @color:{" + color + "} NOCONTENT LIMIT 0 9999")
                        .orElseThrow())
                .items();
        assertThat(found.stream()
                        .skip(1)
                        .map(key -> new Database(DATABASE).stored(((Reply.Bulk) key).bytes()))
                        .sorted())
                .isNotEmpty()
                .isEqualTo(scanned.stream().map(Map.Entry::getKey).toList());
        return scanned;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private void restart(int round) throws IOException {
        engine.close();
        if (round % 2 == 0) {
            Path file = files().get(random.nextInt(files().size()));
            byte[] bytes = Files.readAllBytes(file);
            bytes[random.nextInt(bytes.length)] ^= 1;
            Files.delete(file);
            Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, bytes.length / 2));
        }
        // The files lack these changes, as after a crash.
        write(KEYS / 4);
        engine = open(directory);
        isIncomplete = true;
    }

    @Test
    void everyViewEqualsItsSnapshot() throws IOException {
        write(2 * KEYS);
        define("$.color AS color TAG");
        SearchEngine.View earlier = build();
        Keys earlierKeys = snapshot();
        assertThat(earlier.covered().contains(new Database(DATABASE).stored(Bytes.utf8("c:2"))))
                .isFalse();
        for (int round = 1; round <= 60; round++) {
            write(round % 5 == 0 ? KEYS / 2 : random.nextInt(3) * random.nextInt(100));
            nowMillis += random.nextInt(20);
            isIncomplete = round % 11 == 0;
            if (round == 30) {
                define("$.color AS color TAG $.other AS other NUMERIC");
            } else if (round % 7 == 0) {
                restart(round);
            }
            SearchEngine.View view = build();
            check(view, snapshot());
            check(earlier, earlierKeys);
            earlier.close();
            earlier = view;
            earlierKeys = snapshot();
        }
    }

    @Test
    void keysBeyondLucenesLimitAreFoundAndRepaired() {
        String common = "a:" + "k".repeat(40_000);
        define("$.color AS color TAG");
        for (String last : List.of("1", "2", "3")) {
            put(Bytes.utf8(common + last), Value.document("{\"color\":\"red\"}"), Record.NEVER);
        }
        assertThat(query(build(), snapshot(), "FT.SEARCH index * NOCONTENT INKEYS 1 " + common + 2))
                .contains(Reply.array(Reply.ONE, Reply.bulk(common + 2)));

        put(Bytes.utf8(common + 1), null, Record.NEVER);
        build().close();
        put(Bytes.utf8(common + 2), null, Record.NEVER);
        isIncomplete = true;

        assertThat(query(build(), snapshot(), "FT.SEARCH index @color:{red} NOCONTENT"))
                .contains(Reply.array(Reply.ONE, Reply.bulk(common + 3)));
    }

    @Test
    void aRenewedTtlAddsNoDocument() {
        define("$.color AS color TAG");
        build().close();
        for (int renewal = 0; renewal < 5; renewal++) {
            put(Bytes.utf8("a:" + renewal), Value.document("{\"color\":\"red\"}"), nowMillis + 100);
        }
        build().close();
        put(Bytes.utf8("a:0"), Value.document("{\"color\":\"red\",\"other\":1}"), nowMillis + 200);
        assertThat(((Reply.MapReply) query(build(), snapshot(), "FT.INFO index").orElseThrow()).items())
                .contains(Map.entry(Reply.bulk("max_doc_id"), new Reply.Int(5)));
        nowMillis += 150;
        assertThat(query(build(), snapshot(), "FT.SEARCH index * NOCONTENT"))
                .contains(Reply.array(Reply.ONE, Reply.bulk("a:0")));
    }

    @Test
    void aDirectoryThatCannotBeWrittenFailsOnlyTheSearches() throws IOException {
        Files.createFile(directory);
        define("$.color AS color TAG");
        SearchEngine.View view = update(snapshot(), true);
        assertThat(view.work()).isEqualTo(SearchEngine.Work.LATER);
        assertThat(query(view, snapshot(), "FT.SEARCH index *").orElseThrow())
                .asString()
                .contains("TRYAGAIN", "has failed");
        assertThat(engine.usage().failed()).isOne();
    }

    @Test
    void anIndexIsVerifiedButNotBuiltOnAFullDisk() {
        write(4 * KEYS);
        define("$.color AS color TAG");
        build().close();
        engine.close();
        engine = open(directory);
        isIncomplete = true;
        check(settle(this::snapshot, false), snapshot());

        define("$.color AS color TAG $.other AS other NUMERIC");
        assertThat(query(settle(this::snapshot, false), snapshot(), "FT.SEARCH index *")
                        .orElseThrow())
                .asString()
                .contains("TRYAGAIN", "too full");
    }

    /** Returns a snapshot that runs out of memory while that key is loaded, which reads the time. */
    private SearchEngine.Snapshot exhaustedBy(String key) {
        Keys keys = snapshot();
        var isLoading = new AtomicBoolean();
        return (SearchEngine.Snapshot) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SearchEngine.Snapshot.class}, (_, method, arguments) -> {
                    if (isLoading.getAndSet(false) && method.getName().equals("timeMillis")) {
                        throw new OutOfMemoryError();
                    }
                    isLoading.set(method.getName().equals("key")
                            && arguments[0].equals(new Database(DATABASE).stored(Bytes.utf8(key))));
                    return method.invoke(keys, arguments);
                });
    }

    private SearchEngine.View settle(Supplier<SearchEngine.Snapshot> keys) {
        return settle(keys, true);
    }

    /** Updates the indexes until they no longer make progress. */
    private SearchEngine.View settle(Supplier<SearchEngine.Snapshot> keys, boolean hasSpace) {
        SearchEngine.View view = update(keys.get(), hasSpace);
        for (int updates = 0; updates < KEYS && view.work() == SearchEngine.Work.NOW; updates++) {
            view.close();
            view = update(keys.get(), hasSpace);
        }
        return view;
    }

    private String keys(SearchEngine.View view, String query) {
        Reply reply = query(view, snapshot(), "FT.SEARCH index " + query + " NOCONTENT")
                .orElseThrow();
        return String.valueOf(reply instanceof Reply.ErrorReply(String text) ? text : Recordings.plain(reply));
    }

    @Test
    void aKeyThatExhaustsTheHeapOnceIsIndexed() {
        define("$.color AS color TAG");
        settle(this::snapshot).close();
        put(Bytes.utf8("a:large"), Value.document("{\"other\":\"" + "x".repeat(1 << 20) + "\"}"), Record.NEVER);
        SearchEngine.View failed = update(exhaustedBy("a:large"), true);
        assertThat(query(failed, snapshot(), "FT.SEARCH index *")).isEmpty();
        assertThat(keys(settle(this::snapshot), "*")).isEqualTo("[1, a:large]");
    }

    @Test
    void queriesFailWhileTheHeapIsTooSmallForAKey() {
        define("$.color AS color TAG");
        put(Bytes.utf8("a:small"), Value.document("{}"), Record.NEVER);
        settle(this::snapshot).close();
        put(Bytes.utf8("a:large"), Value.document("{\"other\":\"" + "x".repeat(1 << 20) + "\"}"), Record.NEVER);
        settle(() -> exhaustedBy("a:large")).close();
        SearchEngine.View view = settle(this::snapshot);
        assertThat(keys(view, "*")).contains("TRYAGAIN", "heap is too small");
        assertThat(query(view, snapshot(), "FT.INFO index").map(Recordings::plain))
                .asString()
                .contains("heap is too small", "a:large");
        assertThat(engine.usage().failed()).isOne();
        put(Bytes.utf8("a:large"), null, Record.NEVER);
        assertThat(keys(settle(this::snapshot), "*")).isEqualTo("[1, a:small]");
    }

    @Test
    void aQueryThatFailsLeavesTheIndexOpen() {
        write(KEYS);
        define("$.color AS color TAG");
        SearchEngine.View view = build();
        var scope = new CommandEngine.Scope("", Permissions.ALL, Map.of(), _ -> true, Optional.empty());
        var query = new SearchEngine.Query(new Database(DATABASE), command("FT.SEARCH index *"), scope, true, false);
        for (Throwable failure : List.of(new OutOfMemoryError(), new IllegalArgumentException())) {
            var failing = (SearchEngine.Snapshot) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {SearchEngine.Snapshot.class}, (_, _, _) -> {
                        throw failure;
                    });
            assertThat(view.open(failing, UNLIMITED).query(query, List.of()))
                    .containsInstanceOf(Reply.ErrorReply.class);
            listedPages = 0;
            check(update(snapshot(), true), snapshot());
            assertThat(listedPages).isZero();
        }
    }

    private void defineHashes(String definition) {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.add(command("FT.CREATE index " + definition));
        putStored(InternalRecord.INDEXES.in(new Database(DATABASE)), catalog.encode(), Record.NEVER);
    }

    /** Stores a hash, in which the field {@code brief} expires after 100 ms. */
    private void putHash(Bytes key, Map<String, String> fields, long expiresMillis) {
        var keyspace = new Keyspace(
                new Keyspace.Context(
                        new Database(DATABASE), nowMillis, 1 << 20, KeyspaceEvents.NONE, RedisEnvironment.NONE),
                new PartitionView() {
                    @Override
                    public Optional<Record> unexpired(Bytes storedKey) {
                        return Optional.empty();
                    }

                    @Override
                    public Bytes newCollectionId(Bytes databasePrefix) {
                        return PageKeys.id(databasePrefix, new Revision(1, ++lastIndex), 0);
                    }
                });
        var hash = new StoredHash(keyspace.newCollection(CollectionType.HASH), nowMillis);
        fields.forEach((field, value) -> hash.put(Bytes.utf8(field), Bytes.utf8(value), false));
        if (fields.containsKey("brief")) {
            hash.expire(Bytes.utf8("brief"), nowMillis + 100);
        }
        put(key, keyspace.encode(key, hash.finish()), expiresMillis);
        keyspace.changes()
                .pages()
                .forEachChange((page, content) -> records.put(
                        page,
                        Record.of(Value.raw(content, Value.OCTET_STREAM), Revision.NONE, nowMillis, Record.NEVER)));
    }

    @Test
    void infoMeasuresTheIndex() {
        define("$.t AS t TEXT NOSTEM $.n AS n NUMERIC $.v AS v VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC L2");
        put(Bytes.utf8("a:1"), Value.document("{\"t\":\"red red\",\"v\":[1,2,3]}"), Record.NEVER);
        build().close();
        put(Bytes.utf8("a:2"), Value.document("{\"t\":\"blue blue\"}"), Record.NEVER);
        put(Bytes.utf8("a:3"), Value.document("{\"n\":\"x\"}"), Record.NEVER);
        SearchEngine.View view = build();
        query(view, snapshot(), "FT.SEARCH index red");
        query(view, snapshot(), "FT.AGGREGATE index red DIALECT 2");

        assertThat(Recordings.plain(query(view, snapshot(), "FT.INFO index").orElseThrow())
                        .toString())
                .contains("num_terms, 2,", "offsets_per_term_avg, 2,", "number_of_uses, 2,")
                .contains("dialect_1, 1, dialect_2, 1, dialect_3, 0", "index_capacity, 4096")
                .contains("attribute, n, Index Errors, [indexing failures, 1,")
                .contains("attribute, t, Index Errors, [indexing failures, 0,")
                .doesNotContain("vector_index_sz_mb, 0,", "total_indexing_time, 0,");
    }

    @Test
    void uploadsAndReservedKeysAreNotIndexed() {
        defineHashes("SCHEMA t TAG");
        settle(this::snapshot).close();
        putHash(Bytes.utf8("user:7"), Map.of("t", "x"), Record.NEVER);
        Bytes stored = new Database(DATABASE).stored(Bytes.utf8("user:7"));
        putStored(
                InternalRecord.upload(stored, 1, 1, new Partitioning(1)),
                requireNonNull(records.get(stored)).value(),
                nowMillis + 1);
        putHash(InternalRecord.ofMigration(0).getFirst(), Map.of("t", "x"), Record.NEVER);
        assertThat(keys(settle(this::snapshot), "*")).isEqualTo("[1, user:7]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCHEMA brief NUMERIC", "FILTER !exists(@brief) SCHEMA t TAG"})
    void aHashIsFoundOnceTheFieldThatExcludesItExpires(String definition) {
        defineHashes(definition);
        putHash(Bytes.utf8("k"), Map.of("t", "x", "brief", "invalid"), Record.NEVER);
        SearchEngine.View view = settle(this::snapshot);
        assertThat(keys(view, "*")).isEqualTo("[0]");
        assertThat(view.expiresMillis()).isEqualTo(nowMillis + 100);
        nowMillis += 100;
        assertThat(keys(settle(this::snapshot), "*")).isEqualTo("[1, k]");
    }

    @Test
    void aHashThatExceedsTheMemoryForAKeyIsIndexedByItsFieldsOrFailsTheQueries() {
        Map<String, String> fields = new TreeMap<>(Map.of("t", "x"));
        IntStream.range(0, 10_000).forEach(field -> fields.put("f" + field, "value"));
        defineHashes("SCHEMA t TAG a TAG b TAG");
        putHash(Bytes.utf8("wide"), fields, Record.NEVER);
        assertThat(keys(settle(this::snapshot), "@t:{x}")).isEqualTo("[1, wide]");
        putHash(
                Bytes.utf8("large"),
                Map.of("t", "t".repeat(600_000), "a", "a".repeat(600_000), "b", "b".repeat(600_000)),
                Record.NEVER);
        assertThat(keys(settle(this::snapshot), "@t:{x}")).contains("TRYAGAIN", "bytes of memory");
    }

    @Test
    void aSessionSeesItsOwnWritesInTheMemoryOfOneQuery() {
        write(KEYS);
        define("$.color AS color TAG");
        SearchEngine.View view = build();
        Keys committed = snapshot();
        AtomicLong reserved = new AtomicLong();
        var allowance = (Budget.Allowance) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Budget.Allowance.class}, (_, method, arguments) -> {
                    reserved.addAndGet(method.getName().equals("reserve") ? (long) arguments[0] : 0);
                    return method.invoke(UNLIMITED, arguments);
                });
        SearchEngine.Session session = view.open(new Keys(records, nowMillis, () -> {}), allowance);
        var scope = new CommandEngine.Scope("", Permissions.ALL, Map.of(), _ -> true, Optional.empty());
        for (int round = 0; round < 50; round++) {
            write(10);
            if (round == 40) {
                define("$.color AS color TAG $.other AS other NUMERIC");
            }
            List<Bytes> written = List.copyOf(changed);
            changed.clear();
            check(
                    view,
                    snapshot(),
                    line -> session.query(
                                    new SearchEngine.Query(new Database(DATABASE), command(line), scope, true, false),
                                    written)
                            .map(reply -> ((Reply.Versioned) reply).resp2()));
        }
        assertThat(reserved).hasValueLessThan(10 << 20);
        check(view, committed);
    }

    @Test
    void cursorsHaveOnlyTheSpareMemory() {
        write(KEYS);
        define("$.color AS color TAG");
        assertThat(query(build(), snapshot(), "FT.AGGREGATE index * LOAD 1 color WITHCURSOR COUNT 1"))
                .asString()
                .contains("OOM", "65536 bytes");
    }

    @Test
    void onlySomeIndexesKeepSegmentsInMemory() throws IOException {
        IndexCatalog catalog = IndexCatalog.empty();
        for (String name : List.of("x", "y", "z")) {
            catalog.definitions().put(Bytes.utf8(name), command("FT.CREATE " + name + " ON JSON SCHEMA $.a TAG"));
        }
        putStored(InternalRecord.INDEXES.in(new Database(DATABASE)), catalog.encode(), Record.NEVER);
        put(Bytes.utf8("a:0"), Value.document("{}"), Record.NEVER);
        update(snapshot(), true).close();
        assertThat(files().stream().map(Path::getParent).distinct()).hasSize(2);

        // The memory of a dropped index is free for the next one.
        define("$.color AS color TAG");
        update(snapshot(), true).close();
        assertThat(files()).isEmpty();
    }

    @Test
    void theFilesAreDeletedWithTheLastDefinition() {
        write(KEYS);
        define("$.color AS color TAG");
        build().close();
        assertThat(directory.resolve("3")).isDirectory();
        putStored(InternalRecord.INDEXES.in(new Database(DATABASE)), null, Record.NEVER);
        assertThat(update(snapshot(), true).covered()).isEqualTo(KeyRanges.NONE);
        assertThat(directory).isEmptyDirectory();
    }
}
