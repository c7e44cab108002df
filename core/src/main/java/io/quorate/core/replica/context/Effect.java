package io.quorate.core.replica.context;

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

/** I/O that a worker's core requests, like the contents of etcd's {@code Ready}. Effects are executed in order. */
public sealed interface Effect {
    /** Append the record to the shared log under this sequence number, and report when it is durable. */
    record Persist(long sequence, LogRecord record) implements Effect {}

    /** Let the shared log discard everything below the sequence number. */
    record ReleaseLog(long belowSequence) implements Effect {}

    /** Send the request on the outbound connection to the worker. */
    record SendRequest(String worker, Replication.Request request) implements Effect {}

    /** Send the reply on the inbound connection from the worker. */
    record SendReply(String worker, Replication.Reply reply) implements Effect {}

    /** Reply to a directive on the inbound connection from the controller. */
    record ReplyToController(String controller, DirectiveReply reply) implements Effect {}

    /** Forward a client request to another worker. */
    record SendForward(String worker, String user, ForwardedRequest request) implements Effect {}

    /** Reply to a forwarded request. */
    record SendForwardReply(String worker, ForwardedReply reply) implements Effect {}

    /** Respond to a client of this worker. */
    record Respond(long requestId, ClientReply reply) implements Effect {}

    /** Read the key from the store on the pool, then call {@code WorkerCore.loaded}. */
    record Load(int partition, long readId, Space space, Bytes key) implements Effect {}

    /** Merge the memtables with the store on the pool, then call {@code WorkerCore.scanned}. */
    record Scan(int partition, long readId, ScanRequest request, MemoryRange memory) implements Effect {}

    /** Ask the store on the pool for its counts with these changes, then call {@code WorkerCore.counted}. */
    record Count(int partition, long readId, MemoryRange unflushed) implements Effect {}

    /** Add a committed entry to the backup. */
    record BackUp(int partition, Entry entry) implements Effect {}

    /** Reply to a backup round with the partition's last committed position. */
    record ReportCommitPosition(BackupMessage.Round round, int partition, LogPosition position) implements Effect {}

    /** Send the next heartbeat at once. */
    record ReportNow() implements Effect {}

    /** Store operations, executed in order per partition. */
    sealed interface StoreWork extends Effect {
        int partition();
    }

    /** Write the table and the meta record, then call {@code WorkerCore.flushed}. */
    record Flush(int partition, ReplicaMeta meta, FrozenTable table) implements StoreWork {}

    /** Open a snapshot of the stored state, then call {@code WorkerCore.chunkRead} with the first chunk. */
    record OpenSnapshot(int partition, long transfer) implements StoreWork {}

    /** Read the next chunk of an open snapshot, then call {@code WorkerCore.chunkRead}. */
    record ReadChunk(int partition, long transfer) implements StoreWork {}

    /** Close an open snapshot; no call follows. */
    record CloseSnapshot(int partition, long transfer) implements StoreWork {}

    /** Open a snapshot at that position for the caller of {@code ReplicaBackupService.openSnapshot}. */
    record OpenBackupSnapshot(
            int partition, long requestId, LogPosition position, long logTimeMillis, ClockOffset clockOffset)
            implements StoreWork {}

    /** Stage a chunk, then call {@code WorkerCore.chunkStaged}. The first chunk replaces anything staged before. */
    record StageChunk(int partition, long transfer, int sequence, Bytes chunk) implements StoreWork {}

    /** Install the staged chunks as the replica's state, then call {@code WorkerCore.snapshotInstalled}. */
    record InstallSnapshot(int partition, long transfer, ReplicaMeta meta) implements StoreWork {}

    /** Discard the staged chunks; no call follows. */
    record AbandonSnapshot(int partition, long transfer) implements StoreWork {}

    /** Compute the digest of the stored state, then call {@code WorkerCore.digested} with the comparison's ID. */
    record Digest(int partition, long comparison, long index) implements StoreWork {}

    /** Find at most {@code limit} records that have expired by that log time, then call {@code WorkerCore.expired}. */
    record FindExpired(int partition, long fromMillis, long logTimeMillis, int limit) implements StoreWork {}

    /** Start the task on a thread of its own, and call {@code WorkerCore.taskEnded} when it ends or finds corrupted data. */
    record RunTask(int partition, LongTask task) implements StoreWork {}

    /** Cancel the task if it still runs, and release the memory that it has reserved. */
    record ReleaseTask(int partition, LongTask task) implements StoreWork {}

    /** Run the task on the snapshot that an ended one keeps, then call {@code WorkerCore.taskEnded}. It needs no release. */
    record RunQuery(int partition, LongTask snapshot, LongTask task) implements Effect {}

    /** Sync everything that was written to the store, then call {@code WorkerCore.storeSynced}. */
    record SyncStore(long checkpoint) implements Effect {}

    /** Report the result of {@code WorkerCore.pull}, an anti-entropy repair. */
    record PullDone(long requestId, int partitions, int behind, int repaired, long bytes, long millis)
            implements Effect {}
}
