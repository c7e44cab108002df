package io.quorate.simulation.recording;

import java.util.List;

/** The visible state of a worker at one moment. */
public record RecordedWorker(State state, boolean diskFull, boolean diskSlow, ReplicaView copy) {
    public enum State {
        UP,
        PAUSED,
        DOWN
    }

    /**
     * The worker's own view of its role. An elected leader has not committed its barrier yet. The prototype has only
     * replicas.
     */
    public enum Role {
        SPARE,
        LEARNER,
        FOLLOWER,
        ELECTED,
        LEADER,
        REPLICA
    }

    /**
     * The worker's replica of the partition. While the worker is down, this is the state on its disk.
     *
     * @param log the last entries
     * @param acks the number of disks that a leader knows to have its last entry
     * @param leaseUntil when a leader's lease expires, or expired
     * @param holdsBack whether it delays a fence because of a lease that it granted
     * @param value the applied value of the displayed key; empty if there is none
     * @param locked whether the applied state has an intent of a transaction
     */
    public record ReplicaView(
            Role role,
            long term,
            List<EntryView> log,
            int acks,
            double leaseUntil,
            boolean holdsBack,
            String value,
            boolean locked) {
        public static final ReplicaView NONE = new ReplicaView(Role.SPARE, 0, List.of(), 0, 0, false, "", false);

        public boolean leads() {
            return role == Role.LEADER || role == Role.ELECTED;
        }
    }

    public record EntryView(long index, long term, String text, boolean onDisk, boolean committed) {}
}
