package io.quorate.simulation.machine;

/** What must never be broken; each breach names one. */
public enum Invariant {
    ONE_LEADER_PER_TERM("at most one leader leads a partition in a term"),
    TERMS_ONLY_GROW("a replica's term never falls while its disk is the same"),
    OLD_COPY_NEVER_VOTES("a disk that was rolled back below its recorded watermark is never registered"),
    COMMITTED_IS_FINAL("what one replica applied at an index is what all apply there"),
    COMMITTED_BY_OWN_TERM("a leader commits what an older term left only together with an entry of its own term"),
    STATE_FOLLOWS_FROM_LOG("a replica's state is what the committed log makes of it up to its applied index"),
    ACKNOWLEDGED_IS_FENCE_PROOF(
            "an acknowledged write, and whatever is committed, is in the log that wins any complete fence"),
    ACKNOWLEDGED_IS_COMMITTED("an acknowledged write is committed under its revision"),
    CONDITIONS_FOLLOW_THE_LOG("a condition is judged by what the log holds before it"),
    REPEATED_IS_DONE_ONCE(
            "a write with a name, its idempotency key or its number in a session, takes effect once, whoever is asked"
                    + " how often"),
    REFUSED_IS_NOT_APPLIED("what was refused as not applied is nowhere in the committed log"),
    READ_UNDER_LEASE("no read is served by a leader after one of a greater term served"),
    READ_IS_FRESH("a linearizable read sees every write acknowledged before it began"),
    BOUNDED_READ_IS_FRESH_ENOUGH(
            "a bounded read sees every write acknowledged longer before it began than it allows for"),
    READ_SEES_ITS_MINIMUM("a read that is to see a revision is answered by a state that has it"),
    WATCH_IS_WHOLE("a watch shows every committed change of its keys once, in the order of the log"),
    TTL_RUNS_IN_TRUE_TIME("a TTL counts down in true time, whatever steps the wall clocks make"),
    LINEARIZABLE("the calls on each key have an order that explains every answer"),
    ANSWERED_IN_TIME("every call is answered soon after its deadline unless its worker is lost"),
    CALM_SUCCEEDS("without faults every operation succeeds"),
    REPLICAS_BECOME_EQUAL("without faults all replicas become equal"),
    SETTINGS_REACH_ALL("after a calm time every partition has the cluster's settings"),
    DRAIN_COPIES_FIRST("a drained replica leaves only when its successor has what was committed before the copy began"),
    DRAIN_ENDS("without faults a drained worker comes to hold nothing"),
    GROUP_KEEPS_DECISIONS("after a change of the controllers every majority knows every decision, and one is alive"),
    EVERY_PROCESS_READS("nothing is decided that a process of the cluster cannot read"),
    CORE_CHECK("the core's own checks hold");

    private final String description;

    Invariant(String description) {
        this.description = description;
    }

    /** The promise in a sentence. */
    public String description() {
        return description;
    }
}
