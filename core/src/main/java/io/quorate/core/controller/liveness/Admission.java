package io.quorate.core.controller.liveness;

import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.Admission.Verdict.Known;
import io.quorate.core.controller.liveness.Admission.Verdict.Register;
import io.quorate.core.controller.liveness.Admission.Verdict.Reject;
import io.quorate.core.controller.liveness.Admission.Verdict.Wait;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.message.HeartbeatResponse.Rejected.Kind;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Verifies the identity behind a heartbeat. Detects duplicate IDs, stale disks, foreign clusters and conflicting
 * settings.
 */
public final class Admission {
    private static final int MAX_WORKERS = 1_000;

    /** A new disk with the same ID and address is accepted after the old one has sent no heartbeat for this long. */
    private static final long SAME_ADDRESS_TIMEOUT_MILLIS = 1_000;

    /** How to handle a heartbeat. */
    public sealed interface Verdict {
        /** The heartbeat is from the registered process. */
        record Known() implements Verdict {}

        /** The sender is a new incarnation that must be registered. */
        record Register(RegisteredWorker worker) implements Verdict {}

        /** The sender must retry. */
        record Wait(String reason) implements Verdict {}

        /** The sender is rejected permanently. */
        record Reject(Rejected rejection) implements Verdict {
            Reject(Kind kind, String detail) {
                this(new Rejected(kind, detail));
            }
        }
    }

    private final ClusterState state;
    private final Workers workers;
    private final ControllerSettings settings;
    private final StaleDisks staleDisks;
    private final BooleanSupplier stale;
    private final ConflictingHeartbeats conflicts = new ConflictingHeartbeats();

    /**
     * @param stale whether the state may be missing committed commands, so that contradicting it is no reason for
     *     rejection
     */
    public Admission(
            ClusterState state,
            Workers workers,
            ControllerSettings settings,
            StaleDisks staleDisks,
            BooleanSupplier stale) {
        this.staleDisks = staleDisks;
        this.stale = stale;
        this.state = state;
        this.workers = workers;
        this.settings = settings;
    }

    public Verdict evaluate(Heartbeat heartbeat, Now now) {
        if (state.cluster().isEmpty()) {
            return new Wait("the cluster is being created");
        }
        if (heartbeat.cluster().isPresent() && !heartbeat.cluster().equals(state.cluster())) {
            return otherCluster(heartbeat);
        }
        if (heartbeat.software().level() < state.level()) {
            return new Reject(
                    Kind.OTHER_SETTINGS,
                    "worker " + heartbeat.worker() + " runs release "
                            + heartbeat.software().version()
                            + ", which does not support the cluster's feature level: start it with the release that the"
                            + " other nodes run");
        }
        if (isAbandoned(heartbeat)) {
            return new Reject(
                    Kind.OLD_COPY,
                    "the cluster was salvaged without this disk of " + heartbeat.worker()
                            + "; its replicas can no longer vote, but may hold the only copy of some writes");
        }
        Optional<RegisteredWorker> registered = state.worker(heartbeat.worker());
        Verdict verdict = registered
                .map(known -> known.disk().equals(heartbeat.disk())
                        ? sameDisk(heartbeat, known, now)
                        : otherDisk(heartbeat, known, now))
                .orElseGet(() -> newWorker(heartbeat, now));
        if (verdict instanceof Known || verdict instanceof Register) {
            conflicts.clear(heartbeat);
            staleDisks.release(heartbeat.worker());
        }
        return verdict;
    }

    /** After a salvage, an unknown disk with data was registered by commands that were lost with their controllers. */
    private boolean isAbandoned(Heartbeat heartbeat) {
        boolean hasData = !heartbeat.full() || !heartbeat.reports().isEmpty();
        boolean salvaged = !state.salvages().isEmpty() && !stale.getAsBoolean();
        return state.isAbandoned(heartbeat.member())
                || (salvaged && hasData && state.incarnationOf(heartbeat.member()) == 0);
    }

    /** Whether a second process claims to be this registered incarnation. */
    public boolean isDisputed(Member member, long incarnation) {
        return conflicts.isDisputed(member.worker(), member.disk(), incarnation);
    }

    /** Evaluates an unregistered worker ID, which may have been forgotten earlier. */
    private Verdict newWorker(Heartbeat heartbeat, Now now) {
        if (state.workers().size() >= MAX_WORKERS) {
            return new Wait("the cluster has reached its limit of " + MAX_WORKERS + " workers");
        }
        boolean later = Incarnation.isLater(heartbeat.incarnation(), state.incarnationOf(heartbeat.member()));
        return later ? register(heartbeat, now) : possiblyStale(heartbeat, now);
    }

    private Verdict sameDisk(Heartbeat heartbeat, RegisteredWorker known, Now now) {
        boolean sameAddress = heartbeat.address().isSameNode(known.address());
        if (Incarnation.isLater(heartbeat.incarnation(), known.incarnation())) {
            boolean stopped = sameAddress || heartbeat.stopped() == known.incarnation();
            return stopped || hasTimedOut(known, settings.heartbeatTimeoutMillis(), now)
                    ? register(heartbeat, now)
                    : possiblyDuplicate(heartbeat, known, now);
        }
        WorkerTracker tracker = workers.tracker(known.id(), now);
        boolean sequenceAdvances =
                tracker.incarnation != heartbeat.incarnation() || heartbeat.sequence() > tracker.sequence;
        if (heartbeat.incarnation() == known.incarnation() && sameAddress && sequenceAdvances) {
            return new Known();
        }
        return possiblyStale(heartbeat, now);
    }

    private Verdict possiblyStale(Heartbeat heartbeat, Now now) {
        Verdict undecided = new Wait("checking whether its disk is stale or in use by another process");
        if (!conflicts.recordAndConfirm(heartbeat, now)) {
            return undecided;
        }
        long firstNanos = conflicts.firstNanos(heartbeat, now);
        if (seenSince(heartbeat.worker(), firstNanos)) {
            // The original is running, so this is a clone.
            return staleDisk(heartbeat);
        }
        if (staleDisks.hold(heartbeat, stale.getAsBoolean(), now)) {
            return new Wait("the disk of " + heartbeat.worker()
                    + " is stale (restored from a snapshot), and some partitions have too few other replicas"
                    + " running. Start the missing workers, or put the original disk back. If that is not"
                    + " possible, 'quorate salvage' shows what is lost by continuing from the stale disk");
        }
        // Workers that still count as up may have been stopped together with this one.
        return staleDisks.isNeeded(heartbeat.member(), other -> seenSince(other, firstNanos))
                ? undecided
                : staleDisk(heartbeat);
    }

    private boolean seenSince(String worker, long nanos) {
        return workers.is(worker, tracker -> tracker.up() && tracker.lastHeartbeatNanos - nanos > 0);
    }

    private Verdict otherDisk(Heartbeat heartbeat, RegisteredWorker known, Now now) {
        long last = state.incarnationOf(heartbeat.member());
        boolean superseded = last > 0 && !Incarnation.isLater(heartbeat.incarnation(), last);
        if (superseded) {
            return conflicts.recordAndConfirm(heartbeat, now)
                    ? duplicate(heartbeat, known)
                    : new Wait("this worker ID is now registered with another disk");
        }
        long timeoutMillis = heartbeat.address().isSameNode(known.address())
                ? SAME_ADDRESS_TIMEOUT_MILLIS
                : settings.heartbeatTimeoutMillis();
        return hasTimedOut(known, timeoutMillis, now)
                ? register(heartbeat, now)
                : possiblyDuplicate(heartbeat, known, now);
    }

    /**
     * Rejects the new process once the registered one has sent a later heartbeat. Until then, the registered process
     * may have just stopped.
     */
    private Verdict possiblyDuplicate(Heartbeat heartbeat, RegisteredWorker known, Now now) {
        conflicts.recordAndConfirm(heartbeat, now);
        return seenSince(known.id(), conflicts.firstNanos(heartbeat, now))
                ? duplicate(heartbeat, known)
                : new Wait("a worker " + known.id() + " at " + known.address().http()
                        + " sent a heartbeat recently: waiting for it to time out");
    }

    private boolean hasTimedOut(RegisteredWorker known, long millis, Now now) {
        WorkerTracker tracker = workers.tracker(known.id(), now);
        return tracker.down() || tracker.hasNoHeartbeatFor(millis, now);
    }

    /** Registers a new incarnation, unless its disk is stale or its settings conflict with the cluster's. */
    private Verdict register(Heartbeat heartbeat, Now now) {
        if (staleDisks.isBehind(heartbeat)) {
            return possiblyStale(heartbeat, now);
        }
        ClusterSettings cluster = state.settings().orElseThrow();
        Partitioner expected = heartbeat.partitioner().orElse(cluster.partitioner());
        if (expected != cluster.partitioner()) {
            return new Reject(
                    Kind.OTHER_SETTINGS,
                    "PARTITIONER is " + expected + " on worker " + heartbeat.worker() + " but " + cluster.partitioner()
                            + " in the cluster: unset it, or create a new cluster with this setting on its controllers");
        }
        // A cluster adopts a worker's write quorum only while it has none.
        int requested = heartbeat.writeQuorum().orElse(1);
        if (cluster.writeQuorum().isEmpty()
                && !stale.getAsBoolean()
                && !ClusterSettings.isValid(cluster.replicas(), requested)) {
            return new Reject(
                    Kind.OTHER_SETTINGS,
                    "WRITE_QUORUM is " + requested + " here, but it must be 1 to REPLICAS, which is "
                            + cluster.replicas()
                            + ": correct it, or change the cluster with \"quorate config set replicas "
                            + Math.max(1, requested) + "\"");
        }
        return new Register(RegisteredWorker.of(heartbeat));
    }

    private Verdict otherCluster(Heartbeat heartbeat) {
        String theirs = heartbeat.cluster().orElseThrow().toString();
        String ours = state.cluster().orElseThrow().toString();
        String line = state.workers().isEmpty()
                ? "the disk of " + heartbeat.worker() + " belongs to cluster " + theirs
                        + ", but this controller has created a new cluster: start it on the data directory of that"
                        + " cluster's controller, or point CONTROLLER at the right one"
                : "the disk of " + heartbeat.worker() + " belongs to cluster " + theirs
                        + ", but this controller manages cluster " + ours
                        + ": point CONTROLLER at the right one, or start the worker on an empty data directory";
        return new Reject(Kind.OTHER_CLUSTER, line);
    }

    private static Verdict staleDisk(Heartbeat heartbeat) {
        return new Reject(
                Kind.OLD_COPY,
                "the disk of " + heartbeat.worker()
                        + " is stale (restored from a snapshot) or was removed with 'quorate forget': the cluster"
                        + " has seen a later state of it, so it cannot vote.");
    }

    private static Verdict duplicate(Heartbeat heartbeat, RegisteredWorker known) {
        return new Reject(
                Kind.DUPLICATE_ID,
                "a worker " + known.id() + " is already running at "
                        + known.address().http() + ", so the one at "
                        + heartbeat.address().http() + " is rejected: give it another ID");
    }
}
