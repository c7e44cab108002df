package io.quorate.core.replica.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.MalformedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tables that share reused arrays and the limit of their read caches. */
class TableMemoryTest {
    private static final int KEYS = 200;

    private final Random random = new Random(Long.getLong("quorate.seed", 0));
    private final TableMemory memory = new TableMemory();
    private final KeyTable leader = table();
    private final KeyTable follower = table();

    @Test
    void encodedEntriesHaveTheEffectOfDecodedOnesThroughFlushesAndCaches() {
        Map<Bytes, Optional<Record>> expected = new HashMap<>();
        Map<Bytes, Optional<Record>> store = new HashMap<>();
        int plain = 0;
        for (int index = 1; index <= 5_000; index++) {
            Entry entry = entry(index);
            Entry received = EntryCodecV1.read(new ByteReader(EntryCodecV1.encode(entry)));
            plain += received.plain() == null ? 0 : 1;
            leader.apply(entry);
            follower.apply(received);
            entry.changes()
                    .forEach(change -> change.clientKey()
                            .ifPresent(key -> expected.put(
                                    key,
                                    change instanceof Change.Put put ? Optional.of(put.record()) : Optional.empty())));
            assertThat(EntrySizes.of(received)).isEqualTo(EntrySizes.of(entry));
            if (random.nextInt(50) == 0) {
                flush(store);
            }
            Bytes key = key(random.nextInt(KEYS));
            assertThat(List.of(read(leader, key, store), read(follower, key, store)))
                    .containsOnly(expected.getOrDefault(key, Optional.empty()));
        }
        assertThat(plain).isBetween(2_000, 4_900);
    }

    @Test
    void aCorruptedEntryIsRejectedOnArrivalOrNotAtAll() {
        int accepted = 0;
        for (int round = 0; round < 5_000; round++) {
            byte[] encoding = EntryCodecV1.encode(entry(1)).toArray();
            encoding[2 + random.nextInt(Math.min(30, encoding.length - 2))] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            Entry received;
            try {
                received = EntryCodecV1.read(new ByteReader(Bytes.wrap(encoding)));
            } catch (MalformedException rejected) {
                continue;
            }
            Entry.Plain plain = received.plain();
            if (plain != null) {
                accepted++;
                assertThat(received.changes()).hasSize(plain.count());
            }
        }
        assertThat(accepted).isBetween(500, 4_500);
    }

    @Test
    void theArraysOfAnEvictedTableAreReusedUnlessAScanHasThem() {
        for (KeyTable table : List.of(leader, follower)) {
            table.apply(new Entry(
                    1,
                    1,
                    0,
                    0,
                    0,
                    List.of(new Change.Put(key(1), Record.of(Value.json("v"), new Revision(1, 1), 0, Record.NEVER)))));
            FrozenTable frozen = table.freeze();
            Bytes view = frozen.sorted().getFirst().bytes();
            Bytes copy = view.slice(0, view.length());
            leader.range(Bytes.EMPTY, Bytes.EMPTY, 1);
            table.flushed(frozen);
            table.evictFlushed();
            assertThat(view.equals(copy)).isEqualTo(table.equals(leader));
        }
        assertThat(memory.pool.chunk(1 << 10)).containsOnly(-1);
    }

    @Test
    void aFullCacheKeepsItsFrequentKeysWhileOthersPassThrough() {
        memory.limit(40_000, 0);
        for (int number = 0; number < 5_000; number++) {
            read(follower, key(100 + number), Map.of());
            Bytes frequent = key(number % 10);
            if (number >= 1_000) {
                assertThat(leader.lookup(Space.KEYS, frequent)).isEqualTo(Lookup.Absent.ABSENT);
            }
            read(leader, frequent, Map.of());
            assertThat(leader.bytes() + follower.bytes()).isLessThanOrEqualTo(10_000);
        }
    }

    @Test
    void aFullCacheGivesWayToNewFrequentKeys() {
        memory.limit(40_000, 0);
        IntStream.range(0, 100).forEach(number -> read(leader, key(number), Map.of()));
        IntStream.range(0, 1_000).forEach(_ -> read(follower, key(99), Map.of()));

        assertThat(follower.lookup(Space.KEYS, key(99))).isEqualTo(Lookup.Absent.ABSENT);
        assertThat(leader.bytes()).isBetween(9_000L, 10_000L);
    }

    @Test
    void aLargeCacheAdmitsEveryKeyUntilItLosesOne() {
        memory.limit(1L << 30, 0);
        IntStream.range(0, 20_000).forEach(number -> read(leader, key(number), Map.of()));
        assertThat(IntStream.range(0, 20_000)).allMatch(this::isCached);

        memory.caches.evict(1);
        memory.caches.evict(1);
        IntStream.range(20_000, 20_200).forEach(number -> read(leader, key(number), Map.of()));

        assertThat(IntStream.range(20_000, 20_200).filter(this::isCached)).hasSize(200 - 2 * 63);
    }

    @Test
    void keysThatAreSeldomReadAndSometimesWrittenDoNotFillALargeCache() {
        memory.limit(1L << 30, 0);
        for (int index = 1; index <= 100_000; index++) {
            random.ints(3, 0, 300_000).forEach(number -> read(leader, key(number), Map.of()));
            leader.apply(new Entry(1, index, 1, 0, 0, List.of(new Change.Delete(key(random.nextInt(300_000))))));
        }

        assertThat(leader.bytes() - leader.unflushedBytes()).isBetween(1L << 20, 5L << 20);
    }

    @Test
    void anEvictionFreesNoMoreThanItMust() {
        IntStream.range(0, 100).forEach(number -> read(leader, key(number), Map.of()));
        long before = leader.bytes();

        memory.caches.evict(1_000);

        assertThat(before - leader.bytes()).isBetween(1_000L, 1_300L);
        leader.close();
        memory.caches.evict(1_000);
        assertThat(leader.bytes()).isZero();
    }

    private boolean isCached(int number) {
        return leader.lookup(Space.KEYS, key(number)) instanceof Lookup.Absent;
    }

    private void flush(Map<Bytes, Optional<Record>> store) {
        FrozenTable led = leader.freeze();
        FrozenTable followed = follower.freeze();
        assertThat(followed.sorted()).isEqualTo(led.sorted());
        led.sorted().stream()
                .filter(change -> change.space() == Space.KEYS)
                .forEach(change -> store.put(change.key(), change.record()));
        leader.flushed(led);
        follower.flushed(followed);
        follower.evictFlushed();
    }

    private static Optional<Record> read(KeyTable table, Bytes key, Map<Bytes, Optional<Record>> store) {
        Lookup known = table.lookup(Space.KEYS, key);
        Optional<Record> stored = store.getOrDefault(key, Optional.empty());
        if (known instanceof Lookup.NotInMemory) {
            table.loaded(Space.KEYS, key, stored);
            return stored;
        }
        return known instanceof Lookup.Found(Record record) ? Optional.of(record) : Optional.empty();
    }

    private Entry entry(long index) {
        List<Change> changes = random.ints(3, 0, KEYS)
                .distinct()
                .mapToObj(number -> change(number, index))
                .toList();
        return new Entry(1, index, 1, 1_000 + index, new ClockOffset(random.nextInt(2)), 0, changes);
    }

    private Change change(int number, long index) {
        byte[] bytes = new byte[random.nextInt(random.nextInt(50) == 0 ? 40_000 : 100)];
        random.nextBytes(bytes);
        Record record = new Record(
                Value.raw(Bytes.wrap(bytes), random.nextInt(20) == 0 ? "image/png" : ""),
                new Revision(1, index),
                random.nextInt(9_000),
                random.nextBoolean() ? Record.NEVER : random.nextInt(9_000),
                random.nextInt(20) == 0 ? "east" : "");
        Bytes page = PageKeys.page(PageKeys.id(Bytes.EMPTY, new Revision(1, 1), 0), number + 1L);
        return switch (random.nextInt(9)) {
            case 0 -> new Change.Delete(key(number));
            case 1 -> new Change.PutPage(page, record);
            case 2 -> new Change.DeletePage(page);
            case 3 -> new Change.PutSystem(SystemKeys.ofRetry(1, number, 0), record);
            case 4 -> new Change.PutSystem(SystemKeys.ofPart(number), record);
            case 5 ->
                new Change.Expire(
                        Space.SYSTEM, number % 2 == 0 ? SystemKeys.ofPart(number) : SystemKeys.ofRetry(1, number, 0));
            default -> new Change.Put(key(number), record);
        };
    }

    private static Bytes key(int number) {
        return Bytes.utf8("key" + number);
    }

    private KeyTable table() {
        return new KeyTable(RecoveredReplica.empty(0, 0, 0).state(), 1, memory);
    }
}
