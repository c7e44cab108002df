package io.quorate.transfer.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.platform.failure.StartupException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.transfer.Elements;
import io.quorate.storage.store.rocksdb.RocksBulkLoad;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.RdbWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads snapshots into a real store. Database 0 is sharded. */
@SuppressWarnings("NullAway.Init")
class BulkLoadTest implements BulkLoad.Target {
    private static final int PARTITIONS = 4;
    private static final int MAX_VALUE_BYTES = 2 << 20;
    private static final long LATER = 4_000_000_000_000L;

    @TempDir
    private Path directory;

    private final List<String> sent = new ArrayList<>();
    private RocksMemory memory;
    private RocksStore store;
    private Set<Integer> refusing = Set.of();
    private boolean isFull;
    private boolean isCommitted;

    @BeforeEach
    void open() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
        store = RocksStore.open(directory.resolve("store"), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Override
    public Partitioning partitioning() {
        return new Partitioning(PARTITIONS);
    }

    @Override
    public Keyspace.Context context(int database) {
        return new Keyspace.Context(
                Numbering.DEFAULT.database(database),
                1_000,
                MAX_VALUE_BYTES,
                KeyspaceEvents.NONE,
                RedisEnvironment.NONE);
    }

    @Override
    public RocksStore store(int partition) {
        return store;
    }

    @Override
    public Set<Integer> install(Map<Integer, RocksBulkLoad.Staged> snapshots) throws IOException {
        if (isFull) {
            throw new IOException("No space left on device");
        }
        snapshots.forEach((partition, staged) -> {
            if (!refusing.contains(partition)) {
                staged.sink()
                        .install(new ReplicaMeta(partition, 1, true, 1, new LogPosition(1, 2), 0, ClockOffset.NONE, 0));
            }
        });
        return refusing;
    }

    private static Item string(int database, String key, String value, long expiresMillis) {
        return new Item.Key(database, WholeKey.of(Bytes.utf8(key), Bytes.utf8(value), expiresMillis));
    }

    private static Item list(int database, String key, Stream<String> values) {
        ElementSpool elements = ElementSpool.of(values.map(value -> Element.of(Element.Kind.VALUE, Bytes.utf8(value))));
        return new Item.Key(
                database,
                WholeKey.of(Bytes.utf8(key), Bytes.EMPTY, Record.NEVER).with(elements));
    }

    private Path write(String name, Stream<Item> items) throws IOException {
        Path path = directory.resolve(name);
        Files.deleteIfExists(path);
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            RdbWriter writer = new RdbWriter(file, RdbFormat.REDIS_7_2);
            for (Item item : items.toList()) {
                writer.write(item);
            }
            writer.finish();
            writer.flush();
        }
        return path;
    }

    private void load() throws IOException, StartupException {
        new Load(FoundFiles.find(RedisFiles.in(directory), true), directory, _ -> isCommitted = true, _ -> {}, _ -> {})
                .run(
                        batch -> CompletableFuture.completedFuture(
                                batch.stream().map(this::run).toList()),
                        Optional.of(this),
                        new SizeCheck(() -> Optional.of(RedisConfig.NONE), Optional::empty),
                        false);
    }

    private Reply run(Arguments command) {
        if (!command.keyword(0).matches("SELECT|WAITAOF")) {
            sent.add(command.keyword(0) + " " + command.at(1));
        }
        return command.keyword(0).equals("PEXPIRETIME") ? new Reply.Int(-1) : Reply.OK;
    }

    private Optional<Record> read(int database, String name) {
        Bytes key = Database.ALL.get(database).stored(Bytes.utf8(name));
        return store.read(partitioning().of(key), Space.KEYS, key);
    }

    private void assertStops(String... parts) {
        assertThatThrownBy(this::load).isInstanceOf(StartupException.class).hasMessageContainingAll(parts);
        assertThat(isCommitted).isFalse();
        assertThat(store.replicas()).isEmpty();
    }

    @Test
    void theStoreHasTheKeysWithTheirPagesCountsAndExpiryIndexAfterACrash() throws Exception {
        write(
                "dump.rdb",
                Stream.of(
                                IntStream.range(0, 5_000)
                                        .mapToObj(n ->
                                                string(n % 2, "k" + n, "v" + n, n % 10 < 2 ? LATER + n : Record.NEVER)),
                                IntStream.range(0, 20)
                                        .mapToObj(n -> list(
                                                1,
                                                "l" + n,
                                                IntStream.range(0, 700).mapToObj(at -> n + " " + at))),
                                Stream.of(string(1, "expired", "v", 5), string(1, "", "empty", Record.NEVER)))
                        .flatMap(items -> items));
        load();
        assertThat(sent).isEmpty();
        store.close();
        store = RocksStore.open(directory.resolve("store"), memory);

        assertThat(read(0, "k4998").orElseThrow().value().bytes()).hasToString("v4998");
        assertThat(read(1, "k11").orElseThrow().expiresMillis()).isEqualTo(LATER + 11);
        assertThat(read(1, "")).isPresent();
        assertThat(read(1, "expired")).isEmpty();
        int home = Database.ALL.get(1).partition(partitioning());
        for (int n = 0; n < 20; n++) {
            StoredCollection list = StoredCollection.open(
                    read(1, "l" + n).orElseThrow().value(),
                    (_, page) -> store.read(home, Space.PAGES, page)
                            .orElseThrow()
                            .value()
                            .bytes());
            assertThat(Elements.read(list, 699, 1).elements())
                    .containsExactly(Element.of(Element.Kind.VALUE, Bytes.utf8(n + " 699")));
        }
        List<KeyCounts> counts = new ArrayList<>();
        List<Expiries.Due> due = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            List<KeyCounts> stored =
                    store.counts(partition, KeyRanges.NONE, Stream.empty()).orElseThrow();
            assertThat(stored).isEqualTo(recount(partition));
            counts.addAll(stored);
            due.addAll(store.expired(partition, 0, LATER + 99, 1_000).due());
        }
        assertThat(counts.stream().mapToLong(KeyCounts::keys).sum()).isEqualTo(5_021);
        assertThat(counts.stream().mapToLong(KeyCounts::expiring).sum()).isEqualTo(1_000);
        assertThat(due).hasSize(20);
    }

    private List<KeyCounts> recount(int partition) {
        KeyTally tally = new KeyTally(List.of(), true);
        try (var source = store.openSnapshot(partition)) {
            for (var chunk = source.next(1 << 20); chunk.isPresent(); chunk = source.next(1 << 20)) {
                KeyRecordsV1.read(chunk.get())
                        .forEachRemaining(
                                each -> tally.add(each.space(), each.key(), RecordCodecV1.encode(each.record()), 1));
            }
        }
        return tally.counts();
    }

    @Test
    void commandsWriteOnlyTheKeysOfAPartitionThatRefusesAndThenTheFunctions() throws Exception {
        refusing = Set.of(partitioning().of(Bytes.utf8("a")));
        assertThat(refusing).doesNotContain(partitioning().of(Bytes.utf8("d")));
        write(
                "dump.rdb",
                Stream.of(
                        new Item.Libraries(List.of(Bytes.utf8("source"))),
                        string(0, "a", "1", Record.NEVER),
                        string(0, "d", "2", Record.NEVER)));
        load();
        assertThat(sent).containsExactly("SET a", "FUNCTION LOAD");
        assertThat(read(0, "d")).isPresent();
    }

    @Test
    void onlyTheKeysThatCommandsMayUseHaveTheirTimesPostponed() throws Exception {
        Path file = write("appendonly.aof", Stream.of(string(1, "used", "1", 5), string(1, "idle", "1", LATER)));
        Files.writeString(file, "*2\r\n$4\r\nINCR\r\n$4\r\nused\r\n", StandardOpenOption.APPEND);
        load();
        assertThat(read(1, "used").orElseThrow().expiresMillis()).isEqualTo(5 + PostponedExpiry.DELAY_MILLIS);
        assertThat(read(1, "idle").orElseThrow().expiresMillis()).isEqualTo(LATER);
        assertThat(sent).containsOnly("INCR used", "PEXPIRETIME used");

        for (String name : List.of("EVAL", "EVALSHA", "FCALL", "SORT")) {
            PostponedExpiry expiry = new PostponedExpiry();
            expiry.expect(name, new Arguments(List.of(Bytes.utf8(name))));
            assertThat(expiry.postpones(Bytes.utf8("idle"))).as(name).isTrue();
        }
    }

    @Test
    void aSnapshotThatCannotBeLoadedLeavesTheReplicasAsTheyAre() throws Exception {
        Item first = string(1, "key", "1", Record.NEVER);
        Path file = write("dump.rdb", Stream.of(first, string(1, "key", "2", Record.NEVER)));
        assertStops("the key 'key' twice", "redis-check-rdb");
        write("dump.rdb", Stream.of(first, string(1, "k".repeat(Limits.MAX_KEY_BYTES + 1), "v", Record.NEVER)));
        assertStops("the key 'kkk", "longer than", "rename or delete");
        write("dump.rdb", Stream.of(first, list(1, "wide", Stream.of("v".repeat(MAX_VALUE_BYTES + 1)))));
        assertStops("the key 'wide'", "raise a limit");

        byte[] intact = Files.readAllBytes(write("dump.rdb", Stream.of(first)));
        Files.write(file, Arrays.copyOf(intact, intact.length - 1));
        assertStops("ends too early", "redis-check-rdb");
        intact[intact.length - 10]++;
        Files.write(file, intact);
        assertStops("the checksum is wrong", "redis-check-rdb");

        write("dump.rdb", Stream.of(first));
        isFull = true;
        assertStops("free disk space", "Redis's files are unchanged");
    }
}
