----------------------------- MODULE LongWrites -----------------------------
(***************************************************************************)
(* A write that is too large for one entry (ADR 53), in one partition.     *)
(* Replication.tla shows that a failover keeps a prefix of the log that    *)
(* includes the committed entries, so here the log is a single sequence,   *)
(* of the states after its entries. Every write increments all keys, and   *)
(* each key stands for one part. The pages of a new collection are logged  *)
(* before the parts, and have an owner from the decision on (ADR 53).      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Parts, MaxWrites, MaxFailovers, Broken

Rules == {"KeysAreLocked", "DecideAfterStaging", "PartsAreInherited", "CutIsWhole", "FreshPagesAreDropped"}
Keeps(rule) == rule \notin Broken

Key == 1..Parts
None == 0
Nothing == [k \in Key |-> None]

VARIABLES
    log,        \* each state has the keys, the staged parts, the decision, the number of decided writes,
                \* and whether there are pages without an owner
    commit,     \* the commit index
    phase,      \* of the leader: "open", "staging" or "unstaging"
    result,     \* the value that the leader has computed; only in its memory
    writes,
    failovers

vars == <<log, commit, phase, result, writes, failovers>>

Last == log[Len(log)]
Applied == log[commit]
IsOpen == phase = "open" \/ ~Keeps("KeysAreLocked")

Init ==
    /\ log = <<[keys |-> Nothing, staged |-> Nothing, decided |-> FALSE, count |-> 0, fresh |-> FALSE]>>
    /\ commit = 1 /\ phase = "open" /\ result = None /\ writes = 0 /\ failovers = 0

ShortWrite ==
    /\ IsOpen /\ writes < MaxWrites
    /\ log' = Append(log, [Last EXCEPT !.keys = [k \in Key |-> @[k] + 1], !.count = @ + 1])
    /\ writes' = writes + 1
    /\ UNCHANGED <<commit, phase, result, failovers>>

Evaluate ==
    /\ phase = "open" /\ commit = Len(log) /\ writes < MaxWrites
    /\ phase' = "staging" /\ result' = Applied.keys[1] + 1 /\ writes' = writes + 1
    /\ UNCHANGED <<log, commit, failovers>>

LogFreshPages ==
    /\ phase = "staging" /\ Last.staged = Nothing /\ ~Last.fresh
    /\ log' = Append(log, [Last EXCEPT !.fresh = TRUE])
    /\ UNCHANGED <<commit, phase, result, writes, failovers>>

Stage(k) ==
    /\ phase = "staging" /\ k > 1 /\ Last.staged[k] = None
    /\ log' = Append(log, [Last EXCEPT !.staged[k] = result, !.decided = ~Keeps("DecideAfterStaging")])
    /\ UNCHANGED <<commit, phase, result, writes, failovers>>

\* The first part is not staged: its entry is the decision.
Decide ==
    /\ phase = "staging" /\ \A k \in Key \ {1} : Last.staged[k] # None
    /\ log' = Append(log, [Last EXCEPT !.keys[1] = result, !.decided = TRUE, !.count = @ + 1, !.fresh = FALSE])
    /\ phase' = "unstaging" /\ result' = None
    /\ UNCHANGED <<commit, writes, failovers>>

Unstage(k) ==
    /\ phase = "unstaging" /\ Last.staged[k] # None
    /\ LET left == [Last.staged EXCEPT ![k] = None]
       IN log' = Append(log, [Last EXCEPT !.keys[k] = IF Last.decided THEN Last.staged[k] ELSE @,
                                          !.staged = left,
                                          !.decided = @ /\ left # Nothing])
    /\ UNCHANGED <<commit, phase, result, writes, failovers>>

DropFreshPages ==
    /\ phase = "unstaging" /\ Last.fresh /\ Keeps("FreshPagesAreDropped")
    /\ log' = Append(log, [Last EXCEPT !.fresh = FALSE])
    /\ UNCHANGED <<commit, phase, result, writes, failovers>>

Unlock ==
    /\ phase = "unstaging" /\ Last.staged = Nothing /\ commit = Len(log)
    /\ Keeps("FreshPagesAreDropped") => ~Last.fresh
    /\ phase' = "open"
    /\ UNCHANGED <<log, commit, result, writes, failovers>>

Commit ==
    /\ commit < Len(log)
    /\ commit' = commit + 1
    /\ UNCHANGED <<log, phase, result, writes, failovers>>

\* The new leader's barrier commits what it has inherited.
Failover(length) ==
    /\ failovers < MaxFailovers
    /\ log' = SubSeq(log, 1, length) /\ commit' = length
    /\ phase' = IF Keeps("PartsAreInherited") THEN "unstaging" ELSE "open"
    /\ result' = None /\ failovers' = failovers + 1
    /\ UNCHANGED writes

Next ==
    \/ ShortWrite \/ Evaluate \/ LogFreshPages \/ Decide \/ DropFreshPages \/ Unlock \/ Commit
    \/ \E k \in Key : Stage(k) \/ Unstage(k)
    \/ \E length \in commit..Len(log) : Failover(length)

Spec == Init /\ [][Next]_vars

IsWhole(state) == \A k \in Key : state.keys[k] = state.count

ReadsAreWhole == IsOpen => IsWhole(Applied)

\* A restore applies the staged parts of a decided write, and drops the pages of any other.
Restored(state) ==
    IF Keeps("CutIsWhole")
    THEN [state EXCEPT !.keys = [k \in Key |-> IF state.decided /\ state.staged[k] # None THEN state.staged[k] ELSE @[k]],
                       !.fresh = FALSE]
    ELSE state

\* Below feature level 7, a restore takes the state as it is, so there are restore points only between the writes.
RestorePointsAreWhole ==
    /\ IsWhole(Restored(Applied)) /\ ~Restored(Applied).fresh
    /\ ~(Applied.decided \/ Applied.fresh) => IsWhole(Applied)

NoPartLeaks == phase = "open" => (Last.staged = Nothing /\ ~Last.fresh)
=============================================================================
