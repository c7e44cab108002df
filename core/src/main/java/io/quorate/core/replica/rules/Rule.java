package io.quorate.core.replica.rules;

/**
 * The safety rules of a replica that prescribe a step. The code that takes the step names its rule in {@link
 * Rules#enforces}. docs/protocol.md gives the failure that each prevents.
 */
public enum Rule {
    // Replication and reads

    /** A starting worker assumes that it granted a lease just before it stopped. */
    RESTART_KEEPS_LEASE_PROMISE,
    /**
     * A condition is evaluated on top of the uncommitted entries, so that writes are evaluated in the order of the log.
     * TLA+ action {@code AppendWrite}.
     */
    CONDITIONS_SEE_UNCOMMITTED,
    /** The changes of a write are in one entry, so that a failover commits all or none. */
    ONE_ENTRY_PER_WRITE,
    /**
     * A leader advances log time before it reports a record as expired. A successor with a slower clock would otherwise
     * return the record again. TLA+ action {@code Read}.
     */
    EXPIRY_AWAITS_LOG_TIME,
    /** A new leader continues its predecessor's log time, whatever its own wall clock shows. */
    LEADER_CONTINUES_LOG_TIME,
    /** A session ends by log time. All its writes are then rejected, even first attempts. */
    SESSION_ENDS_BY_LOG_TIME,
    /** A leader's reply makes a replica fresh only once the replica has applied the position in that reply. */
    FRESHNESS_AWAITS_APPLY,
    /** A watch sees only applied entries. */
    WATCH_AWAITS_COMMIT,
    /** A watch resumes only if all entries after its position are retained. */
    WATCH_NEEDS_RETAINED_ENTRIES,
    /** An entry that clears keys without listing them ends the watches that it overlaps. */
    CLEAR_ENDS_WATCHES,

    // Redis commands

    /** A retry takes the replies of the atomic commands that earlier attempts have run, and does not run them again. */
    RETRY_REUSES_REPLIES,
    /** A retry logs where it ends, so that a delayed attempt cannot run more of the batch. */
    RETRY_LOGS_ITS_END,
    /** FLUSHDB clears only its own database, although others have keys with a similar prefix in its partition. */
    FLUSH_SPARES_OTHER_DATABASES,
    /** A subscriber receives only the messages of applied entries. */
    MESSAGE_AWAITS_COMMIT,
    /** An HTTP write that replaces or deletes a collection drops its pages. */
    OVERWRITE_DROPS_PAGES,
    /** An HTTP write that only changes the TTL of a collection keeps its pages. */
    NEW_TTL_KEEPS_PAGES,
    /** The entry that removes an expired collection drops its pages. Nothing would find them later. */
    EXPIRY_DROPS_PAGES,

    /** A garbage record is deleted after all its pages. Nothing would find them later. */
    GARBAGE_RECORD_IS_DELETED_LAST,
    /** A blocking pop is answered once it is committed. A successor could otherwise pop the element again. */
    POP_AWAITS_COMMIT,
    /** A blocked client does not time out while an attempt in flight may have taken an element. */
    TIMEOUT_AWAITS_ATTEMPT,
    /** A leader queues a renewed waiter that it does not know, because a failover loses the queues. */
    RENEWAL_QUEUES_WAITER,

    // Relaxed databases

    /** A request that uses a key of another database is answered once it is committed. */
    RELAXED_STAYS_IN_DATABASE,

    /** What reads the applied state first waits for the entries that relaxed replies have shown. */
    READ_SEES_RELAXED_WRITES,

    // Long requests

    /** Other requests neither read nor change the keys of a long write until its last entry is applied. */
    LONG_REQUEST_LOCKS_KEYS,
    /** A long request does not read a key that another request has locked for a change. */
    LONG_REQUEST_AWAITS_SOURCES,
    /** The snapshot of a long request has every entry that preceded its locks, committed or not. */
    SNAPSHOT_ENDS_AT_LOCK,
    /** A long request writes a key that it had not locked only if all keys that it has used are unchanged and free. */
    UNDECLARED_KEYS_ARE_VALIDATED,
    /** A large write is decided once all its parts are in the log. */
    DECISION_FOLLOWS_STAGING,
    /** A new leader finishes or discards the large write of its predecessor. */
    LEADER_INHERITS_STAGED_PARTS,
    /** Discarding a large write drops the pages that it has logged before its decision. */
    DISCARD_DROPS_FRESH_PAGES,
    /** A restore point may fall between the entries of a large write. Consecutive large writes would otherwise prevent all restore points. */
    RESTORE_POINT_AWAITS_NO_WRITE,
    /** A long request knows which keys were removed, so that WATCH notices one that was created and deleted. */
    LONG_REQUEST_SEES_REMOVALS,

    // Size limits and copies

    /** Keys are evicted in the order of their ranks. Neighbors are alike, and so say nothing about the other keys. */
    EVICTION_RANKS_ALL_KEYS,
    /** An eviction subtracts the measured size of each key. A few large keys would otherwise empty the database. */
    EVICTION_MEASURES_KEYS,
    /** The snapshot of an export waits for the locks on its keys. */
    EXPORT_AWAITS_LOCKS,
    /** A leader that does not know all keys that have changed since a position says so. */
    CHANGED_KEYS_REPORT_GAP,

    // Searches
    /** A query uses the last update of the indexes only if no indexed key has changed since. */
    SEARCH_SEES_CHANGES,
    /** A query does not use indexes in which a key or field has expired by the leader's clock. */
    SEARCH_SEES_EXPIRY,
    /** A query waits for the locks in its database, whose holder may have applied only a part of its changes. */
    SEARCH_AWAITS_LOCKS,

    // Locks of transactions

    /** An intent also locks the keys that its transaction only reads. They could otherwise change before the commit. */
    INTENT_LOCKS_READ_KEYS,
    /** An intent waits for the locks of other transactions. */
    INTENT_AWAITS_LOCKS,
    /** A transaction keeps the intents of others away from its keys in its coordinating partition. */
    COORDINATOR_RESERVES_KEYS,
    /** A write waits for the intents on its keys, whose transactions would otherwise overwrite it. */
    WRITE_AWAITS_INTENTS,
    /** A read waits for an exclusive intent on its key, whose transaction may have committed. */
    READ_AWAITS_INTENTS,
    /** A transaction holds its locks until the coordinator's log so far is committed. */
    LOCKS_LAST_UNTIL_COMMIT,
    /** A new leader locks the keys of the intents that it inherits. */
    LEADER_INHERITS_INTENTS,

    // Atomic commit

    /** A participant votes once its intent is committed. A failover would otherwise lose the locks. */
    VOTE_AWAITS_COMMIT,
    /** The coordinator sends a decision once it is committed. A failover could otherwise lose it. */
    DECISION_AWAITS_COMMIT,
    /** The coordinator keeps sending a decision until every participant has acknowledged it. */
    DECISION_IS_REPEATED,
    /** A decision applies only to the intent that it names. A delayed Prepare may have logged another one since. */
    DECISION_NAMES_INTENT,
    /** A new leader sends the decisions that it inherits. */
    LEADER_INHERITS_DECISIONS,
    /**
     * A participant acknowledges a decision once its changes are committed, because the coordinator then forgets it.
     */
    ACKNOWLEDGMENT_AWAITS_COMMIT,
    /** A leader refuses the decision on an intent of a later term. It lacks that intent only because it is deposed. */
    DEPOSED_LEADER_REFUSES_DECISION,
    /** A participant asks the coordinator about an old intent, whose release may have been lost. */
    PARTICIPANT_ASKS_ABOUT_INTENT,
    /** A participant releases an old intent only if the coordinator answers that the transaction has aborted. */
    INTENT_AWAITS_ANSWER,

    // Reads and backups across partitions

    /** Keys that were read without locks are a snapshot only if a second read finds them unchanged. */
    READ_IS_VALIDATED,
    /** A partition's horizon stops at its oldest intent. */
    HORIZON_STOPS_AT_INTENT,
    /** A read without locks notices that an absent key may have existed meanwhile. */
    READ_NOTICES_REMOVALS,
    /** A listing reads a partition that has taken part in a transaction only after pausing transactions. */
    LISTING_PAUSES_TRANSACTIONS,
    /** A key count includes the keys that have not been flushed. */
    COUNT_INCLUDES_MEMTABLES,
    /**
     * A worker takes the backup round from a transaction's message. A restore point could otherwise hold half of it.
     */
    TRANSACTIONS_CARRY_ROUND,
    /** A worker takes the backup round from a directive, because a new leader's predecessor may have answered it. */
    DIRECTIVES_CARRY_ROUND
}
