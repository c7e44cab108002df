package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the replies to one Redis request against the committed log.
 *
 * <p>A call with effects must have all of them in one entry, after those of the calls before it, and must agree with the
 * model on the state before that entry. Any other call must agree with the model on some state between the start of the
 * request and its reply. Together these checks show that the calls are linearizable.
 *
 * <p>States are numbered. State {@code 2 * i} follows entry i. State {@code 2 * i + 1} has the same records, but the log
 * time of the next entry.
 */
final class RedisReplies {

    private final RedisEffects effects;
    private final CommittedLog log;
    private final long committedAtStart;

    /** For each key, the earliest state that the next call may see. */
    private final Map<Bytes, Long> earliest = new HashMap<>();

    private RedisEffects.Position lastEffect;

    /** @param committedAtStart the last committed entry when the request was sent */
    RedisReplies(RedisEffects effects, long committedAtStart) {
        this.effects = effects;
        this.log = effects.log();
        this.committedAtStart = committedAtStart;
        this.lastEffect = new RedisEffects.Position(committedAtStart, Integer.MAX_VALUE);
    }

    /** Checks the next reply of the request. */
    void check(RedisCall call, Reply reply) {
        switch (call.kind()) {
            case CONFIGURE -> {
                if (log.state(Space.SYSTEM, SystemKeys.NOTIFICATIONS, log.last())
                        .isEmpty()) {
                    throw violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, call, reply, "no setting is committed");
                }
            }
            case FLUSH -> {
                if (!log.wasCleared(call.storedKey(), committedAtStart, log.last())) {
                    throw violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, call, reply, "no clear is committed");
                }
            }
            default ->
                effects.positionOf(call.token())
                        .ifPresentOrElse(at -> checkWrite(call, reply, at), () -> checkRead(call, reply));
        }
    }

    private void checkWrite(RedisCall call, Reply reply, RedisEffects.Position at) {
        long before = 2 * at.index() - 1;
        if (!at.isAfter(lastEffect) || before < earliest(call)) {
            throw violation(Invariant.LINEARIZABLE, call, reply, "it ran at " + at + ", before an earlier call");
        }
        lastEffect = at;
        RedisCall.Result expected = expected(call, before);
        if (!expected.hasEffect() || !expected.reply().equals(reply)) {
            throw violation(
                    Invariant.CONDITIONS_FOLLOW_THE_LOG, call, reply, "at " + at + " the log implies " + expected);
        }
        Entry entry = log.entry(at.index());
        Map<Bytes, RedisCall.Stored> written = new HashMap<>();
        boolean publishes = false;
        for (Change change : entry.changes()) {
            if (change instanceof Change.Put(Bytes key, Record record)) {
                written.put(key, new RedisCall.Stored(RedisCall.text(record), record.expiresMillis()));
            } else if (change instanceof Change.Publish(Publication publication)) {
                publishes |= publication.message().toString().equals(call.token());
            }
        }
        if (publishes != expected.publishes()
                || !written.entrySet().containsAll(expected.writes().entrySet())) {
            throw violation(
                    Invariant.ACKNOWLEDGED_IS_COMMITTED, call, reply, entry + " does not contain all of " + expected);
        }
        expected.writes().keySet().forEach(key -> earliest.put(key, before + 1));
    }

    private void checkRead(RedisCall call, Reply reply) {
        for (long state = earliest(call); state <= 2 * log.last(); state++) {
            RedisCall.Result expected = expected(call, state);
            if (!expected.hasEffect() && expected.reply().equals(reply)) {
                earliest.put(call.storedKey(), state);
                return;
            }
        }
        throw violation(
                Invariant.LINEARIZABLE,
                call,
                reply,
                "it is not in the log, and no state after entry " + earliest(call) / 2 + " explains that");
    }

    private long earliest(RedisCall call) {
        return earliest.getOrDefault(call.storedKey(), 2 * committedAtStart);
    }

    private RedisCall.Result expected(RedisCall call, long state) {
        long logTimeMillis = log.logTime((state + 1) / 2);
        return call.expected(key -> log.visible(key, state / 2, logTimeMillis), logTimeMillis);
    }

    private Violation violation(Invariant invariant, RedisCall call, Reply reply, String reason) {
        return log.violation(invariant, "%s returned %s, but %s".formatted(call, reply, reason));
    }
}
