package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Space;
import io.quorate.core.replica.catchup.LedTerm;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Positions;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A leader's linearizable reads. Action {@code Read}.
 *
 * <p>The value is read first, and the lease is checked afterwards. A record that has expired by the leader's clock but not
 * by log time is read again once log time has caught up, so that no later leader finds it.
 */
final class Reads {
    /**
     * A look-up that is repeated once log time has advanced far enough.
     *
     * @param index of the entry with that log time
     * @param refuse refuses the request with a reason
     */
    record AtLogTime(long index, Origin origin, long deadlineNanos, Runnable again, Consumer<String> refuse) {}

    private record Reading(Origin origin, Bytes key, long arrivedNanos, long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LedTerm term;
    private final Lease lease;
    private final Batch batch;
    private final Deque<AtLogTime> awaitingLogTime = new ArrayDeque<>();

    Reads(Replica replica, WorkerContext context, LedTerm term, Lease lease, Batch batch) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.lease = lease;
        this.batch = batch;
    }

    void read(Origin origin, Bytes key, long deadlineNanos) {
        if (lease.waiting() + awaitingLogTime.size() + replica.storeReads().loadsInFlight()
                >= context.settings.maxWaiting()) {
            refuse(origin, Problem.OVERLOADED, "too many reads wait in partition " + replica.partition);
            return;
        }
        lease.renew();
        look(new Reading(origin, key, context.nanos(), deadlineNanos));
    }

    private void look(Reading reading) {
        LogPosition applied = replica.table().applied();
        long logTime = replica.table().logTimeMillis();
        switch (replica.table().lookup(Space.KEYS, reading.key())) {
            case Lookup.Found found -> valueRead(reading, Optional.of(found.record()), applied, logTime);
            case Lookup.Absent _ -> valueRead(reading, Optional.empty(), applied, logTime);
            case Lookup.NotInMemory _ ->
                replica.storeReads()
                        .load(
                                Space.KEYS,
                                reading.key(),
                                value -> valueRead(reading, value, applied, logTime),
                                () -> replica.answers().notLeader(reading.origin(), replica.term()));
        }
    }

    private void valueRead(Reading reading, Optional<Record> found, LogPosition applied, long logTimeMillis) {
        if (term.isOver()) {
            replica.answers().notLeader(reading.origin(), replica.term());
            return;
        }
        Optional<Record> value = found.filter(record -> !record.expiredAt(logTimeMillis));
        Optional<Record> expiring = value.filter(
                record -> record.expiresMillis() != Record.NEVER && record.expiredAt(batch.logTimeMillis()));
        if (expiring.isEmpty()) {
            claim(reading, value, applied);
        } else if (context.rules.waitsForLogTime()) {
            atLogTime(new AtLogTime(
                    batch.reach(expiring.get().expiresMillis()),
                    reading.origin(),
                    reading.deadlineNanos(),
                    () -> look(reading),
                    detail -> refuse(reading.origin(), Problem.NO_QUORUM, detail)));
        } else {
            claim(reading, Optional.empty(), applied);
        }
    }

    private void claim(Reading reading, Optional<Record> value, LogPosition applied) {
        lease.confirm(new Lease.Claim(
                reading.origin(),
                reading.arrivedNanos(),
                reading.deadlineNanos(),
                () -> replica.answers().read(reading.origin(), outcome(value, applied)),
                detail -> refuse(reading.origin(), Problem.NO_QUORUM, detail)));
    }

    /** Repeats the look-up as soon as the entry is applied. */
    void atLogTime(AtLogTime wait) {
        awaitingLogTime.addLast(wait);
        context.wakeBy(wait.deadlineNanos());
        advanced();
    }

    /** Repeats the look-ups whose log time has come. */
    void advanced() {
        long applied = replica.table().applied().index();
        while (!awaitingLogTime.isEmpty() && awaitingLogTime.getFirst().index() <= applied) {
            awaitingLogTime.removeFirst().again().run();
        }
    }

    private ReadOutcome outcome(Optional<Record> value, LogPosition applied) {
        var served = new ReadOutcome.Served(
                context.self.worker(), "leader", Consistency.LINEARIZABLE, Positions.revision(applied));
        return value.<ReadOutcome>map(
                        record -> new ReadOutcome.Found(replica.clock().offset().toWallTime(record), served))
                .orElseGet(() -> new ReadOutcome.Missing(served));
    }

    /** Refuses the requests that have waited for log time for too long. */
    void tick() {
        if (!awaitingLogTime.isEmpty()) {
            giveUpLateReadings();
        }
    }

    private void giveUpLateReadings() {
        List<AtLogTime> late = awaitingLogTime.stream()
                .filter(wait -> wait.deadlineNanos() <= context.nanos())
                .toList();
        awaitingLogTime.removeAll(late);
        late.forEach(wait -> wait.refuse()
                .accept("the quorum of partition " + replica.partition + " did not confirm the time of the log"));
        awaitingLogTime.forEach(wait -> context.wakeBy(wait.deadlineNanos()));
    }

    void stepDown() {
        awaitingLogTime.forEach(wait -> replica.answers().notLeader(wait.origin(), replica.term()));
        awaitingLogTime.clear();
    }

    private void refuse(Origin origin, Problem problem, String detail) {
        replica.answers().read(origin, new ReadOutcome.NotServed(problem, detail));
    }
}
