------------------------------ MODULE Healing ------------------------------
(***************************************************************************)
(* Which failures the rules of Replication.tla recover from.               *)
(*                                                                         *)
(* The leader and W - 1 followers hold the only entry, which is committed. *)
(* Then some workers are lost permanently, all at once. TLC explores every *)
(* continuation and prints, for each loss,                                 *)
(*                                                                         *)
(*   <<"serves", ...>>  if another write can be committed,                 *)
(*   <<"heals", ...>>   if a term with only live members can be established. *)
(*                                                                         *)
(* An outcome that is not printed is unreachable within the model's        *)
(* bounds.                                                                 *)
(***************************************************************************)
EXTENDS Replication

CONSTANTS
    Holders,    \* the workers that have the entry
    Losses      \* the sets of workers to lose

ASSUME TLCSet(1, {}) /\ TLCSet(2, {})

VARIABLE lost   \* the workers that were lost

Begin ==
    /\ Init
    /\ {w \in Worker : log[w] # <<>>} = Holders
    /\ lost = {}

(* Their disks are lost, and they do not return with new ones. *)
Lose(workers) ==
    /\ lost = {}
    /\ lost' = workers
    /\ disk' = [w \in Worker |-> IF w \in workers THEN 1 ELSE disk[w]]
    /\ held' = [w \in Worker |-> held[w] /\ w \notin workers]
    /\ term' = [w \in Worker |-> IF w \in workers THEN 0 ELSE term[w]]
    /\ log' = [w \in Worker |-> IF w \in workers THEN <<>> ELSE log[w]]
    /\ onDisk' = log'
    /\ leads' = [w \in Worker |-> leads[w] /\ w \notin workers]
    /\ confirmed' = [w \in Worker |-> IF w \in workers THEN 0 ELSE confirmed[w]]
    /\ UNCHANGED <<decided, incarnation, dropTerm, led, committed, spent>>

GoOn == lost # {} /\ Next /\ UNCHANGED lost /\ \A w \in lost : ~held'[w]

SpecOfHealing == Begin /\ [][(\E workers \in Losses : Lose(workers)) \/ GoOn]_<<vars, lost>>

-----------------------------------------------------------------------------
Serves == lost # {} /\ Len(committed) > 1

Heals ==
    /\ lost # {}
    /\ kept = {started}
    /\ \A m \in terms[started].members : Member(WorkerOf(m)) = m
    /\ \E w \in Worker : leads[w] /\ term[w] = started

Tell(register, word) ==
    lost \in TLCGet(register) \/ (PrintT(<<word, lost>>) /\ TLCSet(register, TLCGet(register) \cup {lost}))

(* A behaviour is explored until no further outcome can be printed: with    *)
(* too few live workers for a full configuration, nothing follows "serves". *)
CanHeal == Cardinality({w \in Worker : w \notin lost}) >= Cardinality(Initial)

IsTold == lost \in TLCGet(1) /\ (lost \in TLCGet(2) \/ ~CanHeal)

SomethingToTell ==
    /\ Serves => Tell(1, "serves")
    /\ Heals => Tell(2, "heals")
    /\ ~IsTold

ViewOfHealing == <<View, lost>>
=============================================================================
