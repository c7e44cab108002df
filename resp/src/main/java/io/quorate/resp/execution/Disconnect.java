package io.quorate.resp.execution;

import io.quorate.platform.net.HalfClose;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether the commands that a client has left behind still run. A client that closes right after sending expects
 * that they do. One that has given up waiting may have sent a newer write elsewhere, which they must not overwrite. So they
 * run only while they make progress: after the first refusal or stall, all that remain are <em>abandoned</em>.
 *
 * <p>A client that has closed only its sending side counts as connected, unless it may have timed out. Confined to the event
 * loop.
 */
public final class Disconnect {
    /** The longest wait for the next reply after the close. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BooleanSupplier isOpen;
    private final LongSupplier nanos;
    private long progressNanos;
    private boolean isAbandoned;
    private boolean isInputClosed;
    private boolean mayHaveLeft;
    private int writesAfterInput;

    Disconnect(BooleanSupplier isOpen, LongSupplier nanos) {
        this.isOpen = isOpen;
        this.nanos = nanos;
    }

    /** Whether the client is still connected. */
    public boolean isOpen() {
        return isOpen.getAsBoolean() && !(isInputClosed && isAbandoned);
    }

    public boolean isInputClosed() {
        return isInputClosed;
    }

    /** @param activeNanos the time of the connection's last input or output */
    public void inputClosed(boolean mayHaveTimedOut, long activeNanos) {
        isInputClosed = true;
        mayHaveLeft = mayHaveTimedOut;
        isAbandoned |= mayHaveTimedOut && nanos.getAsLong() - activeNanos > HalfClose.GIVE_UP_NANOS;
    }

    /** A write has succeeded. A client that has left answers the first one with a reset. */
    public void written() {
        if (isInputClosed && writesAfterInput < 2 && ++writesAfterInput == 2) {
            mayHaveLeft = false;
        }
    }

    /** Whether something was written that a client that has left would have rejected. */
    public boolean hasWrittenAfterInput() {
        return writesAfterInput > 0;
    }

    /** @param activeNanos the time of the connection's last input or output */
    public void closed(long activeNanos) {
        progressNanos = nanos.getAsLong();
        isAbandoned |= progressNanos - activeNanos > HalfClose.GIVE_UP_NANOS;
    }

    /** A command has its reply. */
    public void progressed() {
        if (!isOpen() && !isAbandoned()) {
            progressNanos = nanos.getAsLong();
        }
    }

    /** A request has failed or has to be retried. Returns {@link #isAbandoned}. */
    boolean refused() {
        isAbandoned |= mayHaveLeft || !isOpen();
        return isAbandoned;
    }

    void abandon() {
        isAbandoned = true;
    }

    public boolean isAbandoned() {
        return isAbandoned || (!isOpen() && nanos.getAsLong() - progressNanos > STALL_NANOS);
    }
}
