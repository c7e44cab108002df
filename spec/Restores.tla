------------------------------ MODULE Restores ------------------------------
(***************************************************************************)
(* One worker's disk is rolled back to a snapshot. The stale disk has lost *)
(* terms and entries that it acknowledged, so it must never vote [19].     *)
(*                                                                         *)
(* This module adds incarnations, registration and watermarks to           *)
(* Replication.tla, for that one worker. The rollback happens only outside *)
(* the undetectable window: the snapshot is missing something that the     *)
(* controller has recorded. A detected stale disk stays unregistered. Its  *)
(* quarantine is a lost disk, which Replication.tla covers.                *)
(*                                                                         *)
(* To keep the model small, the snapshot is from the worker's first        *)
(* incarnation, and is restored during the first term.                     *)
(***************************************************************************)
EXTENDS Replication

CONSTANT MaxStarts      \* a bound on the worker's restarts, failed ones included

VARIABLES
    victim,         \* the worker whose disk is rolled back
    starts,         \* the startup counter on its disk
    watermark,      \* on its disk: its last confirmed incarnation, and the sequence number of its log
    registered,     \* whether the controller has registered its running process
    lastStart,      \* the controller: the startup counter that it registered last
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

(* The protocol, in which an unregistered worker does nothing. Every disk   *)
(* write raises the sequence number. It is compared only with the           *)
(* snapshot's, so two values suffice: 0 up to the snapshot, and 1 after the *)
(* first later write.                                                       *)
Protocol ==
    /\ Decide \/ \E w \in Worker : (w # victim \/ registered) /\ Act(w)
    /\ started' > 1 => snapshot.state = "used"
    /\ UNCHANGED <<victim, starts, registered, lastStart, recorded, snapshot>>
    /\ watermark' = IF Stored' # Stored /\ snapshot.state = "taken"
                    THEN [watermark EXCEPT !.sequence = 1] ELSE watermark

(* A heartbeat arrives and its watermark is recorded, after any delay or *)
(* never.                                                                *)
Report ==
    /\ registered
    /\ snapshot.state = "taken"
    /\ recorded' = watermark
    /\ UNCHANGED <<vars, victim, starts, watermark, registered, lastStart, snapshot>>

TakeSnapshot ==
    /\ snapshot.state = "none"
    /\ snapshot' = [state |-> "taken", stored |-> Stored, starts |-> starts, watermark |-> watermark]
    /\ UNCHANGED <<vars, victim, starts, watermark, registered, lastStart, recorded>>

(* The process restarts on a disk with these contents and this startup *)
(* counter.                                                            *)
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

(* The original disk restarts once, and the stale one as often as the bound *)
(* allows.                                                                  *)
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

(* The controller registers a later incarnation that is not behind the     *)
(* recorded watermark [19]. The worker persists the confirmation before it *)
(* does anything else.                                                     *)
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
