------------------------------- MODULE Lease -------------------------------
(***************************************************************************)
(* The read lease of one partition, with clock drift. Numbers in brackets, *)
(* such as [12], refer to the rules of docs/protocol.md.                   *)
(*                                                                         *)
(* The result of Replication.tla is assumed: an elected leader has every   *)
(* committed entry. There are therefore no logs, and a value is the number *)
(* of committed writes.                                                    *)
(*                                                                         *)
(* Time passes in ticks. In each tick a clock advances by its rate, one of *)
(* `Rates`; any worker may have the slow or the fast clock. Only the       *)
(* remaining time of a promise and the age of a request matter, so there   *)
(* are no absolute times and the model is finite.                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
    Worker,         \* the members of the fixed configuration
    WriteQuorum,    \* W
    LeaseTime,      \* L, on the leader's clock
    Rates,          \* how far a clock may advance in one tick
    ReadsWait,      \* TRUE: also model reads that wait for a quorum
    Broken,         \* the rules that this model disables; {} for the protocol
    MaxTerm,        \* bounds of the model: terms started,
    MaxWrites,      \* writes committed,
    MaxCrashes,     \* total crashes,
    MaxMail         \* in-flight messages between a leader and another worker

Rules == {"GrantFromSending", "PromiseCoversDrift", "PromiseSurvives", "FenceWaits"}

ASSUME Broken \subseteq Rules
ASSUME WriteQuorum \in 1..Cardinality(Worker)

Max(S) == CHOOSE n \in S : \A m \in S : n >= m
Min(a, b) == IF a < b THEN a ELSE b
Term == 1..MaxTerm
Keeps(rule) == rule \notin Broken

FenceQuorum == Cardinality(Worker) - WriteQuorum + 1

(* L * (1 + drift) / (1 - drift): the lease on the slowest clock expires   *)
(* before the promise on the fastest [12]. LeaseTime is chosen so that the *)
(* division is exact.                                                      *)
Slowest == CHOOSE r \in Rates : \A s \in Rates : r <= s
PromiseTime == IF Keeps("PromiseCoversDrift") THEN (LeaseTime * Max(Rates)) \div Slowest ELSE LeaseTime

ASSUME (LeaseTime * Max(Rates)) % Slowest = 0

VARIABLES
    rate,       \* [Worker -> how far its clock advances in one tick]
    started,    \* the highest term started
    answers,    \* the workers that replied to its fence
    released,   \* the highest term whose leader is known to have released its lease
    leader,     \* [Term -> the elected leader, as a set of at most one]
    term,       \* [Worker -> its term, on disk]
    leads,      \* [Worker -> whether it leads its term]
    promise,    \* [Worker -> the remaining time of its promise, on its clock]
    promisedTo, \* [Worker -> the highest term for which it made a promise]
    mail,       \* in-flight requests and grants
    granted,    \* [Term -> [Worker -> the age of the latest granted request, on the leader's clock]]
    reading,    \* [Term -> the reads that wait for a quorum, at most one]
    value,      \* [Term -> the value that the term's leader would return]
    written,    \* the number of writes committed by all leaders
    crashes     \* crashes so far

vars == <<rate, started, answers, released, leader, term, leads, promise, promisedTo, mail, granted, reading,
    value, written, crashes>>

(* The leader serves once it has committed its barrier. *)
Serves(w) == leads[w] /\ value[term[w]] > 0

-----------------------------------------------------------------------------
(* Term 1 has an established leader. *)
Init ==
    /\ rate \in [Worker -> Rates]
    /\ started = 1
    /\ answers = {}
    /\ released = 0
    /\ \E w \in Worker :
        /\ leader = [t \in Term |-> IF t = 1 THEN {w} ELSE {}]
        /\ leads = [v \in Worker |-> v = w]
    /\ term = [w \in Worker |-> 1]
    /\ promise = [w \in Worker |-> 0]
    /\ promisedTo = [w \in Worker |-> 0]
    /\ mail = {}
    /\ granted = [t \in Term |-> [w \in Worker |-> LeaseTime]]
    /\ reading = [t \in Term |-> {}]
    /\ value = [t \in Term |-> IF t = 1 THEN 1 ELSE 0]
    /\ written = 1
    /\ crashes = 0

-----------------------------------------------------------------------------
(* The leader requests a lease; the request carries its send time [12]. *)
RequestLease(w) ==
    LET requests == {[what |-> "request", term |-> term[w], of |-> v, age |-> 0,
                      forRead |-> reading[term[w]] # {}] : v \in Worker \ {w}}
    IN  /\ Serves(w)
        /\ WriteQuorum > 1
        /\ ~requests \subseteq mail
        /\ \A v \in Worker : Cardinality({m \in mail : m.of = v /\ m.term = term[w]}) < MaxMail
        /\ mail' = mail \cup requests
        /\ UNCHANGED <<rate, started, answers, released, leader, term, leads, promise, promisedTo, granted, reading,
                value, written, crashes>>

(* Whether the term's leader can still use a grant. A deposed leader's    *)
(* delayed request could only make members wait longer, so it is omitted. *)
Lives(t) == \E w \in Worker : leads[w] /\ term[w] = t

(* A member promises not to reply to a fence for a fixed time from receipt *)
(* of the request [12].                                                    *)
Grant(m) ==
    LET w == m.of
    IN  /\ m.what = "request"
        /\ Lives(m.term)
        /\ m.term >= term[w]
        /\ mail' = (mail \ {m}) \cup {[m EXCEPT !.what = "grant"]}
        /\ term' = [term EXCEPT ![w] = m.term]
        /\ leads' = [leads EXCEPT ![w] = @ /\ m.term = term[w]]
        /\ promise' = [promise EXCEPT ![w] = Max({@, PromiseTime})]
        /\ promisedTo' = [promisedTo EXCEPT ![w] = Max({@, m.term})]
        /\ UNCHANGED <<rate, started, answers, released, leader, granted, reading, value, written, crashes>>

(* The grant arrives. It counts from when its request was sent [12]. *)
TakeGrant(m) ==
    LET age == IF Keeps("GrantFromSending") THEN m.age ELSE 0
    IN  /\ m.what = "grant"
        /\ Lives(m.term)
        /\ mail' = mail \ {m}
        /\ granted' = [granted EXCEPT ![m.term][m.of] = Min(@, age)]
        /\ reading' = [reading EXCEPT ![m.term] =
                IF m.forRead THEN {[r EXCEPT !.confirmed = @ \cup {m.of}] : r \in @} ELSE @]
        /\ UNCHANGED <<rate, started, answers, released, leader, term, leads, promise, promisedTo, value, written, crashes>>

(* W members, the leader among them, have granted requests sent less than L ago [13]. *)
HasLease(w) ==
    Cardinality({v \in Worker : v = w \/ granted[term[w]][v] < LeaseTime}) >= WriteQuorum

(* A read arrives and must be confirmed by requests sent from now on. The *)
(* value is read first [13]. `written` is the value that it must see.     *)
Read(w) ==
    /\ ReadsWait
    /\ Serves(w)
    /\ WriteQuorum > 1
    /\ reading[term[w]] = {}
    /\ reading' = [reading EXCEPT ![term[w]] = {[value |-> value[term[w]], written |-> written, confirmed |-> {w}]}]
    /\ UNCHANGED <<rate, started, answers, released, leader, term, leads, promise, promisedTo, mail, granted, value,
            written, crashes>>

(* The read completes, or its client disconnects. *)
EndRead(t) ==
    /\ reading[t] # {}
    /\ Lives(t)
    /\ reading' = [reading EXCEPT ![t] = {}]
    /\ mail' = {IF m.term = t THEN [m EXCEPT !.forRead = FALSE] ELSE m : m \in mail}
    /\ UNCHANGED <<rate, started, answers, released, leader, term, leads, promise, promisedTo, granted, value,
            written, crashes>>

(* A write or the barrier commits: W members, including the leader, accept *)
(* it and are in no higher term.                                           *)
Commit(w) ==
    /\ leads[w]
    /\ written < MaxWrites
    /\ \E takers \in SUBSET Worker :
        /\ w \in takers
        /\ Cardinality(takers) = WriteQuorum
        /\ \A v \in takers : term[v] <= term[w]
        /\ term' = [v \in Worker |-> IF v \in takers THEN term[w] ELSE term[v]]
        /\ leads' = [v \in Worker |-> leads[v] /\ (v = w \/ v \notin takers)]
    /\ written' = written + 1
    /\ value' = [value EXCEPT ![term[w]] = written + 1]
    /\ UNCHANGED <<rate, started, answers, released, leader, promise, promisedTo, mail, granted, reading, crashes>>

-----------------------------------------------------------------------------
(* A new term starts [1]. *)
StartTerm ==
    /\ started < MaxTerm
    /\ leader[started] # {}
    /\ started' = started + 1
    /\ answers' = {}
    /\ UNCHANGED <<rate, released, leader, term, leads, promise, promisedTo, mail, granted, reading, value, written, crashes>>

(* A fence reaches a replica, which stops granting leases and leading in *)
(* older terms. A leader releases its lease and reports that; the report *)
(* may be lost [2].                                                      *)
RaiseTerm(w) ==
    /\ term[w] < started
    /\ term' = [term EXCEPT ![w] = started]
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ released' \in IF leads[w] THEN {released, Max({released, term[w]})} ELSE {released}
    /\ UNCHANGED <<rate, started, answers, leader, promise, promisedTo, mail, granted, reading, value, written, crashes>>

(* The replica replies to the fence once every lease that it granted has *)
(* expired or been released [2].                                         *)
AnswerFence(w) ==
    /\ term[w] = started
    /\ leader[started] = {}
    /\ w \notin answers
    /\ promise[w] = 0 \/ released >= promisedTo[w] \/ ~Keeps("FenceWaits")
    /\ answers' = answers \cup {w}
    /\ UNCHANGED <<rate, started, released, leader, term, leads, promise, promisedTo, mail, granted, reading, value,
            written, crashes>>

(* The fence is complete, and a replica that replied and has every       *)
(* committed entry leads [3, 4]. It serves once its barrier is committed *)
(* [5].                                                                  *)
Lead(w) ==
    LET before == Max({t \in Term : t < started /\ leader[t] # {}})
    IN  /\ leader[started] = {}
        /\ w \in answers
        /\ term[w] = started
        /\ leader[before] \subseteq answers \/ Cardinality(answers) >= FenceQuorum
        /\ leader' = [leader EXCEPT ![started] = {w}]
        /\ leads' = [leads EXCEPT ![w] = TRUE]
        /\ answers' = {}
        /\ UNCHANGED <<rate, started, released, term, promise, promisedTo, mail, granted, reading, value, written, crashes>>

-----------------------------------------------------------------------------
(* Time passes at each clock's rate. A request older than the lease is *)
(* discarded, unless a read waits for it.                              *)
Tick ==
    LET clock(t) == rate[CHOOSE w \in Worker : leader[t] = {w}]
        older(age, t) == Min(LeaseTime, age + clock(t))
        mailLater == {[m EXCEPT !.age = older(@, m.term)] : m \in mail}
    IN  /\ promise' = [w \in Worker |-> IF promise[w] > rate[w] THEN promise[w] - rate[w] ELSE 0]
        /\ mail' = {m \in mailLater : m.age < LeaseTime \/ m.forRead}
        /\ granted' = [t \in Term |->
                IF leader[t] = {} THEN granted[t] ELSE [w \in Worker |-> older(granted[t][w], t)]]
        /\ UNCHANGED <<rate, started, answers, released, leader, term, leads, promisedTo, reading, value,
                written, crashes>>

(* A process restarts. Promises are not persisted, so it waits as if it had *)
(* just made one [21].                                                      *)
Crash(w) ==
    /\ crashes < MaxCrashes
    /\ crashes' = crashes + 1
    /\ leads' = [leads EXCEPT ![w] = FALSE]
    /\ promise' = [promise EXCEPT ![w] = IF Keeps("PromiseSurvives") THEN PromiseTime ELSE 0]
    /\ promisedTo' = [promisedTo EXCEPT ![w] = term[w]]
    /\ UNCHANGED <<rate, started, answers, released, leader, term, mail, granted, reading, value, written>>

Next ==
    \/ StartTerm
    \/ Tick
    \/ \E w \in Worker :
        RequestLease(w) \/ Read(w) \/ Commit(w) \/ RaiseTerm(w) \/ AnswerFence(w) \/ Lead(w) \/ Crash(w)
    \/ \E m \in mail : Grant(m) \/ TakeGrant(m)
    \/ \E t \in Term : EndRead(t)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Any leader that may serve a read now returns the latest write, and a   *)
(* read that waited for its quorum returns a value at least as new as its *)
(* arrival.                                                               *)
NoStaleRead ==
    \A w \in Worker : Serves(w) =>
        /\ HasLease(w) => value[term[w]] = written
        /\ \A r \in reading[term[w]] : Cardinality(r.confirmed) >= WriteQuorum => r.value >= r.written

OneLeaderPerTerm ==
    \A v, w \in Worker : leads[v] /\ leads[w] /\ term[v] = term[w] => v = w

-----------------------------------------------------------------------------
(* All workers are symmetric. *)
Symmetry == Permutations(Worker)

(* The state of a deposed leader is irrelevant. *)
View == <<rate, started, answers, released, leader, term, leads, promise, promisedTo, written, crashes,
    {m \in mail : Lives(m.term)},
    [t \in Term |-> IF Lives(t) THEN <<granted[t], reading[t], value[t]>> ELSE <<>>]>>
=============================================================================
