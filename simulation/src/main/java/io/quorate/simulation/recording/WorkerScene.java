package io.quorate.simulation.recording;

import java.util.List;

/** What is seen of a worker at one moment. */
public record WorkerScene(State state, boolean diskFull, boolean diskSlow, ReplicaView copy) {
    /** Whether its process runs. */
    public enum State {
        UP,
        PAUSED,
        DOWN
    }

    /** What it takes itself for. An elected worker is a leader whose barrier is not committed. The prototype has only replicas. */
    public enum Role {
        SPARE,
        LEARNER,
        FOLLOWER,
        ELECTED,
        LEADER,
        REPLICA
    }

    /**
     * Its copy of the partition; while it is down, what is on its disk.
     *
     * @param log the last entries
     * @param acks how many disks a leader knows to have its last entry
     * @param leaseUntil when a leader's lease runs out, or has
     * @param holdsBack whether it keeps a fence waiting because of a lease that it granted
     * @param value of the key that is watched, as applied; empty if there is none
     */
    public record ReplicaView(
            Role role, long term, List<EntryView> log, int acks, double leaseUntil, boolean holdsBack, String value) {
        public static final ReplicaView NONE = new ReplicaView(Role.SPARE, 0, List.of(), 0, 0, false, "");

        public boolean leads() {
            return role == Role.LEADER || role == Role.ELECTED;
        }
    }

    /** An entry of a log. */
    public record EntryView(long index, long term, String text, boolean onDisk, boolean committed) {}
}
