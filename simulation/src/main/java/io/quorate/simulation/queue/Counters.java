package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.Now;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Long and short transactions and scripts that increment two counters and the length of a list, which must stay equal. */
final class Counters {

    private static final String ELEMENT = "e".repeat(200);
    private static final double SCRIPTS = 0.3;

    /** Declares no key. */
    private static final String SCRIPT = """
        local counts = {redis.call('INCR', 'first'), redis.call('RPUSH', 'list', ARGV[1]), redis.call('INCR', 'last')}
        redis.call('SET', 'token', ARGV[2])
        return counts
        """;

    private static final int FRESH_ELEMENTS = 4;

    private final QueueClients clients;

    private int lastToken;
    private long longUntilNanos;

    Counters(QueueClients clients) {
        this.clients = clients;
    }

    void operate(SimulatedWorker worker, boolean faultFree) {
        Timeline time = clients.cluster.time;
        boolean writes = time.chance(0.7);
        // Other clients' requests must succeed without faults, so long ones may not keep their keys locked.
        boolean isLong = time.chance(0.7) && (!faultFree || time.nanos() > longUntilNanos);
        longUntilNanos = isLong ? time.nanos() + 2_000 * Now.NANOS_PER_MILLI : longUntilNanos;
        String token = "long-" + ++lastToken;
        RedisBatch batch = writes && time.chance(SCRIPTS)
                ? clients.script(QueueClients.DATABASE, SCRIPT, "0 " + ELEMENT + " " + token, isLong)
                : clients.batch(QueueClients.DATABASE, transaction(token, writes, isLong), writes);
        clients.send(worker, batch, outcome -> ended(worker, token, writes, faultFree, outcome));
    }

    private static AtomicCommand transaction(String token, boolean writes, boolean isLong) {
        List<String> commands = new ArrayList<>(
                writes
                        ? List.of("INCR first", "RPUSH list " + ELEMENT, "INCR last", "SET token " + token)
                        : List.of("GET first", "LLEN list", "GET last"));
        if (isLong && writes) {
            // A new collection, whose pages are logged before the decision.
            commands.add("DEL fresh");
            commands.add("RPUSH fresh" + (" " + ELEMENT).repeat(FRESH_ELEMENTS));
        }
        return QueueClients.transaction(commands, isLong);
    }

    private void ended(SimulatedWorker worker, String token, boolean writes, boolean faultFree, RedisOutcome outcome) {
        Reply reply = QueueClients.replyOf(outcome);
        if (writes && !(outcome instanceof RedisOutcome.Unknown)) {
            clients.outcomes.put(token, reply instanceof Reply.Array);
        }
        if (reply instanceof Reply.Array(List<Reply> items)) {
            List<Reply> counts = items.getFirst() instanceof Reply.Array(List<Reply> ofScript) ? ofScript : items;
            if (counts.stream().limit(3).map(Counters::number).distinct().count() > 1) {
                throw clients.violation(Invariant.LARGE_WRITES_ARE_ATOMIC, "a transaction saw the counts " + counts);
            }
        } else if (QueueClients.isError(reply, "OOM") && clients.cluster.has(Feature.SIZE_LIMITS)) {
            List<String> cleanup = List.of("DEL first list last token fresh");
            clients.send(worker, clients.write(QueueClients.DATABASE, cleanup, false), _ -> {});
        } else if (faultFree) {
            throw clients.violation(Invariant.CALM_SUCCEEDS, "without faults, " + token + " returned " + outcome);
        }
    }

    private static long number(Reply reply) {
        return switch (reply) {
            case Reply.Int(long number) -> number;
            case Reply.Bulk(Bytes text) -> Long.parseLong(text.toString());
            default -> 0;
        };
    }

    /** Checks the committed log: each write is in it at most once, as its outcome says, and counts exactly once. */
    void check() {
        CommittedLog log = clients.log;
        Set<String> applied = new HashSet<>();
        long count = 0;
        for (var version :
                log.versions(QueueClients.key("token"), 0, log.last()).entrySet()) {
            Optional<String> token = version.getValue().map(Counters::text);
            count = token.isPresent() ? count + 1 : 0;
            if (token.isPresent() && !applied.add(token.get())) {
                throw clients.violation(
                        Invariant.REPEATED_IS_DONE_ONCE,
                        token.get() + " is applied again in entry " + version.getKey());
            }
            String first = log.visible(QueueClients.key("first"), version.getKey())
                    .map(Counters::text)
                    .orElse("0");
            if (!first.equals(Long.toString(count))) {
                throw clients.violation(
                        Invariant.LARGE_WRITES_ARE_ATOMIC,
                        "the counter is %s after %d writes, in entry %d".formatted(first, count, version.getKey()));
            }
        }
        clients.checkOutcomes(applied);
        if (!log.staged(log.last()).isEmpty()) {
            throw clients.violation(
                    Invariant.LARGE_WRITES_ARE_ATOMIC, "without faults, parts remain: " + log.staged(log.last()));
        }
    }

    private static String text(Record record) {
        return record.value().bytes().toString();
    }
}
