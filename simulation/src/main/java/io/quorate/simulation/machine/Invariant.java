package io.quorate.simulation.machine;

/** The invariants that the simulation checks. The constant names appear in the output of {@code quorate simulate}. */
public enum Invariant {
    ONE_LEADER_PER_TERM("a partition has at most one leader per term"),
    TERMS_ONLY_GROW("a replica's term never decreases while it keeps its disk"),
    OLD_COPY_NEVER_VOTES("a disk that was rolled back below its recorded watermark is never registered"),
    COMMITTED_IS_FINAL("all replicas apply the same entry at each index"),
    COMMITTED_BY_OWN_TERM("a leader commits entries of older terms only together with an entry of its own term"),
    STATE_FOLLOWS_FROM_LOG("a replica's state equals the result of the committed log up to its applied index"),
    ACKNOWLEDGED_IS_FENCE_PROOF("every acknowledged write and committed entry is in the log that wins any election"),
    ACKNOWLEDGED_IS_COMMITTED("an acknowledged write is committed under its revision"),
    RELAXED_SURVIVES(
            "an acknowledged relaxed write survives killed processes, a lost disk, and the power failure of one machine"),
    CONDITIONS_FOLLOW_THE_LOG("a condition is evaluated against the preceding log"),
    REPEATED_IS_DONE_ONCE("an idempotent write takes effect at most once, however often and wherever it is retried"),
    REFUSED_IS_NOT_APPLIED("a write rejected as not applied is never committed"),
    READ_UNDER_LEASE("no leader serves a read after a leader of a higher term has started serving"),
    READ_IS_FRESH("a linearizable read sees every write acknowledged before it started"),
    BOUNDED_READ_IS_FRESH_ENOUGH("a bounded read sees every write acknowledged before its staleness bound"),
    READ_SEES_ITS_MINIMUM("a read with a minimum revision is served from a state that includes that revision"),
    WATCH_IS_WHOLE("a watch delivers every committed change of its keys exactly once, in log order"),
    MESSAGES_ARRIVE_IN_ORDER(
            "a subscriber receives only committed messages, without gaps and in the order of each publisher"),
    NO_PAGE_LEAKS("every stored page belongs to a collection"),
    NO_PAGE_IS_MISSING("every page that a collection refers to is stored, and belongs to no other collection"),
    POPPED_EXACTLY_ONCE("a popped element reaches exactly one client, unless the outcome of its pop is unknown"),
    NO_JOB_IS_LOST("with redelivery, every element that was pushed reaches a client"),
    NO_NEEDLESS_REDELIVERY("without faults, no job that has reached its client is delivered again"),
    EVICTION_FOLLOWS_POLICY("only a database above its size limit evicts, and only the keys that its policy selects"),
    SIZE_STAYS_NEAR_LIMIT("a database settles near its size limit, and refuses only writes that add to a full one"),
    EXPORT_IS_ONE_STATE("the pages of an export show one committed state, whose snapshot is released in the end"),
    NO_CHANGED_KEY_IS_MISSED("a leader names all keys that have changed since a position, or says that it cannot"),
    SEARCH_EQUALS_SCAN("a search returns what a scan would have returned at one moment during the call"),
    READ_ONLY_HOLDS("no client changes a read-only database until writes are allowed again"),
    LARGE_WRITES_ARE_ATOMIC("requests and restore points see all entries of a large write, or none"),
    RESTORE_POINTS_CONTINUE(
            "without faults, every backup round has a restore point, unless a partition is being changed"),
    WAITERS_ARE_SERVED("without faults, no client stays blocked while its key has elements"),
    TTL_RUNS_IN_TRUE_TIME("a TTL counts down in true time, regardless of wall clock steps"),
    LINEARIZABLE("the history of each key is linearizable"),
    STRICTLY_SERIALIZABLE(
            "transactions and single-key calls take effect atomically, in one order that respects real time"),
    NO_HALF_TRANSACTION("a restore point or a listing page has all changes of a transaction, or none"),
    STEPS_ARE_TRUE("a transaction holds its locks when it commits, and a leader confirms only what is final"),
    TRANSACTIONS_END("without faults, every intent and decision is removed"),
    ANSWERED_IN_TIME("every call gets a response soon after its deadline, unless its worker is lost"),
    /** Liveness in a fault-free run. The command line prints these names, so they cannot change. */
    CALM_SUCCEEDS("without faults, every operation succeeds"),
    REPLICAS_BECOME_EQUAL("without faults, all replicas converge"),
    SETTINGS_REACH_ALL("without faults, a settings change reaches every partition"),
    DRAIN_COPIES_FIRST(
            "a drained replica leaves only after its replacement has every entry committed before the copy started"),
    DRAIN_ENDS("without faults, a drain completes"),
    GROUP_KEEPS_DECISIONS(
            "after a controller group change, every majority has all committed metadata, and a majority is alive"),
    EVERY_PROCESS_READS("no metadata is committed that a node of the cluster cannot read"),
    CORE_CHECK("the core's own assertions hold"),
    SERVES_DURING_FAULT(
            "while a disk stays slow or a link broken, at most one worker is unfit, and the others serve promptly"),
    ONE_REPLICA_PER_PROCESS("no two members of a configuration are loops of one process"),
    DURABILITY_NEVER_DECREASES("a cluster of nodes never lowers its replicas or its write quorum by itself"),
    GROWTH_ENDS(
            "without faults, three or more nodes have three voters, three replicas and a write quorum of two, and a node that was replaced is gone");

    private final String description;

    Invariant(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
