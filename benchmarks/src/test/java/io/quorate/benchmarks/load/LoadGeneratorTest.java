package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmarks.LoopbackStore;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LoadGeneratorTest {
    private static final int KEYS = 500;
    private static final Content CONTENT = new Content(20);
    private static final Timing SHORT = new Timing(Duration.ofMillis(50), Duration.ofMillis(200));

    @Test
    void everyWorkloadCompletesAndIsReadBack() throws IOException {
        try (LoopbackStore store = LoopbackStore.honest()) {
            LoadGenerator generator = generator(store.address());
            generator.fill();
            assertThat(store.commands()).isEqualTo(KEYS);
            for (Load load : List.of(new Load(Action.PUT, 4, 3), new Load(Action.GET, 4, 1))) {
                LoadResult result = generator.run(load, SHORT, MeasurementListener.NONE);
                assertThat(result.operations()).as(load.toString()).isPositive();
                assertThat(result.refused()).as(load.toString()).isZero();
                assertThat(result.latency().p50()).as(load.toString()).isPositive();
            }
            int before = store.commands();
            generator.verify("The store");
            assertThat(store.commands() - before).isEqualTo(KEYS);
        }
    }

    @Test
    void aListenerCanStopALoadEarly() throws IOException {
        MeasurementListener atOnce = new MeasurementListener() {
            @Override
            public boolean shouldStop() {
                return true;
            }
        };
        try (LoopbackStore store = LoopbackStore.honest()) {
            Timing anHour = new Timing(Duration.ZERO, Duration.ofHours(1));
            assertThat(generator(store.address())
                            .run(new Load(Action.PUT, 2, 1), anHour, atOnce)
                            .seconds())
                    .isLessThan(30);
        }
    }

    @Test
    void aLostWriteIsFound() throws IOException {
        try (LoopbackStore store = LoopbackStore.forgetting("key-000000000042")) {
            LoadGenerator generator = generator(store.address());
            generator.fill();
            assertThatThrownBy(() -> generator.verify("The store"))
                    .isInstanceOf(LostWriteException.class)
                    .hasMessageContainingAll("LOST", "of 1 keys", "key 42", "found nothing");
        }
    }

    @Test
    void aLostServerEndsTheRun() throws IOException {
        try (LoopbackStore store = LoopbackStore.endingAfter(KEYS / 2)) {
            LoadGenerator generator = generator(store.address());
            assertThatThrownBy(generator::fill).isInstanceOf(LostServerException.class);
        }
    }

    @Test
    void aRefusedConnectionFailsImmediately() throws IOException {
        LoopbackStore gone = LoopbackStore.honest();
        gone.close();
        assertThatThrownBy(() -> generator(gone.address()).fill())
                .isInstanceOf(LostServerException.class)
                .hasMessageContaining("Cannot connect to");
    }

    private static LoadGenerator generator(InetSocketAddress address) {
        return LoadGenerator.over(
                Routing.local(IntStream.of(address.getPort())), slots -> new RedisCodec(CONTENT, Wait.NOTHING), KEYS);
    }
}
