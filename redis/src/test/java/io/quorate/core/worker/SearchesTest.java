package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a leader asks of its search engine. The simulation checks the results of searches. */
class SearchesTest extends RedisScenario {
    private static final String SEARCH = "FT.SEARCH index *";

    private final RecordingEngine engine = new RecordingEngine();

    /** Covers database 1, and answers each query with the number of updates. */
    private static final class RecordingEngine implements SearchEngine, SearchEngine.View {
        final List<Changes> updates = new ArrayList<>();

        @Override
        public View update(int partition, Snapshot snapshot, Changes changes) {
            updates.add(changes);
            return this;
        }

        @Override
        public void drop(int partition) {}

        @Override
        public KeyRanges covered() {
            return KeyRanges.withPrefixes(List.of(new Database(1).prefix()));
        }

        @Override
        public long expiresMillis() {
            return Record.NEVER;
        }

        @Override
        public Work work() {
            return Work.NONE;
        }

        @Override
        public Session open(Snapshot snapshot, Budget.Allowance allowance) {
            return (_, _) -> Optional.of(new Reply.Int(updates.size()));
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void createIndex() {
        cluster.worker("w1").act(core -> core.attach(engine));
        assertThat(call(1, "FT.CREATE index SCHEMA x TAG", SEARCH)).isEqualTo("OK 1");
    }

    @Test
    void theFirstUpdateReadsAllDefinitions() {
        assertThat(engine.updates.getFirst().isIncomplete()).isTrue();
    }

    @Test
    void onlyAChangeOfCoveredKeysCostsAQueryAnUpdate() {
        assertThat(call(2, "HSET a x 1", "FLUSHDB")).isEqualTo("1 OK");
        assertThat(call(1, SEARCH)).isEqualTo("1");
        assertThat(call(1, "HSET a x 1", SEARCH)).isEqualTo("1 2");
        assertThat(engine.updates.getLast().isIncomplete()).isFalse();
        call(1, "FLUSHDB", SEARCH);
        assertThat(engine.updates.getLast().isIncomplete()).isTrue();
    }

    @Test
    void aSlowRetryOfASearchDoesNotMakeALaterWriteOfItsSessionRunTwice() {
        run("hold w1 tasks");
        retry(1, SEARCH);
        retry(2, "INCR counter");
        run("release w1", "settle");
        retry(2, "INCR counter");
        assertThat(call(1, "GET counter")).isEqualTo("1");
    }

    private void retry(long sequence, String command) {
        var attempt = new RedisBatch.Attempt(7, 0, sequence, true);
        var batch = new RedisBatch(
                0,
                1,
                new Database(1),
                1 << 20,
                true,
                List.of(atomicCommand(command)),
                List.of(),
                Optional.empty(),
                Optional.of(attempt),
                Optional.empty(),
                false);
        var forward =
                new Message.Forward(new ForwardedRequest(++requestId, 0, 30_000, 0, new ClientRequest.Redis(batch)));
        cluster.worker("w1").act(core -> core.received("w3", forward, cluster.now()));
        run("settle");
    }
}
