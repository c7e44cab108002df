package io.quorate.platform.heap;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The memory that a node holds for its client connections: requests that are being received or wait for their replies, open
 * transactions, and unsent replies. Confined to the event loop.
 *
 * <ul>
 *   <li>Above the limit, connections that hold more than a small allowance wait in FIFO order. One at a time has a
 *       <em>turn</em> to exceed the limit, because all of the memory may be in requests that are only partly received.
 *   <li>Above one and a half times the limit, whatever cannot wait is refused.
 *   <li>Above twice the limit, the connection that holds the most is closed.
 * </ul>
 *
 * <p>A value that the heap allows may be larger than that. Its connection then uses the {@link Reserve}, or waits for it.
 */
public final class ClientMemory {

    /** Twice this fits a command of 8 MiB together with a reply of 16 MiB. */
    public static final long MIN_LIMIT_BYTES = 16L << 20;

    /** As the query buffer of a Redis client. */
    public static final int MAX_REQUEST_BYTES = 1 << 30;

    private static final long MAX_ALLOWANCE_BYTES = 16 << 10;

    /** The memory that one read from a socket can take once it is decoded. */
    private static final long READ_BYTES = 512 << 10;

    /** A turn ends when its connection frees memory, or else after this time. */
    private static final long TURN_MILLIS = 1_000;

    /** The reserve is not in this event loop's care, so a connection that waits for it tries again after this time. */
    private static final long RESERVE_POLL_MILLIS = 50;

    /**
     * Memory beside the limit for one large value. One connection of the process has it at a time (ADR 50).
     *
     * @param requestBytes the size of the largest command. A reply, or a body in Base64, may be half as large again.
     */
    public record Reserve(long requestBytes, Semaphore permit) {
        public static final Reserve NONE = new Reserve(0, new Semaphore(0));
    }

    public interface Timer {
        /** Runs the step on the event loop after a delay of at least 1 ms. */
        void after(long millis, Runnable step);
    }

    /** A client connection. */
    public interface Holder {
        long heldBytes();

        /** Called when it is first in line, and {@link Account#acquire} succeeds. */
        default void resume() {}

        /** Whether the cluster is executing a large request of it. Its turn lasts until that memory is free. */
        default boolean awaitsLargeRequest() {
            return false;
        }

        /** Closes the connection at once. */
        void abort();
    }

    /**
     * @param waiting the connections that wait for memory
     * @param refused the requests that were refused since startup
     * @param evicted the connections that were closed since startup
     */
    public record Usage(long bytes, long limitBytes, int waiting, long refused, long evicted) {}

    private final long limitBytes;
    private final long allowanceBytes;

    /** The largest request and the largest reply that need no reserve. The latter is a little less than what closes its connection. */
    private final long requestBytes;

    private final long replyBytes;
    private final Reserve reserve;
    private final long reserveBytes;
    private final Timer timer;
    private final Set<Account> accounts = new LinkedHashSet<>();
    private final SequencedSet<Account> waiting = new LinkedHashSet<>();
    private @Nullable Account turn;
    private @Nullable Account resuming;
    private long turns;
    private boolean isWakeupScheduled;
    private long totalBytes;
    private long refused;
    private long evicted;

    public ClientMemory(long limitBytes, Timer timer) {
        this(limitBytes, Reserve.NONE, timer);
    }

    public ClientMemory(long limitBytes, Reserve reserve, Timer timer) {
        this.reserve = reserve;
        this.reserveBytes = reserve.requestBytes() + reserve.requestBytes() / 2;
        this.requestBytes = Math.min(MAX_REQUEST_BYTES, limitBytes + limitBytes / 2);
        this.replyBytes = 2 * limitBytes - limitBytes / 8;
        this.limitBytes = limitBytes;
        this.allowanceBytes = Math.min(MAX_ALLOWANCE_BYTES, limitBytes / (MIN_LIMIT_BYTES / MAX_ALLOWANCE_BYTES));
        this.timer = timer;
    }

    public Account open(Holder holder) {
        Account account = new Account(holder);
        accounts.add(account);
        return account;
    }

    /** The memory of the largest command or transaction. */
    public long maxRequestBytes() {
        return Math.max(requestBytes, reserve.requestBytes());
    }

    /** Names what limits a request or reply, for an error message. */
    public String limitName() {
        return reserveBytes > 0 ? "the heap (QUORATE_JAVA_OPTS=-Xmx) or CLIENT_MEMORY" : "CLIENT_MEMORY";
    }

    /** The memory of the largest reply. */
    public long maxReplyBytes() {
        return Math.max(replyBytes, reserveBytes);
    }

    /** Other threads may call it, and then get approximate values. */
    public Usage usage() {
        return new Usage(totalBytes, limitBytes, waiting.size(), refused, evicted);
    }

    private boolean canWake() {
        return !waiting.isEmpty() && (turn == null || totalBytes + waiting.getFirst().wantedBytes <= limitBytes);
    }

    private void scheduleWakeup() {
        if (!isWakeupScheduled && canWake()) {
            isWakeupScheduled = true;
            timer.after(1, this::wake);
        }
    }

    private void wake() {
        // Each will read some more, which is counted only afterwards.
        long count = Math.min(waiting.size(), Math.max(0, limitBytes - totalBytes) / READ_BYTES + 1);
        for (; count > 0 && canWake(); count--) {
            Account first = waiting.removeFirst();
            if (totalBytes + first.wantedBytes > limitBytes && first.bytes + first.wantedBytes > allowanceBytes) {
                beginTurn(first);
            }
            resuming = first;
            first.holder.resume();
            resuming = null;
        }
        isWakeupScheduled = false;
        scheduleWakeup();
    }

    private void beginTurn(Account account) {
        turn = account;
        long number = ++turns;
        timer.after(TURN_MILLIS, () -> {
            if (turns == number && turn == account && account.holder.awaitsLargeRequest()) {
                beginTurn(account);
            } else if (turns == number) {
                turn = null;
                scheduleWakeup();
            }
        });
    }

    private void evictLargest() {
        Account largest = Collections.max(
                accounts,
                Comparator.comparing((Account account) -> account.bytes > 0 && !account.isProtected)
                        .thenComparingLong(account -> account.bytes));
        evicted++;
        largest.close();
        largest.holder.abort();
    }

    /** The share of one connection. */
    public final class Account {
        private final Holder holder;

        /** Whether it is closed only if no other connection holds memory. */
        public boolean isProtected;

        private long bytes;
        private long wantedBytes;
        private long announcedBytes;
        private boolean hasReserve;
        private boolean isPolling;
        private boolean isClosed;

        private Account(Holder holder) {
            this.holder = holder;
        }

        /** Call it after {@link Holder#heldBytes} has changed. It may close this or another connection. */
        public void update() {
            set(isClosed ? 0 : holder.heldBytes());
            while (totalBytes > 2 * limitBytes) {
                evictLargest();
            }
        }

        /** Declares the size of the request that is being received, or 0. An {@link #update} must follow. */
        public void announce(long requestSize) {
            announcedBytes = requestSize > requestBytes && requestSize <= reserveBytes ? requestSize : 0;
        }

        /** Whether the announced request has to wait for the reserve. If so, {@link Holder#resume} is called later. */
        public boolean awaitsReserve() {
            return announcedBytes > 0 && !acquireReserve();
        }

        public long heldBytes() {
            return holder.heldBytes();
        }

        public boolean hasReserve() {
            return hasReserve;
        }

        private boolean acquireReserve() {
            hasReserve = hasReserve || (!isClosed && reserve.permit().tryAcquire());
            if (!hasReserve && !isClosed && !isPolling) {
                isPolling = true;
                timer.after(RESERVE_POLL_MILLIS, () -> {
                    isPolling = false;
                    holder.resume();
                });
            }
            return hasReserve;
        }

        /** Takes or returns the reserve, and returns the bytes that it does not cover. */
        private long outsideReserve(long held) {
            if (hasReserve && (isClosed || (announcedBytes == 0 && held <= requestBytes))) {
                hasReserve = false;
                reserve.permit().release();
            } else if (!hasReserve && !isClosed && (announcedBytes > 0 || held > replyBytes)) {
                hasReserve = reserve.permit().tryAcquire();
            }
            return hasReserve ? Math.max(0, held - reserveBytes) : held;
        }

        private void set(long held) {
            long now = outsideReserve(held);
            if (turn == this && (isClosed || now < bytes - allowanceBytes)) {
                turn = null;
            }
            totalBytes += now - bytes;
            bytes = now;
            scheduleWakeup();
        }

        /** Whether the connection can hold this much more without waiting. */
        public boolean fits(long more) {
            return bytes + more <= allowanceBytes || totalBytes + more <= limitBytes;
        }

        /** Returns whether the connection may hold this much more. If not, {@link Holder#resume} is called later. */
        public boolean acquire(long more) {
            if (more > replyBytes && more <= reserveBytes) {
                return acquireReserve();
            }
            if (turn == this
                    || resuming == this
                    || bytes + more <= allowanceBytes
                    || (waiting.isEmpty() && fits(more))) {
                waiting.remove(this);
                scheduleWakeup();
                return true;
            }
            if (!isClosed) {
                wantedBytes = more;
                waiting.add(this);
                scheduleWakeup();
            }
            return false;
        }

        /** Whether a request that cannot wait may keep the memory that it has just taken. If not, it must be refused. */
        public boolean mayKeep() {
            update();
            boolean isKept = bytes <= allowanceBytes || totalBytes <= limitBytes + limitBytes / 2;
            refused += isKept ? 0 : 1;
            return isKept;
        }

        public void close() {
            isClosed = true;
            accounts.remove(this);
            waiting.remove(this);
            set(0);
        }
    }
}
