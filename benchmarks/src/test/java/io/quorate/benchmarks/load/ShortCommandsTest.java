package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.LoopbackStore;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ShortCommandsTest {
    private static final Content CONTENT = new Content(20);

    @Test
    void commandsAreSentAndMeasuredUntilTheTaskHasEnded() throws IOException {
        try (LoopbackStore store = LoopbackStore.honest()) {
            LoadGenerator generator = LoadGenerator.over(
                    Routing.local(IntStream.of(store.address().getPort())),
                    _ -> new RedisCodec(CONTENT, Wait.NOTHING),
                    1);
            ShortCommands.Observed<Boolean> observed = new ShortCommands(generator, CONTENT, 0)
                    .during(
                            () -> {
                                int before = store.commands();
                                return Polling.until(Duration.ofSeconds(20), () -> store.commands() > before + 500);
                            },
                            Duration.ZERO);
            assertThat(observed.result()).isTrue();
            assertThat(observed.latency().p99()).isPositive();
        }
    }
}
