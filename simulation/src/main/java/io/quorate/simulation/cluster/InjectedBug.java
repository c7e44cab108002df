package io.quorate.simulation.cluster;

import io.quorate.core.replica.rules.Rule;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A deliberate protocol bug. The simulation must detect each one, which shows that its checks work. */
public enum InjectedBug {
    COMMIT_WITHOUT_QUORUM("the leader commits as soon as an entry is on its own disk"),
    COMMIT_WITHOUT_OWN_DISK("the leader commits an entry that W - 1 others have, before it is on its own disk"),
    COUNT_OLD_TERM_ENTRIES("the leader commits entries of older terms by counting replicas, before its barrier"),
    SERVE_BEFORE_BARRIER("the leader serves before its barrier is committed"),
    ACKNOWLEDGE_OLD_SUFFIX("a follower acknowledges its whole log, including entries unconfirmed in this term"),
    ACKNOWLEDGE_BEFORE_SYNC("a follower acknowledges entries before they are on its disk"),
    READ_WITHOUT_LEASE("the leader serves reads without confirming its leadership"),
    LEASE_LONGER_THAN_PROMISED("the leader uses its lease for longer than it was granted"),
    RESTART_FORGETS_LEASE(
            Rule.RESTART_KEEPS_LEASE_PROMISE,
            "a restarted worker replies to fences at once, although it may have granted a lease"),
    FORGET_TERM_AT_RESTART("a restarted worker forgets the terms it was fenced with"),
    LEAD_AGAIN_AFTER_RESTART("a restarted worker obeys a directive to lead from before the restart"),
    SKIP_THE_FENCE("a single reply completes a fence"),
    FENCE_WITH_TOO_FEW("an election needs one reply less than the fence quorum"),
    FENCE_ONE_CONFIGURATION("only the latest retained configuration is fenced"),
    TRUNCATE_TOO_MUCH("a follower truncates entries that match the leader's log"),
    TRUNCATE_TOO_LITTLE("a follower keeps an entry that conflicts with the leader's log"),
    APPLY_BEYOND_COMMIT_AT_RESTART("a restarted worker applies uncommitted entries"),
    CONDITION_WITHOUT_TAIL(Rule.CONDITIONS_SEE_UNCOMMITTED, "conditions ignore preceding uncommitted entries"),
    SNAPSHOT_NOT_ATOMIC("a snapshot is installed in two steps"),
    DAMAGED_IS_ABSENT("unreadable records are treated as absent"),
    SNAPSHOT_FORGETS_REPEATS("snapshots omit idempotency records"),
    EXPIRY_BY_LOCAL_CLOCK(Rule.EXPIRY_AWAITS_LOG_TIME, "the leader expires keys by its own clock instead of log time"),
    TERM_BEGINS_AT_WALL_CLOCK(
            Rule.LEADER_CONTINUES_LOG_TIME, "a new leader sets log time from its wall clock, even after a clock step"),
    BATCH_HALF_APPLIED(Rule.ONE_ENTRY_PER_WRITE, "the commands of an atomic write are logged as separate entries"),
    SESSION_FORGETS_LOWEST("a delayed write can lower a session's lowest sequence number"),
    ENDED_SESSION_WRITES(Rule.SESSION_ENDS_BY_LOG_TIME, "an expired session accepts writes until it is removed"),
    WATCH_SKIPS_AT_LEADER_CHANGE("watches skip the entries before a new leader's term"),
    WATCH_SHOWS_UNCOMMITTED(Rule.WATCH_AWAITS_COMMIT, "watches deliver uncommitted entries"),
    WATCH_HIDES_THAT_IT_IS_GONE(
            Rule.WATCH_NEEDS_RETAINED_ENTRIES, "a watch silently skips changes that are no longer retained"),
    WATCH_PASSES_OVER_A_CLEAR(Rule.CLEAR_ENDS_WATCHES, "a watch silently continues after a partition is cleared"),
    SCRIPT_APPLIED_TWICE(
            Rule.RETRY_REUSES_REPLIES,
            "a leader runs a retried Redis request without looking for its earlier attempts"),
    RETRY_LEAVES_NO_RECORD(
            Rule.RETRY_LOGS_ITS_END, "a retried Redis request does not stop a delayed attempt from running more of it"),
    FIRST_ATTEMPT_ANSWERS("a gateway accepts the reply to a first attempt after it has sent a retry"),
    FLUSH_REACHES_NEIGHBORS(
            Rule.FLUSH_SPARES_OTHER_DATABASES, "FLUSHDB clears the other databases of its partition too"),
    MESSAGE_BEFORE_COMMIT(Rule.MESSAGE_AWAITS_COMMIT, "subscribers receive the messages of uncommitted entries"),
    OVERWRITE_KEEPS_PAGES(
            Rule.OVERWRITE_DROPS_PAGES, "an HTTP write that replaces or deletes a collection leaves its pages behind"),
    EXPIRY_KEEPS_PAGES(Rule.EXPIRY_DROPS_PAGES, "an expired collection is removed without its pages"),
    GARBAGE_RECORD_DELETED_FIRST(
            Rule.GARBAGE_RECORD_IS_DELETED_LAST, "a garbage record is deleted together with the first of its pages"),
    NEW_TTL_DROPS_PAGES(Rule.NEW_TTL_KEEPS_PAGES, "an HTTP write that changes the TTL of a collection drops its pages"),
    SNAPSHOT_OMITS_PAGES("snapshots omit the pages of collections"),
    POP_BEFORE_COMMIT(
            Rule.POP_AWAITS_COMMIT,
            "a blocking pop is answered before it is committed, so another client can get the same element"),
    TIMEOUT_ABANDONS_POP(
            Rule.TIMEOUT_AWAITS_ATTEMPT,
            "a blocking pop times out while an attempt is in flight, so the element is lost"),
    FAILOVER_FORGETS_WAITERS(
            Rule.RENEWAL_QUEUES_WAITER, "a new leader does not queue the clients that were blocked at its predecessor"),
    READ_KEYS_NOT_LOCKED(Rule.INTENT_LOCKS_READ_KEYS, "a transaction does not lock the keys that it only reads"),
    VOTE_BEFORE_COMMIT(Rule.VOTE_AWAITS_COMMIT, "a participant votes before its intent is committed"),
    FAILOVER_FORGETS_LOCKS(Rule.LEADER_INHERITS_INTENTS, "a new leader ignores the intents that it inherits"),
    WRITE_IGNORES_INTENT(Rule.WRITE_AWAITS_INTENTS, "a write does not wait for a transaction that has locked its key"),
    READ_IGNORES_INTENT(Rule.READ_AWAITS_INTENTS, "a read does not wait for a transaction that has locked its key"),
    LOCKS_RELEASED_EARLY(
            Rule.LOCKS_LAST_UNTIL_COMMIT, "a transaction releases its read locks before its entry is committed"),
    ACKNOWLEDGE_BEFORE_RESOLVED(
            Rule.ACKNOWLEDGMENT_AWAITS_COMMIT,
            "a participant acknowledges a decision before its changes are committed"),
    FAILOVER_FORGETS_DECISIONS(
            Rule.LEADER_INHERITS_DECISIONS, "a new leader does not send the decisions that it inherits"),
    TRANSACTIONS_IGNORE_ROUNDS(Rule.TRANSACTIONS_CARRY_ROUND, "the messages of transactions carry no backup round"),
    DIRECTIVES_IGNORE_ROUNDS(Rule.DIRECTIVES_CARRY_ROUND, "a new leader is not told the current backup round"),
    COMMIT_TO_ANY_INTENT(Rule.DECISION_NAMES_INTENT, "a decision is applied again to the intent of a delayed request"),
    DEPOSED_LEADER_ACKNOWLEDGES(
            Rule.DEPOSED_LEADER_REFUSES_DECISION,
            "a deposed leader acknowledges a decision for an intent that it never had"),
    ABORT_WHILE_ACTIVE("the coordinator reports a transaction as aborted while it may still commit"),
    DEPOSED_LEADER_ABORTS("a deposed leader reports its successor's transaction as aborted"),
    INTENT_TIMES_OUT(
            Rule.INTENT_AWAITS_ANSWER, "a participant releases an old intent without an answer from the coordinator"),
    SINGLE_READ_IS_SNAPSHOT(
            Rule.READ_IS_VALIDATED, "a read across partitions is accepted although a key has changed during it"),
    PREPARE_IGNORES_LOCKS(Rule.INTENT_AWAITS_LOCKS, "two transactions lock the same key"),
    HOME_KEYS_NOT_RESERVED(
            Rule.COORDINATOR_RESERVES_KEYS, "a transaction ignores the intents in its coordinating partition"),
    RESOLVE_BEFORE_DECIDED(Rule.DECISION_AWAITS_COMMIT, "the coordinator sends a decision before it is committed"),
    FORGET_BEFORE_ACKNOWLEDGED(
            Rule.DECISION_IS_REPEATED, "the coordinator forgets a decision that a participant has not acknowledged"),
    PARTICIPANT_NEVER_ASKS(
            Rule.PARTICIPANT_ASKS_ABOUT_INTENT, "a participant never asks the coordinator about an old intent"),
    HORIZON_PASSES_INTENT(
            Rule.HORIZON_STOPS_AT_INTENT, "a read takes the versions of an open transaction for old ones"),
    REMOVALS_IGNORED(
            Rule.READ_NOTICES_REMOVALS, "a read across partitions assumes that an absent key has always been absent"),
    LOCKS_IN_ANY_ORDER("transactions wait for partitions in different orders, and can deadlock"),
    LISTING_WITHOUT_PAUSE(Rule.LISTING_PAUSES_TRANSACTIONS, "a listing does not pause the transactions on its keys"),
    COUNT_WITHOUT_MEMTABLES(Rule.COUNT_INCLUDES_MEMTABLES, "a key count omits the changes that are not flushed"),
    FRESH_BY_TIME_ALONE(
            Rule.FRESHNESS_AWAITS_APPLY,
            "a replica counts as fresh after any recent leader reply, whatever it has applied"),
    LONG_REQUEST_LOCKS_NOTHING(Rule.LONG_REQUEST_LOCKS_KEYS, "other requests use the keys that a long request changes"),
    LONG_REQUEST_READS_LOCKED_KEYS(
            Rule.LONG_REQUEST_AWAITS_SOURCES, "a long request reads keys that another request is changing"),
    SNAPSHOT_OMITS_UNCOMMITTED(Rule.SNAPSHOT_ENDS_AT_LOCK, "a long request reads only the entries that are applied"),
    UNDECLARED_KEYS_UNCHECKED(
            Rule.UNDECLARED_KEYS_ARE_VALIDATED, "a long script writes undeclared keys that have changed meanwhile"),
    DECIDED_BEFORE_STAGED(Rule.DECISION_FOLLOWS_STAGING, "a large write is decided before all its parts are logged"),
    STAGED_PARTS_FORGOTTEN(
            Rule.LEADER_INHERITS_STAGED_PARTS, "a new leader ignores the unfinished large write of its predecessor"),
    FRESH_PAGES_FORGOTTEN(
            Rule.DISCARD_DROPS_FRESH_PAGES, "a discarded large write leaves the pages that it has logged"),
    RESTORE_IGNORES_LARGE_WRITE("a restore neither completes nor discards a large write that is partly applied"),
    LARGE_WRITES_STARVE_BACKUP(Rule.RESTORE_POINT_AWAITS_NO_WRITE, "there is no restore point during a large write"),
    LONG_EXEC_MISSES_REMOVAL(
            Rule.LONG_REQUEST_SEES_REMOVALS,
            "WATCH misses a key that was created and deleted, if EXEC is a long request"),
    DELIVERY_LEASE_NEVER_ENDS("the pending deliveries of a failed worker are never put back"),
    LEASE_COUNTS_FROM_CLOCK("running jobs are redelivered if the first pop of a database is a long request"),
    EVICTION_IN_KEY_ORDER(Rule.EVICTION_RANKS_ALL_KEYS, "an eviction takes neighboring keys, whatever their rank"),
    EVICTION_IGNORES_SIZES(Rule.EVICTION_MEASURES_KEYS, "an eviction takes every key for a small one"),
    EXPORT_READS_CURRENT_STATE("each page of an export reads the store as it is then"),
    EXPORT_DIVIDES_WRITE(Rule.EXPORT_AWAITS_LOCKS, "the snapshot of an export may have a part of a large write"),
    CHANGED_KEYS_HIDE_GAP(Rule.CHANGED_KEYS_REPORT_GAP, "a leader names only the changed keys that it still knows"),
    FAILOVER_FORGETS_READ_ONLY("a new leader does not look in its store for read-only databases"),
    SEARCH_IGNORES_CHANGES(
            Rule.SEARCH_SEES_CHANGES, "a query uses the last update of an index although keys have changed"),
    SEARCH_IGNORES_EXPIRY(Rule.SEARCH_SEES_EXPIRY, "a query finds expired keys and fields until they are removed"),
    SEARCH_DIVIDES_WRITE(Rule.SEARCH_AWAITS_LOCKS, "a query may see a part of a large write"),
    OLD_DISK_VOTES("a disk restored from a backup is allowed to vote"),
    WATERMARK_IGNORES_SEQUENCE("a stale disk from the current incarnation is accepted although its log is shorter"),
    WATERMARK_IGNORES_START("a stale disk is accepted once a crash loop has raised its incarnation"),
    HOLE_ANSWERS_FENCE("a worker with a hole in its log continues with the remaining entries"),
    QUORUM_STAYS("a partition with enough replicas ignores a change of the write quorum"),
    FULL_FOR_GOOD("a worker keeps rejecting writes after disk space is freed"),
    DRAIN_BEFORE_COPY("a drained replica leaves before its replacement has caught up"),
    DRAIN_NEVER_SATISFIED("a drain waits for its learner to be ahead of the leader"),
    REPLICAS_FOLLOW_NODES("a growing cluster lowers its replicas while a node is down"),
    VOTE_STAYS_WITH_THE_DEAD("a voter that is down keeps its vote although there is a spare"),
    GROUP_CHANGES_AT_ONCE("several controllers join in one step"),
    GROUP_COUNTS_THE_DEAD("the controller group changes although the new group has no live majority"),
    LEVEL_IGNORES_THE_SILENT("the feature level rises regardless of unreachable nodes"),
    SURVIVOR_DOES_NOT_LISTEN("a controller that outlived its group trusts its own stale metadata"),
    TWO_CONTROLLERS_DECIDE("a replaced controller keeps electing leaders in the same terms"),
    IGNORE_SICK_WORKERS("the controller considers every worker fit that sends heartbeats"),
    RELEASE_WITHOUT_QUORUM("a relaxed write is acknowledged as soon as the leader has written it"),
    RELEASE_BEFORE_WRITE("a relaxed write is acknowledged while it is only in the memory of processes"),
    RESTARTED_MEMBER_DECIDES("an election trusts a member that may have lost relaxed writes in a power failure"),
    RELAXED_CROSSES_DATABASES(
            Rule.RELAXED_STAYS_IN_DATABASE,
            "a transaction that also changes a durable database is acknowledged before its commit"),
    READ_MISSES_RELAXED_WRITE(
            Rule.READ_SEES_RELAXED_WRITES,
            "reads and scans see only committed entries, although later ones were acknowledged");

    private final @Nullable Rule skipped;
    private final String description;

    InjectedBug(String description) {
        this(null, description);
    }

    InjectedBug(@Nullable Rule skipped, String description) {
        this.skipped = skipped;
        this.description = description;
    }

    public boolean skips(Rule rule) {
        return rule == skipped;
    }

    /** Returns the features without which the bug has no effect, or hardly any. */
    public List<Feature> needs() {
        return switch (this) {
            case SCRIPT_APPLIED_TWICE,
                    RETRY_LEAVES_NO_RECORD,
                    FIRST_ATTEMPT_ANSWERS,
                    FLUSH_REACHES_NEIGHBORS,
                    MESSAGE_BEFORE_COMMIT -> List.of(Feature.PIPELINES);
            case OVERWRITE_KEEPS_PAGES,
                    EXPIRY_KEEPS_PAGES,
                    GARBAGE_RECORD_DELETED_FIRST,
                    NEW_TTL_DROPS_PAGES,
                    SNAPSHOT_OMITS_PAGES,
                    POP_BEFORE_COMMIT,
                    TIMEOUT_ABANDONS_POP,
                    FAILOVER_FORGETS_WAITERS -> List.of(Feature.COLLECTIONS);
            case LONG_REQUEST_LOCKS_NOTHING,
                    LONG_REQUEST_READS_LOCKED_KEYS,
                    SNAPSHOT_OMITS_UNCOMMITTED,
                    UNDECLARED_KEYS_UNCHECKED,
                    DECIDED_BEFORE_STAGED,
                    STAGED_PARTS_FORGOTTEN,
                    FRESH_PAGES_FORGOTTEN,
                    LONG_EXEC_MISSES_REMOVAL -> List.of(Feature.LONG_REQUESTS);
            case RESTORE_IGNORES_LARGE_WRITE, LARGE_WRITES_STARVE_BACKUP ->
                List.of(Feature.LONG_REQUESTS, Feature.BACKUPS);
            case DELIVERY_LEASE_NEVER_ENDS -> List.of(Feature.REDELIVERY);
            case EVICTION_IN_KEY_ORDER, EVICTION_IGNORES_SIZES -> List.of(Feature.SIZE_LIMITS);
            case EXPORT_READS_CURRENT_STATE -> List.of(Feature.EXPORT_SNAPSHOTS);
            case EXPORT_DIVIDES_WRITE -> List.of(Feature.EXPORT_SNAPSHOTS, Feature.LONG_REQUESTS);
            case FAILOVER_FORGETS_READ_ONLY, CHANGED_KEYS_HIDE_GAP -> List.of(Feature.READ_ONLY_DATABASES);
            case SEARCH_IGNORES_CHANGES, SEARCH_IGNORES_EXPIRY -> List.of(Feature.SEARCH);
            case SEARCH_DIVIDES_WRITE -> List.of(Feature.SEARCH, Feature.LONG_REQUESTS);
            case RELEASE_WITHOUT_QUORUM,
                    RELEASE_BEFORE_WRITE,
                    RESTARTED_MEMBER_DECIDES,
                    RELAXED_CROSSES_DATABASES,
                    READ_MISSES_RELAXED_WRITE -> List.of(Feature.RELAXED);
            case LEVEL_IGNORES_THE_SILENT -> List.of(Feature.UPGRADE);
            default -> needsOfTransactions();
        };
    }

    private List<Feature> needsOfTransactions() {
        return switch (this) {
            case READ_KEYS_NOT_LOCKED,
                    VOTE_BEFORE_COMMIT,
                    FAILOVER_FORGETS_LOCKS,
                    WRITE_IGNORES_INTENT,
                    READ_IGNORES_INTENT,
                    LOCKS_RELEASED_EARLY,
                    ACKNOWLEDGE_BEFORE_RESOLVED,
                    FAILOVER_FORGETS_DECISIONS,
                    COMMIT_TO_ANY_INTENT,
                    DEPOSED_LEADER_ACKNOWLEDGES,
                    ABORT_WHILE_ACTIVE,
                    DEPOSED_LEADER_ABORTS,
                    INTENT_TIMES_OUT,
                    SINGLE_READ_IS_SNAPSHOT,
                    PREPARE_IGNORES_LOCKS,
                    HOME_KEYS_NOT_RESERVED,
                    RESOLVE_BEFORE_DECIDED,
                    FORGET_BEFORE_ACKNOWLEDGED,
                    PARTICIPANT_NEVER_ASKS,
                    HORIZON_PASSES_INTENT,
                    REMOVALS_IGNORED,
                    LOCKS_IN_ANY_ORDER,
                    LISTING_WITHOUT_PAUSE -> List.of(Feature.TRANSACTIONS);
            case TRANSACTIONS_IGNORE_ROUNDS, DIRECTIVES_IGNORE_ROUNDS -> List.of(Feature.TRANSACTIONS, Feature.BACKUPS);
            default -> List.of();
        };
    }

    /** Whether only a cluster that grows from one node can show the bug. */
    public boolean needsGrowth() {
        return this == REPLICAS_FOLLOW_NODES || this == VOTE_STAYS_WITH_THE_DEAD;
    }

    public String description() {
        return description;
    }

    public String cliName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<InjectedBug> named(String name) {
        return Arrays.stream(values()).filter(bug -> bug.cliName().equals(name)).findFirst();
    }
}
