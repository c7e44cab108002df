package io.quorate.core.replica.state;

import static io.quorate.core.replica.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import org.junit.jupiter.api.Test;

final class ReplicaLogTest {
    private final ReplicaLog log = new ReplicaLog(LogPosition.START);

    private void appendTo(long last) {
        for (long index = log.last().index() + 1; index <= last; index++) {
            log.append(entry(1, index, index == 1 ? 0 : 1), index + 100);
        }
    }

    @Test
    void anEntryThatLeavesAGapOrFollowsAnotherLogIsNotAppended() {
        appendTo(2);
        assertThatThrownBy(() -> log.append(entry(1, 4, 1), 104)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> log.append(entry(3, 3, 2), 103)).isInstanceOf(IllegalStateException.class);
        assertThat(log.last()).isEqualTo(new LogPosition(1, 2));
    }

    @Test
    void theDurableIndexFollowsTheSharedLogUpToTheLastEntry() {
        appendTo(3);
        assertThat(log.durableUpTo(100)).isFalse();
        assertThat(log.durableUpTo(102)).isTrue();
        assertThat(log.durable()).isEqualTo(new LogPosition(1, 2));
        assertThat(log.durableUpTo(500)).isTrue();
        assertThat(log.durableIndex()).isEqualTo(3);
    }

    @Test
    void aTruncationLowersTheDurableIndex() {
        appendTo(3);
        log.durableUpTo(103);
        log.truncateFrom(2);
        assertThat(log.last()).isEqualTo(new LogPosition(1, 1));
        assertThat(log.durableIndex()).isEqualTo(1);
        log.append(entry(2, 2, 1), 104);
        assertThat(log.durableUpTo(103)).isFalse();
        assertThat(log.durableUpTo(104)).isTrue();
    }

    @Test
    void anEntryThatIsAppendedAgainIsDurableOnlyWithItsNewRecord() {
        appendTo(9);
        log.durableUpTo(109);
        log.append(entry(3, 10, 1), 110);
        log.truncateFrom(10);
        log.append(entry(4, 10, 1), 111);
        log.truncateFrom(10);
        log.append(entry(3, 10, 1), 112);
        assertThat(log.durableUpTo(111)).isFalse();
        assertThat(log.durableIndex()).isEqualTo(9);
        assertThat(log.durableUpTo(112)).isTrue();
        assertThat(log.durable()).isEqualTo(new LogPosition(3, 10));
    }

    @Test
    void trimmedEntriesCannotBeTruncated() {
        appendTo(5);
        log.trim(3, 0);
        assertThat(log.base()).isEqualTo(new LogPosition(1, 3));
        assertThatThrownBy(() -> log.truncateFrom(3)).isInstanceOf(IllegalStateException.class);
        log.truncateFrom(4);
        assertThat(log.last()).isEqualTo(new LogPosition(1, 3));
    }

    @Test
    void onlyAppliedEntriesAreTrimmedOldestFirst() {
        appendTo(5);
        long each = log.bytes() / 5;
        log.trim(5, 3 * each);
        assertThat(log.base().index()).isEqualTo(2);
        log.trim(3, 0);
        assertThat(log.base().index()).isEqualTo(3);
        assertThat(log.holds(3)).isFalse();
        assertThat(log.holds(4)).isTrue();
        assertThat(log.bytes()).isEqualTo(2 * each);
    }

    @Test
    void indexesStayCorrectAfterManyEntriesAreTrimmed() {
        appendTo(300);
        log.trim(250, 0);
        appendTo(310);
        assertThat(log.entryAt(251).index()).isEqualTo(251);
        assertThat(log.entryAt(310).index()).isEqualTo(310);
        assertThat(log.sequenceAfter(300)).isEqualTo(401);
        assertThat(log.sequenceAfter(310)).isEqualTo(Long.MAX_VALUE);
        log.truncateFrom(305);
        assertThat(log.last().index()).isEqualTo(304);
        assertThat(log.from(302, Long.MAX_VALUE)).hasSize(3);
    }

    @Test
    void aPositionMatchesOnlyWithItsTerm() {
        appendTo(2);
        assertThat(log.matches(LogPosition.START)).isTrue();
        assertThat(log.matches(new LogPosition(1, 2))).isTrue();
        assertThat(log.matches(new LogPosition(2, 2))).isFalse();
        assertThat(log.matches(new LogPosition(1, 3))).isFalse();
    }

    @Test
    void aMessageHasAtLeastOneEntryHoweverLarge() {
        appendTo(3);
        assertThat(log.from(1, 1)).hasSize(1);
        assertThat(log.from(1, log.bytes())).hasSize(3);
        assertThat(log.from(4, 100)).isEmpty();
    }

    @Test
    void afterAResetTheLogStartsAfterTheSnapshot() {
        appendTo(3);
        log.reset(new LogPosition(2, 7));
        assertThat(log.last()).isEqualTo(new LogPosition(2, 7));
        assertThat(log.durable()).isEqualTo(new LogPosition(2, 7));
        assertThat(log.bytes()).isZero();
        log.append(entry(2, 8, 2), 200);
        assertThat(log.durableIndex()).isEqualTo(7);
    }

    @Test
    void packedEntriesAreReadBackUnchanged() {
        ReplicaLog plain = new ReplicaLog(LogPosition.START);
        for (long index = 1; index <= 200; index++) {
            Entry entry = entry(1 + index / 70, index, index == 1 ? 0 : 1 + (index - 1) / 70);
            log.append(entry, 2 * index);
            plain.append(entry, 2 * index);
            log.pack(index - 3);
        }
        assertThat(log.bytes()).isEqualTo(plain.bytes());
        for (long index = 0; index <= 201; index++) {
            assertThat(log.termAt(index)).isEqualTo(plain.termAt(index));
            assertThat(log.bytesAfter(index)).isEqualTo(plain.bytesAfter(index));
            assertThat(log.sequenceAfter(index)).isEqualTo(plain.sequenceAfter(index));
        }
        assertThat(log.from(1, Long.MAX_VALUE)).isEqualTo(plain.from(1, Long.MAX_VALUE));
        assertThat(log.from(60, 1_000)).isEqualTo(plain.from(60, 1_000));
    }

    @Test
    void packedEntriesCanBeSyncedRewrittenAndTrimmed() {
        appendTo(100);
        log.pack(100);
        assertThat(log.durableUpTo(150)).isTrue();
        assertThat(log.durableIndex()).isEqualTo(50);
        log.rewritten(51, 900);
        assertThat(log.durableUpTo(200)).isFalse();
        assertThat(log.durableUpTo(900)).isTrue();
        assertThat(log.durableIndex()).isEqualTo(100);
        long each = log.bytes() / 100;
        log.trim(70, 0);
        assertThat(log.base()).isEqualTo(new LogPosition(1, 70));
        assertThat(log.bytes()).isEqualTo(30 * each);
        assertThat(log.entryAt(71).index()).isEqualTo(71);
        log.trim(98, 0);
        assertThat(log.base()).isEqualTo(new LogPosition(1, 98));
        assertThat(log.bytes()).isEqualTo(2 * each);
    }

    @Test
    void anEntryOutlivesItsChunk() {
        appendTo(10);
        Entry original = log.entryAt(5);
        log.pack(10);
        Entry read = log.entryAt(5);
        log.trim(10, 0);
        assertThat(read).isEqualTo(original);
    }

    @Test
    void unappliedEntriesAreNotPackedAndCanBeTruncated() {
        appendTo(100);
        log.pack(40);
        log.truncateFrom(41);
        assertThat(log.last()).isEqualTo(new LogPosition(1, 40));
        log.append(entry(2, 41, 1), 300);
        assertThat(log.termAt(41)).isEqualTo(2);
        assertThatThrownBy(() -> log.truncateFrom(5)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theEndsOfEarlierTermsAreListedFromAnIndex() {
        appendTo(3);
        log.append(entry(2, 4, 1), 104);
        log.append(entry(5, 5, 2), 105);

        assertThat(log.termEnds(2)).containsExactly(new LogPosition(1, 3), new LogPosition(2, 4));
        assertThat(log.termEnds(4)).containsExactly(new LogPosition(2, 4));
        assertThat(log.termEnds(5)).isEmpty();
    }
}
