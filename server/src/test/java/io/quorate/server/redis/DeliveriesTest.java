package io.quorate.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Now;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.execution.Deliveries;
import io.quorate.server.redis.execution.Redelivery;
import java.util.ArrayDeque;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveriesTest {
    private long nanos;

    @ParameterizedTest
    @CsvSource({"200, false, true", "2000, false, false", "2000, true, false"})
    void aClosedConnectionConfirmsNoPopAfterAPause(long millis, boolean pollsFirst, boolean confirms) {
        FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
        workers.keyspace.held = Optional.of(new ArrayDeque<>());
        Redelivery redelivery = new Redelivery(workers.keyspace, workers.settings("w1"), () -> nanos);
        Deliveries deliveries = new Deliveries(redelivery);
        deliveries.buffered(deliveries.begin(9).replied(Reply.bulk("job")));

        nanos += millis * Now.NANOS_PER_MILLI;
        deliveries.writing();
        deliveries.written();
        if (pollsFirst) {
            redelivery.poll();
        }
        deliveries.closed();

        assertThat(redelivery.isConfirming()).isEqualTo(confirms);
    }
}
