package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LoopId;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkerNodeTest {
    @Test
    void workersGetDifferentEventLoopsWhateverElseStarts() {
        VertxInternal vertx = (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(4));
        try {
            assertThat(Stream.of("w1", "w2", "w3", "w4")
                            .map(id -> {
                                vertx.createEventLoopContext();
                                return ((ContextInternal) WorkerNode.context(vertx, LoopId.of(id))).nettyEventLoop();
                            })
                            .distinct()
                            .count())
                    .isEqualTo(4);
        } finally {
            vertx.close().await();
        }
    }
}
