------------------------------ MODULE Restores ------------------------------
(***************************************************************************)
(* One worker's disk is rolled back to a snapshot of itself.  The copy has *)
(* forgotten terms and entries that it acknowledged, so it must never vote *)
(* [19].  This module adds starts, registration and watermarks to          *)
(* Replication.tla, for that one worker.                                   *)
(*                                                                         *)
(* The rollback happens only outside the window that cannot be detected:   *)
(* the snapshot lacks something that the controller has recorded.  A copy  *)
(* that is recognized stays unregistered.  Its quarantine is a lost disk,  *)
(* which Replication.tla covers.  To keep the model small, the snapshot is *)
(* from the worker's first start, and is restored during the first term.   *)
(***************************************************************************)
EXTENDS Replication

CONSTANT MaxStarts      \* a bound on the worker's restarts, failed ones included

VARIABLES
    victim,         \* the worker whose disk is rolled back
    starts,         \* the count of starts on its disk
    watermark,      \* on its disk: its last confirmed start, and the sequence number of its log
    registered,     \* whether the controller has registered its running process
    lastStart,      \* the controller: the count of the start that it registered last
    recorded,       \* the controller: the watermark that it has recorded
    snapshot        \* whether it was taken or used, and its contents

ours == <<victim, starts, watermark, registered, lastStart, recorded, snapshot>>

Stored == [held |-> held[victim], term |-> term[victim], log |-> onDisk[victim]]

InitOfRestores ==
    /\ Init
    /\ victim \in Initial
    /\ starts = 0
    /\ watermark = [confirmed |-> 0, sequence |-> 0]
    /\ registered = TRUE
    /\ lastStart = 0
    /\ recorded = watermark
    /\ snapshot = [state |-> "none"]

(* The protocol, in which a worker that is not registered does nothing.  Every write to the disk
   raises the sequence number.  It is only ever compared with the snapshot's, so two values do:
   0 up to the snapshot, and 1 after the first write that the snapshot lacks. *)
Protocol ==
    /\ Decide \/ \E w \in Worker : (w # victim \/ registered) /\ Act(w)
    /\ started' > 1 => snapshot.state = "used"
    /\ UNCHANGED <<victim, starts, registered, lastStart, recorded, snapshot>>
    /\ watermark' = IF Stored' # Stored /\ snapshot.state = "taken"
                    THEN [watermark EXCEPT !.sequence = 1] ELSE watermark

(* A heartbeat arrives, and its watermark is recorded.  That may be any time later, or never. *)
Report ==
    /\ registered
    /\ snapshot.state = "taken"
    /\ recorded' = watermark
    /\ UNCHANGED <<vars, victim, starts, watermark, registered, lastStart, snapshot>>

TakeSnapshot ==
    /\ snapshot.state = "none"
    /\ snapshot' = [state |-> "taken", stored |-> Stored, starts |-> starts, watermark |-> watermark]
    /\ UNCHANGED <<vars, victim, starts, watermark, registered, lastStart, recorded>>

(* The process ends, and a new one starts on a disk with these contents and this count. *)
StartOn(stored, count) ==
    /\ incarnation[victim] < MaxStarts
    /\ incarnation' = [incarnation EXCEPT ![victim] = @ + 1]
    /\ starts' = count + 1
    /\ registered' = FALSE
    /\ held' = [held EXCEPT ![victim] = stored.held]
    /\ term' = [term EXCEPT ![victim] = stored.term]
    /\ onDisk' = [onDisk EXCEPT ![victim] = stored.log]
    /\ log' = [log EXCEPT ![victim] = stored.log]
    /\ leads' = [leads EXCEPT ![victim] = FALSE]
    /\ confirmed' = [confirmed EXCEPT ![victim] = 0]
    /\ UNCHANGED <<decided, disk, dropTerm, led, committed, spent, victim, lastStart, recorded>>

(* The original restarts once, and the copy as often as the bound allows. *)
Restart ==
    /\ snapshot.state = "used" \/ (snapshot.state = "taken" /\ starts = 0)
    /\ StartOn(Stored, starts)
    /\ UNCHANGED <<watermark, snapshot>>

RollBack ==
    /\ snapshot.state = "taken"
    /\ snapshot.watermark.confirmed < recorded.confirmed \/ snapshot.watermark.sequence < recorded.sequence
    /\ StartOn(snapshot.stored, snapshot.starts)
    /\ watermark' = snapshot.watermark
    /\ snapshot' = [state |-> "used"]

(* The controller registers a later start that is not behind the recorded watermark [19].  The
   worker writes the confirmation to its disk before it does anything else. *)
Register ==
    /\ ~registered
    /\ starts > lastStart
    /\ Keeps("StartIsConfirmed") => watermark.confirmed >= recorded.confirmed
    /\ Keeps("SequenceIsReported") => watermark.sequence >= recorded.sequence
    /\ registered' = TRUE
    /\ lastStart' = starts
    /\ watermark' = [watermark EXCEPT !.confirmed = starts]
    /\ UNCHANGED <<vars, victim, starts, recorded, snapshot>>

SpecOfRestores ==
    InitOfRestores /\ [][Protocol \/ Report \/ TakeSnapshot \/ Restart \/ RollBack \/ Register]_<<vars, ours>>

ViewOfRestores == <<View, ours>>
=============================================================================
