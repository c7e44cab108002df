package io.quorate.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodec;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two event loops, one of which may be blocked. */
class MemoryTransportTest {
    private static final Frame HALF = new Frame(
            Frame.Kind.REQUEST, Bytes.wrap(new byte[(int) PeerLimits.MAX_WAITING_BYTES / 2 - FrameCodec.HEADER_BYTES]));

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    private final Context here = ((VertxInternal) vertx).createEventLoopContext();
    private final Context there = ((VertxInternal) vertx).createEventLoopContext();
    private final MemoryTransport transport = new MemoryTransport(here, there);
    private final BlockingQueue<String> events = new ArrayBlockingQueue<>(10);

    @AfterEach
    void closeLoops() {
        vertx.close().await();
    }

    private final class RecordingReceiver implements Transport.Receiver {
        @Override
        public void bytesReceived() {}

        @Override
        public void arrived(Frame frame) {
            events.add("frame");
        }

        @Override
        public void lost(String reason) {
            events.add(reason);
        }
    }

    @Test
    void aSlowReceiverAppliesBackpressureUntilItCatchesUp() {
        CountDownLatch goesOn = new CountDownLatch(1);
        there.runOnContext(_ -> {
            transport.other.start(new RecordingReceiver());
            awaitQuietly(goesOn);
        });
        assertThat(transport.write(List.of(HALF, HALF)).isComplete()).isTrue();
        Future<Void> third = transport.write(List.of(HALF));
        assertThat(third.isComplete()).isFalse();
        assertThat(events).isEmpty();
        goesOn.countDown();
        third.await();
        assertThat(events).hasSize(3);
        assertThat(transport.write(List.of(HALF, HALF)).isComplete()).isTrue();
    }

    @Test
    void closeIsDeliveredAfterEarlierWrites() throws InterruptedException {
        there.runOnContext(_ -> transport.other.start(new RecordingReceiver()));
        Future<Void> _ = transport.write(List.of(HALF));
        transport.close();
        assertThat(List.of(events.take(), events.take())).containsExactly("frame", PeerConnection.CLOSED_BY_PEER);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
