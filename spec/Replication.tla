---------------------------- MODULE Replication ----------------------------
(***************************************************************************)
(* The replication of one partition: terms, fences, elections, entries,    *)
(* commits, and the replacement of replicas. Numbers in brackets, such as  *)
(* [3], refer to the rules of docs/protocol.md.                            *)
(*                                                                         *)
(* The module defines the variables, helper operators, the controller's    *)
(* actions, the replicas' actions, the faults (crashes and lost disks),    *)
(* and the invariants, in that order.                                      *)
(*                                                                         *)
(* Messages may be delayed, lost, duplicated or reordered, and are         *)
(* modelled by the state from which they were built. A leader's log only   *)
(* grows within a term, so `led[t]` represents every Append of term t, and *)
(* an Append may arrive for as long as some replica can accept it.         *)
(* Likewise, `terms[t]` represents the directive to lead term t.           *)
(*                                                                         *)
(* The model simplifies the code. A term is durable at once: the code      *)
(* sends nothing until it is, so a crash in between equals a lost message. *)
(* One reply completes the first fence, where the code waits for a write   *)
(* quorum. A learner need not have caught up to be promoted, and any       *)
(* leader may send to it. Equal retained configurations are not merged.    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
    Initial,        \* the workers of the first configuration
    Spare,          \* workers that have no replica at first
    FirstLeader,    \* {}: start empty; {w}: start with w as the established leader of term 1
    WriteQuorum,    \* W of every configuration
    Broken,         \* the rules that this model disables; {} for the protocol
    SyncAtOnce,     \* TRUE: a follower appends, syncs and acknowledges in one step
    MaxTerm,        \* bounds of the model: terms started,
    MaxIndex,       \* entries of a log,
    MaxCrashes,     \* total crashes,
    MaxLosses,      \* total disks lost,
    MaxMoves        \* total replicas replaced

Rules == {
    "LeadOnce", "AckConfirmed", "AckOfTerm", "HigherTermEndsOlder", "DiskIsNamed",
    "LostDiskRemains", "CreatedWithMinTerm", "RetainedAreFenced", "EstablishInCurrentTerm",
    "ElectInCurrentTerm", "DropUnneeded", "LeaderDiskCounts", "LeaderIsMember", "BarrierFirst",
    "HeldSnapshotIgnored", "AckAfterSync", "TermSurvives", "FenceQuorum",
    "SequenceIsReported", "StartIsConfirmed",   \* these two are rules of Restores.tla, and the others of Relaxed.tla
    "ReleaseOnQuorum", "KillKeepsWritten", "RestartAwaitsOthers", "OnlyRelaxedAreReleased"}

ASSUME Broken \subseteq Rules
ASSUME WriteQuorum \in 1..Cardinality(Initial)

Worker == Initial \cup Spare
Term == 1..MaxTerm
Keeps(rule) == rule \notin Broken

VARIABLES
    (* The controller's state, in its replicated metadata log. *)
    started,        \* the highest term started
    terms,          \* [Term -> its members and its elected leader]
    kept,           \* the terms whose configurations every election fences
    answers,        \* the fence replies of the current term
    (* A worker's state, on disk or in memory. *)
    disk,           \* the number of its disk; a new disk is a new member
    incarnation,    \* the number of times it has started
    held,           \* whether it holds a replica of the partition
    term,           \* the replica's term, on disk
    log,            \* its log in memory
    onDisk,         \* its log on disk
    leads,          \* whether it leads its term
    confirmed,      \* the index up to which Appends of its term confirmed its log
    dropTerm,       \* the term of the last directive to drop its replica, which may be delayed
    (* Messages. *)
    led,            \* [Term -> the leader's log, commit index and received acknowledgements]
    (* History variables. *)
    committed,      \* every entry that a leader ever committed, with the term that committed it
    spent           \* crashes, losses and moves so far

decided == <<started, terms, kept, answers>>
replica == <<disk, incarnation, held, term, log, onDisk, leads, confirmed, dropTerm>>
vars == <<decided, replica, led, committed, spent>>

-----------------------------------------------------------------------------
(* Helper operators. *)

Max(S) == CHOOSE n \in S : \A m \in S : n >= m
Min(a, b) == IF a < b THEN a ELSE b
Prefix(s, n) == SubSeq(s, 1, n)

(* A member is a worker with its disk. *)
Member(w) == <<w, disk[w]>>
WorkerOf(m) == m[1]

Nobody == <<>>
NoTerm == [members |-> {}, leader |-> Nobody]
NotLed == [log |-> <<>>, commit |-> 0, acked |-> [w \in Worker |-> 0]]

(* The length of the common prefix of two logs. *)
Common(a, b) ==
    IF a = b THEN Len(a) ELSE
    Max({n \in 0..Min(Len(a), Len(b)) : \A i \in 1..n : a[i] = b[i]})

(* The length of the prefix with equal terms, which is all that a follower *)
(* compares.                                                               *)
Matching(a, b) ==
    IF a = b THEN Len(a) ELSE
    Max({n \in 0..Min(Len(a), Len(b)) : \A i \in 1..n : a[i].term = b[i].term})

(* Logs are compared by their last (term, index). *)
Position(l) == IF l = <<>> THEN <<0, 0>> ELSE <<l[Len(l)].term, Len(l)>>
NotAfter(p, q) == p[1] < q[1] \/ (p[1] = q[1] /\ p[2] <= q[2])

(* The first entry of a term is its barrier. *)
Barrier(l, t) == Max({i \in 1..Len(l) : l[i].term = t /\ (i = 1 \/ l[i - 1].term # t)})

Durable(w) == Common(log[w], onDisk[w])

(* An entry is identified by its leader and the leader's incarnation. *)
Entry(w) == [term |-> term[w], by |-> <<w, disk[w], incarnation[w]>>]

(* A lost disk remains a member that never replies, so N and F do not *)
(* change [3].                                                        *)
Counted(members) ==
    IF Keeps("LostDiskRemains") THEN members ELSE {m \in members : m[2] = disk[WorkerOf(m)]}

FenceQuorumOf(members) ==
    Cardinality(Counted(members)) - WriteQuorum + (IF Keeps("FenceQuorum") THEN 1 ELSE 0)

KeptNow == IF Keeps("RetainedAreFenced") \/ kept = {} THEN kept ELSE {CHOOSE t \in kept : \A u \in kept : t <= u}

(* The recipients of the current term's fence [2]. *)
Fenced == terms[started].members \cup UNION {terms[t].members : t \in KeptNow}

(* Whether a member may hold data that is still needed [18]. *)
Needed(m) ==
    \/ m \in terms[started].members
    \/ Keeps("DropUnneeded") /\ \E t \in kept : m \in terms[t].members

(* A reply counts only for the member that sent it: the worker with the *)
(* named disk.                                                          *)
IsFrom(m, who) == IF Keeps("DiskIsNamed") THEN m = who ELSE WorkerOf(m) = WorkerOf(who)

(* Whether the directive to lead names this worker's disk and incarnation. *)
IsElected(w) == term[w] > 0 /\ terms[term[w]].leader = <<w, disk[w], incarnation[w]>>

(* A fence is complete when F members of each retained configuration have  *)
(* replied, or the last elected leader has, from the same disk [3]. Before *)
(* the first leader nothing is committed, so any reply suffices.           *)
Complete(who) ==
    IF KeptNow = {}
    THEN who # {}
    ELSE \/ \E m \in who : <<m[1], m[2]>> = <<terms[Max(KeptNow)].leader[1], terms[Max(KeptNow)].leader[2]>>
         \/ \A t \in KeptNow :
                Cardinality({m \in Counted(terms[t].members) : \E x \in who : IsFrom(m, x)})
                    >= FenceQuorumOf(terms[t].members)

-----------------------------------------------------------------------------
(* The state before the first fence: all logs are empty. *)
AtTheBeginning ==
    /\ terms = [t \in Term |-> IF t = 1 THEN [members |-> {<<w, 0>> : w \in Initial}, leader |-> Nobody] ELSE NoTerm]
    /\ kept = {}
    /\ log = [w \in Worker |-> <<>>]
    /\ onDisk = log
    /\ leads = [w \in Worker |-> FALSE]
    /\ confirmed = [w \in Worker |-> 0]
    /\ led = [t \in Term |-> NotLed]
    /\ committed = <<>>

(* A reachable later state: `w` leads, and at least W members have its *)
(* barrier. Models of later behaviour start here.                      *)
AfterTheFirstBarrier(w) ==
    LET barrier == [term |-> 1, by |-> <<w, 0, 0>>]
    IN  \E those \in SUBSET Initial :
            /\ w \in those
            /\ Cardinality(those) >= WriteQuorum
            /\ terms = [t \in Term |->
                    IF t = 1 THEN [members |-> {<<v, 0>> : v \in Initial}, leader |-> <<w, 0, 0>>] ELSE NoTerm]
            /\ kept = {1}
            /\ log = [v \in Worker |-> IF v \in those THEN <<barrier>> ELSE <<>>]
            /\ onDisk = log
            /\ leads = [v \in Worker |-> v = w]
            /\ confirmed = [v \in Worker |-> IF v \in those \ {w} THEN 1 ELSE 0]
            /\ led = [t \in Term |->
                    IF t = 1
                    THEN [log |-> <<barrier>>, commit |-> 1,
                          acked |-> [v \in Worker |-> IF v \in those \ {w} THEN 1 ELSE 0]]
                    ELSE NotLed]
            /\ committed = <<[entry |-> barrier, in |-> 1]>>

(* Term 1 has started with the first configuration, and every member has an *)
(* empty replica.                                                           *)
Init ==
    /\ started = 1
    /\ disk = [w \in Worker |-> 0]
    /\ incarnation = [w \in Worker |-> 0]
    /\ held = [w \in Worker |-> w \in Initial]
    /\ term = [w \in Worker |-> IF w \in Initial THEN 1 ELSE 0]
    /\ dropTerm = [w \in Worker |-> 0]
    /\ answers = {}
    /\ spent = [crashes |-> 0, losses |-> 0, moves |-> 0]
    /\ IF FirstLeader = {} THEN AtTheBeginning ELSE \E w \in FirstLeader : AfterTheFirstBarrier(w)

-----------------------------------------------------------------------------
(* Controller actions. *)

(* A new term starts with a configuration [1]. A term without an elected *)
(* leader is not retained.                                               *)
StartTermWith(members) ==
    /\ started < MaxTerm
    /\ started' = started + 1
    /\ terms' = [terms EXCEPT
            ![started + 1] = [members |-> members, leader |-> Nobody],
            ![started] = IF @.leader = Nobody /\ Keeps("ElectInCurrentTerm") THEN NoTerm ELSE @]
    /\ answers' = IF Keeps("ElectInCurrentTerm") THEN {} ELSE answers
    /\ UNCHANGED <<kept, replica, led, committed>>

(* A term may start at any time, with the current or a retained            *)
(* configuration. Terms that no replica ever saw are omitted, because they *)
(* have no effect.                                                         *)
StartTerm ==
    /\ answers # {} \/ terms[started].leader # Nobody
    /\ \E members \in {terms[t].members : t \in kept \cup {started}} : StartTermWith(members)
    /\ UNCHANGED spent

(* While there is a leader, a learner replaces a member [16]. *)
Replace(old, w) ==
    /\ spent.moves < MaxMoves
    /\ terms[started].leader # Nobody
    /\ old \in terms[started].members
    /\ held[w]
    /\ \A m \in terms[started].members \ {old} : WorkerOf(m) # w
    /\ Member(w) # old
    /\ StartTermWith((terms[started].members \ {old}) \cup {Member(w)})
    /\ spent' = [spent EXCEPT !.moves = @ + 1]

(* From any complete subset of the replies, the most up-to-date log leads,  *)
(* if a member of the term's configuration has it [3]. The election applies *)
(* only while its term is the highest.                                      *)
Elect(t, w) ==
    /\ IF Keeps("ElectInCurrentTerm") THEN t = started ELSE t \in 1..started
    /\ terms[t].leader = Nobody
    /\ \E those \in SUBSET {a \in answers : a.term = t} :
        /\ Complete({a.member : a \in those})
        /\ \E a \in those :
            /\ WorkerOf(a.member) = w
            /\ Keeps("LeaderIsMember") => a.member \in terms[t].members
            /\ \A b \in those : NotAfter(b.last, a.last)
            /\ terms' = [terms EXCEPT ![t].leader = <<w, a.member[2], incarnation[w]>>]
    /\ kept' = kept \cup {t}
    /\ answers' = IF Keeps("ElectInCurrentTerm") THEN {} ELSE answers
    /\ UNCHANGED <<started, replica, led, committed, spent>>

(* The leader has reported that its barrier is committed. If its term is  *)
(* still the highest, only its configuration is retained from now on [5]. *)
Establish(t) ==
    /\ IF Keeps("EstablishInCurrentTerm") THEN t = started ELSE t \in 1..started
    /\ kept # {t}
    /\ t \in kept
    /\ led[t].commit > 0
    /\ kept' = {t}
    /\ UNCHANGED <<started, terms, answers, replica, led, committed, spent>>

(* The controller drops a replica that can no longer be needed [18]. The *)
(* directive may be delayed. Before the first replacement there are only *)
(* members and learners.                                                 *)
OrderDrop(w) ==
    /\ spent.moves > 0
    /\ held[w]
    /\ ~Needed(Member(w))
    /\ dropTerm[w] < started
    /\ dropTerm' = [dropTerm EXCEPT ![w] = started]
    /\ UNCHANGED <<decided, disk, incarnation, held, term, log, onDisk, leads, confirmed, led, committed, spent>>

-----------------------------------------------------------------------------
(* Replica actions. *)

(* A replica is created only by directive, on the named disk, as a member *)
(* or learner, with the current term as its floor [15].                   *)
Create(w) ==
    /\ ~held[w]
    /\ Member(w) \in Fenced \/ (spent.moves < MaxMoves /\ terms[started].leader # Nobody)
    /\ held' = [held EXCEPT ![w] = TRUE]
    /\ term' = [term EXCEPT ![w] = IF Keeps("CreatedWithMinTerm") THEN Max({@, started}) ELSE @]
    /\ UNCHANGED <<decided, disk, incarnation, log, onDisk, leads, confirmed, dropTerm, led, committed, spent>>

(* A replica is dropped only by directive. Its term stays on disk [18]. *)
Drop(w) ==
    /\ held[w]
    /\ term[w] <= dropTerm[w]
    /\ held' = [held EXCEPT ![w] = FALSE]
    /\ term' = [term EXCEPT ![w] = IF Keeps("CreatedWithMinTerm") THEN dropTerm[w] ELSE 0]
    /\ log' = [log EXCEPT ![w] = <<>>]
    /\ onDisk' = [onDisk EXCEPT ![w] = <<>>]
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ confirmed' = [confirmed EXCEPT ![w] = 0]
    /\ UNCHANGED <<decided, disk, incarnation, dropTerm, led, committed, spent>>

(* A higher term, and everything written before it, is durable before any   *)
(* message is sent in it. It ends leadership and resets the confirmed index *)
(* [2]. Without the rule, a follower accepts entries but stays in its own   *)
(* term.                                                                    *)
RaiseTerm(w, t) ==
    /\ term[w] <= t
    /\ IF term[w] < t /\ (Keeps("HigherTermEndsOlder") \/ leads[w])
       THEN /\ term' = [term EXCEPT ![w] = t]
            /\ leads' = [leads EXCEPT ![w] = FALSE]
       ELSE UNCHANGED <<term, leads>>

(* A member that receives the current term's fence adopts the term and    *)
(* replies with the end of its durable log [2]. Leases are the subject of *)
(* Lease.tla.                                                             *)
AnswerFence(w) ==
    /\ terms[started].leader = Nobody
    /\ held[w]
    /\ \E m \in Fenced : IsFrom(m, Member(w))
    /\ ~\E a \in answers : a.member = Member(w) /\ a.term = started
    /\ term[w] <= started
    /\ term' = [term EXCEPT ![w] = started]
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ confirmed' = [confirmed EXCEPT ![w] = IF term[w] < started THEN 0 ELSE @]
    /\ onDisk' = [onDisk EXCEPT ![w] = log[w]]
    /\ answers' = answers \cup {[term |-> started, member |-> Member(w), last |-> Position(log[w])]}
    /\ UNCHANGED <<started, terms, kept, disk, incarnation, held, log, dropTerm, led, committed, spent>>

(* An entry is appended and sent to the followers before it is on the *)
(* leader's disk.                                                     *)
AppendEntry(w) ==
    /\ Len(log[w]) < MaxIndex
    /\ log' = [log EXCEPT ![w] = Append(@, Entry(w))]

(* A leader's first entry, appended before it is established. *)
AppendBarrier(w) == AppendEntry(w)

(* Delayed acknowledgements from terms that the same worker led earlier. *)
(* Without the rule they are counted.                                    *)
Late(w, t) ==
    LET before == {u \in 1..(t - 1) : terms[u].leader # Nobody /\ terms[u].leader[1] = w}
    IN  [v \in Worker |-> Max({0} \cup {led[u].acked[v] : u \in before})]

(* The elected member leads if it is in exactly that term, with the named *)
(* incarnation and disk [4]. It starts without acknowledgements, and its  *)
(* first entry is a barrier [5].                                          *)
Lead(w) ==
    LET t == term[w]
        order == terms[t].leader
    IN  /\ held[w]
        /\ t > 0
        /\ order # Nobody
        /\ order[1] = w
        /\ order[2] = disk[w]
        /\ Keeps("LeadOnce") => order[3] = incarnation[w]
        /\ Keeps("LeaderIsMember") => Member(w) \in terms[t].members
        /\ ~leads[w]
        /\ AppendBarrier(w)
        /\ leads' = [leads EXCEPT ![w] = TRUE]
        /\ led' = [led EXCEPT ![t] = [
                log |-> log'[w],
                commit |-> 0,
                acked |-> IF Keeps("AckOfTerm") THEN NotLed.acked ELSE Late(w, t)]]
        /\ UNCHANGED <<decided, disk, incarnation, held, term, onDisk, confirmed, dropTerm, committed, spent>>

(* An established leader appends client writes [6]. *)
AppendWrite(w) ==
    /\ leads[w]
    /\ led[term[w]].commit > 0
    /\ AppendEntry(w)
    /\ led' = [led EXCEPT ![term[w]].log = log'[w]]
    /\ UNCHANGED <<decided, disk, incarnation, held, term, onDisk, leads, confirmed, dropTerm, committed, spent>>

(* The log is synced to disk. *)
Sync(w) ==
    /\ onDisk[w] # log[w]
    /\ onDisk' = [onDisk EXCEPT ![w] = log[w]]
    /\ UNCHANGED <<decided, disk, incarnation, held, term, log, leads, confirmed, dropTerm, led, committed, spent>>

(* The index that a follower acknowledges: confirmed by Appends of this *)
(* term and durable, not simply the end of its log [8].                 *)
Acknowledged(w) ==
    IF ~Keeps("AckConfirmed") /\ confirmed[w] > 0 THEN Durable(w)
    ELSE IF ~Keeps("AckAfterSync") THEN confirmed[w]
    ELSE Min(confirmed[w], Durable(w))

(* The leader records an acknowledgement of its own term from a member with *)
(* the named disk; learners do not count [8, 16].                           *)
Heard(t, w, index) ==
    IF \E m \in terms[t].members : IsFrom(m, Member(w))
    THEN [led EXCEPT ![t].acked[w] = Max({@, index})]
    ELSE led

(* A follower acknowledges to the leader of its term. *)
Acknowledge(w) ==
    /\ ~SyncAtOnce
    /\ held[w]
    /\ ~leads[w]
    /\ confirmed[w] > 0
    /\ led' = Heard(term[w], w, Acknowledged(w))
    /\ led' # led
    /\ UNCHANGED <<decided, replica, committed, spent>>

(* A leader sends to the members of its term, and to learners during a *)
(* replacement.                                                        *)
IsAddressed(w, t) ==
    \/ \E m \in terms[t].members : IsFrom(m, Member(w))
    \/ t = started /\ spent.moves < MaxMoves

(* The replica's log becomes `l`, confirmed by the leader of term t up to   *)
(* `index`. With SyncAtOnce it is synced and acknowledged in the same step, *)
(* because the intermediate state is unobservable.                          *)
Take(w, t, l, index) ==
    LET known == IF term[w] = t THEN confirmed[w] ELSE 0
        sure == Max({known, index})
    IN  /\ RaiseTerm(w, t)
        /\ log' = [log EXCEPT ![w] = l]
        /\ confirmed' = [confirmed EXCEPT ![w] = sure]
        /\ IF SyncAtOnce
           THEN /\ onDisk' = [onDisk EXCEPT ![w] = l]
                /\ led' = Heard(t, w, IF Keeps("AckConfirmed") THEN sure ELSE Len(l))
           ELSE /\ onDisk' = [onDisk EXCEPT ![w] = IF term[w] < t THEN log[w] ELSE @]
                /\ UNCHANGED led
        /\ UNCHANGED <<decided, disk, incarnation, held, dropTerm, committed, spent>>

(* A replica accepts the entries up to n from the leader of its term or a *)
(* higher one. It truncates its log only at an entry of another term [7]. *)
Accept(w, t, n) ==
    LET theirs == led[t].log
        same == Min(n, Matching(log[w], theirs))
    IN  /\ held[w]
        /\ term[w] <= t
        /\ ~(leads[w] /\ term[w] = t)
        /\ IsAddressed(w, t)
        /\ n \in 1..Len(theirs)
        /\ n > confirmed[w] \/ term[w] < t \/ same < n
        /\ Take(w, t, IF same = n THEN log[w] ELSE Prefix(log[w], same) \o SubSeq(theirs, same + 1, n), n)

(* A replica installs the state that a leader had applied at n. If it     *)
(* already has that position, it ignores the snapshot and keeps the later *)
(* entries [17].                                                          *)
InstallSnapshot(w, t, n) ==
    LET theirs == led[t].log
    IN  /\ held[w]
        /\ term[w] <= t
        /\ ~(leads[w] /\ term[w] = t)
        /\ IsAddressed(w, t)
        /\ n \in 1..Min(led[t].commit, Len(theirs))
        /\ n > confirmed[w] \/ term[w] < t \/ ~Keeps("HeldSnapshotIgnored")
        /\ Take(w, t, IF Matching(log[w], theirs) >= n /\ Keeps("HeldSnapshotIgnored")
                      THEN log[w] ELSE Prefix(theirs, n), n)

(* The leader commits an index that W members have, including its own disk, *)
(* but none below its barrier [9]. That commits all earlier entries.        *)
Commit(w, i) ==
    LET t == term[w]
        has == {m \in terms[t].members \cup {Member(w)} :
                    IF m = Member(w) THEN Durable(w) >= i ELSE led[t].acked[WorkerOf(m)] >= i}
    IN  /\ leads[w]
        /\ i \in (led[t].commit + 1)..Len(log[w])
        /\ Cardinality(has) >= WriteQuorum
        /\ Keeps("LeaderDiskCounts") => Durable(w) >= i
        /\ Keeps("BarrierFirst") => i >= Barrier(log[w], t)
        /\ led' = [led EXCEPT ![t].commit = i]
        /\ committed' = committed \o [j \in 1..(IF i > Len(committed) THEN i - Len(committed) ELSE 0) |->
                [entry |-> log[w][Len(committed) + j], in |-> t]]
        /\ UNCHANGED <<decided, replica, spent>>

-----------------------------------------------------------------------------
(* Faults. *)

(* A process restarts, losing its role and everything that is not on disk. *)
(* The incarnation is raised before any message is sent [19, 20]. Crashes  *)
(* that lose only what would be resent are omitted.                        *)
Crash(w) ==
    /\ spent.crashes < MaxCrashes
    /\ leads[w] \/ log[w] # onDisk[w] \/ IsElected(w) \/ ~Keeps("TermSurvives")
    /\ spent' = [spent EXCEPT !.crashes = @ + 1]
    /\ incarnation' = [incarnation EXCEPT ![w] = @ + 1]
    /\ log' = [log EXCEPT ![w] = onDisk[w]]
    /\ term' = [term EXCEPT ![w] = IF Keeps("TermSurvives") THEN @ ELSE Position(onDisk[w])[1]]
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ confirmed' = [confirmed EXCEPT ![w] = 0]
    /\ UNCHANGED <<decided, disk, held, onDisk, dropTerm, led, committed>>

(* A disk is lost. The worker returns with an empty one, as a new member. *)
LoseDisk(w) ==
    /\ spent.losses < MaxLosses
    /\ spent' = [spent EXCEPT !.losses = @ + 1]
    /\ disk' = [disk EXCEPT ![w] = @ + 1]
    /\ held' = [held EXCEPT ![w] = FALSE]
    /\ term' = [term EXCEPT ![w] = 0]
    /\ log' = [log EXCEPT ![w] = <<>>]
    /\ onDisk' = [onDisk EXCEPT ![w] = <<>>]
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ confirmed' = [confirmed EXCEPT ![w] = 0]
    /\ dropTerm' = [dropTerm EXCEPT ![w] = 0]
    /\ UNCHANGED <<decided, incarnation, led, committed>>

Decide ==
    \/ StartTerm
    \/ \E m \in terms[started].members, w \in Worker : Replace(m, w)
    \/ \E t \in Term, w \in Worker : Elect(t, w)
    \/ \E t \in Term : Establish(t)

Act(w) ==
    \/ OrderDrop(w) \/ Create(w) \/ Drop(w)
    \/ AnswerFence(w) \/ Lead(w) \/ AppendWrite(w) \/ Sync(w) \/ Acknowledge(w)
    \/ Crash(w) \/ LoseDisk(w)
    \/ \E t \in Term, n \in 1..MaxIndex : Accept(w, t, n) \/ InstallSnapshot(w, t, n)
    \/ \E i \in 1..MaxIndex : Commit(w, i)

Next == Decide \/ \E w \in Worker : Act(w)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants. *)

OneLeaderPerTerm ==
    \A v, w \in Worker : leads[v] /\ leads[w] /\ term[v] = term[w] => v = w

(* Entries with the same term and index are identical, and so are all *)
(* earlier entries (Raft's Log Matching).                             *)
LogsMatch ==
    \A v, w \in Worker : Common(log[v], log[w]) = Matching(log[v], log[w])

(* No two leaders commit different entries at the same index. *)
CommittedNeverChanges ==
    \A t \in Term : 
        \A i \in 1..Min(led[t].commit, Len(committed)) :
            i <= Len(led[t].log) /\ led[t].log[i] = committed[i].entry

(* A leader, and any replica that could be elected, has every entry *)
(* committed in an earlier term (Raft's Leader Completeness).       *)
CommittedIsDurable ==
    \A w \in Worker : leads[w] \/ IsElected(w) =>
        \A i \in 1..Len(committed) :
            committed[i].in < term[w] => i <= Len(log[w]) /\ log[w][i] = committed[i].entry

(* A replica applies, in order, up to the lesser of the leader's commit  *)
(* index and the index that it could acknowledge [10]. Those entries are *)
(* always committed.                                                     *)
Apply(w) == IF leads[w] THEN led[term[w]].commit ELSE Min(led[term[w]].commit, Acknowledged(w))

AppliedIsCommitted ==
    \A w \in Worker : term[w] > 0 =>
        \A i \in 1..Min(Apply(w), Len(log[w])) : i <= Len(committed) /\ log[w][i] = committed[i].entry

-----------------------------------------------------------------------------
(* State space reduction. *)

(* The workers of the first configuration are symmetric, except for an *)
(* initial leader.                                                     *)
Symmetry == Permutations(Initial \ FirstLeader)

(* A term that all replicas have left and that no election fences is      *)
(* irrelevant, because its messages can no longer be accepted. So are the *)
(* acknowledgements of a deposed leader.                                  *)
IsOver(t) == t < started /\ \A w \in Worker : ~held[w] \/ term[w] > t

View == <<started, kept, answers, replica, committed, spent,
    [t \in Term |-> IF t \notin kept /\ IsOver(t) /\ Keeps("AckOfTerm") THEN NoTerm ELSE terms[t]],
    [t \in Term |->
        IF \E w \in Worker : leads[w] /\ term[w] = t THEN led[t]
        ELSE IF IsOver(t) /\ Keeps("AckOfTerm") /\ Keeps("EstablishInCurrentTerm") THEN NotLed
        ELSE [led[t] EXCEPT !.acked = IF Keeps("AckOfTerm") THEN NotLed.acked ELSE @]]>>
=============================================================================
