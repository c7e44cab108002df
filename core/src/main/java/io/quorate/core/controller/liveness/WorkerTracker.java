package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.message.Heartbeat;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/** What an active controller has heard of one worker; none of it outlives the controller's activity. */
public final class WorkerTracker {
    /** A worker whose clock differs by more is made leader only when nobody else can be. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 1_000;

    /** Refused connections do not count against a process before it has been registered for so long. */
    private static final long STARTUP_GRACE_MILLIS = 1_000;

    /** The longest pause that a heartbeat can announce. */
    private static final long MAX_QUIET_MILLIS = 2_000;

    /** Leadership returns to a worker, and replicas move to it, after it has been up for so long. */
    private static final long STABLE_MILLIS = 5_000;

    /** A worker that was sent a map gets it again, if it does not have it, after this time. */
    static final long MAP_RESEND_MILLIS = 1_000;

    /** What the controller thinks of a worker. */
    public enum Condition {
        /** The worker has not been heard since this controller became active, and gets the benefit of the doubt. */
        UNHEARD,
        /** Heartbeats arrive. */
        UP,
        /** The worker is probably gone. */
        SUSPECTED,
        /** The worker was silent for HEARTBEAT_TIMEOUT. */
        DOWN
    }

    public final String id;
    public final PhiAccrualDetector detector;
    public Condition condition = Condition.UNHEARD;
    public Link link = Link.DISCONNECTED;

    /** Since when it is silent, not counting the time in which this controller did not run itself. */
    public long silentSinceNanos;

    /** The pause that its last heartbeat announced: silence counts from its end. */
    private long quietNanos;

    /** Since when it is up without a break. */
    long upSinceNanos;

    /** Since when its present process is registered, if that was while this controller was active. */
    Optional<Long> registeredNanos = Optional.empty();

    /** Which incarnation {@link #sequence} counts the heartbeats of; 0 when none was heard. */
    long incarnation;

    long sequence;
    /** What it ran when it was heard last. */
    public Software software = Software.UNKNOWN;

    public boolean draining;
    public boolean diskLow;
    public long skewMillis;
    /** Since when its clock has differed from the controller's; empty while it does not. */
    OptionalLong skewedSinceNanos = OptionalLong.empty();

    boolean skewReported;

    /** The workers that it cannot reach. */
    public SortedSet<String> unreachable = new TreeSet<>();

    /** The partitions that it leads without reaching a quorum. */
    public BitSet stalled = new BitSet();

    /** The partitions of which it reported a replica. */
    public final BitSet held = new BitSet();

    /** Whether a partition that it did not report is not held. */
    public boolean fullReport;

    public final FailoverLimiter failoverLimiter = new FailoverLimiter();
    public long accessVersion;
    public long mapVersion;
    long mapSentVersion;
    long mapSentNanos;

    WorkerTracker(String id, long heartbeatIntervalMillis, Now now) {
        this.id = id;
        this.detector = new PhiAccrualDetector(heartbeatIntervalMillis, now.monotonicNanos());
        this.silentSinceNanos = now.monotonicNanos();
        this.upSinceNanos = now.monotonicNanos();
    }

    public void heartbeatReceived(Heartbeat heartbeat, Now now) {
        if (condition != Condition.UP) {
            upSinceNanos = now.monotonicNanos();
            detector.reset(now.monotonicNanos());
        } else {
            detector.heartbeat(now.monotonicNanos());
        }
        silentSinceNanos = now.monotonicNanos();
        quietNanos = Now.NANOS_PER_MILLI * Math.clamp(heartbeat.quietMillis(), 0, MAX_QUIET_MILLIS);
        detector.expectPause(quietNanos);
        incarnation = heartbeat.incarnation();
        sequence = heartbeat.sequence();
        software = heartbeat.software();
        draining = heartbeat.draining();
        diskLow = heartbeat.diskLow();
        skewMillis = heartbeat.wallMillis() - now.wallMillis();
        mapVersion = heartbeat.mapVersion();
        accessVersion = heartbeat.accessVersion();
    }

    /** Forgets what was known of the process before, as another was started, perhaps on another disk. */
    public void restarted(Now now) {
        registeredNanos = Optional.of(now.monotonicNanos());
        incarnation = 0;
        sequence = 0;
        draining = false;
        diskLow = false;
        unreachable.clear();
        stalled.clear();
        held.clear();
        fullReport = false;
        failoverLimiter.reset();
        mapSentVersion = 0;
        quietNanos = 0;
        upSinceNanos = now.monotonicNanos();
        detector.reset(now.monotonicNanos());
    }

    /** Whether it has been silent for so long, not counting the pause that it announced. */
    boolean silentFor(long millis, Now now) {
        return now.hasElapsed(silentSinceNanos + quietNanos, millis);
    }

    /** How long it is silent, in words; a controller that has just become active does not know since when. */
    public String silence(Now now) {
        long millis = now.millisSince(silentSinceNanos);
        return incarnation == 0
                ? "not heard in the " + millis + " ms since this controller is active"
                : "silent for " + millis + " ms";
    }

    /** Whether refusals may still be of the process before. */
    boolean justStarted(Now now) {
        return registeredNanos
                .filter(then -> !now.hasElapsed(then, STARTUP_GRACE_MILLIS))
                .isPresent();
    }

    public boolean up() {
        return condition == Condition.UP;
    }

    /** Whether it is up and announced a pause, because nothing happens there. */
    boolean isQuiescent() {
        return up() && quietNanos > 0;
    }

    public boolean down() {
        return condition == Condition.DOWN;
    }

    boolean skewed() {
        return Math.abs(skewMillis) > MAX_CLOCK_SKEW_MILLIS;
    }

    /** Whether it should carry more than it does. */
    public boolean healthy() {
        return acceptsEmptyReplicas() && !diskLow;
    }

    /** Whether it can be given replicas in which nothing is yet. */
    boolean acceptsEmptyReplicas() {
        return up() && !draining && !skewed();
    }

    public boolean stable(Now now) {
        return healthy() && now.hasElapsed(upSinceNanos, STABLE_MILLIS);
    }

    /** Whether it has an old map and was sent none for a while; changes after the last one are sent in their turn. */
    public boolean needsMap(long version, Now now) {
        boolean sent = mapSentVersion > 0 && !now.hasElapsed(mapSentNanos, MAP_RESEND_MILLIS);
        return mapVersion < version && !sent;
    }

    public void mapSent(long version, Now now) {
        mapSentVersion = version;
        mapSentNanos = now.monotonicNanos();
    }
}
