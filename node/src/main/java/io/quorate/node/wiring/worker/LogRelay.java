package io.quorate.node.wiring.worker;

import io.quorate.storage.log.LogListener;
import org.jspecify.annotations.Nullable;

/** Forwards log notifications to the worker loop, which is created after the log. */
final class LogRelay implements LogListener {
    private volatile @Nullable WorkerLoop loop;

    void attach(WorkerLoop running) {
        loop = running;
    }

    @Override
    public void durable(long sequence) {
        WorkerLoop running = loop;
        if (running != null) {
            running.durable(sequence);
        }
    }

    @Override
    public void failed(Throwable cause) {
        WorkerLoop running = loop;
        if (running != null) {
            running.failed(cause);
        }
    }
}
