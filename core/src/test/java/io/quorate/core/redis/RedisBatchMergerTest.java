package io.quorate.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.key.Database;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Parts of different connections that reach the gateway in one iteration. */
class RedisBatchMergerTest {
    private static final RedisBatchMerger.Kind WRITES =
            new RedisBatchMerger.Kind(Database.SHARDED, true, Caller.ANONYMOUS);

    private final List<Runnable> flushes = new ArrayList<>();
    private final RedisBatchMerger merger = new RedisBatchMerger((_, step) -> flushes.add(step));
    private final List<String> sent = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();

    @Test
    void theyShareABatchAndEachGetsItsOwnReplies() {
        Letters first = add(3, "ab", WRITES);
        add(3, "c", WRITES);
        assertThat(flush()).containsExactly("abc");
        merger.distribute(first, done(3));
        assertThat(ended).containsExactly("ab 0-2", "c 2-3");
    }

    @Test
    void otherPartitionsUsersDatabasesAndReadsAreNotMerged() {
        add(0, "a", WRITES);
        add(1, "b", WRITES);
        add(0, "c", new RedisBatchMerger.Kind(Database.SHARDED, true, Caller.delegated("ann", "")));
        add(0, "d", new RedisBatchMerger.Kind(new Database(1), true, Caller.ANONYMOUS));
        add(0, "e", new RedisBatchMerger.Kind(Database.SHARDED, false, Caller.ANONYMOUS));
        add(0, "f", null);
        add(0, "g", null);
        add(0, "h", WRITES);
        assertThat(flush()).containsExactlyInAnyOrder("ah", "b", "c", "d", "e", "f", "g");
    }

    @Test
    void aPartThatIsCutShortEndsAndThoseAfterItAreSentAgain() {
        Letters first = add(0, "ab", WRITES);
        add(0, "c", WRITES);
        add(0, "d", WRITES);
        flush();
        merger.distribute(first, done(1));
        merger.add(first, 2, WRITES);
        assertThat(ended).containsExactly("ab 0-1");
        assertThat(flush()).containsExactly("abcd", "cdab");
    }

    @Test
    void aFullBatchIsFollowedByAnother() {
        int limit = RedisBatchMerger.MAX_MERGED_COMMANDS;
        IntStream.rangeClosed(0, 2 * limit).forEach(_ -> add(0, "a", WRITES));
        assertThat(flush()).map(String::length).containsExactly(limit, limit, 1);
    }

    @Test
    void anUnknownOutcomeEndsEveryPart() {
        Letters first = add(0, "a", WRITES);
        add(0, "b", WRITES);
        flush();
        merger.distribute(first, new RedisOutcome.Unknown());
        assertThat(ended).hasSize(2);
        assertThat(flush()).containsExactly("ab");
    }

    private Letters add(int partition, String letters, RedisBatchMerger.@Nullable Kind kind) {
        Letters part = new Letters(partition, letters);
        merger.add(part, letters.length(), kind);
        return part;
    }

    private List<String> flush() {
        while (!flushes.isEmpty()) {
            flushes.removeFirst().run();
        }
        return sent;
    }

    private static RedisOutcome done(int replies) {
        return new RedisOutcome.Done(Collections.nCopies(replies, Reply.OK), 2, 0, false);
    }

    /** Has one command for each letter. */
    private final class Letters extends RedisBatchMerger.Part {
        private final int partition;
        private final String letters;

        Letters(int partition, String letters) {
            this.partition = partition;
            this.letters = letters;
        }

        @Override
        protected int partition() {
            return partition;
        }

        @Override
        protected void addCommandsTo(List<AtomicCommand> batch) {
            letters.chars()
                    .forEach(letter -> batch.add(new Arguments(List.of(Bytes.utf8(Character.toString(letter))))));
        }

        @Override
        protected void send(List<AtomicCommand> batch) {
            sent.add(batch.stream().map(each -> ((Arguments) each).name()).collect(Collectors.joining()));
        }

        @Override
        protected void ended(RedisOutcome outcome, int from, int to) {
            ended.add(letters + " " + from + "-" + to);
        }
    }
}
