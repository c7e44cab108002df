package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.redis.RedisOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A client closes its connection right after a pipeline whose first write would have to be retried. */
class ClosedConnectionTest {
    private final FakeKeyspace keyspace = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(keyspace);

    /** Each array is one packet. The leaders reply only after the close. */
    private void sendAndClose(String[]... packets) {
        Deque<Runnable> leaders = new ArrayDeque<>();
        keyspace.held = Optional.of(leaders);
        keyspace.nextRuns.add(new RedisOutcome.NotServed(Problem.OVERLOADED, ""));
        Stream.of(packets).forEach(connection::send);
        connection.close();
        while (!leaders.isEmpty()) {
            leaders.removeFirst().run();
            connection.runTimers();
        }
    }

    @Test
    void inTheShardedDatabaseOnlyWhatOtherPartitionsAlreadyHaveRunsAfterADroppedWrite() {
        assertThat(keyspace.partition("a")).isNotEqualTo(keyspace.partition("c"));

        sendAndClose(
                new String[] {"SET a 1", "SET {a}x 1", "SET c 1"}, new String[] {"SET a 2", "SET c 2", "MSET a 3 c 3"});

        assertThat(keyspace.records.keySet()).containsExactly(Bytes.utf8("c"));
        assertThat(keyspace.text("c")).isEqualTo("1");
    }

    @Test
    void inAnotherDatabaseNothingRunsAfterADroppedWrite() {
        assertThat(connection.call("SELECT 1")).isEqualTo("+OK");

        sendAndClose(new String[] {"SET a 1", "SET c 1"}, new String[] {"SET d 1"});

        assertThat(keyspace.runs).hasSize(1);
        assertThat(keyspace.records).isEmpty();
    }
}
