package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.Space;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Replication;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.table.FrozenTable;
import io.quorate.core.replica.table.MemoryRange;

/** Something that a worker's core wants done. Effects are carried out in the order in which they were given. */
public sealed interface Effect {
    /** Append the record to the shared log under this sequence number, and report when it is durable. */
    record Persist(long sequence, LogRecord record) implements Effect {}

    /** Let the shared log forget everything below the sequence number. */
    record ReleaseLog(long belowSequence) implements Effect {}

    /** Send the request on the link that this worker dialled. */
    record SendRequest(String worker, Replication.Request request) implements Effect {}

    /** Send the reply on the link that the other worker dialled. */
    record SendReply(String worker, Replication.Reply reply) implements Effect {}

    /** Answer an order on the link that the controller dialled. */
    record ReplyToController(String controller, DirectiveReply answer) implements Effect {}

    /** Send a client's request to the worker that leads. */
    record SendForward(String worker, ForwardedRequest request) implements Effect {}

    /** Answer a forwarded request. */
    record SendForwardReply(String worker, ForwardedReply reply) implements Effect {}

    /** Answer a request that this worker took. */
    record Respond(long requestId, ClientReply answer) implements Effect {}

    /** Read the key from the store on the pool, then call {@code WorkerCore.loaded}. */
    record Load(int partition, long load, Space space, Bytes key) implements Effect {}

    /** Lay what memory knows over what the store has, on the pool, then call {@code WorkerCore.scanned}. */
    record Scan(int partition, long load, ScanRequest request, MemoryRange memory) implements Effect {}

    /** Add a committed entry to the backup. */
    record BackUp(int partition, Entry entry) implements Effect {}

    /** Answer a backup's round with the partition's last committed entry. */
    record ReportEnd(BackupMessage.Round round, int partition, LogPosition end) implements Effect {}

    /** Send the next heartbeat at once. */
    record ReportNow() implements Effect {}

    /**
     * Work for the store, done in order for each partition. The comment on each kind names the call that reports its
     * end.
     */
    sealed interface StoreWork extends Effect {
        int partition();
    }

    /** Write the table and the meta record, then call {@code WorkerCore.flushed}. */
    record Flush(int partition, ReplicaMeta meta, FrozenTable table) implements StoreWork {}

    /** Open a snapshot of the stored state, then call {@code WorkerCore.pieceRead} with the first piece. */
    record OpenSnapshot(int partition, long transfer) implements StoreWork {}

    /** Read the next piece of an open snapshot, then call {@code WorkerCore.pieceRead}. */
    record ReadChunk(int partition, long transfer) implements StoreWork {}

    /** Close an open snapshot; no call follows. */
    record CloseSnapshot(int partition, long transfer) implements StoreWork {}

    /** Open a snapshot of the stored state, which ends with that entry, for whoever called {@code ReplicaBackupService.lend}. */
    record OpenBackupSnapshot(
            int partition, long requestId, LogPosition position, long logTimeMillis, ClockOffset clockOffset)
            implements StoreWork {}

    /** Stage a piece, then call {@code WorkerCore.pieceStaged}. The first piece replaces whatever was staged before. */
    record StageChunk(int partition, long transfer, int sequence, Bytes chunk) implements StoreWork {}

    /** Make the staged pieces the replica's state, then call {@code WorkerCore.snapshotInstalled}. */
    record InstallSnapshot(int partition, long transfer, ReplicaMeta meta) implements StoreWork {}

    /** Discard the staged pieces; no call follows. */
    record AbandonSnapshot(int partition, long transfer) implements StoreWork {}

    /** Compute the digest of the stored state, then call {@code WorkerCore.digested}. */
    record Digest(int partition, long comparison, long index) implements StoreWork {}

    /** Find at most {@code limit} records that have expired by that log time, then call {@code WorkerCore.expired}. */
    record FindExpired(int partition, long logTimeMillis, int limit) implements StoreWork {}

    /** Sync everything that was written to the store, then call {@code WorkerCore.storeSynced}. */
    record SyncStore(long checkpoint) implements Effect {}

    /** Answer {@code WorkerCore.pull}: how many partitions were compared with their leaders, and what that repaired. */
    record PullDone(long requestId, int partitions, int behind, int repaired, long bytes, long millis)
            implements Effect {}
}
