package io.quorate.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameQueue;
import io.quorate.node.peer.link.LinkEnvironment.LogThrottle;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerConnectionTest {
    private final List<List<Frame>> writes = new CopyOnWriteArrayList<>();

    @Test
    void messagesOfOneLoopIterationShareOneWrite() {
        List<Frame> frames = IntStream.range(0, 1_000)
                .mapToObj(n -> new Frame(Frame.Kind.REQUEST, Bytes.utf8("message " + n)))
                .toList();
        try (Loop loop = new Loop()) {
            loop.run(() -> {
                FrameQueue queue = new FrameQueue();
                PeerConnection connection =
                        new PeerConnection(environment(loop), new RecordingTransport(), queue, new SilentListener());
                connection.establish();
                for (Frame frame : frames) {
                    assertThat(queue.offer(frame, PeerLimits.MAX_QUEUED_BYTES)).isTrue();
                    connection.wake();
                }
            });
            Loop.eventually("the queue is written", () -> !writes.isEmpty());
        }
        assertThat(writes).containsExactly(frames);
    }

    private static LinkEnvironment environment(Loop loop) {
        Context context = loop.vertx().getOrCreateContext();
        PeerIdentity self = TestPeer.worker("w1");
        return new LinkEnvironment(
                loop.vertx(),
                context,
                PeerSettings.standard(),
                () -> self,
                new TestPeer(loop, self),
                new LogThrottle());
    }

    private static final class SilentListener implements PeerConnection.Listener {
        @Override
        public void arrived(Frame frame) {}

        @Override
        public void lost(String reason) {}
    }

    private final class RecordingTransport implements Transport {
        @Override
        public Future<Void> write(List<Frame> frames) {
            writes.add(frames);
            return Future.succeededFuture();
        }

        @Override
        public void start(Receiver receiver) {}

        @Override
        public void close() {}

        @Override
        public Optional<String> verifyIdentity(PeerIdentity claimed) {
            return Optional.empty();
        }

        @Override
        public String remote() {
            return "the test";
        }
    }
}
