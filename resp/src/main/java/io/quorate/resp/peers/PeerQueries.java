package io.quorate.resp.peers;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.Message;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.response.Responder;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends a query to all other workers over the peer links, and answers theirs.
 * Confined to the event loop.
 */
public final class PeerQueries {
    /** How long a query waits for its replies. */
    public static final long TIMEOUT_MILLIS = 1_000;

    /** How long {@link #queryAll} tries. This outlasts a failover, and the keepalive timeout of a link to a lost machine. */
    public static final long ALL_TIMEOUT_MILLIS = 10_000;

    private static final long RETRY_MILLIS = 200;

    /** Further queries are not sent, and complete without replies. */
    static final int MAX_PENDING = 16_384;

    /** The worker's view of the cluster, and its links. */
    public interface Network {
        ClusterMap map();

        /** The cluster's feature level. */
        int level();

        /** Returns false if the message was dropped. */
        boolean send(String worker, Message.Query query);

        void send(String worker, Message.QueryReply answer);
    }

    /** Answers one kind of query. */
    public interface Handler {
        Reply answer(String worker, List<Bytes> arguments);
    }

    private record Pending(Set<String> awaited, SortedMap<String, Reply> replies, Runnable onEnd) {}

    public final String self;
    private final Network network;
    private final Scheduler scheduler;
    private final Map<PeerQuery.Kind, Handler> handlers = new EnumMap<>(PeerQuery.Kind.class);
    private final Map<Long, Pending> pending = new HashMap<>();
    private final Set<String> connected = new TreeSet<>();

    /** The workers that did not reply to a query in time. No query waits for them until they answer again. */
    private final Set<String> unresponsive = new TreeSet<>();

    /** The workers for which a call of {@link #onMissed} is scheduled. */
    private final Set<String> missed = new TreeSet<>();

    /** The workers that have sent a query or a reply since {@link #takeHeard}. */
    private final Set<String> heard = new HashSet<>();

    private final Set<String> leaders = new TreeSet<>();
    private ClusterMap mapOfLeaders = ClusterMap.EMPTY;
    private Consumer<String> onMissed = _ -> {};
    private long lastId;

    public PeerQueries(String self, Network network, Scheduler scheduler) {
        this.self = self;
        this.network = network;
        this.scheduler = scheduler;
    }

    public ClusterMap map() {
        return network.map();
    }

    public int level() {
        return network.level();
    }

    public long nanos() {
        return scheduler.nanos();
    }

    /** A kind without a handler is answered with null. */
    public void serve(PeerQuery.Kind kind, Handler handler) {
        handlers.put(kind, handler);
    }

    /** Calls the listener for a worker that may have missed queries, once it can be reached again. */
    public void onMissed(Consumer<String> listener) {
        onMissed = onMissed.andThen(listener);
    }

    public boolean isConnected(String worker) {
        return connected.contains(worker);
    }

    /** Whether the worker is connected, and has not left a query unanswered. */
    public boolean isResponsive(String worker) {
        return connected.contains(worker) && !unresponsive.contains(worker);
    }

    public boolean hasConnections() {
        return !connected.isEmpty();
    }

    public boolean isRegistered(String worker) {
        return network.map().workers().containsKey(worker);
    }

    /** Sends the query to one worker, and ignores its reply. */
    public void sendOneWay(String worker, PeerQuery query) {
        send(worker, new Message.Query(++lastId, query));
    }

    /** Asks for a sign of life, with a query that has no effect. */
    public void ping(String worker) {
        network.send(worker, new Message.Query(++lastId, new PeerQuery(PeerQuery.Kind.HAS_SCRIPTS, List.of())));
    }

    /** Returns the workers that have sent anything since the last call. */
    public Set<String> takeHeard() {
        Set<String> taken = Set.copyOf(heard);
        heard.clear();
        return taken;
    }

    /** Sends the query to the connected workers, and ignores their replies. */
    public void broadcast(PeerQuery query) {
        connected.forEach(worker -> sendOneWay(worker, query));
    }

    private boolean send(String worker, Message.Query query) {
        boolean isSent = network.send(worker, query);
        if (!isSent) {
            reportMissedLater(worker);
        }
        return isSent;
    }

    private void reportMissedLater(String worker) {
        if (missed.add(worker)) {
            scheduler.after(TIMEOUT_MILLIS, () -> {
                missed.remove(worker);
                reportMissed(worker);
            });
        }
    }

    private void reportMissed(String worker) {
        if (connected.contains(worker)) {
            onMissed.accept(worker);
        }
    }

    /** Calls back with the replies that arrive in time, by worker. */
    public void queryConnected(PeerQuery query, Consumer<SortedMap<String, Reply>> callback) {
        queryConnected(_ -> true, query, callback);
    }

    /** Like {@link #queryConnected(PeerQuery, Consumer)}, for the selected workers. */
    public void queryConnected(
            Predicate<String> selected, PeerQuery query, Consumer<SortedMap<String, Reply>> callback) {
        SortedMap<String, Reply> replies = new TreeMap<>();
        fanOut(connected.stream().filter(selected).toList(), query, replies, () -> callback.accept(replies));
    }

    /**
     * Calls back with the combined replies of all other workers that are running, or with an error that names a worker that
     * did not answer. A worker is considered down if it cannot be connected to and leads no partition.
     */
    public void queryAll(PeerQuery query, Function<Collection<Reply>, Reply> combine, Consumer<Reply> callback) {
        query(_ -> true, query, combine, callback);
    }

    /** Like {@link #queryAll}, for the selected workers. */
    public void query(
            Predicate<String> selected,
            PeerQuery query,
            Function<Collection<Reply>, Reply> combine,
            Consumer<Reply> callback) {
        if (missing(selected, Map.of()).isEmpty()) {
            callback.accept(combine.apply(List.of()));
            return;
        }
        long deadlineNanos = scheduler.nanos() + ALL_TIMEOUT_MILLIS * Now.NANOS_PER_MILLI;
        SortedMap<String, Reply> replies = new TreeMap<>();
        retryUntil(deadlineNanos, selected, query, replies, () -> {
            Set<String> missing = missing(selected, replies);
            callback.accept(
                    missing.isEmpty()
                            ? replies.values().stream()
                                    .filter(Reply.ErrorReply.class::isInstance)
                                    .findFirst()
                                    .orElseGet(() -> combine.apply(replies.values()))
                            : Errors.failure("TRYAGAIN worker "
                                    + missing.iterator().next() + " did not answer" + Responder.SEE_STATUS));
        });
    }

    private void retryUntil(
            long deadlineNanos,
            Predicate<String> selected,
            PeerQuery query,
            SortedMap<String, Reply> replies,
            Runnable onEnd) {
        Set<String> workers = missing(selected, replies);
        workers.retainAll(connected);
        fanOut(workers, query, replies, () -> {
            if (missing(selected, replies).isEmpty() || scheduler.nanos() - deadlineNanos >= 0) {
                onEnd.run();
            } else {
                scheduler.after(RETRY_MILLIS, () -> retryUntil(deadlineNanos, selected, query, replies, onEnd));
            }
        });
    }

    private Set<String> missing(Predicate<String> selected, Map<String, Reply> replies) {
        Set<String> running = new TreeSet<>(connected);
        running.addAll(leaders());
        running.remove(self);
        running.removeIf(selected.negate());
        running.removeAll(replies.keySet());
        return running;
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost as much as it saves.
    private Set<String> leaders() {
        ClusterMap map = network.map();
        if (map != mapOfLeaders) {
            mapOfLeaders = map;
            leaders.clear();
            map.routes()
                    .values()
                    .forEach(route -> route.leader().map(Member::worker).ifPresent(leaders::add));
        }
        return leaders;
    }

    private void fanOut(Collection<String> workers, PeerQuery query, SortedMap<String, Reply> replies, Runnable onEnd) {
        long id = ++lastId;
        Set<String> awaited = new TreeSet<>();
        for (String worker : workers) {
            if (pending.size() >= MAX_PENDING) {
                reportMissedLater(worker);
            } else if (send(worker, new Message.Query(id, query)) && !unresponsive.contains(worker)) {
                awaited.add(worker);
            }
        }
        if (awaited.isEmpty()) {
            onEnd.run();
            return;
        }
        pending.put(id, new Pending(awaited, replies, onEnd));
        scheduler.after(TIMEOUT_MILLIS, () -> {
            Pending late = pending.remove(id);
            if (late != null) {
                unresponsive.addAll(late.awaited());
                late.onEnd().run();
            }
        });
    }

    public void received(String worker, Message.Query query) {
        heard.add(worker);
        Handler handler = handlers.get(query.query().kind());
        Reply reply;
        try {
            reply = handler == null
                    ? Reply.NULL
                    : handler.answer(worker, query.query().arguments());
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            reply = Errors.failure("ERR worker " + self + " received a malformed query");
        }
        network.send(worker, new Message.QueryReply(query.id(), reply));
    }

    public void received(String worker, Message.QueryReply answer) {
        heard.add(worker);
        unresponsive.remove(worker);
        Pending query = pending.get(answer.id());
        if (query != null) {
            query.replies().put(worker, answer.reply());
            stopAwaiting(answer.id(), worker);
        }
    }

    private void stopAwaiting(long id, String worker) {
        Pending query = pending.get(id);
        if (query != null && query.awaited().remove(worker) && query.awaited().isEmpty()) {
            pending.remove(id);
            query.onEnd().run();
        }
    }

    /** The outgoing connection to a worker was established or lost. */
    public void linkChanged(String worker, boolean isUp) {
        unresponsive.remove(worker);
        if (isUp) {
            connected.add(worker);
            reportMissed(worker);
        } else if (connected.remove(worker)) {
            List.copyOf(pending.keySet()).forEach(id -> stopAwaiting(id, worker));
        }
    }
}
