package io.quorate.node.peer.link;

import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodec;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Passes frames to another event loop in this process without encoding them, one task for each write. */
final class MemoryTransport implements Transport {
    private final Context context;
    final MemoryTransport other;

    /** Bytes written to this end but not yet delivered. */
    private final AtomicLong waitingBytes = new AtomicLong();

    private @Nullable Receiver receiver;

    /** Creates a pair of ends: this one on {@code local}, and {@link #other} on {@code remote}. */
    MemoryTransport(Context local, Context remote) {
        this.context = local;
        this.other = new MemoryTransport(remote, this);
    }

    private MemoryTransport(Context local, MemoryTransport other) {
        this.context = local;
        this.other = other;
    }

    @Override
    public void start(Receiver newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public Future<Void> write(List<Frame> frames) {
        long bytes = FrameCodec.sizeBytes(frames);
        if (other.waitingBytes.addAndGet(bytes) <= PeerLimits.MAX_WAITING_BYTES) {
            other.context.runOnContext(_ -> other.deliver(frames, bytes));
            return Future.succeededFuture();
        }
        Promise<Void> delivered = ((ContextInternal) context).promise();
        other.context.runOnContext(_ -> {
            other.deliver(frames, bytes);
            delivered.complete();
        });
        return delivered.future();
    }

    private void deliver(List<Frame> frames, long bytes) {
        waitingBytes.addAndGet(-bytes);
        if (receiver != null) {
            receiver.bytesReceived();
        }
        for (Frame frame : frames) {
            // Checked for each frame, because the receiver may close the transport.
            if (receiver != null) {
                receiver.arrived(frame);
            }
        }
    }

    @Override
    public void close() {
        receiver = null;
        other.context.runOnContext(_ -> other.lost());
    }

    private void lost() {
        if (receiver != null) {
            receiver.lost(PeerConnection.CLOSED_BY_PEER);
        }
    }

    @Override
    public Optional<String> verifyIdentity(PeerIdentity claimed) {
        return Optional.empty();
    }

    @Override
    public String remote() {
        return "this process";
    }

    @Override
    public Segments segments() {
        return new Segments(0, 0, true);
    }
}
