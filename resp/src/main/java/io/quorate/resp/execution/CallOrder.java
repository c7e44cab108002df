package io.quorate.resp.execution;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The order of one connection's calls to different partitions. They run concurrently, except that a message is ordered with
 * all others, and a call across partitions with those that share a key with it. A script can select any database, so once the
 * connection has sent one, the calls in one database also wait for the earlier ones in others. Confined to the event loop.
 */
final class CallOrder {
    private final Supplier<Stream<Call>> heads;
    private final Spares<Call> spares;

    /** The calls from the oldest one without a reply. */
    private final Deque<Call> calls = new ArrayDeque<>();

    private final Deque<Call> publishing = new ArrayDeque<>();
    private final List<Call> spanning = new ArrayList<>();
    private long added;
    private boolean hasScripts;

    /** The numbers of the calls whose database differs from that of the pending call before. */
    private final Deque<Long> switches = new ArrayDeque<>();

    /** @param heads the first call of each queue */
    CallOrder(Supplier<Stream<Call>> heads, Spares<Call> spares) {
        this.heads = heads;
        this.spares = spares;
    }

    void add(Call call) {
        call.number = ++added;
        hasScripts |= !call.mode.scripts().isEmpty();
        if (!calls.isEmpty() && !calls.getLast().mode.database().equals(call.mode.database())) {
            switches.addLast(call.number);
        }
        calls.addLast(call);
        if (call.mode.spansPartitions()) {
            spanning.add(call);
        }
        if (call.mode.kind() == Call.Kind.PUBLISH) {
            publishing.addLast(call);
        }
    }

    /** The call has its reply, and may be reused from now on. */
    void remove(Call call) {
        call.callback = null;
        if (call.mode.kind() == Call.Kind.PUBLISH) {
            publishing.removeFirst();
        }
        if (call.mode.spansPartitions()) {
            spanning.remove(call);
        }
        while (!calls.isEmpty() && calls.getFirst().callback == null) {
            spares.release(calls.removeFirst().clear());
        }
        while (!switches.isEmpty() && (calls.isEmpty() || switches.getFirst() <= calls.getFirst().number)) {
            switches.removeFirst();
        }
    }

    boolean isOldest(Call call) {
        return call == calls.getFirst();
    }

    boolean spansPartitions() {
        return !spanning.isEmpty();
    }

    Optional<Integer> publishingPartition() {
        return Optional.ofNullable(publishing.peekLast()).map(last -> last.partition);
    }

    boolean mustWait(Call call) {
        if (hasScripts && !switches.isEmpty() && call.number >= switches.getFirst()) {
            return true;
        }
        if (!spanning.isEmpty() && followsPending(call)) {
            return true;
        }
        if (call.mode.kind() == Call.Kind.PUBLISH) {
            return heads.get().anyMatch(other -> other.queue() != call.queue() && other.number < call.number);
        }
        Call message = publishing.peekFirst();
        return message != null && message.number < call.number && message.queue() != call.queue();
    }

    private boolean followsPending(Call call) {
        return (call.mode.spansPartitions() ? calls.stream() : spanning.stream())
                .takeWhile(earlier -> earlier.number < call.number)
                .anyMatch(earlier -> earlier.callback != null && call.follows(earlier));
    }
}
