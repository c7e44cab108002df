package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.worker.health.HeartbeatSchedule;
import io.quorate.http.outgoing.HeartbeatClient;
import io.quorate.node.access.Authenticator;
import io.quorate.node.wiring.ControlLoop;
import io.quorate.node.wiring.SettingsCopy;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends heartbeats to the controller, periodically and immediately after a problem, and handles the responses. At most
 * one heartbeat is in flight. Runs on the event loop, and uses its client on the {@link ControlLoop}.
 */
final class HeartbeatSender {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);
    private static final int MAX_REPORTS = 1_024;
    private static final long DUPLICATE_TIMEOUT_NANOS = 10_000_000_000L;

    /** The controller of a node starts together with its worker, which meanwhile retries quickly and logs nothing. */
    private static final int START_RETRIES = 100;

    private static final long START_RETRY_MILLIS = 20;

    private final Vertx vertx;
    private final HeartbeatClient client;
    private final Context clientContext;
    private final CompactHeartbeats compact;
    private final WorkerLoop loop;
    private final WorkerOptions options;
    private final WorkerAddress address;
    private final WorkerDisk disk;
    private final WorkerHealth health;
    private final Authenticator authenticator;
    private final Supplier<Software> software;
    private final HeartbeatSchedule schedule;
    private final SettingsCopy settingsCopy;
    private final Registration registration;
    private final TreeSet<String> unreachable = new TreeSet<>();
    private long timer = -1;
    private long sequence;
    private int startRetries = START_RETRIES;
    private boolean full = true;
    private boolean inFlight;
    private boolean resend;
    private boolean warned;
    private long duplicateSinceNanos;
    private boolean stopped;
    private boolean wasMemberAtStart;
    private boolean writeQuorumChecked;
    private String loggedReason = "";

    HeartbeatSender(
            Vertx vertx,
            HeartbeatClient client,
            CompactHeartbeats compact,
            WorkerLoop loop,
            WorkerOptions options,
            WorkerHealth health,
            Supplier<Software> software,
            Registration registration) {
        this.vertx = vertx;
        this.client = client;
        this.clientContext = ControlLoop.newContext(vertx);
        this.compact = compact;
        this.loop = loop;
        this.options = options;
        this.address = new WorkerAddress(
                options.network().url(),
                options.network().peerAddress(),
                options.config().redisPorts().advertised());
        this.disk = registration.disk();
        this.health = health;
        this.authenticator = registration.authenticator();
        this.software = software;
        this.schedule = new HeartbeatSchedule(options.common().heartbeatIntervalMillis());
        this.registration = registration;
        this.settingsCopy = new SettingsCopy(options.directory());
    }

    void start() {
        schedule(1);
    }

    private void tick() {
        long interval = options.common().heartbeatIntervalMillis();
        if (compact.hasTimedOut(loop.now().monotonicNanos())) {
            inFlight = false;
        }
        if (schedule.dueInMillis(loop.core, loop.now()) <= interval / 2) {
            send();
        }
        long dueMillis = schedule.dueInMillis(loop.core, loop.now());
        schedule(inFlight ? Math.max(interval, compact.isInFlight() ? dueMillis : 0) : dueMillis);
    }

    private void schedule(long delayMillis) {
        timer = vertx.setTimer(Math.max(1, delayMillis), _ -> loop.runEssential(this::tick));
    }

    /** Ends an announced idle interval early if the core has changes to report. */
    void checkForChanges() {
        if (!stopped && schedule.endPause(loop.core) && vertx.cancelTimer(timer)) {
            schedule(schedule.dueInMillis(loop.core, loop.now()));
        }
    }

    /** Sends a heartbeat now, or right after the one in flight. */
    void sendNow() {
        resend = true;
        loop.post(_ -> {
            if (resend) {
                send();
            }
        });
    }

    /** Immediately reports a worker that refuses connections, which speeds up failover. */
    void connectionRefused(String worker) {
        if (unreachable.add(worker)) {
            sendNow();
        }
    }

    void reached(String worker) {
        unreachable.remove(worker);
    }

    private void send() {
        if (!stopped && !inFlight) {
            inFlight = true;
            resend = false;
            loop.runEssential(() -> {
                Heartbeat heartbeat = heartbeat();
                if (!compact.send(heartbeat, loop.now().monotonicNanos())) {
                    useClient(() -> client.send(heartbeat, reply -> loop.post(_ -> handleResponse(reply))));
                }
            });
        }
    }

    private void useClient(Runnable action) {
        clientContext.runOnContext(_ -> loop.runEssential(action));
    }

    /** Updates the controller addresses from the active controller. */
    void controllers(List<String> addresses) {
        useClient(() -> client.updateControllers(addresses));
        options.node().link().learned(addresses);
        sendNow();
    }

    /** Handles an acknowledgement on the peer link, which says whether compact heartbeats are sufficient. */
    void acknowledged(String controller, Message.HeartbeatAck ack) {
        if (compact.acknowledged(controller, ack) && !stopped) {
            inFlight = false;
            if (ack.idleAllowed()) {
                authenticator.renewRules(options.node().config().security().accessLifetimeMillis());
                health.controllerResponded = true;
            }
            if (resend || !ack.idleAllowed()) {
                send();
            }
        }
    }

    private Heartbeat heartbeat() {
        Identity self = disk.identity();
        wasMemberAtStart |= sequence == 0 && self.cluster().isPresent();
        List<Integer> stalled = loop.core.stalled(loop.now());
        boolean fullReport = full || loop.core.reports.isFullReportDue();
        boolean idle = !fullReport
                && !warned
                && !health.draining
                && !health.redis.awaitsProfile()
                && health.redis.wantedDatabase().isEmpty()
                && unreachable.isEmpty()
                && stalled.isEmpty();
        long quietMillis = schedule.sent(loop.core, idle, loop.now());
        List<PartitionReport> reports = fullReport ? loop.core.reports.takeAll() : loop.core.reports.take(MAX_REPORTS);
        sequence++;
        return new Heartbeat(
                self.worker(),
                self.cluster(),
                self.disk(),
                self.incarnation(),
                address.withRedis(address.redis().withDatabase(health.redis.advertisedDatabase())),
                options.config().zone(),
                health.draining,
                options.config().writeQuorum(),
                loop.now().wallMillis(),
                loop.core.map().version(),
                quietMillis,
                sequence,
                fullReport,
                reports,
                List.copyOf(unreachable),
                stalled,
                software.get(),
                self.stopped(),
                health.diskLow,
                authenticator.rules().version(),
                new Watermark(self.confirmed(), loop.core.durableSequence()),
                options.process().loops(),
                options.common().partitioner(),
                health.monitor.takeReport(!reports.isEmpty()),
                health.redis.awaitsProfile(),
                health.redis.wantedDatabase(),
                ownController());
    }

    /** Only the first loop speaks for a node. */
    private Optional<NodeController> ownController() {
        return options.node().link().controller().filter(_ -> options.id().isFirst());
    }

    private void handleResponse(HeartbeatClient.Reply reply) {
        inFlight = false;
        if (stopped) {
            return;
        }
        options.node().link().replied(reply);
        if (!(reply instanceof HeartbeatClient.Reply.Responded(String _, HeartbeatResponse.Accepted _))) {
            loop.core.reports.lost();
            compact.lost();
            health.monitor.heartbeatFailed();
        }
        if (reply instanceof HeartbeatClient.Reply.Responded(String _, HeartbeatResponse.NotReady(String reason))
                && !reason.equals(loggedReason)) {
            // A new reason may be the one that needs an operator.
            loggedReason = reason;
            warned = false;
        }
        describeFailure(reply).ifPresent(failure -> {
            if (startRetries > 0 && ownController().isPresent()) {
                startRetries--;
                vertx.setTimer(START_RETRY_MILLIS, _ -> sendNow());
            } else {
                warnOnce(failure);
            }
        });
        if (reply instanceof HeartbeatClient.Reply.Responded(String controller, HeartbeatResponse response)) {
            switch (response) {
                case HeartbeatResponse.Accepted ack -> acknowledged(controller, ack);
                case HeartbeatResponse.NotActive _, HeartbeatResponse.NotReady _ -> {}
                case HeartbeatResponse.Rejected rejection -> rejected(rejection);
            }
        }
        if (resend) {
            send();
        }
    }

    /** Returns the log message for a heartbeat that was neither accepted nor permanently rejected. */
    static Optional<String> describeFailure(HeartbeatClient.Reply reply) {
        return switch (reply) {
            case HeartbeatClient.Reply.NoResponse(String detail) ->
                Optional.of("no controller is reachable (" + detail + "); still serving and retrying");
            case HeartbeatClient.Reply.Responded(String _, HeartbeatResponse.NotActive _) ->
                Optional.of("no controller is active; still serving and retrying. If this persists, run 'quorate"
                        + " status' to find the missing controllers.");
            case HeartbeatClient.Reply.Responded(String controller, HeartbeatResponse.NotReady(String reason)) ->
                Optional.of("the controller at " + controller + " has not accepted this worker yet: " + reason
                        + "; retrying");
            case HeartbeatClient.Reply.Responded _ -> Optional.empty();
        };
    }

    /** A worker that returns with a new disk looks like a duplicate until its previous incarnation times out. */
    private void rejected(HeartbeatResponse.Rejected rejection) {
        long now = loop.now().monotonicNanos();
        boolean duplicate = rejection.kind() == HeartbeatResponse.Rejected.Kind.DUPLICATE_ID;
        if (wasMemberAtStart && rejection.detail().startsWith(HeartbeatResponse.Rejected.PROFILE_REFUSED)) {
            // The profile may have been turned off since this worker was configured.
            LOG.warn("{} The worker continues without the profile; unset REDIS_PROFILE.", rejection.detail());
            health.redis.forgoProfile();
            resend = true;
        } else if (rejection.detail().startsWith(HeartbeatResponse.Rejected.DATABASE_REFUSED)) {
            LOG.warn(
                    "{} The worker uses the cluster's value, until all are started with this one.", rejection.detail());
            health.redis.forgoDatabase();
            resend = true;
        } else if (rejection.kind() == HeartbeatResponse.Rejected.Kind.OTHER_CLUSTER
                && disk.identity().confirmed() == disk.identity().incarnation()) {
            // The worker's own controller has accepted it since it started, and may return.
            if (!rejection.detail().equals(loggedReason)) {
                loggedReason = rejection.detail();
                warned = false;
            }
            warnOnce(rejection.detail() + "; still serving and retrying");
        } else if (!duplicate) {
            registration.rejected(rejection);
        } else if (duplicateSinceNanos == 0) {
            duplicateSinceNanos = now;
            LOG.warn("{}; retrying for {} s", rejection.detail(), DUPLICATE_TIMEOUT_NANOS / 1_000_000_000);
        } else if (now - duplicateSinceNanos > DUPLICATE_TIMEOUT_NANOS) {
            registration.rejected(rejection);
        }
    }

    private void acknowledged(String controller, HeartbeatResponse.Accepted ack) {
        full = ack.fullReportWanted();
        options.node().link().acceptedBy(controller);
        health.monitor.heartbeatAccepted(ack.degraded());
        health.controllerResponded = true;
        duplicateSinceNanos = 0;
        if (warned || startRetries > 0) {
            startRetries = 0;
            LOG.info(
                    "Worker {} is sending heartbeats to the controller at {}",
                    disk.identity().worker(),
                    controller);
            warned = false;
        }
        if (health.redis.update(ack.redis(), ack.level())) {
            // Only a full heartbeat advertises the mapping.
            full = true;
            resend = true;
        }
        ack.access().ifPresent(registration::accessChanged);
        authenticator.renewRules(options.node().config().security().accessLifetimeMillis());
        if (!disk.identity().equals(disk.identity().registered(ack.cluster(), ack.level()))) {
            if (!registration.registered(ack.cluster(), ack.level())) {
                return;
            }
            // The controller resends its directives when it receives the confirmation.
            resend = true;
        }
        ack.map().ifPresent(this::checkWriteQuorum);
        if (ownController().isPresent()) {
            ClusterMap map = ack.map().orElse(loop.core.map());
            settingsCopy.update(ack, map, authenticator.rules());
            if (map.processes() > 1) {
                options.node().link().hasOthers.complete(true);
            }
        }
        loop.input(core -> {
            core.level(ack.level());
            core.registered(loop.now());
            ack.map().ifPresent(map -> core.map(map, loop.now()));
        });
    }

    private void checkWriteQuorum(ClusterMap map) {
        int given = options.config().writeQuorum().orElse(map.writeQuorum());
        if (!writeQuorumChecked && given != map.writeQuorum()) {
            LOG.warn(
                    "WRITE_QUORUM is {} on this worker but {} in the cluster, whose value applies: unset it, or change the cluster with \"quorate config set write-quorum {}\"",
                    given,
                    map.writeQuorum(),
                    given);
        }
        writeQuorumChecked = true;
    }

    /** Logs only the first of consecutive heartbeat failures. Reads and writes are unaffected by them. */
    private void warnOnce(String line) {
        if (!warned) {
            LOG.warn("Worker {}: {}", disk.identity().worker(), line);
            warned = true;
        }
    }

    void stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        useClient(client::close);
    }
}
