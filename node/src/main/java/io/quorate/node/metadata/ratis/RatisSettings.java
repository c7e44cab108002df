package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis tuning for one small group: fast elections, small buffers, few threads and minimal idle work. */
final class RatisSettings {
    private static final TimeDuration NEVER = TimeDuration.valueOf(3_650, TimeUnit.DAYS);

    private RatisSettings() {}

    /** @param reconfigured whether the log, not the settings, defines the membership */
    static RaftProperties of(MetadataLogSettings settings, Path storage, boolean reconfigured) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        listen(properties, settings);
        int timeoutMillis = settings.electionTimeoutMillis();
        elect(properties, reconfigured ? timeoutMillis : firstElectionMillis(settings), timeoutMillis);
        log(properties);
        snapshot(properties, settings.snapshotEveryEntries());
        limit(properties);
        return properties;
    }

    /** The Netty transport needs half the CPU time of the gRPC one, and reports a port conflict as an error. */
    private static void listen(RaftProperties properties, MetadataLogSettings settings) {
        RaftConfigKeys.Rpc.setType(properties, new GroupTransport.Type());
        NettyConfigKeys.Server.setHost(properties, settings.bindHost());
        NettyConfigKeys.Server.setPort(properties, settings.self().port());
        NettyConfigKeys.Server.setUseEpoll(properties, false);
        NettyConfigKeys.Client.setUseEpoll(properties, false);
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, millis(MetadataLogLimits.REQUEST_TIMEOUT_MILLIS));
    }

    /** A single controller elects itself immediately. */
    private static int firstElectionMillis(MetadataLogSettings settings) {
        return settings.isSingleNode()
                ? MetadataLogLimits.SINGLE_NODE_ELECTION_TIMEOUT_MILLIS
                : Math.min(settings.electionTimeoutMillis(), MetadataLogLimits.FIRST_ELECTION_TIMEOUT_MILLIS);
    }

    /**
     * A single controller uses the same timeouts as a group, because they cannot be changed when a second one joins. No
     * JVM pause, however long, closes the server or makes it step down.
     */
    private static void elect(RaftProperties properties, int firstMillis, int timeoutMillis) {
        Rpc.setTimeoutMin(properties, millis(timeoutMillis));
        Rpc.setTimeoutMax(properties, millis(2 * timeoutMillis));

        Rpc.setFirstElectionTimeoutMin(properties, millis(firstMillis));
        Rpc.setFirstElectionTimeoutMax(properties, millis(2 * firstMillis));
        Rpc.setSleepTime(properties, millis(MetadataLogLimits.RETRY_PAUSE_MILLIS));
        Rpc.setRequestTimeout(properties, millis(MetadataLogLimits.REQUEST_TIMEOUT_MILLIS));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.setStagingTimeout(properties, millis(MetadataLogLimits.JOIN_TIMEOUT_MILLIS));
    }

    /**
     * Called after the server is built and before its division is. Ratis reads this one setting twice: first as the JVM
     * pause after which a leader steps down, then as the time for which a deposed leader stays out of elections.
     */
    static void forDivision(RaftProperties properties) {
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, millis(MetadataLogLimits.STEP_DOWN_WAIT_MILLIS));
    }

    private static void log(RaftProperties properties) {
        Log.setSegmentSizeMax(properties, bytes(MetadataLogLimits.SEGMENT_BYTES));
        Log.setPreallocatedSize(properties, bytes(MetadataLogLimits.PREALLOCATED_BYTES));
        Log.setWriteBufferSize(properties, bytes(MetadataLogLimits.MAX_ENTRY_BYTES + 8));
        // TornTail relies on this: any data after an entry proves that the entry was synced.
        Log.setForceSyncNum(properties, 1);
        Log.Appender.setBufferByteLimit(properties, bytes(MetadataLogLimits.MAX_ENTRY_BYTES));
        Log.Appender.setBufferElementLimit(properties, MetadataLogLimits.ENTRIES_PER_MESSAGE);
        Log.Appender.setSnapshotChunkSizeMax(properties, bytes(MetadataLogLimits.SNAPSHOT_CHUNK_BYTES));
        Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        // Otherwise Ratis would log the commit index after each command, at the cost of a second sync.
        Log.setLogMetadataEnabled(properties, false);
    }

    private static void snapshot(RaftProperties properties, long everyEntries) {
        Snapshot.setAutoTriggerEnabled(properties, true);
        Snapshot.setAutoTriggerThreshold(properties, everyEntries);
        Snapshot.setTriggerWhenStopEnabled(properties, false);
        Snapshot.setRetentionFileNum(properties, MetadataLogLimits.SNAPSHOTS_RETAINED);
        Log.setPurgeUptoSnapshotIndex(properties, true);
        Log.setPurgeGap(properties, 1);
    }

    private static void limit(RaftProperties properties) {
        RaftServerConfigKeys.Write.setElementLimit(properties, MetadataLogLimits.MAX_PENDING_PROPOSALS);
        RaftServerConfigKeys.Write.setByteLimit(
                properties, bytes(MetadataLogLimits.MAX_PENDING_PROPOSAL_BYTES + MetadataLogLimits.MAX_COMMAND_BYTES));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 1);
        RaftServerConfigKeys.ThreadPool.setServerSize(properties, 2);
        RaftServerConfigKeys.ThreadPool.setProxySize(properties, 2);
    }

    private static TimeDuration millis(int millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    private static SizeInBytes bytes(int sizeBytes) {
        return SizeInBytes.valueOf(sizeBytes);
    }
}
