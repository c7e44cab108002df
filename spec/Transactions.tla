---------------------------- MODULE Transactions ----------------------------
(***************************************************************************)
(* Transactions across partitions: two-phase commit with presumed abort    *)
(* (Mohan, Lindsay and Obermarck, 1986), decided in the log of the home    *)
(* partition. Restore points are consistent cuts (Lai and Yang, 1987).     *)
(*                                                                         *)
(* A partition has one key. Its log is what Replication.tla guarantees: a  *)
(* committed state, and a tail of which a new term keeps any prefix. A     *)
(* deposed leader commits nothing, but answers from its last state.        *)
(*                                                                         *)
(* A message stays in the network, so it arrives at any time, repeatedly   *)
(* or never. Sending is therefore not a step: each step sends everything   *)
(* that any leader may send afterwards (Outbox).                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
    Requests,       \* the clients' requests, by their names in Catalog
    ReadTwice,      \* the keys of one read-only request that takes no locks
    Broken,         \* the rules that the model omits
    MaxElections,   \* bounds on the new terms of all partitions,
    MaxTimeouts,    \* on the attempts that reach their deadline,
    MaxRetries,     \* on the requests that a client sends again,
    MaxLate,        \* on the Prepares that arrive after their attempt has ended,
    MaxRounds,      \* on the backup rounds,
    MaxTail         \* and on the uncommitted entries of a log

Rules == {
    "VoteAfterCommit", "SameRevision", "IntentsConflict", "ReadsLock", "ReservationWaits", "ReservationBlocks",
    "LockOrder", "ParallelNeverWaits",
    "DecideOwnTerm", "IdempotencyRecord", "ResolveAfterCommit", "ReadLocksHeld",
    "NewLeaderResumes", "ExactRevision", "AckAfterCommit", "AckChecksTail", "AckFromIntentTerm", "AckWhenEstablished",
    "ForgetAfterAcks",
    "ParticipantAsks", "AbortWhenEstablished", "AbortNoNewerTerm", "AbortOnlyInactive", "AbortChecksState",
    "AbortChecksTail",
    "WritesWait", "ReadsWait",
    "SecondRead", "ReadIsConfirmed", "RemovalsTracked", "BarrierIsRemoval", "HorizonKnownBefore",
    "IntentLimitsHorizon",
    "VoteCarriesRound", "CommitCarriesRound", "AckCarriesRound", "NoLowerRound", "DirectiveCarriesRound",
    "NewLeaderSkipsRound", "CutWhenEstablished", "CutOfNewestTerm", "OneRound", "ReplayResolves",
    "ReplayExactRevision"}

ASSUME Broken \subseteq Rules
Keeps(rule) == rule \notin Broken

(* A request reads all its keys and changes some. The first key in its name *)
(* is the home. A key is the number of its partition.                       *)
Request(home, keys, writes) == [home |-> home, keys |-> keys, writes |-> writes]
Catalog == [
    put2 |-> Request(2, {2}, {2}),
    put12 |-> Request(1, {1, 2}, {1, 2}),
    put21 |-> Request(2, {1, 2}, {1, 2}),
    delete12 |-> Request(1, {1, 2}, {1, 2}),
    put1get2 |-> Request(1, {1, 2}, {1}),
    put2get1 |-> Request(2, {1, 2}, {2}),
    put123 |-> Request(1, {1, 2, 3}, {1, 2, 3}),
    put32 |-> Request(3, {2, 3}, {2, 3}),
    put31get2 |-> Request(3, {1, 2, 3}, {1, 3})]

Home(r) == Catalog[r].home
Keys(r) == Catalog[r].keys
Writes(r) == Catalog[r].writes
Participants(r) == Keys(r) \ {Home(r)}
Partition == UNION {Keys(r) : r \in Requests}

VARIABLES
    committed,      \* per partition: the state after its committed entries
    tail,           \* per partition: its uncommitted entries, each with the state after it
    leader,         \* per partition: the memory of the leader of its newest term
    deposed,        \* the last views of earlier leaders
    sent,           \* the network
    round,          \* the controller: the current backup round
    cuts,           \* the controller: the leaders' answers to the rounds
    reader,         \* the progress of the read-only request
    ids,            \* history: the IDs of all attempts
    order,          \* history: the requests, in the order of their commit points
    misread,        \* history: whether a request returned something other than that order implies
    spent           \* history: what counts against the bounds

logs == <<committed, tail>>
backup == <<round, cuts>>
history == <<ids, order, misread, spent>>
vars == <<logs, leader, deposed, sent, backup, reader, history>>

Range(s) == {s[i] : i \in DOMAIN s}
Last(s) == s[Len(s)]
Spend(what, limit) == spent[what] < limit /\ spent' = [spent EXCEPT ![what] = @ + 1]

(* A record is the sequence of the requests that changed its key, so it is *)
(* also its own revision. "done" holds the idempotency records.            *)
Empty == [record |-> <<>>, intents |-> {}, decisions |-> {}, done |-> {}]
Absent(record) == IF record = <<>> THEN TRUE ELSE Last(record) = "delete12"
Value(record) == IF Absent(record) THEN <<>> ELSE record
Changed(record, r, p) == IF p \in Writes(r) THEN Append(record, r) ELSE record

(* The record of a key if these requests run one after the other. *)
Serial(requests, p) == SelectSeq(requests, LAMBDA r : p \in Writes(r))

Latest(p) == IF tail[p] = <<>> THEN committed[p] ELSE Last(tail[p]).state

(* What a leader knows. Before it is established, it may have applied *)
(* nothing, and its log may lack entries that are committed later.    *)
ViewOf(p) ==
    LET l == leader[p] IN
    [partition |-> p, term |-> l.term, established |-> l.established, round |-> l.round,
     active |-> l.active, lastRemoval |-> l.lastRemoval,
     applied |-> IF l.established THEN committed[p] ELSE Empty,
     latest |-> IF l.established THEN Latest(p) ELSE committed[p]]
Newest == {ViewOf(p) : p \in Partition}

(* "read" is empty unless the entry is the commit point of the request. *)
Log(p, state, r, read) ==
    /\ leader[p].established
    /\ Len(tail[p]) < MaxTail
    /\ tail' = [tail EXCEPT ![p] = Append(@, [state |-> state, request |-> r, read |-> read])]
    /\ UNCHANGED <<committed, deposed, backup, reader, ids, order, misread>>
LogState(p, state) == Log(p, state, "", <<>>)

NewReader(keys) == [start |-> 0, first |-> {}, unconfirmed |-> keys, horizons |-> [p \in keys |-> 0]]

Init ==
    /\ committed = [p \in Partition |-> Empty]
    /\ tail = [p \in Partition |-> <<>>]
    /\ leader = [p \in Partition |-> [term |-> 1, established |-> TRUE, round |-> 0, active |-> {}, lastRemoval |-> 0]]
    /\ deposed = {} /\ sent = {} /\ round = 0 /\ cuts = {} /\ ids = {} /\ order = <<>> /\ misread = FALSE
    /\ reader = NewReader(ReadTwice)
    /\ spent = [elections |-> 0, timeouts |-> 0, retries |-> 0, late |-> 0]

-----------------------------------------------------------------------------
(* Logs and terms *)

Commit(p) ==
    /\ tail[p] # <<>>
    /\ LET e == Head(tail[p])
           removes == e.state.record # committed[p].record /\ Absent(e.state.record)
       IN /\ committed' = [committed EXCEPT ![p] = e.state]
          /\ leader' = [leader EXCEPT ![p].lastRemoval = IF removes THEN Len(e.state.record) ELSE @]
          /\ order' = IF e.read = <<>> THEN order ELSE Append(order, e.request)
          /\ misread' = (misread \/ \E q \in DOMAIN e.read : e.read[q] # Serial(order, q))
    /\ tail' = [tail EXCEPT ![p] = Tail(@)]
    /\ UNCHANGED <<deposed, backup, reader, ids, spent>>

(* The old leader gives up its attempts. Its tail may still be committed, *)
(* until a successor is established.                                      *)
Elect(p) ==
    /\ Spend("elections", MaxElections)
    /\ deposed' = deposed \cup {[ViewOf(p) EXCEPT !.active = {}]}
    /\ leader' = [leader EXCEPT ![p].term = @ + 1, ![p].established = FALSE,
                                ![p].active = IF Keeps("DecideOwnTerm") THEN {} ELSE @,
                                ![p].round = IF Keeps("DirectiveCarriesRound") THEN round ELSE 0]
    /\ UNCHANGED <<logs, backup, reader, ids, order, misread>>

Establish(p) ==
    /\ ~leader[p].established
    /\ leader' = [leader EXCEPT ![p].established = TRUE,
                                ![p].lastRemoval = IF Keeps("BarrierIsRemoval") THEN Len(committed[p].record) ELSE 0]
    /\ tail' = [tail EXCEPT ![p] = <<>>]
    /\ UNCHANGED <<committed, deposed, backup, reader, history>>

-----------------------------------------------------------------------------
(* Locks and messages *)

Conflict(r, other, p) == p \in Writes(r) \cup Writes(other)
IntentBlocks(state, r, p) == \E i \in state.intents : Conflict(r, i.id.request, p)
Blocked(v, id) ==
    LET p == v.partition IN
    \/ Keeps("IntentsConflict") /\ \E i \in v.latest.intents : i.id # id /\ Conflict(id.request, i.id.request, p)
    \/ Keeps("ReservationBlocks") /\ \E a \in v.active : a.reserved /\ Conflict(id.request, a.id.request, p)

(* The partitions that an attempt holds, and those that it asks for now. *)
Held(a) == {vote.at : vote \in a.votes} \cup (IF a.reserved THEN {Home(a.id.request)} ELSE {})
Wanted(a) ==
    LET missing == Keys(a.id.request) \ Held(a) IN
    IF ~a.reserved /\ (a.parallel \/ ~Keeps("LockOrder")) THEN {Home(a.id.request)}
    ELSE IF a.parallel THEN missing
    ELSE {p \in missing : \A q \in missing : p <= q}

IsActive(id) == \E a \in leader[Home(id.request)].active : a.id = id
Decides(state, id) == \E d \in state.decisions : d.id = id

MayAbort(v, id) ==
    /\ Keeps("AbortWhenEstablished") => v.established
    /\ Keeps("AbortNoNewerTerm") => id.term <= v.term
    /\ Keeps("AbortOnlyInactive") => \A a \in v.active : a.id # id
    /\ Keeps("AbortChecksState") => ~Decides(v.applied, id)
    /\ Keeps("AbortChecksTail") => ~Decides(v.latest, id) \/ Decides(v.applied, id)

MayAck(v, intent) ==
    /\ Keeps("AckWhenEstablished") => v.established
    /\ Keeps("AckFromIntentTerm") => v.term >= intent.revision.term
    /\ Keeps("AckAfterCommit") => intent \notin v.applied.intents
    /\ Keeps("AckChecksTail") => intent \notin v.latest.intents

(* "at" is the participant, which sends or receives the message. Prepares, *)
(* refusals and aborts are safe without a round, so they carry none here.  *)
Message(type, id, at, body, r) == [type |-> type, id |-> id, at |-> at, body |-> body, round |-> r]
Carried(v, rule) == IF Keeps(rule) THEN v.round ELSE 0

FromHome(v) ==
    LET decisions == {d \in (IF Keeps("ResolveAfterCommit") THEN v.applied ELSE v.latest).decisions :
                          Keeps("NewLeaderResumes") \/ d.id.term = v.term}
        aborted == {id \in ids : Home(id.request) = v.partition /\ MayAbort(v, id)}
        released == IF Keeps("ReadLocksHeld") THEN {} ELSE {d \in v.latest.decisions : d.at \notin Writes(d.id.request)}
    IN UNION {{Message("prepare", a.id, p, <<>>, 0) : p \in Wanted(a) \ {v.partition}} : a \in v.active}
       \cup {Message("commit", d.id, d.at, d, Carried(v, "CommitCarriesRound")) : d \in decisions \cup released}
       \cup UNION {{Message("abort", id, p, <<>>, 0) : p \in Participants(id.request)} : id \in aborted}

FromParticipant(v) ==
    LET p == v.partition
        state == IF Keeps("VoteAfterCommit") THEN v.applied ELSE v.latest
        tried == {a \in UNION {leader[h].active : h \in Partition \ {p}} : a.parallel /\ p \in Wanted(a)}
        decided == {d \in UNION {committed[h].decisions : h \in Partition} : d.at = p}
    IN {Message("vote", i.id, p, [intent |-> i, record |-> state.record], Carried(v, "VoteCarriesRound")) :
            i \in state.intents}
       \cup {Message("refusal", a.id, p, <<>>, 0) :
                a \in {a \in tried : Keeps("ParallelNeverWaits") /\ Blocked(v, a.id)}}
       \cup {Message("ack", d.id, p, <<>>, Carried(v, "AckCarriesRound")) : d \in {d \in decided : MayAck(v, d)}}

Outbox(views) == UNION {FromHome(v) \cup FromParticipant(v) : v \in views}

(* A leader answers a higher round (Cut) before it handles the message. *)
Receives(p, m) == leader[p].established /\ m.round <= leader[p].round

-----------------------------------------------------------------------------
(* The home *)

Attempt(r, parallel) ==
    [id |-> [request |-> r, term |-> leader[Home(r)].term, counter |-> Cardinality({id \in ids : id.request = r})],
     parallel |-> parallel, reserved |-> FALSE, votes |-> {}]
Replace(p, old, new) == leader' = [leader EXCEPT ![p].active = (@ \ old) \cup new]

(* A retry joins an active attempt, so it begins only if there is none. *)
Begin(r) ==
    LET a == Attempt(r, Cardinality(Participants(r)) > 1) IN
    /\ Participants(r) # {}
    /\ leader[Home(r)].established
    /\ \A other \in leader[Home(r)].active : other.id.request # r
    /\ IF a.id.counter = 0 THEN UNCHANGED spent ELSE Spend("retries", MaxRetries)
    /\ Replace(Home(r), {}, {a})
    /\ ids' = ids \cup {a.id}
    /\ UNCHANGED <<logs, deposed, backup, reader, order, misread>>

Reserve(p, a) ==
    /\ p \in Wanted(a)
    /\ Keeps("ReservationWaits") => ~IntentBlocks(Latest(p), a.id.request, p)
    /\ Replace(p, {a}, {[a EXCEPT !.reserved = TRUE]})
    /\ UNCHANGED <<logs, deposed, backup, reader, history>>

OnVote(p, a, m) ==
    /\ m.type = "vote" /\ m.id = a.id /\ m.at \in Wanted(a) /\ Receives(p, m)
    /\ Replace(p, {a}, {[a EXCEPT !.votes = @ \cup {[at |-> m.at] @@ m.body}]})
    /\ UNCHANGED <<logs, deposed, backup, reader, history>>

OnRefusal(p, a, m) ==
    LET next == Attempt(a.id.request, FALSE) IN
    /\ m.type = "refusal" /\ m.id = a.id
    /\ Replace(p, {a}, {next})
    /\ ids' = ids \cup {next.id}
    /\ UNCHANGED <<logs, deposed, backup, reader, order, misread, spent>>

TimeOut(p, a) ==
    /\ Spend("timeouts", MaxTimeouts)
    /\ Replace(p, {a}, {})
    /\ UNCHANGED <<logs, deposed, backup, reader, ids, order, misread>>

(* A decision is the set of the intents that it commits. *)
Decide(p, a) ==
    LET r == a.id.request
        s == Latest(p)
        read == [q \in Keys(r) |-> IF q = p THEN s.record ELSE (CHOOSE vote \in a.votes : vote.at = q).record]
    IN /\ Held(a) = Keys(r)
       /\ IF Keeps("IdempotencyRecord") /\ r \in s.done
          THEN UNCHANGED <<logs, deposed, backup, reader, ids, order, misread>>
          ELSE Log(p, [s EXCEPT !.record = Changed(@, r, p), !.done = @ \cup {r},
                                !.decisions = @ \cup {vote.intent : vote \in a.votes}], r, read)
       /\ Replace(p, {a}, {})
       /\ UNCHANGED spent

Forget(p, id, messages) ==
    /\ Decides(committed[p], id) /\ Decides(Latest(p), id)
    /\ Keeps("ForgetAfterAcks") =>
           \A q \in Participants(id.request) :
               \E m \in messages : m.type = "ack" /\ m.id = id /\ m.at = q /\ Receives(p, m)
    /\ LogState(p, [Latest(p) EXCEPT !.decisions = {d \in @ : d.id # id}])
    /\ UNCHANGED <<leader, spent>>

-----------------------------------------------------------------------------
(* A participant *)

IntentsOf(p, id) == {i \in Latest(p).intents : i.id = id}

(* The index in a revision only has to distinguish the intents of one ID. *)
OnPrepare(m) ==
    LET p == m.at
        old == IntentsOf(p, m.id)
        late == ~IsActive(m.id) \/ old # {}
        intent == [id |-> m.id, at |-> p,
                   revision |-> [term |-> leader[p].term, index |-> IF late THEN spent.late + 1 ELSE 0]]
    IN /\ m.type = "prepare"
       /\ Keeps("SameRevision") => old = {}
       /\ ~Blocked(ViewOf(p), m.id)
       /\ IF late THEN Spend("late", MaxLate) ELSE UNCHANGED spent
       /\ LogState(p, [Latest(p) EXCEPT !.intents = (@ \ old) \cup {intent}])
       /\ UNCHANGED leader

OnCommit(m) ==
    /\ m.type = "commit" /\ Receives(m.at, m)
    /\ \E i \in IntentsOf(m.at, m.id) :
           /\ Keeps("ExactRevision") => i = m.body
           /\ LogState(m.at, [Latest(m.at) EXCEPT !.intents = @ \ {i}, !.record = Changed(@, m.id.request, m.at)])
    /\ UNCHANGED <<leader, spent>>

OnAbort(m) ==
    /\ m.type = "abort"
    /\ \E i \in IntentsOf(m.at, m.id) : LogState(m.at, [Latest(m.at) EXCEPT !.intents = @ \ {i}])
    /\ UNCHANGED <<leader, spent>>

-----------------------------------------------------------------------------
(* Requests without locks *)

WriteOneKey(r) ==
    LET p == Home(r)
        s == Latest(p)
        locks == {i \in s.intents : Keeps("ReadsLock") \/ p \in Writes(i.id.request)}
    IN /\ Participants(r) = {} /\ r \notin s.done
       /\ Keeps("WritesWait") => locks = {}
       /\ Log(p, [s EXCEPT !.record = Append(@, r), !.done = @ \cup {r}], r, p :> s.record)
       /\ UNCHANGED <<leader, spent>>

(* The leaders that may answer a read now. Lease.tla shows that a deposed *)
(* leader does not.                                                       *)
Readable ==
    {v \in Newest \cup (IF Keeps("ReadIsConfirmed") THEN {} ELSE deposed) :
        /\ v.established
        /\ Keeps("ReadsWait") => \A i \in v.applied.intents : v.partition \notin Writes(i.id.request)}

(* The last removal serves as the revision of an absent key. *)
Version(v) ==
    [at |-> v.partition, value |-> Value(v.applied.record),
     revision |-> IF ~Absent(v.applied.record) THEN Len(v.applied.record)
                  ELSE IF Keeps("RemovalsTracked") THEN v.lastRemoval ELSE 0]
Unread == ReadTwice \ {version.at : version \in reader.first}

(* An earlier read of other keys has reported up to which revision all *)
(* versions have taken effect. An intent holds the next revision.      *)
LearnHorizon(v) ==
    /\ v.established /\ v.partition \in reader.unconfirmed
    /\ Keeps("HorizonKnownBefore") => reader.first = {}
    /\ reader' = [reader EXCEPT !.horizons[v.partition] =
           Len(v.applied.record) + IF Keeps("IntentLimitsHorizon") \/ v.applied.intents = {} THEN 0 ELSE 1]
    /\ UNCHANGED <<logs, leader, deposed, backup, history>>

ReadFirst(v) ==
    /\ v.partition \in Unread \cap reader.unconfirmed
    /\ reader' = [reader EXCEPT !.first = @ \cup {Version(v)}, !.start = IF reader.first = {} THEN Len(order) ELSE @]
    /\ UNCHANGED <<logs, leader, deposed, backup, history>>

Respond ==
    /\ reader' = NewReader({})
    /\ misread' = (misread \/ ~\E n \in reader.start..Len(order) :
           \A version \in reader.first : version.value = Value(Serial(SubSeq(order, 1, n), version.at)))

(* Versions within the horizons were all current when the request began. *)
SkipSecondRead ==
    /\ Unread = {} /\ \A version \in reader.first : version.revision <= reader.horizons[version.at]
    /\ Respond
    /\ UNCHANGED <<logs, leader, deposed, backup, ids, order, spent>>

(* If the version differs, the request locks, like any other in Catalog. *)
ReadAgain(v) ==
    /\ Unread = {} /\ v.partition \in reader.unconfirmed
    /\ Keeps("SecondRead") => Version(v) \in reader.first
    /\ IF reader.unconfirmed = {v.partition}
       THEN Respond
       ELSE reader' = [reader EXCEPT !.unconfirmed = @ \ {v.partition}] /\ UNCHANGED misread
    /\ UNCHANGED <<logs, leader, deposed, backup, ids, order, spent>>

-----------------------------------------------------------------------------
(* Restore points *)

BeginRound ==
    /\ round < MaxRounds
    /\ round' = round + 1
    /\ UNCHANGED <<logs, leader, deposed, cuts, reader, history>>

Answer(v, r) == cuts' = cuts \cup {[at |-> v.partition, round |-> r, state |-> v.applied]}

(* A leader learns of a round, from the controller or from a message. *)
Cut(p, r) ==
    /\ Keeps("CutWhenEstablished") => leader[p].established
    /\ \/ r > leader[p].round
       \/ r < leader[p].round /\ ~Keeps("NoLowerRound")
       \/ r = leader[p].round /\ leader[p].term > 1 /\ ~Keeps("NewLeaderSkipsRound")
    /\ Answer(ViewOf(p), r)
    /\ leader' = [leader EXCEPT ![p].round = IF r > @ THEN r ELSE @]
    /\ UNCHANGED <<logs, deposed, round, reader, history>>

(* A leader confirms its lease before it answers, so a deposed one does not. *)
CutByDeposed(v) ==
    /\ ~Keeps("CutOfNewestTerm")
    /\ v.established /\ round > v.round
    /\ Answer(v, round)
    /\ UNCHANGED <<logs, leader, deposed, round, reader, history>>

RestorePoints ==
    {point \in [Partition -> cuts] :
        \A p, q \in Partition : point[p].at = p /\ (Keeps("OneRound") => point[p].round = point[q].round)}

Replay(point, p) ==
    LET state == point[p].state
        Commits(home, i) == IF Keeps("ReplayExactRevision") THEN i \in home.decisions ELSE Decides(home, i.id)
        decided == {i \in state.intents : p \in Writes(i.id.request) /\ Commits(point[Home(i.id.request)].state, i)}
    IN IF decided = {} \/ ~Keeps("ReplayResolves") THEN state.record
       ELSE Append(state.record, (CHOOSE i \in decided : TRUE).id.request)

-----------------------------------------------------------------------------
(* What the leaders do on their own, given these messages. *)
Work(messages) ==
    \/ \E p \in Partition :
           \/ Commit(p) \/ Establish(p)
           \/ \E r \in 1..round : Cut(p, r)
           \/ \E id \in ids : Forget(p, id, messages)
           \/ \E a \in leader[p].active :
                  Reserve(p, a) \/ Decide(p, a) \/ \E m \in messages : OnVote(p, a, m) \/ OnRefusal(p, a, m)
    \/ \E m \in messages : OnPrepare(m) \/ OnCommit(m) \/ OnAbort(m)

Environment ==
    \/ \E r \in Requests : Begin(r) \/ WriteOneKey(r)
    \/ \E p \in Partition : Elect(p) \/ \E a \in leader[p].active : TimeOut(p, a)
    \/ reader.unconfirmed # {} /\ \E v \in Readable : ReadFirst(v) \/ ReadAgain(v)
    \/ reader.unconfirmed # {} /\ (SkipSecondRead \/ \E v \in Newest : LearnHorizon(v))
    \/ BeginRound \/ \E v \in deposed : CutByDeposed(v)

(* Messages that can have no further effect are dropped, which merges states. *)
Matters(m) ==
    CASE m.type \in {"vote", "refusal"} -> IsActive(m.id)
      [] m.type = "prepare" -> IsActive(m.id) \/ spent.late < MaxLate
      [] m.type = "ack" -> Decides(committed[Home(m.id.request)], m.id)
      [] OTHER -> TRUE

Next ==
    /\ Work(sent) \/ Environment
    /\ \E all \in {sent \cup Outbox(Newest \cup deposed)'} :
           sent' = {m \in all : Matters(m)' /\ \A r \in 0..m.round : r = m.round \/ [m EXCEPT !.round = r] \notin all}

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* A key has only changes of committed requests. It has each of them, or *)
(* else an intent that the home's decision will resolve.                 *)
Atomic ==
    \A p \in Partition :
        LET applied == Range(committed[p].record)
            pending == {i.id.request : i \in committed[p].intents \cap UNION {committed[h].decisions : h \in Partition}}
        IN applied \subseteq Range(order) /\ Range(Serial(order, p)) \subseteq applied \cup pending

AtMostOnce == \A s \in {order} \cup {committed[p].record : p \in Partition} : Cardinality(Range(s)) = Len(s)

(* A commit point lies between a request and its response, so "order" respects *)
(* real time. The second conjunct is a single-key read at any moment.          *)
StrictlySerializable == ~misread /\ \A v \in Readable : v.applied.record = Serial(order, v.partition)

(* A restore point is the result of some committed requests, among them *)
(* every request whose changes one of them has read.                    *)
RestoresAreConsistent ==
    \A point \in RestorePoints :
        LET restored == UNION {Range(Replay(point, p)) : p \in Partition} IN
        /\ \A p \in Partition : Replay(point, p) = Serial(SelectSeq(order, LAMBDA r : r \in restored), p)
        /\ \A i, j \in DOMAIN order :
               i < j /\ order[j] \in restored /\ Writes(order[i]) \cap Keys(order[j]) # {} => order[i] \in restored

(* While anything is open, a leader can take a step without a timeout, and *)
(* with only the messages that are sent repeatedly. No step can be taken   *)
(* forever, so every lock is eventually released.                          *)
NeverStuck ==
    (\E p \in Partition : leader[p].active # {} \/ committed[p].intents # {} \/ committed[p].decisions # {}) =>
        \E messages \in {{m \in Outbox(Newest) : m.type = "abort" => Keeps("ParticipantAsks")}} : ENABLED Work(messages)
=============================================================================
