package io.quorate.transfer.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.transfer.key.CollectionSchedule;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lag of a mirror is 0 only when nothing can be missing. */
class BacklogTest {
    private final AtomicLong millis = new AtomicLong();
    private final Backlog backlog = new Backlog(millis::get);

    @Test
    void aNewWatchQueuesAComparisonAndWorkInProgressCountsAsLag() throws InterruptedException {
        backlog.onWatchEvent(Side.FROM, Optional.empty());
        backlog.onWatchEvent(Side.TO, Optional.empty());
        assertThat(backlog.take(1).sides()).containsExactly(Side.FROM, Side.TO);
        millis.set(3_000);
        backlog.onWatchEvent(Side.TO, Optional.of(Bytes.utf8("k")));
        assertThat(backlog.lagMillis()).isEqualTo(3_000);
        assertThat(backlog.take(1)).isEqualTo(new Backlog.Work(List.of(Bytes.utf8("k")), List.of()));
        millis.set(4_000);
        assertThat(backlog.lagMillis()).isEqualTo(1_000);
        millis.set(9_000);
        assertThat(backlog.lagMillis()).as("since a silent watch was heard").isEqualTo(9_000);
    }

    @Test
    void aCollectionCountsAsLagUntilItHasBeenCheckedAfterItsCopy() throws InterruptedException {
        Bytes key = Bytes.utf8("queue");
        Stream.of(Side.values()).forEach(side -> backlog.onWatchEvent(side, Optional.empty()));
        backlog.take(1);
        backlog.addCollection(key);
        millis.set(2_000);
        backlog.onWatchEvent(Side.FROM, Optional.of(key));
        assertThat(backlog.withoutCollections(backlog.take(1).keys())).isEmpty();
        assertThat(backlog.lagMillis()).isEqualTo(2_000);
        backlog.finishCollection(backlog.takeCollection(), true);
        assertThat(backlog.withoutCollections(backlog.take(1).keys())).containsExactly(key);
    }

    @Test
    void aBusyCollectionPausesInProportionToItsCopyWhileOthersAreCopied() {
        Bytes busy = Bytes.utf8("busy");
        Bytes other = Bytes.utf8("other");
        CollectionSchedule schedule = new CollectionSchedule();
        schedule.add(busy, 0, 0);
        assertThat(schedule.start(0)).contains(busy);
        schedule.finish(busy, true, 500);
        schedule.add(busy, 600, 600);
        schedule.add(other, 700, 700);
        assertThat(schedule.start(700)).contains(other);
        assertThat(schedule.start(4_999)).isEmpty();
        assertThat(schedule.start(5_000)).contains(busy);
    }

    @Test
    void fewerLongKeysBecomeAComparison() throws InterruptedException {
        backlog.onWatchEvent(Side.FROM, Optional.empty());
        backlog.take(1);
        Bytes names = Bytes.utf8("k".repeat(Limits.MAX_KEY_BYTES));
        IntStream.range(0, 200)
                .forEach(i -> backlog.onWatchEvent(Side.FROM, Optional.of(names.view(0, names.length() - i))));
        assertThat(backlog.take(1).sides()).containsExactly(Side.FROM);

        backlog.onWatchEvent(Side.FROM, Optional.of(names));
        assertThat(backlog.take(1).sides()).isEmpty();
    }

    @Test
    void aLongKeyCountsAsSeveralInARoundAndInTheSchedule() throws InterruptedException {
        backlog.onWatchEvent(Side.FROM, Optional.empty());
        backlog.take(1);
        Bytes names = Bytes.utf8("k".repeat(Limits.MAX_KEY_BYTES));
        IntStream.range(0, 10)
                .forEach(i -> backlog.onWatchEvent(Side.FROM, Optional.of(names.view(0, names.length() - i))));
        CollectionSchedule schedule = new CollectionSchedule();
        schedule.add(names, 0, 0);
        schedule.add(names, 1, 1);

        assertThat(backlog.take(2_048).keys().size()).isEqualTo(8);
        assertThat(backlog.take(2_048).keys().size()).isEqualTo(2);
        assertThat(schedule.weight()).isEqualTo(256);
        schedule.finish(schedule.start(1).orElseThrow(), true, 2);
        assertThat(schedule.weight()).isZero();
    }

    @Test
    void tooManyKeysBecomeAComparison() throws InterruptedException {
        backlog.onWatchEvent(Side.FROM, Optional.empty());
        backlog.take(1);
        IntStream.rangeClosed(0, Backlog.MAX_KEYS)
                .forEach(i -> backlog.onWatchEvent(Side.FROM, Optional.of(Bytes.utf8("k" + i))));
        assertThat(backlog.take(1).sides()).containsExactly(Side.FROM);
    }
}
