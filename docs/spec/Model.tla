------------------------------- MODULE Model -------------------------------
(* Quorate within bounds, so that TLC can visit all states. *)
EXTENDS Quorate, TLC

CONSTANTS MaxTerm, MaxLog, MaxWrites, MaxCrashes, MaxChanges,
    Leaders,        \* the only candidates of term 1, 2 and so on; <<>> for no limit
    Heard           \* the only terms whose entries arrive; {} for no limit

VARIABLE crashes

Changes(log) == Cardinality({n \in 1..Len(log) : log[n].conf # NoConf})

Bounds ==
    /\ crashes <= MaxCrashes
    /\ Heard = {} \/ \A a \in Of("Ack") : a.term \in Heard
    /\ \A i \in Server : /\ node[i].term <= MaxTerm
                         /\ Len(node[i].log) <= MaxLog
                         /\ Len(writes[i]) <= MaxWrites
                         /\ Changes(node[i].log) <= MaxChanges
                         /\ \/ Leaders = <<>>
                            \/ node[i].role \notin {"candidate", "leader"}
                            \/ Leaders[node[i].term] = i

ModelInit == Init /\ crashes = 0

(* Steps without a change are skipped. *)
ModelNext ==
    \/ Step /\ vars' # vars /\ UNCHANGED crashes
    \/ crashes < MaxCrashes /\ crashes' = crashes + 1 /\ \E i \in Server : Crash(i, 0)

(* A .cfg file can replace an action or a set by these, to leave it out. *)
Never(i) == FALSE
NoTerms == {}

(* A .cfg file can replace Reconfigure by this: leaders remove voters that never lead. *)
RemoveOne(i) ==
    \E gone \in ConfOf(node[i].log).voters \ {Leaders[t] : t \in 1..Len(Leaders)} :
        ChangeSimply(i, ConfOf(node[i].log).voters \ {gone})

(* Or by this: leaders add or remove one voter. *)
ChangeOne(i) ==
    LET voters == ConfOf(node[i].log).voters
    IN  \E j \in Server : voters # {j} /\
            ChangeSimply(i, IF j \in voters THEN voters \ {j} ELSE voters \cup {j})

(* Values of Leaders, because a .cfg file cannot contain sequences. *)
Anybody == <<>>
OneTwoOneTwo == LET two == CHOOSE pair \in Server \X Server : pair[1] # pair[2]
                IN  two \o two

Symmetry ==
    IF Leaders = <<>> THEN Permutations(FirstVoters) \cup Permutations(Server \ FirstVoters)
    ELSE Permutations(Server \ {Leaders[t] : t \in 1..Len(Leaders)})
=============================================================================
