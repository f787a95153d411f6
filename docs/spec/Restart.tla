------------------------------ MODULE Restart ------------------------------
(***************************************************************************)
(* One voter restarts from an older copy of its disk, or without its last  *)
(* write (E32, RestartWait), within the bounds of Model.                   *)
(*                                                                         *)
(* The wait never ends here, because the promise holds only while the      *)
(* others return within it. The pre-votes are a condition of the step that *)
(* starts an election, and not messages. Other restarts are left out,      *)
(* because an unconfirmed voter allows no more than a confirmed one.       *)
(***************************************************************************)
EXTENDS Model

VARIABLES
    restored,       \* the server that has forgotten something, or Nobody
    isConfirmed     \* whether it has led since then, or caught up with a leader

HasLedItsTerm(i) == node[i].term \in DOMAIN led /\ i \in led[node[i].term].by

(* The two cases that no wait can cover. *)
IsDeposedLeader(j) == HasLedItsTerm(j) /\ \E t \in DOMAIN led : t > node[j].term
IsInElection(j) == node[j].role = "candidate"

(* Server i returns in term t with n entries, and has forgotten its vote. The leader still counts *)
(* its acknowledgements. A copy from before the first entry is not covered.                       *)
Forget(i, t, n) ==
    /\ restored = Nobody
    /\ TermAt(disk[i].log, n) <= t
    /\ \A j \in Server \ {i} : ~IsDeposedLeader(j) /\ ~IsInElection(j)
    /\ LET log == Prefix(disk[i].log, n)
       IN  /\ disk' = [disk EXCEPT ![i] = [term |-> t, vote |-> Nobody, log |-> log]]
           /\ node' = [node EXCEPT ![i] =
                  [role |-> "follower", term |-> t, vote |-> Nobody, log |-> log, commit |-> 0]]
    /\ msgs' = Of("Ack")
    /\ restored' = i
    /\ isConfirmed' = FALSE
    /\ UNCHANGED <<writes, led, crashes>>

(* Server i has all that it has acknowledged to the leader of its term. An entry of that term     *)
(* proves that no committed entry of an earlier term follows.                                     *)
HasCaughtUp(i) ==
    \E l \in Server :
        /\ node[l].role = "leader" /\ node[l].term = node[i].term
        /\ \/ Len(node[i].log) >= MatchIndex(l, i) /\ Last(node[i].log).term = node[i].term
           \/ ~Keeps("only catching up confirms")

MayStartElection(i) ==
    LET conf   == ConfOf(node[i].log)
        grants == {i} \cup {j \in Server : CouldVoteFor(j, AsksFirst(i, node[i]))}
    IN  /\ IsQuorum(grants, conf)
        /\ \/ IsQuorum(IF isConfirmed THEN grants ELSE grants \ {restored}, conf)
           \/ Voters(conf) \subseteq grants
           \/ HasLedItsTerm(i) /\ (i # restored \/ ~Keeps("a restarted leader waits too"))
           \/ ~Keeps("a restarted voter waits")

(* The search begins after the first election, when all servers have the leader's entry. *)
RestartInit ==
    \E l \in Server :
        /\ node = [i \in Server |-> [role |-> IF i = l THEN "leader" ELSE "follower", term |-> 1,
                                     vote |-> l, log |-> <<Entry(1)>>, commit |-> 1]]
        /\ disk = [i \in Server |-> Image(node[i])]
        /\ writes = [i \in Server |-> <<>>]
        /\ msgs = {Ack(i, 1, 1) : i \in Server \ {l}}
        /\ led = <<[by |-> {l}, log |-> <<Entry(1)>>, commit |-> 1]>>
        /\ crashes = 0
        /\ restored = Nobody
        /\ isConfirmed = TRUE

RestartNext ==
    \/ /\ ModelNext
       /\ \A i \in Server :
              node'[i].role = "candidate" /\ node'[i].term > node[i].term => MayStartElection(i)
       /\ \A i \in Server :     \* fewer states: the commit index of a follower decides nothing here
              node'[i].commit # node[i].commit => node[i].role = "leader"
       /\ restored' = restored
       /\ isConfirmed' = (isConfirmed \/ HasCaughtUp(restored)')
    \/ \E i \in Server : \E t \in 1..disk[i].term, n \in 1..Len(disk[i].log) : Forget(i, t, n)
=============================================================================
