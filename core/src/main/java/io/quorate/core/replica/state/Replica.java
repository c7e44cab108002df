package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.ClientReply;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LogClock;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.OrphanedWrites;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.table.FrozenTable;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.transaction.TransactionReply;
import java.util.Optional;

/** One partition on one worker: its term, its log and its applied state, whatever its role. */
public final class Replica {
    /** The replica's callbacks into its current role. */
    public interface Role {
        /** An entry was applied. */
        void applied(Entry entry);

        /** More of the log was handed to the operating system. */
        void written();

        /** More of the log, or the term, became durable. */
        void durable();

        /** Discards applied entries that are no longer needed. */
        void trimLog();

        boolean leads();

        /** A snapshot has replaced the applied state. */
        void replaced();
    }

    /** Watches read a leader's latest entries. Those of a follower would keep whole messages in memory. */
    private static final int UNPACKED_AT_LEADER = 4;

    public final int partition;
    public final Responder responder;
    public final ReplicaLog log;
    public final KeyTable table;
    public final StoreQueue store;
    public final StoreReads storeReads;
    public final OrphanedWrites orphans;
    public final LogClock clock;
    public final MessageRing messages;
    private final WorkerContext context;
    private final WorkerLog sharedLog;
    private final Role role;
    private TransactionTable transactions;
    private int generation;
    private long term;
    private long termSequence;
    private long flushedTerm;
    private LogPosition flushedPosition = LogPosition.START;
    private long durableSequence;
    private long commitIndex;
    private boolean installing;
    private boolean corrupted;

    public Replica(
            RecoveredReplica recovered,
            WorkerContext context,
            WorkerLog sharedLog,
            WorkerMemory memory,
            Responder responder,
            Role role) {
        this.partition = recovered.partition();
        this.context = context;
        this.sharedLog = sharedLog;
        this.responder = responder;
        this.role = role;
        this.generation = recovered.state().generation();
        this.term = recovered.state().term();
        this.log = recovered.log();
        log.use(memory.tables.pool);
        this.table = new KeyTable(recovered.state(), context.incarnation, memory.tables);
        this.commitIndex = recovered.state().applied().index();
        this.store = new StoreQueue(context);
        this.storeReads = new StoreReads(this, context);
        this.orphans = new OrphanedWrites(responder);
        this.transactions = new TransactionTable(this, context);
        this.clock = new LogClock(context);
        this.messages = new MessageRing(memory.messages, commitIndex, context.nanos());
    }

    public TransactionTable transactions() {
        return transactions;
    }

    /** Replies to a step of a transaction. */
    public void reply(Origin origin, TransactionReply reply) {
        responder.respond(origin, new ClientReply.Stepped(context.round(), reply));
    }

    public void reply(Origin origin, RedisOutcome outcome) {
        responder.respond(origin, new ClientReply.Executed(outcome));
    }

    /** See {@link Responder#notLeader}. */
    public void notLeader(Origin origin) {
        responder.notLeader(origin, term);
    }

    public boolean leads() {
        return role.leads();
    }

    public long term() {
        return term;
    }

    public int generation() {
        return generation;
    }

    /** Returns the highest generation that the store may hold once its queued work is done. */
    public int lastGeneration() {
        return installing ? generation + 1 : generation;
    }

    public long commitIndex() {
        return commitIndex;
    }

    public long uncommittedBytes() {
        return log.bytesAfter(commitIndex);
    }

    public boolean isInstalling() {
        return installing;
    }

    /** Whether part of the stored state is corrupt. */
    public boolean isCorrupted() {
        return corrupted;
    }

    public void corrupted() {
        corrupted = true;
    }

    public boolean termIsDurable() {
        return termSequence <= sharedLog.durableSequence();
    }

    public void raiseTerm(long newTerm) {
        Invariants.check(newTerm > term, "a new term is not greater than the last");
        term = newTerm;
        termWrittenAt(persist(new LogRecord.TermRaised(partition, newTerm)));
    }

    /** Records the sequence number of the log record that makes the term durable. */
    public void termWrittenAt(long sequence) {
        termSequence = sequence;
    }

    /** Writes the record to the shared log; {@link #durable} is called once it is synced. */
    public long persist(LogRecord record) {
        return sharedLog.persist(record, this);
    }

    /** Notes that a client waits for the disk, even if the partition has a relaxed database. */
    public void awaitSync() {
        sharedLog.awaitSync();
    }

    /** Returns whether the durable sequence number has advanced. TLA+ action {@code Sync}. */
    boolean recordDurable(long sequence) {
        boolean advanced = sequence > durableSequence;
        durableSequence = sequence;
        log.durableUpTo(sequence);
        return advanced;
    }

    void durable() {
        role.durable();
    }

    void written() {
        role.written();
    }

    /** The last index up to which the log survives the end of this process. */
    public long writtenIndex() {
        return log.indexUpTo(sharedLog.writtenSequence());
    }

    /** Applies everything up to {@code index}, in order. TLA+ action {@code Apply}. */
    public void committed(long index) {
        if (index > commitIndex || table.applied().index() < commitIndex) {
            role.trimLog();

            commitIndex = Math.max(commitIndex, index);
            applyCommitted();
            log.pack(table.applied().index() - (role.leads() ? UNPACKED_AT_LEADER : 0));
        }
    }

    private void applyCommitted() {
        while (table.applied().index() < Math.min(commitIndex, log.last().index()) && !installing) {
            Entry entry = log.entryAt(table.applied().index() + 1);
            context.redis().changed(table.apply(entry));
            transactions.applied(entry);
            messages.applied(entry, context.nanos());
            orphans.applied(entry);
            role.applied(entry);
            context.reports.progressed(partition);
        }
    }

    /** Queues a flush that brings the store to the applied index. */
    public FrozenTable flush() {
        return flush(() -> {});
    }

    /** @param onFrozen may submit work that the store does before the flush */
    public FrozenTable flush(Runnable onFrozen) {
        flushedTerm = term;
        flushedPosition = table.applied();
        FrozenTable frozen = table.freeze();
        onFrozen.run();
        store.submit(new Effect.Flush(partition, meta(), frozen));
        return frozen;
    }

    /** Returns the table whose flush brings the store to the applied index; empty if the store is already there. */
    public Optional<FrozenTable> flushForCheckpoint() {
        boolean complete = table.applied().equals(flushedPosition) && flushedTerm >= term;
        return complete ? table.newestUnflushed() : Optional.of(flush());
    }

    /** Describes the applied state. */
    public ReplicaMeta meta() {
        return new ReplicaMeta(
                partition,
                generation,
                true,
                term,
                table.applied(),
                table.logTimeMillis(),
                table.clockOffset(),
                table.idempotencyRecords());
    }

    /** The sequence number of the first entry that is not applied; {@link Long#MAX_VALUE} if all are. */
    public long firstUnappliedSequence() {
        return log.sequenceAfter(table.applied().index());
    }

    public long unappliedBytes() {
        return log.bytesAfter(table.applied().index());
    }

    /** Rewrites the unapplied entries, in order, at the end of the shared log. */
    public void rewriteUnapplied() {
        for (long index = table.applied().index() + 1; index <= log.last().index(); index++) {
            log.rewritten(index, persist(new LogRecord.EntryWritten(partition, log.entryAt(index))));
        }
    }

    /** Stops applying entries, because a snapshot is about to become the replica's state. */
    public void installing() {
        installing = true;
        sharedLog.countInstall();
    }

    /**
     * Adopts the state of an installed snapshot.
     *
     * @param keepSuffix whether the log continues the snapshot, so that its later entries are retained
     */
    public void installed(ReplicaMeta meta, boolean keepSuffix) {
        installing = false;
        corrupted = false;
        generation = meta.generation();
        flushedTerm = meta.term();
        flushedPosition = meta.applied();
        table.reset(meta);
        transactions = new TransactionTable(this, context);
        messages.reset(meta.applied().index(), context.nanos());
        if (!keepSuffix) {
            persist(new LogRecord.BaseSet(partition, generation, meta.applied()));
            log.reset(meta.applied());
        }
        orphans.skippedThrough(meta.applied().index());
        role.replaced();
        committed(meta.applied().index());
        context.reports.changed(partition);
    }

    /** Cancels the replica's requests and store work, because it is being dropped. */
    public void close() {
        orphans.skippedThrough(Long.MAX_VALUE);
        messages.reset(commitIndex, context.nanos());
        storeReads.drop();
        table.close();
        store.finish();
    }
}
