------------------------------ MODULE Relaxed ------------------------------
(***************************************************************************)
(* Relaxed databases [53 to 56]. A leader releases an entry, and replies   *)
(* to its clients, once W members have written it, that is, handed it to   *)
(* their operating systems. Commits are as in Replication.tla.             *)
(*                                                                         *)
(* Here, `log` is what a worker has written and `onDisk` what it has       *)
(* synced. An entry that is only in the memory of a process is like one    *)
(* that it has not received. The action Crash of Replication.tla is a      *)
(* power failure. This module adds killed processes, which keep their log. *)
(*                                                                         *)
(* A released entry survives any number of killed processes together with  *)
(* one power failure or one lost disk. After more, only the committed      *)
(* entries do.                                                             *)
(*                                                                         *)
(* The model simplifies the code. An election after a restart waits for    *)
(* all members that have their disks, where the code waits for those that  *)
(* are not suspected, and for at most 3 s. It remembers a restart until    *)
(* the member has caught up, where the code assumes that this takes 3 s.   *)
(***************************************************************************)
EXTENDS Replication

CONSTANT MaxKills       \* a bound on the killed processes

VARIABLES
    written,        \* [Term -> the index that each follower has reported as written to its leader]
    restarted,      \* the workers that have not caught up since their last start
    acknowledged,   \* history: the entries on which replies have depended, with their term and durability
    kills           \* the killed processes so far

ours == <<written, restarted, acknowledged, kills>>

InitOfRelaxed ==
    /\ Init
    /\ written = [t \in Term |-> [w \in Worker |-> 0]]
    /\ restarted = {}
    /\ acknowledged = {}
    /\ kills = 0

(* A follower reports what it has written and its leader has confirmed [53]. *)
AcknowledgeWritten(w) ==
    /\ ~leads[w]
    /\ Member(w) \in terms[term[w]].members
    /\ confirmed[w] > Max({written[term[w]][w], Durable(w)})
    /\ written' = [written EXCEPT ![term[w]][w] = confirmed[w]]
    /\ UNCHANGED <<vars, restarted, acknowledged, kills>>

(* The leader replies to a request that depends on the entry i, which W    *)
(* members have written [53]. Only a relaxed request does that before the  *)
(* commit [54].                                                            *)
Release(w, i, isRelaxed) ==
    LET t == term[w]
        has == {m \in terms[t].members :
                    m = Member(w) \/ Max({written[t][WorkerOf(m)], led[t].acked[WorkerOf(m)]}) >= i}
    IN  /\ leads[w]
        /\ led[t].commit > 0
        /\ i \in (led[t].commit + 1)..Len(log[w])
        /\ Keeps("ReleaseOnQuorum") => Cardinality(has) >= WriteQuorum
        /\ Keeps("OnlyRelaxedAreReleased") => isRelaxed
        /\ acknowledged' = acknowledged \cup {[index |-> i, entry |-> log[w][i], in |-> t, isRelaxed |-> isRelaxed]}
        /\ UNCHANGED <<vars, written, restarted, kills>>

(* A process is killed. Its next start syncs what the operating system has. *)
Kill(w) ==
    LET left == IF Keeps("KillKeepsWritten") THEN log[w] ELSE onDisk[w]
    IN  /\ kills < MaxKills
        /\ log[w] # onDisk[w]
        /\ kills' = kills + 1
        /\ incarnation' = [incarnation EXCEPT ![w] = @ + 1]
        /\ log' = [log EXCEPT ![w] = left]
        /\ onDisk' = [onDisk EXCEPT ![w] = left]
        /\ leads' = [leads EXCEPT ![w] = FALSE]
        /\ confirmed' = [confirmed EXCEPT ![w] = 0]
        /\ restarted' = restarted \cup {w}
        /\ UNCHANGED <<decided, disk, held, term, dropTerm, led, committed, spent, written, acknowledged>>

(* The controller cannot tell a killed process from a power failure. It    *)
(* elects from the replies of members that have not restarted, or else     *)
(* from those of all members that still have their disks [56].             *)
ElectCarefully(w) ==
    /\ Elect(started, w)
    /\ Keeps("RestartAwaitsOthers") =>
        \E those \in SUBSET answers :
            LET who == {a.member : a \in those}
            IN  /\ Complete(who)
                /\ \E a \in those : WorkerOf(a.member) = w /\ \A b \in those : NotAfter(b.last, a.last)
                /\ \/ \A m \in who : WorkerOf(m) \notin restarted
                   \/ \A m \in Fenced : m = Member(WorkerOf(m)) => m \in who

HasCaughtUp(w) == led[term[w]].log # <<>> /\ log[w] = led[term[w]].log /\ (leads[w] \/ confirmed[w] > 0)

Protocol ==
    /\ \/ StartTerm
       \/ \E t \in Term : Establish(t)
       \/ \E w \in Worker : ElectCarefully(w) \/ Act(w)
    /\ restarted' = {w \in Worker :
            /\ disk'[w] = disk[w]
            /\ incarnation'[w] # incarnation[w] \/ (w \in restarted /\ ~HasCaughtUp(w)')}
    /\ UNCHANGED <<written, acknowledged, kills>>

NextOfRelaxed ==
    \/ Protocol
    \/ \E w \in Worker :
        \/ Kill(w)
        \/ term[w] > 0 /\ AcknowledgeWritten(w)
        \/ \E i \in 1..MaxIndex, isRelaxed \in BOOLEAN : Release(w, i, isRelaxed)

SpecOfRelaxed == InitOfRelaxed /\ [][NextOfRelaxed]_<<vars, ours>>

-----------------------------------------------------------------------------
(* Invariants. *)

Survives(a) ==
    \A w \in Worker : (leads[w] \/ IsElected(w)) /\ a.in < term[w] => a.index <= Len(log[w]) /\ log[w][a.index] = a.entry

(* Every later leader has a released entry, unless two machines have failed. *)
ReleasedSurvives == spent.crashes + spent.losses <= 1 => \A a \in acknowledged : Survives(a)

(* The replies of durable databases hold whatever fails. *)
DurableSurvives == \A a \in acknowledged : a.isRelaxed \/ Survives(a)

ViewOfRelaxed == <<View, restarted, acknowledged, kills,
    [t \in Term |-> IF \E w \in Worker : leads[w] /\ term[w] = t THEN written[t] ELSE <<>>]>>
=============================================================================
