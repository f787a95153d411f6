------------------------------- MODULE Reads -------------------------------
(***************************************************************************)
(* Linearizable reads without a lease (§6.4, Reading, ReadRounds), within  *)
(* the bounds of Model. A read changes no other variable of the protocol.  *)
(*                                                                         *)
(* A read on a follower is also its question to the leader. The question   *)
(* stays in the network, so it can arrive late or twice. Each read has its *)
(* own round. A shared round begins after all of its reads, so it allows   *)
(* nothing more. The result of a read is the index up to which its server  *)
(* must apply the log before it answers.                                   *)
(***************************************************************************)
EXTENDS Model

CONSTANT MaxReads

(* The reads in the order of their beginning. Each one has these fields:   *)
(*   by, term   its server, and the term of that server at the beginning   *)
(*   floor      the number of entries that were committed then             *)
(*   round      NoRound, or the leader's commit index at the start of the  *)
(*              round, and the servers that have answered the round        *)
(*   isFresh    whether each answer so far reached the floor               *)
VARIABLE reads

NoRound == [index |-> 0, heard |-> {}]

Leads(i, r) == node[i].role = "leader" /\ node[i].term = reads[r].term

(* A new leader learns the commit index only with its own first commit (Q1). *)
KnowsCommit(i) == TermAt(node[i].log, node[i].commit) = node[i].term

Begin(i) ==
    /\ Len(reads) < MaxReads
    /\ node[i].term \in DOMAIN led
    /\ reads' = Append(reads, [by |-> i, term |-> node[i].term, floor |-> Len(Committed),
                               round |-> NoRound, isFresh |-> TRUE])

(* An answer also serves the earlier questions of the same server and term (Q20). *)
Answer(r, index) ==
    reads' = [q \in DOMAIN reads |->
        IF /\ reads[q].by = reads[r].by /\ reads[q].term = reads[r].term
           /\ q <= r \/ ~Keeps("an answer serves no later question")
        THEN [reads[q] EXCEPT !.isFresh = @ /\ index >= reads[q].floor,
                              !.round = NoRound]
        ELSE reads[q]]

(* A round whose index reaches the floor of its read also reaches those of all earlier reads. It   *)
(* cannot violate the property, so the search leaves it out, unless Matters is replaced by Always. *)
Matters(i, r) == node[i].commit < reads[r].floor
Always(i, r) == TRUE

BeginRound(i, r) ==
    /\ Leads(i, r) /\ Matters(i, r)
    /\ reads[r].round = NoRound
    /\ KnowsCommit(i) \/ ~Keeps("a commit in the own term before a round")
    /\ reads' = [reads EXCEPT ![r].round = [index |-> node[i].commit, heard |-> {i}]]

(* A server answers a message of the round. Earlier answers and questions prove nothing (Q3, Q19). *)
AnswerRound(j, r) ==
    /\ reads[r].round # NoRound
    /\ \/ node[j].term = reads[r].term
       \/ /\ ~Keeps("a round counts only its own answers")
          /\ \E a \in Of("Ack") : a.from = j /\ a.term = reads[r].term
    /\ reads' = [reads EXCEPT ![r].round.heard = @ \cup {j}]

EndRound(i, r) ==
    /\ Leads(i, r)
    /\ IsQuorum(reads[r].round.heard, ConfOf(node[i].log))
    /\ Answer(r, reads[r].round.index)

(* The read in one round trip (Q19). The asker was in the leader's term after the read began, and  *)
(* the leader still is. If the two are a quorum, no later leader was elected before the read.      *)
(* Servers also require a configuration that is not joint, which the property does not need.       *)
AnswerAtOnce(i, r) ==
    /\ node[i].role = "leader" /\ i # reads[r].by
    /\ node[i].term = reads[r].term \/ ~Keeps("a question counts only in its term")
    /\ KnowsCommit(i) \/ ~Keeps("a commit in the own term before a question counts")
    /\ \/ IsQuorum({i, reads[r].by}, ConfOf(node[i].log))
       \/ ~Keeps("the leader and the asker are a quorum")
    /\ Answer(r, node[i].commit)

Read(i) ==
    \/ Begin(i)
    \/ \E r \in DOMAIN reads :
           BeginRound(i, r) \/ AnswerRound(i, r) \/ EndRound(i, r) \/ AnswerAtOnce(i, r)

(* A .cfg file can replace Propose by this, to allow commands again. *)
AppendCommand(i) == LeaderAppends(i, Entry(node[i].term))

ReadsInit == ModelInit /\ reads = <<>>

(* Learners only ask here, because their logs and votes count for nothing. *)
AreLearnersIdle == \A i \in Server \ FirstVoters : node[i].log = <<>> /\ node[i].vote = Nobody

ReadsNext ==
    \/ ModelNext /\ AreLearnersIdle' /\ UNCHANGED reads
    \/ (\E i \in Server : Read(i)) /\ UNCHANGED <<vars, crashes>>

(* A read sees every entry that was committed when it began. *)
ReadsAreFresh == \A r \in DOMAIN reads : reads[r].isFresh
=============================================================================
