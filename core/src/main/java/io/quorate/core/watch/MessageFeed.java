package io.quorate.core.watch;

import io.quorate.api.Problem;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Merges the pub/sub messages of all partitions for the subscribers of one worker. Not thread-safe.
 *
 * <p>Each partition is followed with one long poll, and its messages are delivered in log order. A message whose {@link
 * Publication#after predecessor} is in another partition waits until the feed has passed it there, which keeps the order
 * of each publisher. A predecessor was committed before its successor was appended, so the waits form no cycle.
 *
 * <p>A new subscription begins with a {@link #sync}: the feed reads the end of every log and delivers up to there. Earlier
 * messages then do not reach the subscription, and all later ones do. A sync does not wait for a partition that cannot be
 * reached. If the feed has no position in it yet, it later asks for one by time.
 *
 * <p>A leader replies to a waiting poll as soon as it commits a message, and its replies arrive in order. So a sync reads
 * only one end from each leader, and those of the partitions whose polls have not waited throughout. Only the exclusion of
 * earlier messages relies on this.
 */
public final class MessageFeed {
    /** The wait of a long poll, and so the interval between the requests to an idle partition. */
    public static final int WAIT_MILLIS = 10_000;

    /** The limit of messages that are received and not delivered. More are a {@link #gap}. */
    static final long MAX_BUFFERED_BYTES = 64 << 20;

    private static final long UNKNOWN = -1;

    /** A message, and the log entry that holds it. */
    public record Delivery(int partition, long index, Publication publication) {}

    private static final class PartitionState {
        final Deque<Delivery> buffered = new ArrayDeque<>();

        /** The partitions whose first buffered message waits for this one. */
        final BitSet successors = new BitSet(0);

        /** Every message up to this entry is delivered or buffered. */
        long received = UNKNOWN;

        /** The last known end of the log. */
        FeedOutcome.End end = new FeedOutcome.End(UNKNOWN, UNKNOWN);

        /** The highest entry for which a message has waited. */
        long awaited = UNKNOWN;

        boolean isPolling;
        boolean isFindingEnd;

        /** The sync and the awaited entry when the end was last requested. */
        long requestedInSync;

        long requestedIndex;

        /** Every message up to this entry is delivered. */
        long passed() {
            return buffered.isEmpty() ? received : buffered.getFirst().index() - 1;
        }
    }

    private final List<PartitionState> states = new ArrayList<>();
    private final IntFunction<Optional<String>> leaders;

    /** The partitions that may need a request, and those that may have a message to deliver. */
    private final BitSet toRequest = new BitSet();

    private final BitSet toDeliver = new BitSet();

    /** The partitions whose last request failed, and those of them that wait for {@link #retry}. */
    private final BitSet failing = new BitSet();

    private final BitSet paused = new BitSet();

    /** The partitions whose end the running sync has not read, and those whose end is not yet delivered. */
    private final BitSet awaitingEnd = new BitSet();

    private final BitSet behind = new BitSet();

    /** The partitions whose waiting polls stand for their ends in the running sync. */
    private final BitSet quiet = new BitSet();

    private long requestedSync;
    private long runningSync;
    private long completedSync;

    /** When the first sync completed. Subscribers must receive every later message. */
    private long firstSyncMillis;

    private long bufferedBytes;
    private int delivering;
    private Optional<String> gap = Optional.empty();

    /** @param leaders the worker that leads a partition, if it is known. Otherwise each sync reads its end. */
    public MessageFeed(int partitions, IntFunction<Optional<String>> leaders) {
        this.leaders = leaders;
        for (int partition = 0; partition < partitions; partition++) {
            states.add(new PartitionState());
        }
    }

    /** Requests a sync, and returns the number that {@link #synced} will reach. Concurrent requests share one. */
    public long sync() {
        requestedSync = runningSync + 1;
        return requestedSync;
    }

    /**
     * Returns the number of the last complete sync.
     *
     * @param nowMillis by a monotonic clock
     */
    public long synced(long nowMillis) {
        // A message may wait for a partition that is failing, so its partition need not catch up then.
        if (completedSync < runningSync && awaitingEnd.isEmpty() && (behind.isEmpty() || hasFailures())) {
            firstSyncMillis = completedSync == 0 ? nowMillis : firstSyncMillis;
            completedSync = runningSync;
        }
        return completedSync;
    }

    /** Returns the requests to send now. Pass each outcome to {@link #onReply}. */
    public List<FeedRequest> nextRequests(long nowMillis) {
        if (requestedSync > runningSync && completedSync == runningSync) {
            beginSync();
        }
        List<FeedRequest> requests = new ArrayList<>();
        toRequest.andNot(paused);
        if (gap.isEmpty()) {
            toRequest.stream().forEach(partition -> addRequests(partition, nowMillis, requests));
        }
        toRequest.clear();
        return requests;
    }

    private void beginSync() {
        runningSync++;
        Set<String> asked = new LinkedHashSet<>();
        for (int partition = 0; partition < states.size(); partition++) {
            Optional<String> leader = states.get(partition).isPolling && !failing.get(partition)
                    ? leaders.apply(partition)
                    : Optional.empty();
            if (leader.isPresent() && !asked.add(leader.get())) {
                quiet.set(partition);
            } else {
                quiet.clear(partition);
                toRequest.set(partition);
                awaitingEnd.set(partition, !failing.get(partition));
            }
        }
    }

    private void addRequests(int partition, long nowMillis, List<FeedRequest> requests) {
        PartitionState state = states.get(partition);
        boolean isNew = state.received == UNKNOWN;
        boolean needsEnd = isNew
                || awaitingEnd.get(partition)
                || failing.get(partition)
                || state.awaited > Math.max(state.received, state.end.index());
        if (needsEnd && !state.isFindingEnd) {
            state.isFindingEnd = true;
            state.requestedInSync = runningSync;
            state.requestedIndex = state.awaited;
            // The leader may read its clock as late as the request's timeout.
            long agoMillis =
                    isNew && completedSync > 0 ? nowMillis - firstSyncMillis + FeedRequest.REPLY_TIMEOUT_MILLIS : 0;
            requests.add(new FeedRequest.FindEnd(partition, agoMillis));
        }
        if (!isNew && !state.isPolling && state.buffered.isEmpty()) {
            state.isPolling = true;
            requests.add(new FeedRequest.Poll(partition, state.received, WAIT_MILLIS));
        }
    }

    public void onReply(FeedRequest request, FeedOutcome outcome, long nowMillis) {
        int partition = request.partition();
        PartitionState state = states.get(partition);
        switch (request) {
            case FeedRequest.Poll _, FeedRequest.ChangedKeys _ -> state.isPolling = false;
            case FeedRequest.FindEnd _ -> state.isFindingEnd = false;
        }
        if (quiet.get(partition) && !awaitingEnd.isEmpty()) {
            // Further messages may have been committed while this reply was on its way.
            quiet.clear(partition);
            awaitingEnd.set(partition);
        }
        failing.set(partition, outcome instanceof FeedOutcome.NotServed);
        switch (outcome) {
            case FeedOutcome.Messages messages -> buffer(partition, messages);
            case FeedOutcome.End end -> foundEnd((FeedRequest.FindEnd) request, end, nowMillis);
            case FeedOutcome.NotServed(Problem problem, String detail) -> {
                gap = problem == Problem.POSITION_GONE ? Optional.of(detail) : gap;
                paused.set(partition);
                awaitingEnd.clear(partition);
            }
        }
        if (state.received != UNKNOWN && state.received >= state.end.lastMessageIndex()) {
            state.received = Math.max(state.received, state.end.index());
        }
        toRequest.set(partition);
        toDeliver.set(partition);
        advanced(partition);
    }

    private void buffer(int partition, FeedOutcome.Messages messages) {
        PartitionState state = states.get(partition);
        for (FeedOutcome.Published entry : messages.entries()) {
            for (Publication publication : entry.publications()) {
                state.buffered.addLast(new Delivery(partition, entry.index(), publication));
                bufferedBytes += publication.bytes();
            }
        }
        state.received = Math.max(state.received, messages.upToIndex());
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            gap = Optional.of("more than " + MAX_BUFFERED_BYTES + " bytes of messages were waiting for delivery");
        }
    }

    private void foundEnd(FeedRequest.FindEnd request, FeedOutcome.End end, long nowMillis) {
        PartitionState state = states.get(request.partition());
        if (request.agoMillis() > 0) {
            // If this worker was paused, the leader may have counted back from too late a time, so it is asked again.
            state.received = nowMillis - request.agoMillis() <= firstSyncMillis ? end.index() : UNKNOWN;
            return;
        }
        if (state.received == UNKNOWN) {
            if (completedSync > 0) {
                // Subscribers were acknowledged meanwhile, and this end may be after their first messages.
                return;
            }
            state.received = end.index();
        }
        if (end.index() < state.requestedIndex) {
            gap = Optional.of("the log of partition " + request.partition() + " has lost entries");
        }
        state.end = end;
        if (state.requestedInSync == runningSync && awaitingEnd.get(request.partition())) {
            awaitingEnd.clear(request.partition());
            behind.set(request.partition());
        }
    }

    private void advanced(int partition) {
        PartitionState state = states.get(partition);
        if (state.passed() >= state.end.index()) {
            behind.clear(partition);
        }
        toDeliver.or(state.successors);
        state.successors.clear();
    }

    /** Returns the next message to deliver. Partitions are served round-robin, a reply at a time. */
    public Optional<Delivery> next() {
        while (gap.isEmpty() && !toDeliver.isEmpty()) {
            int following = toDeliver.nextSetBit(delivering);
            delivering = following >= 0 ? following : toDeliver.nextSetBit(0);
            PartitionState state = states.get(delivering);
            if (state.buffered.isEmpty() || waitsForPredecessor(state.buffered.getFirst())) {
                toDeliver.clear(delivering);
                continue;
            }
            Delivery delivery = state.buffered.removeFirst();
            bufferedBytes -= delivery.publication().bytes();
            advanced(delivering);
            if (state.buffered.isEmpty()) {
                toRequest.set(delivering++);
            }
            return Optional.of(delivery);
        }
        return Optional.empty();
    }

    /** The predecessor's entry may hold no message, so a long poll alone would not report it in time. */
    private boolean waitsForPredecessor(Delivery delivery) {
        Optional<Publication.Predecessor> after = delivery.publication()
                .after()
                .filter(each -> each.partition() < states.size()
                        && states.get(each.partition()).passed() < each.index());
        after.ifPresent(predecessor -> {
            PartitionState other = states.get(predecessor.partition());
            other.awaited = Math.max(other.awaited, predecessor.index());
            other.successors.set(delivery.partition());
            toRequest.set(predecessor.partition());
        });
        return after.isPresent();
    }

    /** Whether the last request to a partition failed, so that {@link #retry} must be called after a pause. */
    public boolean hasFailures() {
        return !failing.isEmpty() || !paused.isEmpty();
    }

    /** Allows new requests to the partitions whose last request failed. */
    public void retry() {
        toRequest.or(paused);
        paused.clear();
    }

    /** Why messages were lost. The feed then delivers nothing more, and its subscribers must be disconnected. */
    public Optional<String> gap() {
        return gap;
    }
}
