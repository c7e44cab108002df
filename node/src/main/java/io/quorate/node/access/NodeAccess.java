package io.quorate.node.access;

import io.quorate.core.access.AccessRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * What the controller and the worker of a secured node share about the access rules. Thread-safe.
 *
 * <p>A controller without a vote has no metadata log, so it uses the rules that its worker receives. Neither part lets a
 * client in before the cluster has settled the users that the node declares.
 */
public final class NodeAccess {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<AccessRules> latest = Optional.empty();
    private volatile long firstValidVersion = Long.MAX_VALUE;

    /** Reports current rules of the cluster. */
    public void observe(AccessRules rules) {
        synchronized (this) {
            if (latest.filter(known -> known.version() >= rules.version()).isPresent()) {
                return;
            }
            latest = Optional.of(rules);
            notifyAll();
        }
        listeners.forEach(Runnable::run);
    }

    /** The newest rules that either part has reported. */
    public Optional<AccessRules> latest() {
        return latest;
    }

    /** Returns the latest rules once they are newer than this version, or after the time. */
    public synchronized Optional<AccessRules> awaitNewer(long version, long timeoutMillis) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        while (latest.filter(known -> known.version() > version).isEmpty() && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return latest;
    }

    /** Lets clients in wherever the rules have reached this version. */
    public void settle(long version) {
        firstValidVersion = version;
        listeners.forEach(Runnable::run);
    }

    boolean isSettled() {
        return firstValidVersion != Long.MAX_VALUE;
    }

    boolean isSettledIn(AccessRules rules) {
        return rules.version() != AccessRules.UNKNOWN.version() && rules.version() >= firstValidVersion;
    }

    /** Runs the listener after each change, on the thread that has made it. */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }
}
