package io.quorate.server.wiring.worker;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatAnswer;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.worker.HeartbeatPace;
import io.quorate.server.access.Entrance;
import io.quorate.server.http.outgoing.HeartbeatClient;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this worker's state to the controller, regularly and at once when something is wrong, and takes its answers.
 */
final class Heartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
    private static final int MAX_REPORTS = 1_024;
    private static final long DUPLICATE_PATIENCE_NANOS = 10_000_000_000L;

    /** Hears the answers that are about the worker itself. */
    interface Listener {
        /** A controller of this cluster has registered this start; returns whether that was recorded on disk. */
        boolean registered(java.util.UUID cluster);

        /** These are the rules of access from now on. */
        void accessChanged(AccessRules rules);

        /** The controller refuses the worker for good. */
        void refused(HeartbeatAnswer.Refused refusal);
    }

    private final Vertx vertx;
    private final HeartbeatClient client;
    private final RestingHeartbeats resting;
    private final WorkerLoop loop;
    private final WorkerOptions options;
    private final WorkerAddress address;
    private final Supplier<Identity> identity;
    private final WorkerCondition condition;
    private final Entrance entrance;
    private final Supplier<Software> software;
    private final HeartbeatPace pace;
    private final Listener listener;
    private final TreeSet<String> unreachable = new TreeSet<>();
    private long timer = -1;
    private long sequence;
    private boolean full = true;
    private boolean underWay;
    private boolean again;
    private boolean silent;
    private long duplicateSinceNanos;
    private boolean stopped;
    private String loggedReason = "";

    /** The watermark of the last complete heartbeat, unless that was lost. A short heartbeat cannot carry another. */
    private Watermark reported = Watermark.NONE;

    Heartbeats(
            Vertx vertx,
            HeartbeatClient client,
            RestingHeartbeats resting,
            WorkerLoop loop,
            WorkerOptions options,
            WorkerAddress address,
            Supplier<Identity> identity,
            WorkerCondition condition,
            Entrance entrance,
            Supplier<Software> software,
            Listener listener) {
        this.vertx = vertx;
        this.client = client;
        this.resting = resting;
        this.loop = loop;
        this.options = options;
        this.address = address;
        this.identity = identity;
        this.condition = condition;
        this.entrance = entrance;
        this.software = software;
        this.pace = new HeartbeatPace(options.heartbeatIntervalMillis());
        this.listener = listener;
    }

    void begin() {
        timer = vertx.setTimer(1, _ -> beat());
    }

    private void beat() {
        long interval = options.heartbeatIntervalMillis();
        if (resting.isLost(loop.now().monotonicNanos())) {
            underWay = false;
        }
        if (pace.dueInMillis(loop.core(), loop.now()) <= interval / 2) {
            send();
        }
        long dueMillis = pace.dueInMillis(loop.core(), loop.now());
        schedule(underWay ? Math.max(interval, resting.isUnderWay() ? dueMillis : 0) : dueMillis);
    }

    private void schedule(long delayMillis) {
        timer = vertx.setTimer(Math.max(1, delayMillis), _ -> beat());
    }

    /** Something may have happened: a pause that was announced ends, once, when there is news. */
    void noticeNews() {
        if (!stopped && pace.endPause(loop.core()) && vertx.cancelTimer(timer)) {
            schedule(pace.dueInMillis(loop.core(), loop.now()));
        }
    }

    /** Sends at once, or right after the one under way. */
    void now() {
        again = true;
        loop.act(_ -> {
            if (again) {
                send();
            }
        });
    }

    /** Notes that nothing listens at another worker's address any more, and reports it at once. */
    void refusedConnection(String worker) {
        if (unreachable.add(worker)) {
            now();
        }
    }

    void reached(String worker) {
        unreachable.remove(worker);
    }

    private void send() {
        if (!stopped && !underWay) {
            underWay = true;
            again = false;
            Heartbeat heartbeat = heartbeat();
            boolean known = heartbeat.watermark().equals(reported);
            if (!known || !resting.send(heartbeat, loop.now().monotonicNanos())) {
                reported = heartbeat.watermark();
                client.send(heartbeat, this::answered);
            }
        }
    }

    /** Takes the addresses of all controllers from the active one. */
    void controllers(List<String> addresses) {
        client.moved(addresses);
        now();
    }

    /** Takes a controller's answer on its link, which says whether short heartbeats will do. */
    void heard(String controller, Message.Heard heard) {
        if (resting.heard(controller, heard) && !stopped) {
            underWay = false;
            if (heard.enough()) {
                entrance.confirm(options.accessLifetimeMillis());
                condition.noteControllerAnswered();
            }
            if (again || !heard.enough()) {
                send();
            }
        }
    }

    private Heartbeat heartbeat() {
        Identity self = identity.get();
        List<Integer> stalled = loop.core().stalled(loop.now());
        boolean everything = full || loop.core().fullReportDue();
        boolean calm = !everything && !silent && !condition.draining() && unreachable.isEmpty() && stalled.isEmpty();
        long quietMillis = pace.sent(loop.core(), calm, loop.now());
        List<PartitionReport> reports =
                everything ? loop.core().fullReport() : loop.core().takeReports(MAX_REPORTS);
        sequence++;
        return new Heartbeat(
                self.worker(),
                self.cluster(),
                self.disk(),
                self.incarnation(),
                address,
                options.zone(),
                condition.draining(),
                options.writeQuorum(),
                loop.now().wallMillis(),
                loop.core().map().version(),
                quietMillis,
                sequence,
                everything,
                reports,
                List.copyOf(unreachable),
                stalled,
                software.get(),
                self.stopped(),
                condition.diskLow(),
                entrance.rules().version(),
                new Watermark(self.confirmed(), loop.core().durableSequence()));
    }

    private void answered(HeartbeatClient.Reply reply) {
        underWay = false;
        if (stopped) {
            return;
        }
        if (!(reply instanceof HeartbeatClient.Reply.Answered(String _, HeartbeatAnswer.Heard _))) {
            loop.core().reportsLost();
            reported = Watermark.NONE;
        }
        if (reply instanceof HeartbeatClient.Reply.Answered(String _, HeartbeatAnswer.NotYet(String reason))
                && !reason.equals(loggedReason)) {
            // A new reason may be the one that needs an operator.
            loggedReason = reason;
            silent = false;
        }
        trouble(reply).ifPresent(this::say);
        if (reply instanceof HeartbeatClient.Reply.Answered(String controller, HeartbeatAnswer answer)) {
            take(controller, answer);
        }
        if (again) {
            send();
        }
    }

    private void take(String controller, HeartbeatAnswer answer) {
        switch (answer) {
            case HeartbeatAnswer.Heard heard -> heard(controller, heard);
            case HeartbeatAnswer.NotActive _, HeartbeatAnswer.NotYet _ -> {}
            case HeartbeatAnswer.Refused refused -> refused(refused);
        }
    }

    /** What the log says of a heartbeat that no controller took in, though none refused the worker. */
    static Optional<String> trouble(HeartbeatClient.Reply reply) {
        return switch (reply) {
            case HeartbeatClient.Reply.Unanswered(String detail) ->
                Optional.of("no controller answers (" + detail + "); it serves on and keeps trying");
            case HeartbeatClient.Reply.Answered(String _, HeartbeatAnswer.NotActive _) ->
                Optional.of("no controller is active; it serves on and keeps trying. If this persists, 'quorate status'"
                        + " names the missing controllers and what to do");
            case HeartbeatClient.Reply.Answered(String controller, HeartbeatAnswer.NotYet(String reason)) ->
                Optional.of(
                        "the controller at " + controller + " does not take it yet: " + reason + "; it keeps trying");
            case HeartbeatClient.Reply.Answered _ -> Optional.empty();
        };
    }

    /** A worker that comes back on another disk is taken for a second one until the first has been silent for long. */
    private void refused(HeartbeatAnswer.Refused refusal) {
        long now = loop.now().monotonicNanos();
        boolean duplicate = refusal.kind() == HeartbeatAnswer.Refused.Kind.DUPLICATE_ID;
        if (!duplicate) {
            listener.refused(refusal);
        } else if (duplicateSinceNanos == 0) {
            duplicateSinceNanos = now;
            LOG.warn("{}; trying again for {} s", refusal.detail(), DUPLICATE_PATIENCE_NANOS / 1_000_000_000);
        } else if (now - duplicateSinceNanos > DUPLICATE_PATIENCE_NANOS) {
            listener.refused(refusal);
        }
    }

    private void heard(String controller, HeartbeatAnswer.Heard heard) {
        full = heard.fullReportWanted();
        condition.noteControllerAnswered();
        duplicateSinceNanos = 0;
        if (silent || heard.sequence() == 1) {
            LOG.info(
                    "Worker {}: the controller at {} takes its heartbeats",
                    identity.get().worker(),
                    controller);
            silent = false;
        }
        heard.access().ifPresent(listener::accessChanged);
        entrance.confirm(options.accessLifetimeMillis());
        if (identity.get().confirmed() != identity.get().incarnation()) {
            if (!listener.registered(heard.cluster())) {
                return;
            }
            // The controller repeats its orders when it receives the confirmation.
            again = true;
        }
        loop.input(core -> {
            core.level(heard.level());
            core.registered(loop.now());
            heard.map().ifPresent(map -> core.map(map, loop.now()));
        });
    }

    /** Says once that no controller takes its heartbeats; the data path goes on without. */
    private void say(String line) {
        if (!silent) {
            LOG.warn("Worker {}: {}", identity.get().worker(), line);
            silent = true;
        }
    }

    void stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        client.close();
    }
}
