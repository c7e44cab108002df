package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.redis.delivery.DeliveryTracker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Finds the consumers that end every connection with a reset, as an old Jedis and some proxies do (ADR 55). Confined to the
 * event loop.
 *
 * <p>One such reset looks like that of a client that has failed with the reply unread, so the element goes back, as a
 * <em>probe</em>. If the consumer then pops it again and resets again, it has not failed. Its other pops are held until that
 * could have happened, so that only the probe arrives twice.
 */
final class Resets {

    /** Time for a sweep to put the probe back, and for the consumer to pop it. */
    private static final long HOLD_MILLIS = 3 * DeliveryTracker.SWEEP_MILLIS;

    /** Fewer resets after empty pops, or simultaneous ones, may be those of a consumer that was killed while it polled. */
    private static final int EMPTY_POPS = 3;

    private static final int MAX_CONSUMERS = 4_096;
    private static final int MAX_PROBES = 16;

    /** Every sweep names the held pops. */
    private static final int MAX_HELD = 8_192;

    /** The connections of one program, on any machine: those with the same library that pop from the same keys. */
    record Consumer(Bytes library, int keysHash) {}

    /** A pop whose connection was reset after its reply. */
    record Pop(DeliveryTracker tracker, long number, long beganMillis, int replyHash) {}

    private record Held(History history, Pop pop, long untilMillis) {}

    private static final class History {
        boolean alwaysResets;
        int emptyPops;
        long emptyResetMillis = Long.MIN_VALUE;
        long holdsUntilMillis = Long.MIN_VALUE;

        /** When each was given up, by the hash of its reply. */
        final SequencedMap<Integer, Long> probes = new LinkedHashMap<>();
    }

    /** The least recently seen is first. */
    private final SequencedMap<Consumer, History> consumers = new LinkedHashMap<>();

    private final Deque<Held> held = new ArrayDeque<>();

    /** Confirms or abandons the pop, now or in a later {@link #poll}. */
    void afterElement(Consumer consumer, Pop pop, long nowMillis) {
        History history = historyOf(consumer);
        // A pop that was waiting already may be that of a machine that has since restarted, and resets all its old
        // connections.
        if (history.alwaysResets || pop.beganMillis() > history.probes.getOrDefault(pop.replyHash(), Long.MAX_VALUE)) {
            learn(history);
            pop.tracker().confirm(pop.number());
        } else if (nowMillis < history.holdsUntilMillis && held.size() < MAX_HELD) {
            held.addLast(new Held(history, pop, history.holdsUntilMillis));
        } else {
            history.holdsUntilMillis = nowMillis + HOLD_MILLIS;
            history.probes.putLast(pop.replyHash(), nowMillis);
            if (history.probes.size() > MAX_PROBES) {
                history.probes.pollFirstEntry();
            }
            pop.tracker().abandon(pop.number());
        }
    }

    /** Resets right after pops that have found nothing are as good as a probe, and cost no duplicate. */
    void afterEmptyPop(Consumer consumer, long beganMillis, long nowMillis) {
        History history = historyOf(consumer);
        if (beganMillis >= history.emptyResetMillis && ++history.emptyPops == EMPTY_POPS) {
            learn(history);
        }
        history.emptyResetMillis = nowMillis;
    }

    private void learn(History history) {
        if (!history.alwaysResets) {
            history.alwaysResets = true;
            held.stream()
                    .filter(each -> each.history() == history)
                    .forEach(each -> each.pop().tracker().confirm(each.pop().number()));
            held.removeIf(each -> each.history() == history);
        }
    }

    void poll(long nowMillis) {
        while (!held.isEmpty() && held.getFirst().untilMillis() <= nowMillis) {
            Pop pop = held.removeFirst().pop();
            pop.tracker().abandon(pop.number());
        }
    }

    private History historyOf(Consumer consumer) {
        History known = consumers.get(consumer);
        History history = known == null ? new History() : known;
        consumers.putLast(consumer, history);
        if (consumers.size() > MAX_CONSUMERS) {
            consumers.pollFirstEntry();
        }
        return history;
    }
}
