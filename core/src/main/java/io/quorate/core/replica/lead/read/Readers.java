package io.quorate.core.replica.lead.read;

import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.poll.Feeds;
import io.quorate.core.replica.poll.Watches;
import io.quorate.core.replica.state.WorkerMemory;
import java.util.List;

/** The parts of a leader that only read. They use the lease to prove that no other leader exists. */
public record Readers(Reads reads, Scans scans, Counts counts, Watches watches, Feeds feeds) {

    public static Readers of(LeaderContext leader, WorkerMemory memory, long barrier) {
        Reads reads = new Reads(leader);
        return new Readers(
                reads,
                new Scans(leader, reads),
                new Counts(leader, reads),
                new Watches(leader.replica(), leader.worker(), memory, leader.lease(), barrier),
                new Feeds(leader.replica(), leader.worker(), leader.lease()));
    }

    public List<LeaderComponent> components() {
        return List.of(reads.awaitingLogTime, watches.polls, feeds.polls);
    }
}
