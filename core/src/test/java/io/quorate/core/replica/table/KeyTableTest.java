package io.quorate.core.replica.table;

import static io.quorate.core.replica.Entries.changing;
import static io.quorate.core.replica.Entries.delete;
import static io.quorate.core.replica.Entries.key;
import static io.quorate.core.replica.Entries.put;
import static io.quorate.core.replica.Entries.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import io.quorate.core.replica.state.RecoveredReplica;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class KeyTableTest {
    private static final Lookup ABSENT = Lookup.Absent.ABSENT;
    private static final Lookup UNKNOWN = Lookup.NotInMemory.NOT_IN_MEMORY;

    private final TableMemory memory = new TableMemory();
    private final KeyTable table = new KeyTable(RecoveredReplica.empty(0, 0, 0).state(), 1, memory);

    private void apply(Change... changes) {
        table.apply(changing(table.applied().index() + 1, changes));
    }

    private static Lookup found(String value) {
        return new Lookup.Found(record(value));
    }

    private Lookup lookup(String key) {
        return table.lookup(Space.KEYS, key(key));
    }

    @Test
    void aNewerTableShadowsOlderOnes() {
        apply(put("a", "1"), put("b", "1"), put("c", "1"));
        FrozenTable first = table.freeze();
        apply(delete("a"), put("b", "2"));
        FrozenTable second = table.freeze();
        apply(put("b", "3"));
        assertThat(lookup("a")).isEqualTo(ABSENT);
        assertThat(lookup("b")).isEqualTo(found("3"));
        assertThat(lookup("c")).isEqualTo(found("1"));
        table.flushed(first);
        table.flushed(second);
        assertThat(lookup("a")).isEqualTo(ABSENT);
        assertThat(lookup("b")).isEqualTo(found("3"));
        assertThat(lookup("z")).isEqualTo(UNKNOWN);
    }

    @Test
    void largeValuesAreSharedWithTheLogAndReplacedLikeOthers() {
        String large = "x".repeat(300_000);
        Change.Put shared = (Change.Put) put("a", large);
        apply(shared, put("b", large), put("c", large), put("d", "small"));
        apply(put("b", "small"), delete("c"), put("d", large + "d"));

        assertThat(((Lookup.Found) lookup("a")).record().value().bytes())
                .isSameAs(shared.record().value().bytes());
        assertThat(lookup("b")).isEqualTo(found("small"));
        assertThat(lookup("c")).isEqualTo(ABSENT);
        assertThat(table.unflushedBytes()).isGreaterThan(2L * large.length());
        var request = new ScanRequest(0, Bytes.EMPTY, Bytes.EMPTY, 10, ScanRequest.MAX_BYTES, ScanDetail.VALUES);
        ScannedPage active = table.range(Bytes.EMPTY, Bytes.EMPTY, 10).page(request, (_, _, _) -> RecordChunk.END);
        assertThat(table.freeze().sorted())
                .extracting(StoredChange::record)
                .containsExactly(
                        Optional.of(record(large)),
                        Optional.of(record("small")),
                        Optional.empty(),
                        Optional.of(record(large + "d")));
        assertThat(table.range(Bytes.EMPTY, Bytes.EMPTY, 10).page(request, (_, _, _) -> RecordChunk.END))
                .isEqualTo(active);
    }

    @Test
    void aClearHidesAllEarlierKeys() {
        apply(put("a", "1"), put("b", "1"), remember("a"));
        FrozenTable first = table.freeze();
        apply(put("c", "1"));
        apply(new Change.Clear());
        apply(put("b", "2"));

        assertThat(lookup("a")).isEqualTo(ABSENT);
        assertThat(lookup("b")).isEqualTo(found("2"));
        assertThat(lookup("c")).isEqualTo(ABSENT);
        assertThat(lookup("only the store has it")).isEqualTo(ABSENT);
        assertThat(table.lookup(Space.SYSTEM, key("a"))).isEqualTo(found("a"));

        FrozenTable clearing = table.freeze();
        assertThat(first.cleared()).isEqualTo(KeyRanges.NONE);
        assertThat(clearing.cleared()).isEqualTo(KeyRanges.ALL);
        assertThat(clearing.sorted()).hasSize(1);
        table.flushed(first);
        table.flushed(clearing);
        assertThat(lookup("a")).isEqualTo(ABSENT);
        assertThat(table.lookup(Space.SYSTEM, key("a"))).isEqualTo(UNKNOWN);
        table.evictFlushed();
        memory.caches.evict(table.bytes());
        assertThat(lookup("a")).isEqualTo(UNKNOWN);
    }

    @Test
    void aTableWithOnlyAClearIsCachedUntilEvicted() {
        apply(put("a", "1"));
        table.flushed(table.freeze());
        apply(new Change.Clear());
        table.flushed(table.freeze());
        assertThat(lookup("a")).isEqualTo(ABSENT);
    }

    @Test
    void nothingIsEvictedBeforeItIsFlushed() {
        apply(put("a", "1"));
        FrozenTable frozen = table.freeze();
        assertThat(table.evictFlushed()).isZero();
        assertThat(lookup("a")).isEqualTo(found("1"));
        table.flushed(frozen);
        assertThat(table.evictFlushed()).isPositive();
        memory.caches.evict(table.bytes());
        assertThat(lookup("a")).isEqualTo(UNKNOWN);
        assertThat(table.bytes()).isZero();
    }

    @Test
    void onlyTheLastFlushedTableIsKept() {
        apply(put("a", "1"), put("b", "1"));
        FrozenTable first = table.freeze();
        apply(put("a", "2"));
        FrozenTable second = table.freeze();
        table.flushed(first);
        table.flushed(second);
        assertThat(lookup("a")).isEqualTo(found("2"));
        assertThat(lookup("b")).isEqualTo(UNKNOWN);
    }

    @Test
    void aFrozenTableIsFlushedSortedWithTombstones() {
        apply(put("b", "1"), delete("a"));
        FrozenTable frozen = table.freeze();
        assertThat(frozen.sorted())
                .extracting(change -> change.key().toString())
                .isSorted();
        assertThat(frozen.sorted().getFirst().record()).isEmpty();
        assertThat(frozen.sorted().getLast().record()).contains(record("1"));
    }

    @Test
    void aFlushFromBeforeAResetIsIgnored() {
        apply(put("a", "1"));
        FrozenTable frozen = table.freeze();
        table.reset(new ReplicaMeta(0, 1, true, 2, new LogPosition(2, 9), 90, ClockOffset.NONE, 3));
        table.flushed(frozen);
        assertThat(lookup("a")).isEqualTo(UNKNOWN);
        assertThat(table.applied()).isEqualTo(new LogPosition(2, 9));
        assertThat(table.logTimeMillis()).isEqualTo(90);
        assertThat(table.idempotencyRecords()).isEqualTo(3);
    }

    @Test
    void entriesAreAppliedInOrder() {
        apply(put("a", "1"));
        assertThatThrownBy(() -> table.apply(changing(3, put("a", "3")))).isInstanceOf(IllegalStateException.class);
    }

    private static Change remember(String id) {
        return new Change.RecordOutcome(key(id), record(id));
    }

    private static Change expire(Space space, String key) {
        return new Change.Expire(space, key(key));
    }

    @Test
    void idempotencyKeysAreCountedAndNotFoundAmongTheKeys() {
        apply(remember("x"), put("a", "1"), remember("y"));
        assertThat(table.idempotencyRecords()).isEqualTo(2);
        apply(expire(Space.SYSTEM, "x"), expire(Space.KEYS, "a"));
        assertThat(table.idempotencyRecords()).isEqualTo(1);
        assertThat(table.lookup(Space.SYSTEM, key("x"))).isEqualTo(ABSENT);
        assertThat(table.lookup(Space.SYSTEM, key("y"))).isEqualTo(found("y"));
        assertThat(lookup("y")).isEqualTo(UNKNOWN);
        assertThat(lookup("a")).isEqualTo(ABSENT);
    }

    @Test
    void flushesAndEvictionsLeaveTheCount() {
        apply(remember("x"));
        FrozenTable frozen = table.freeze();
        table.flushed(frozen);
        assertThat(table.evictFlushed()).isPositive();
        assertThat(table.idempotencyRecords()).isEqualTo(1);
        assertThat(table.lookup(Space.SYSTEM, key("x"))).isEqualTo(UNKNOWN);
    }

    @Test
    void aFrozenTableIsFlushedSpaceBySpace() {
        apply(remember("a"), put("z", "1"), expire(Space.SYSTEM, "b"), put("c", "1"));
        assertThat(table.freeze().sorted())
                .extracting(change -> change.space() + " " + change.key())
                .containsExactly("KEYS c", "KEYS z", "SYSTEM a", "SYSTEM b");
    }

    @Test
    void logTimeAdvancesWithEveryEntry() {
        apply(new Change.Time());
        assertThat(table.logTimeMillis()).isEqualTo(10);
        apply(new Change.Time());
        assertThat(table.logTimeMillis()).isEqualTo(20);
    }

    @Test
    void theLatestRecordOfATransactionSlotIsFlushed() {
        Bytes id = SystemKeys.ofTransaction(384);
        apply(new Change.PutSystem(id, record("first")));
        apply(new Change.PutSystem(id, record("second")));

        assertThat(table.lookup(Space.SYSTEM, id)).isEqualTo(found("second"));
        assertThat(table.lookup(Space.SYSTEM, SystemKeys.ofTransaction(0))).isEqualTo(UNKNOWN);
        assertThat(table.freeze().memTable.get(Space.SYSTEM, id)).isEqualTo(found("second"));
        assertThat(table.freeze().memTable.isEmpty()).isTrue();
    }
}
