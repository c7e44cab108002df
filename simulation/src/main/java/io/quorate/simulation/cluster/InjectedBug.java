package io.quorate.simulation.cluster;

import io.quorate.core.replica.rules.Rules;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A rule made wrong on purpose: a simulation that does not find it proves nothing. */
public enum InjectedBug {
    COMMIT_WITHOUT_QUORUM("the leader commits what is on its own disk"),
    COMMIT_WITHOUT_OWN_DISK("the leader commits what W - 1 others have, before its own disk has it"),
    COUNT_OLD_TERM_ENTRIES("the leader commits entries of older terms by counting, before its barrier"),
    SERVE_BEFORE_BARRIER("the leader serves before its barrier is committed"),
    ACKNOWLEDGE_OLD_SUFFIX("a follower acknowledges its log's end, not what the present term confirmed"),
    ACKNOWLEDGE_BEFORE_SYNC("a follower acknowledges what is not on its disk yet"),
    READ_WITHOUT_LEASE("a leader reads without asking whether it still leads"),
    LEASE_LONGER_THAN_PROMISED("a leader trusts its lease for longer than the others promised"),
    RESTART_FORGETS_LEASE("a worker that starts answers fences at once, although it may have promised itself"),
    FORGET_TERM_AT_RESTART("a worker that starts does not know the terms that it was fenced with"),
    LEAD_AGAIN_AFTER_RESTART("a worker that was restarted obeys the order to lead that was given to it before"),
    SKIP_THE_FENCE("one answer completes a fence"),
    FENCE_WITH_TOO_FEW("a fence is complete with one answer less than F"),
    FENCE_ONE_CONFIGURATION("only the latest of the kept configurations is fenced"),
    TRUNCATE_TOO_MUCH("a follower cuts its log also where it agrees with its leader's"),
    TRUNCATE_TOO_LITTLE("a follower keeps its own entry where its leader has another"),
    APPLY_BEYOND_COMMIT_AT_RESTART("a worker that starts applies its log to the end"),
    CONDITION_WITHOUT_TAIL("a condition is evaluated without the uncommitted entries before it"),
    SNAPSHOT_NOT_ATOMIC("a snapshot replaces the state in two steps"),
    DAMAGED_IS_ABSENT("what does not read back from a store is taken for absent"),
    SNAPSHOT_FORGETS_REPEATS("a snapshot leaves out what is remembered of writes that may be repeated"),
    EXPIRY_BY_LOCAL_CLOCK("a leader calls a record expired by its own clock, before the log's time has got there"),
    TERM_BEGINS_AT_WALL_CLOCK("a new leader sets log time by its wall clock, although that was stepped"),
    BATCH_HALF_APPLIED("the commands of one write go into the log one by one"),
    SESSION_FORGETS_LOWEST("a session believes the lowest number of each write, also of an older one"),
    ENDED_SESSION_WRITES("a session takes writes until it is removed, though it has ended"),
    WATCH_SKIPS_AT_LEADER_CHANGE("a new leader's watches begin with its own term"),
    WATCH_SHOWS_UNCOMMITTED("a watch is shown what is in the leader's log, committed or not"),
    WATCH_HIDES_THAT_IT_IS_GONE("a watch whose place is not kept any more goes on with what is kept"),
    WATCH_PASSES_OVER_A_CLEAR("a watch goes on after all keys were deleted at once, and shows none of that"),
    FRESH_BY_TIME_ALONE("a replica counts as fresh when its leader answered lately, whatever it has applied"),
    OLD_DISK_VOTES("an old copy of a disk passes for the disk itself"),
    WATERMARK_IGNORES_SEQUENCE("a copy of a disk from the current start is accepted, although its log is shorter"),
    WATERMARK_IGNORES_START(
            "a copy of a disk from an earlier start is accepted once a crash loop has raised its count"),
    HOLE_ANSWERS_FENCE("a worker whose log has a hole goes on with the rest"),
    QUORUM_STAYS("a partition keeps its write quorum when the cluster's changes, as long as it has enough replicas"),
    FULL_FOR_GOOD("a worker whose disk was full refuses writes when there is room again"),
    DRAIN_BEFORE_COPY("a drained replica leaves as soon as its successor is fed"),
    DRAIN_NEVER_SATISFIED("a drain waits for its learner to have more than the leader"),
    GROUP_CHANGES_AT_ONCE("several controllers join in one step"),
    GROUP_COUNTS_THE_DEAD("the group of controllers changes although no majority of the new one is alive"),
    LEVEL_IGNORES_THE_SILENT("the level rises without the processes that are not heard"),
    SURVIVOR_DOES_NOT_LISTEN("a controller that has outlived its group decides by its own state"),
    TWO_CONTROLLERS_DECIDE("a controller that was replaced goes on deciding, in the same terms");

    private final String description;

    InjectedBug(String description) {
        this.description = description;
    }

    /** Says what is wrong with the rule. */
    public String description() {
        return description;
    }

    /** The name on the command line. */
    public String cliName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The rules of replicas with this one made wrong. */
    Rules rules() {
        return new BuggyRules(this);
    }

    /** The plant with that name. */
    public static Optional<InjectedBug> named(String name) {
        return Arrays.stream(values()).filter(bug -> bug.cliName().equals(name)).findFirst();
    }
}
