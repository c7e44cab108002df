package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Committed;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Rejected;
import io.quorate.node.metadata.MetadataLogLimits;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A member of an {@link InMemoryMetadataGroup}. */
final class InMemoryMetadataLog implements MetadataLog {
    private final String id;
    private final InMemoryMetadataGroup group;
    private final Listener listener;
    private final ExecutorService listenerThread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private volatile Activity activity = new Activity(false, 0, Optional.empty());
    private volatile boolean caughtUp;
    private volatile boolean closed;

    InMemoryMetadataLog(String id, InMemoryMetadataGroup group, Listener listener) {
        this.id = id;
        this.group = group;
        this.listener = listener;
    }

    Listener listener() {
        return listener;
    }

    /** Marks the log as caught up once the entries queued so far have been applied. */
    void handedOver() {
        later(() -> caughtUp = true);
    }

    void later(Runnable task) {
        listenerThread.execute(task);
    }

    void announce(Activity now) {
        later(() -> {
            if (!now.equals(activity)) {
                activity = now;
                listener.activityChanged(now);
            }
        });
    }

    @Override
    public void propose(Bytes command, Consumer<ProposalOutcome> callback) {
        if (closed) {
            callback.accept(new Rejected(RejectReason.CLOSED, Optional.empty()));
        } else if (command.length() > MetadataLogLimits.MAX_COMMAND_BYTES) {
            callback.accept(new Rejected(RejectReason.TOO_LARGE, activity.activeControllerId()));
        } else {
            Optional<Committed> committed = activity.active() ? group.commit(id, command) : Optional.empty();
            committed.ifPresentOrElse(
                    outcome -> later(() -> callback.accept(outcome)),
                    () -> callback.accept(new Rejected(RejectReason.NOT_ACTIVE, activity.activeControllerId())));
        }
    }

    @Override
    public Activity activity() {
        return closed ? new Activity(false, activity.epoch(), Optional.empty()) : activity;
    }

    @Override
    public boolean caughtUp() {
        return caughtUp;
    }

    @Override
    public void stepDown() {
        group.stepDown(id);
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        group.leave(id);
        listenerThread.shutdown();
        try {
            if (!listenerThread.awaitTermination(10, TimeUnit.SECONDS)) {
                throw new IllegalStateException("The listener of " + id + " does not return");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
