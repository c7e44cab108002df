package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.Heartbeat;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/** The active controller's soft state for one worker. It is rebuilt from heartbeats after a controller failover. */
public final class WorkerTracker {
    /** A worker with more clock skew is elected only as a last resort. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 1_000;

    /** Refused connections are ignored for this long after registration. */
    private static final long STARTUP_GRACE_MILLIS = 1_000;

    /** The longest pause that a heartbeat can announce. */
    private static final long MAX_ANNOUNCED_PAUSE_MILLIS = 2_000;

    /** A worker must be up for this long before leaders or replicas are balanced onto it. */
    public static final long STABLE_MILLIS = 5_000;

    /** A rebuild that leaves the cluster's capacity to its clients copies about this much in a second. */
    private static final long REBUILT_BYTES_PER_SECOND = 2L << 20;

    private static final long MAX_RESTART_MILLIS = 120_000;

    static final long MAP_RESEND_MILLIS = 1_000;

    /** A busy worker reports at least every two seconds. */
    private static final long REPORT_LIFETIME_MILLIS = 2_500;

    /** A worker that has just come up, or whose heartbeat is this late, may fail to reply although its links work. */
    private static final long RESPONSIVE_MILLIS = 1_000;

    /** The failure detector's verdict. */
    public enum Condition {
        /** No heartbeat has arrived since this controller became active. */
        UNKNOWN,
        /** Heartbeats arrive. */
        UP,
        /** The worker has probably failed; its leaders fail over. */
        SUSPECTED,
        /** The worker sent no heartbeat for HEARTBEAT_TIMEOUT; its replicas are replaced. */
        DOWN
    }

    public final String id;
    final LoopId loop;
    public final PhiAccrualDetector detector;
    public Condition condition = Condition.UNKNOWN;
    public Link link = Link.DISCONNECTED;

    /** The time of the last heartbeat, moved forward by this controller's own pauses. */
    public long lastHeartbeatNanos;

    /** The pause that the last heartbeat announced; the heartbeat timeout starts at its end. */
    private long announcedPauseNanos;

    /** How long after the worker's shutdown its replicas are kept; 0 once that time is over. */
    private long restartMillis;

    long upSinceNanos;

    /** When the current incarnation was registered, if this controller was active then. */
    Optional<Long> registeredNanos = Optional.empty();

    /** The incarnation to which {@link #sequence} belongs; 0 before the first heartbeat. */
    long incarnation;

    long sequence;
    public Software software = Software.UNKNOWN;

    /** The number of loops of the worker's process. */
    public int loops = 1;

    /** The controller of the worker's node, as this incarnation has announced it. */
    public Optional<NodeController> controller = Optional.empty();

    /** Whether the worker's node has the only vote, so that it should lead, and gives no leadership away when it shuts down. */
    public boolean keepsLeaders;

    public boolean draining;
    public boolean diskLow;
    public long skewMillis;
    /** When the clock skew started; empty if there is none. */
    OptionalLong skewedSinceNanos = OptionalLong.empty();

    boolean skewReported;

    /** The workers that this one cannot reach. */
    SortedSet<String> unreachable = new TreeSet<>();

    /** The partitions whose leader on this worker is stalled. */
    public BitSet stalled = new BitSet();

    /** The partitions of which the worker reported a replica. */
    public final BitSet held = new BitSet();

    /** Whether a full report has arrived, so that {@link #held} is complete. */
    public boolean fullReport;

    public final FailoverLimiter failoverLimiter = new FailoverLimiter();

    /** The version of the access rules that the worker has. */
    public long accessVersion;

    public long mapVersion;
    long mapSentVersion;
    long mapSentNanos;

    private HealthReport health = HealthReport.EMPTY;
    private long healthNanos;
    private long lastSyncMicros;

    WorkerTracker(String id, long heartbeatIntervalMillis, Now now) {
        this.id = id;
        this.loop = LoopId.of(id);
        this.detector = new PhiAccrualDetector(heartbeatIntervalMillis, now.monotonicNanos());
        this.lastHeartbeatNanos = now.monotonicNanos();
        this.upSinceNanos = now.monotonicNanos();
    }

    public void heartbeatReceived(Heartbeat heartbeat, Now now) {
        if (condition != Condition.UP) {
            upSinceNanos = now.monotonicNanos();
            detector.reset(now.monotonicNanos());
        } else {
            detector.heartbeat(now.monotonicNanos());
        }
        lastHeartbeatNanos = now.monotonicNanos();
        announcedPauseNanos = Now.NANOS_PER_MILLI * Math.clamp(heartbeat.quietMillis(), 0, MAX_ANNOUNCED_PAUSE_MILLIS);
        detector.expectPause(announcedPauseNanos);
        incarnation = heartbeat.incarnation();
        sequence = heartbeat.sequence();
        software = heartbeat.software();
        loops = heartbeat.loops();
        controller = heartbeat.controller();
        draining = heartbeat.draining();
        diskLow = heartbeat.diskLow();
        skewMillis = heartbeat.wallMillis() - now.wallMillis();
        mapVersion = heartbeat.mapVersion();
        accessVersion = heartbeat.accessVersion();
        heartbeat.health().ifPresent(report -> {
            health = report;
            healthNanos = now.monotonicNanos();
            lastSyncMicros = report.syncMicros() > 0 ? report.syncMicros() : lastSyncMicros;
        });
    }

    public HealthReport health(Now now) {
        return now.hasElapsed(healthNanos, REPORT_LIFETIME_MILLIS) ? HealthReport.EMPTY : health;
    }

    Diagnosis.Observed observed(String peerAddress, Now now) {
        return new Diagnosis.Observed(
                loop.process().id(),
                peerAddress.substring(peerAddress.lastIndexOf(':') + 1),
                !draining && hasBeenUpFor(RESPONSIVE_MILLIS, now) && !hasNoHeartbeatFor(RESPONSIVE_MILLIS, now),
                link == Link.CONNECTED,
                health(now),
                lastSyncMicros);
    }

    /** Waits for a worker that is shutting down about as long as it would take to rebuild this much (ADR 77). */
    public void awaitRestart(long storedBytes) {
        restartMillis = Math.min(MAX_RESTART_MILLIS, storedBytes / REBUILT_BYTES_PER_SECOND * 1_000);
    }

    /** Whether the worker was shut down, and is expected back. */
    public boolean isRestarting() {
        return draining && restartMillis > 0;
    }

    /** Stops expecting the worker back if its time is over; returns true once. */
    public boolean expireRestart(Now now) {
        boolean expires = isRestarting() && hasNoHeartbeatFor(restartMillis, now);
        restartMillis = expires ? 0 : restartMillis;
        return expires;
    }

    /** Resets the state for a new incarnation, which may have another disk. */
    public void restarted(Now now) {
        registeredNanos = Optional.of(now.monotonicNanos());
        controller = Optional.empty();
        incarnation = 0;
        sequence = 0;
        draining = false;
        diskLow = false;
        unreachable.clear();
        stalled.clear();
        held.clear();
        health = HealthReport.EMPTY;
        fullReport = false;
        failoverLimiter.reset();
        mapVersion = 0;
        mapSentVersion = 0;
        announcedPauseNanos = 0;
        upSinceNanos = now.monotonicNanos();
        detector.reset(now.monotonicNanos());
    }

    /** An announced pause does not count toward the timeout. */
    boolean hasNoHeartbeatFor(long millis, Now now) {
        return now.hasElapsed(lastHeartbeatNanos + announcedPauseNanos, millis);
    }

    /** Describes the time since the last heartbeat. */
    public String describeLastHeartbeat(Now now) {
        long millis = now.millisSince(lastHeartbeatNanos);
        return incarnation == 0
                ? "no heartbeat in the " + millis + " ms since this controller became active"
                : "no heartbeat for " + millis + " ms";
    }

    /** Whether the worker's process has been registered after that time, as far as this controller knows. */
    public boolean hasRestartedAfter(long nanos) {
        return registeredNanos.filter(then -> then - nanos > 0).isPresent();
    }

    /** Whether refused connections may date from before this incarnation started. */
    boolean inStartupGracePeriod(Now now) {
        return registeredNanos
                .filter(then -> !now.hasElapsed(then, STARTUP_GRACE_MILLIS))
                .isPresent();
    }

    public boolean up() {
        return condition == Condition.UP;
    }

    /** Whether the worker is up and has announced a pause because it is idle. */
    boolean isQuiescent() {
        return up() && announcedPauseNanos > 0;
    }

    public boolean down() {
        return condition == Condition.DOWN;
    }

    public boolean skewed() {
        return Math.abs(skewMillis) > MAX_CLOCK_SKEW_MILLIS;
    }

    /** Whether the worker is eligible for more leaders and replicas. */
    public boolean healthy() {
        return acceptsEmptyReplicas() && !diskLow;
    }

    boolean acceptsEmptyReplicas() {
        return up() && !draining && !skewed();
    }

    public boolean stable(Now now) {
        return healthy() && hasBeenUpFor(STABLE_MILLIS, now);
    }

    public boolean hasBeenUpFor(long millis, Now now) {
        return up() && now.hasElapsed(upSinceNanos, millis);
    }

    public boolean cameUpAfter(WorkerTracker other) {
        return upSinceNanos - other.upSinceNanos > 0;
    }

    /** Whether a heartbeat has arrived since the other worker came up. */
    public boolean hasRunWith(WorkerTracker other) {
        return lastHeartbeatNanos - other.upSinceNanos >= 0;
    }

    /** Whether the worker's map is outdated and none was sent recently. */
    public boolean needsMap(long version, Now now) {
        boolean sent = mapSentVersion > 0 && !now.hasElapsed(mapSentNanos, MAP_RESEND_MILLIS);
        return mapVersion < version && !sent;
    }

    public void mapSent(long version, Now now) {
        mapSentVersion = version;
        mapSentNanos = now.monotonicNanos();
    }

    /** A large skew counts only once it has lasted, because a delayed heartbeat looks like a slow clock. */
    public long lastingSkewMillis() {
        return skewed() && !skewReported ? 0 : skewMillis;
    }
}
