package io.quorate.core.replica.table;

import static io.quorate.core.replica.Entries.changing;
import static io.quorate.core.replica.Entries.delete;
import static io.quorate.core.replica.Entries.key;
import static io.quorate.core.replica.Entries.put;
import static io.quorate.core.replica.Entries.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.replica.state.RecoveredReplica;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UncommittedTailTest {
    private static final Lookup ABSENT = Lookup.Absent.ABSENT;
    private static final Lookup UNKNOWN = Lookup.NotInMemory.NOT_IN_MEMORY;

    private final UncommittedTail tail = new UncommittedTail();

    private Entry add(long index, Change... changes) {
        List.of(changes).forEach(change -> tail.add(index, UncommittedTail.FINAL, change));
        return changing(index, changes);
    }

    private static Change remember(String id) {
        return new Change.RecordOutcome(key(id), record(id));
    }

    private static Change expire(Space space, String key) {
        return new Change.Expire(space, key(key));
    }

    private Lookup lookup(Space space, String key) {
        return tail.lookup(space, key(key));
    }

    @Test
    void theLatestChangeOfAKeyWins() {
        add(1, put("a", "1"), put("b", "1"));
        add(2, put("a", "2"), delete("b"), expire(Space.KEYS, "c"));

        assertThat(lookup(Space.KEYS, "a")).isEqualTo(new Lookup.Found(record("2")));
        assertThat(lookup(Space.KEYS, "b")).isEqualTo(ABSENT);
        assertThat(lookup(Space.KEYS, "c")).isEqualTo(ABSENT);
        assertThat(lookup(Space.KEYS, "d")).isEqualTo(UNKNOWN);
    }

    @Test
    void aClearHidesOnlyItsRangesUntilItIsApplied() {
        add(1, put("a", "1"), put("b1", "1"));
        Entry first = add(2, new Change.Clear(new KeyRanges(List.of(key("b"), key("c")))));
        add(3, put("b2", "1"));
        add(4, new Change.Clear(new KeyRanges(List.of(key("d")))));
        assertThat(Stream.of("a", "b1", "b2", "b3", "c", "d").map(key -> lookup(Space.KEYS, key)))
                .containsExactly(
                        new Lookup.Found(record("1")), ABSENT, new Lookup.Found(record("1")), ABSENT, UNKNOWN, ABSENT);
        tail.applied(first);
        assertThat(lookup(Space.KEYS, "b3")).isEqualTo(UNKNOWN);
        assertThat(lookup(Space.KEYS, "d")).isEqualTo(ABSENT);
    }

    @Test
    void keySpacesAreSeparate() {
        add(1, remember("a"), put("b", "1"));

        assertThat(lookup(Space.KEYS, "a")).isEqualTo(UNKNOWN);
        assertThat(lookup(Space.SYSTEM, "a")).isEqualTo(new Lookup.Found(record("a")));
        assertThat(lookup(Space.SYSTEM, "b")).isEqualTo(UNKNOWN);
    }

    @Test
    void appliedVersionsAreRemovedUnlessSuperseded() {
        Entry first = add(1, put("a", "1"), put("b", "1"), remember("x"));
        Entry second = add(2, put("a", "2"), expire(Space.SYSTEM, "x"));

        tail.applied(first);

        assertThat(lookup(Space.KEYS, "a")).isEqualTo(new Lookup.Found(record("2")));
        assertThat(lookup(Space.KEYS, "b")).isEqualTo(UNKNOWN);
        assertThat(lookup(Space.SYSTEM, "x")).isEqualTo(ABSENT);
        tail.applied(second);
        assertThat(lookup(Space.KEYS, "a")).isEqualTo(UNKNOWN);
        assertThat(lookup(Space.SYSTEM, "x")).isEqualTo(UNKNOWN);
    }

    @Test
    void anAppliedVersionIsNotUncommittedAndLeavesWithItsGeneration() {
        Entry first = add(1, put("a", "1"));
        Entry second = add(2, put("b", "1"));
        Entry third = add(3, put("c", "1"));
        tail.applied(first);
        tail.applied(second);
        assertThat(Stream.of("a", "b", "c").map(key -> tail.isUncommitted(Space.KEYS, key(key))))
                .containsExactly(false, false, true);

        // The log never catches up with the leader.
        add(4, put("d", "1"));
        tail.applied(third);
        assertThat(Stream.of("a", "b", "c").map(key -> lookup(Space.KEYS, key))).containsOnly(UNKNOWN);
        assertThat(tail.isUncommitted(Space.KEYS, key("d"))).isTrue();
    }

    @Test
    void theTailCountsTheIdempotencyRecordsItAdds() {
        Entry first = add(1, remember("x"), put("a", "1"), remember("y"));
        Entry second = add(2, expire(Space.SYSTEM, "x"), expire(Space.KEYS, "a"), new Change.Time());
        Entry third = add(3, expire(Space.SYSTEM, "old"), new Change.Barrier(), new Change.Checksum(1));
        assertThat(tail.idempotencyRecords()).isZero();

        tail.applied(first);
        assertThat(tail.idempotencyRecords()).isEqualTo(-2);
        tail.applied(second);
        assertThat(tail.idempotencyRecords()).isEqualTo(-1);
        tail.applied(third);
        assertThat(tail.idempotencyRecords()).isZero();
    }

    @Test
    void applyingEntriesKeepsTheCombinedCountOfTailAndTable() {
        KeyTable table = new KeyTable(RecoveredReplica.empty(0, 0, 0).state(), 1, new TableMemory());
        List<Entry> entries =
                List.of(add(1, remember("x")), add(2, remember("y"), expire(Space.SYSTEM, "x")), add(3, remember("z")));

        for (Entry entry : entries) {
            assertThat(table.idempotencyRecords() + tail.idempotencyRecords()).isEqualTo(2);
            table.apply(entry);
            tail.applied(entry);
        }

        assertThat(table.idempotencyRecords()).isEqualTo(2);
        assertThat(tail.idempotencyRecords()).isZero();
    }
}
