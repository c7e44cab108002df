package io.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Publication.Predecessor;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedOutcome.End;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.FeedRequest.FindEnd;
import io.quorate.core.message.FeedRequest.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A feed of two partitions, whose logs end at entry 10 at first. */
class MessageFeedTest {
    private static final FeedOutcome NO_LEADER = new FeedOutcome.NotServed(Problem.NO_LEADER, "no leader");

    private MessageFeed feed = new MessageFeed(2, _ -> Optional.empty());
    private final List<FeedRequest> open = new ArrayList<>();
    private final List<String> delivered = new ArrayList<>();
    private long nowMillis;
    private long synced;

    @Test
    void theFirstSyncCompletesOnceEveryPositionIsTaken() {
        long sync = sync();
        reply(new FindEnd(0, 0), new End(4, 10));
        assertThat(synced).isLessThan(sync);

        reply(new FindEnd(1, 0), new End(0, 10));
        assertThat(synced).isEqualTo(sync);
        assertThat(open).containsExactly(poll(0, 10), poll(1, 10));
    }

    @Test
    void aLaterSyncWaitsForTheMessagesThatWerePublishedBeforeIt() {
        start();
        long sync = sync();
        reply(new FindEnd(0, 0), new End(11, 12));
        reply(new FindEnd(1, 0), new End(0, 15));
        assertThat(synced).isLessThan(sync);

        reply(poll(0, 10), message(11, "before", Optional.empty()));
        assertThat(delivered).containsExactly("before");
        assertThat(synced).isEqualTo(sync);
    }

    @Test
    void aLaterSyncReadsOneEndFromEachLeader() {
        feed = new MessageFeed(2, _ -> Optional.of("w1"));
        start();
        long sync = sync();

        reply(new FindEnd(0, 0), new End(0, 10));

        assertThat(synced).isEqualTo(sync);
        assertThat(open).containsExactly(poll(0, 10), poll(1, 10));
    }

    @Test
    void aSyncAlsoReadsTheEndOfAPartitionWhosePollReturnsMeanwhile() {
        feed = new MessageFeed(2, _ -> Optional.of("w1"));
        start();
        long sync = sync();
        reply(poll(1, 10), message(11, "first", Optional.empty()));
        reply(new FindEnd(0, 0), new End(0, 10));
        reply(new FindEnd(1, 0), new End(12, 12));
        assertThat(synced).isLessThan(sync);

        reply(poll(1, 11), message(12, "second", Optional.empty()));
        assertThat(synced).isEqualTo(sync);
    }

    @Test
    void aSyncDoesNotUseEndsThatWereAskedForBeforeIt() {
        long first = sync();
        long second = sync();
        reply(new FindEnd(0, 0), new End(0, 10));
        reply(new FindEnd(1, 0), new End(0, 10));
        assertThat(synced).isEqualTo(first).isLessThan(second);

        reply(new FindEnd(0, 0), new End(0, 10));
        reply(new FindEnd(1, 0), new End(0, 10));
        assertThat(synced).isEqualTo(second);
    }

    @Test
    void aMessageWaitsForItsPredecessor() {
        start();
        reply(poll(0, 10), message(11, "second", Optional.of(new Predecessor(1, 11))));
        reply(new FindEnd(1, 0), new End(11, 11));
        assertThat(delivered).isEmpty();

        reply(poll(1, 10), message(11, "first", Optional.empty()));
        assertThat(delivered).containsExactly("first", "second");
        assertThat(open).containsExactlyInAnyOrder(poll(0, 11), poll(1, 11));
    }

    @Test
    void aPredecessorWithoutAMessageDoesNotWaitForTheLongPoll() {
        start();
        reply(poll(0, 10), message(11, "only", Optional.of(new Predecessor(1, 12))));
        reply(new FindEnd(1, 0), new End(0, 12));

        assertThat(delivered).containsExactly("only");
    }

    @Test
    void aPredecessorThatItsLogHasLostIsAGap() {
        start();
        reply(poll(0, 10), message(11, "only", Optional.of(new Predecessor(1, 12))));
        reply(new FindEnd(1, 0), new End(0, 11));

        assertThat(feed.gap()).isPresent();
    }

    @Test
    void aPartitionWithoutALeaderLaterStartsAtTheTimeOfTheSync() {
        long sync = sync();
        reply(new FindEnd(0, 0), new End(0, 10));
        nowMillis = 1_000;
        reply(new FindEnd(1, 0), NO_LEADER);
        assertThat(synced).isEqualTo(sync);
        assertThat(open).containsExactly(poll(0, 10));

        nowMillis = 5_000;
        feed.retry();
        step();
        reply(new FindEnd(1, 4_000 + FeedRequest.REPLY_TIMEOUT_MILLIS), new End(7, 7));
        assertThat(open).contains(poll(1, 7));
        assertThat(feed.hasFailures()).isFalse();
    }

    @Test
    void aStartThatTheLeaderMayHaveLookedUpTooLateIsRequestedAgain() {
        sync();
        reply(new FindEnd(0, 0), new End(0, 10));
        reply(new FindEnd(1, 0), NO_LEADER);
        feed.retry();
        step();

        nowMillis = 3_000;
        reply(new FindEnd(1, FeedRequest.REPLY_TIMEOUT_MILLIS), new End(7, 7));
        assertThat(open).containsExactly(poll(0, 10), new FindEnd(1, 3_000 + FeedRequest.REPLY_TIMEOUT_MILLIS));
    }

    @Test
    void anEndThatWasReadAfterTheConfirmationIsNotUsedAsAPosition() {
        sync();
        reply(new FindEnd(1, 0), NO_LEADER);
        feed.retry();
        step();
        reply(new FindEnd(0, 0), new End(0, 10));

        reply(new FindEnd(1, 0), new End(11, 11));

        assertThat(open).containsExactly(poll(0, 10), new FindEnd(1, FeedRequest.REPLY_TIMEOUT_MILLIS));
    }

    @Test
    void aFailedPollIsRepeatedAndALostPositionIsAGap() {
        start();
        reply(poll(0, 10), NO_LEADER);
        assertThat(feed.gap()).isEmpty();
        feed.retry();
        step();

        reply(poll(0, 10), new FeedOutcome.NotServed(Problem.POSITION_GONE, "gone"));
        reply(poll(1, 10), message(11, "late", Optional.empty()));

        assertThat(feed.gap()).contains("gone");
        assertThat(delivered).isEmpty();
    }

    private void start() {
        sync();
        reply(new FindEnd(0, 0), new End(0, 10));
        reply(new FindEnd(1, 0), new End(0, 10));
    }

    private long sync() {
        long number = feed.sync();
        step();
        return number;
    }

    private void reply(FeedRequest request, FeedOutcome outcome) {
        assertThat(open).contains(request);
        open.remove(request);
        feed.onReply(request, outcome, nowMillis);
        step();
    }

    private void step() {
        for (var next = feed.next(); next.isPresent(); next = feed.next()) {
            delivered.add(next.get().publication().message().toString());
        }
        synced = feed.synced(nowMillis);
        open.addAll(feed.nextRequests(nowMillis));
    }

    private static Poll poll(int partition, long after) {
        return new Poll(partition, after, MessageFeed.WAIT_MILLIS);
    }

    private static FeedOutcome message(long index, String text, Optional<Predecessor> after) {
        Publication publication = new Publication(Bytes.utf8("channel"), Bytes.utf8(text), false, after);
        return new FeedOutcome.Messages(List.of(new FeedOutcome.Published(index, List.of(publication))), index);
    }
}
