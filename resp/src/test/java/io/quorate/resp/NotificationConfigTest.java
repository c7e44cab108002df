package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.RedisOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotificationConfigTest {

    private static final String GET = "CONFIG GET notify-*";
    private static final String SET = "CONFIG SET notify-keyspace-events ";

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);
    private final Deque<Runnable> steps = new ArrayDeque<>();

    private void runSteps() {
        while (!steps.isEmpty()) {
            steps.removeLast().run();
        }
    }

    private String call(String command) {
        cluster.held = Optional.of(steps);
        connection.send(command);
        runSteps();
        return connection.replies();
    }

    @Test
    void theSettingReachesEveryPartition() {
        assertThat(call(GET)).isEqualTo("*2 $22 notify-keyspace-events $0");
        assertThat(call(SET + "Egx")).isEqualTo("+OK");
        assertThat(cluster.events.values())
                .hasSize(FakeKeyspace.PARTITIONS)
                .allMatch(events -> events.flags().equals("gxE"));
        assertThat(call(SET + "KEA")).isEqualTo("+OK");
        assertThat(call(GET)).endsWith(" AKE");
        assertThat(call(SET + "''")).isEqualTo("+OK");
        assertThat(call(GET)).endsWith(" $0");
    }

    @Test
    void aSettingThatDidNotReachEveryPartitionIsNotShown() {
        cluster.held = Optional.of(steps);
        connection.send(SET + "Ex");
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        runSteps();
        assertThat(connection.replies()).startsWith("-TRYAGAIN partition 15 ");
        assertThat(call(GET)).endsWith(" $0");
    }

    @Test
    void invalidSettingsAreRejected() {
        assertThat(call(SET + "Eq")).contains("Invalid event class character");
        assertThat(call(SET + "Ex nosuch 1")).startsWith("-ERR Unknown option");
        assertThat(call("QUORATE.EVENTS Ex 1")).startsWith("-ERR unknown command");
        assertThat(cluster.runs).isEmpty();
    }
}
