/**
 * The protocol's rules for a student, by their names in docs/protocol.md.
 *
 * @type {Record<string, { explanation: string, raft: string }>}
 */
export const RULES = {
  Append: {
    explanation: "One replica, the leader, puts all writes into one order: its log. It sends each new entry to the other replicas, the followers. If all apply the same entries in the same order, they hold the same data.",
    raft: "Log replication, with the AppendEntries message.",
  },
  Accept: {
    explanation: "A follower takes an entry only from the newest leader that it knows of, and only if the entry continues its log without a gap. If its log has leftovers from an earlier leader, the new entries replace them.",
    raft: "The consistency check of AppendEntries, which maintains the Log Matching Property.",
  },
  Acknowledge: {
    explanation: "A follower confirms an entry only once it is on its disk. Memory would not do: a power failure would erase an entry that the leader is counting on.",
    raft: "A successful reply to AppendEntries, which advances matchIndex.",
  },
  Commit: {
    explanation: "When two of the three replicas have an entry on disk, it survives the loss of any one of them. The entry is now committed, and only now does the client hear “ok”.",
    raft: "Commitment: the leader advances commitIndex once a majority has the entry.",
  },
  Fence: {
    explanation: "Before a new leader is chosen, the replicas promise to ignore the old one. Each period of leadership has a number, its term, and they promise to reject all lower numbers. The old leader may still be running, but can no longer commit anything.",
    raft: "A server that sees a higher term, usually in RequestVote, adopts it and rejects older ones.",
  },
  Elect: {
    explanation: "The controller asks at least two of the three replicas how far their logs go, and picks the one that is furthest. Every committed entry is on two replicas, so one of those asked must have it.",
    raft: "Leader election with the election restriction, which ensures Leader Completeness. In Raft the replicas vote; here a controller chooses.",
  },
  Establish: {
    explanation: "A new leader does not know which of its last entries were committed. So it first commits an empty entry of its own, the barrier. That commits everything before it too, and then the leader can serve clients.",
    raft: "The no-op entry at the start of a term.",
  },
  Read: {
    explanation: "A leader can be replaced without noticing, and would then return old data. So it answers a read only if a majority has recently confirmed that it is still the leader.",
    raft: "Linearizable read-only queries: ReadIndex, or a lease.",
  },
  Lease: {
    explanation: "The followers promise not to help elect anyone else for 0.6 s. For that long, the leader can answer reads without asking them again. The price is that a failover may have to wait for the promise to run out.",
    raft: "A leader lease, the optional clock-based way to serve reads.",
  },
  Learn: {
    explanation: "A new replica first copies the data as a learner. It does not count toward any majority until it has caught up, so writes need not wait for it.",
    raft: "A non-voting member that catches up before a membership change; etcd also calls it a learner.",
  },
  Drop: {
    explanation: "A worker deletes its replica only once the new group of replicas has taken over, so that no election can need it again.",
    raft: "A removed server may shut down once the new configuration is committed.",
  },
  Prepare: {
    explanation: "In the first phase of a transaction, each other partition locks its keys. The lock goes through the log like a write, so a new leader still has it.",
    raft: "None. This is the prepare phase of two-phase commit, which runs on top of replicated logs.",
  },
  Resolve: {
    explanation: "A transaction takes effect when the coordinator's decision is committed in its own log. In the second phase, the other partitions apply their changes and unlock their keys. A new coordinator repeats this phase.",
    raft: "None. This is the commit phase of two-phase commit.",
  },
  Abort: {
    explanation: "A partition never gives up a lock by itself, because the transaction may have committed. It asks the coordinator. If that has no decision in its log and is not working on one, there will never be one.",
    raft: "None. In two-phase commit, this is called presumed abort.",
  },
  Register: {
    explanation: "After each start, a worker checks in with the controller, which remembers how far its disk had got. A disk that has gone back in time has forgotten its promises, so it must not take part in an election.",
    raft: "None. Raft assumes that stable storage never loses what it has written.",
  },
};
