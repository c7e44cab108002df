package io.quorate.core.port;

import io.quorate.core.port.ControllerService.SettingChange;
import java.util.List;
import java.util.Optional;

/**
 * What would follow from a change, together with what is under way. Sizes, times and receivers are estimates.
 *
 * @param problem why the change would be refused, in one line; then nothing else is said
 * @param steps the partitions to which something would happen
 */
public record ChangePlan(Optional<String> problem, List<Step> steps) {
    /** The pace of copying that is assumed. */
    public static final long BYTES_PER_SECOND = 50_000_000;

    /** About what the further terms of one partition add, as many change at once. */
    private static final long MILLIS_PER_STEP = 100;

    /** A change that a person thinks about. */
    public sealed interface Change {
        /** These workers are drained. Asked during their drain, the plan says what is left of it. */
        record Drain(List<String> workers) implements Change {}

        /** The cluster gets other settings. */
        record Configure(SettingChange change) implements Change {}

        /** All workers of a zone or region are lost at once. */
        record LoseZone(String zone) implements Change {}
    }

    /**
     * What would happen to one partition.
     *
     * @param from the workers that would have no replica any more
     * @param to the workers that would get one
     * @param bytes still to be copied, as the store keeps them
     * @param missingReplicas how many replicas would be missing in the end, for want of workers
     */
    public record Step(
            int partition, List<String> from, List<String> to, long bytes, Writes writes, int missingReplicas) {}

    /** What would become of the writes to a partition. */
    public enum Writes {
        /** They wait for an election at most. */
        GO_ON,
        /** They wait until a replica is copied. */
        WAIT_FOR_COPY,
        /** They wait until further workers join, or lost ones return. */
        WAIT_FOR_WORKERS,
        /** They wait until lost workers return, as nobody else is sure to have every acknowledged write. */
        WAIT_FOR_RETURN
    }

    /** How much would be copied. */
    public long bytes() {
        return steps.stream().mapToLong(Step::bytes).sum();
    }

    /** How long it would take. */
    public long millis() {
        return bytes() * 1_000 / BYTES_PER_SECOND + steps.size() * MILLIS_PER_STEP;
    }
}
