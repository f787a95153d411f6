------------------------------ MODULE Quorate ------------------------------
(***************************************************************************)
(* The protocol of Quorate: Raft with Pre-Vote. A configuration is in      *)
(* force as soon as it is in the log. Changes are simple, with one voter   *)
(* more or less, or joint. Servers do not wait for their disks.            *)
(*                                                                         *)
(* Sections (§) are those of Ongaro's dissertation. Classes are those of   *)
(* io.quorate.core. README.md lists what is left out.                      *)
(*                                                                         *)
(* Three simplifications keep the specification small. None of them        *)
(* forbids anything that servers can do:                                   *)
(*                                                                         *)
(*   - Messages stay in the network. A lost message is one that no server  *)
(*     receives. Every message can arrive late, twice, or before earlier   *)
(*     ones.                                                               *)
(*                                                                         *)
(*   - A leader's log only grows during its term. So every AppendEntries   *)
(*     of a term is a part of one log, led[t].log. All parts count as sent *)
(*     to all servers.                                                     *)
(*                                                                         *)
(*   - Votes and acknowledgements count without being received. Receiving  *)
(*     them one by one could only delay their effect.                      *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Server,         \* all servers, also later ones
    Nobody,         \* no server
    FirstVoters,    \* the voters of the first configuration
    UsePreVote,     \* whether candidates first ask for pre-votes
    InstantDisk,    \* whether each write is durable at once
    Without         \* the removed protections, see Protections

(***************************************************************************)
(* The protections of the protocol. If one is removed, a property at the   *)
(* end of this file must be violated. This proves that the properties can  *)
(* fail.                                                                   *)
(***************************************************************************)
Protections == {
    "a vote waits for the disk",                            \* D1
    "an acknowledgement waits for the disk",                \* D2
    "the own log counts when it is durable",                \* D3
    "one vote a term",                                      \* E1
    "a vote only for an up-to-date log",                    \* E2
    "only a conflict truncates",                            \* R1
    "an acknowledgement covers its request",                \* R2
    "commit reaches only what the request verified",        \* C3
    "only entries of the own term commit by counting",      \* C1
    "a commit in the own term before a change",             \* M6
    "one change at a time",                                 \* M5
    "one voter at a time",                                  \* M7
    "a joint quorum has both majorities",                   \* M8
    "a joint configuration commits before it is left",      \* M9
    "a removed voter campaigns until the commit",           \* M41
    "a removal proves the commit of the change before",     \* M41
    "a learner gets entries after a commit in the term",    \* M41
    \* Restart.tla has these:
    "a restarted voter waits",                              \* E32
    "only catching up confirms",                            \* E32
    "a restarted leader waits too",                         \* E32
    \* Reads.tla has these:
    "a commit in the own term before a round",              \* Q1
    "a round counts only its own answers",                  \* Q3
    "a commit in the own term before a question counts",    \* Q19
    "a question counts only in its term",                   \* Q19
    "the leader and the asker are a quorum",                \* Q19
    "an answer serves no later question" }                  \* Q20

ASSUME Without \subseteq Protections
ASSUME FirstVoters \subseteq Server /\ FirstVoters # {} /\ Nobody \notin Server

Keeps(protection) == protection \notin Without

VARIABLES
    node,       \* server -> its memory: role, term, vote, log, commit
    disk,       \* server -> its disk: term, vote, log
    writes,     \* server -> its unfinished writes, oldest first, each with
                \*           the messages that wait for it (Persistence)
    msgs,       \* all messages that were ever sent, except AppendEntries
    led         \* term -> its leaders (must be one), their log and commit index

vars == <<node, disk, writes, msgs, led>>

-----------------------------------------------------------------------------
(* Logs and configurations *)

Max(a, b) == IF a >= b THEN a ELSE b
Min(a, b) == IF a <= b THEN a ELSE b

Prefix(log, n) == SubSeq(log, 1, n)
IsPrefix(a, b) == Len(a) <= Len(b) /\ Prefix(b, Len(a)) = a

(* An entry is identified by its index and its term. Only configurations have contents. *)
NoConf == [voters |-> {}, outgoing |-> {}]
Entry(t) == [term |-> t, conf |-> NoConf]
ConfEntry(t, c) == [term |-> t, conf |-> c]

TermAt(log, n) == IF n = 0 THEN 0 ELSE log[n].term
Last(log) == [index |-> Len(log), term |-> TermAt(log, Len(log))]
AtLeastAsUpToDate(a, b) == a.term > b.term \/ (a.term = b.term /\ a.index >= b.index)

(* The newest configuration in a log is in force, committed or not (§4.1, ConfigurationHistory). *)
ConfIndex(log) ==
    LET at == {n \in 1..Len(log) : log[n].conf # NoConf}
    IN  IF at = {} THEN 0 ELSE CHOOSE n \in at : \A m \in at : m <= n
ConfOf(log) ==
    IF ConfIndex(log) = 0
    THEN [voters |-> FirstVoters, outgoing |-> {}]
    ELSE log[ConfIndex(log)].conf

IsJoint(conf) == conf.outgoing # {}
Voters(conf) == conf.voters \cup conf.outgoing
IsMajority(some, all) == 2 * Cardinality(some \cap all) > Cardinality(all)

(* A joint configuration needs a majority of each half (§4.3, Quorum). Only voters count. *)
IsQuorum(some, conf) ==
    /\ IsMajority(some, conf.voters)
    /\ \/ ~IsJoint(conf)
       \/ ~Keeps("a joint quorum has both majorities")
       \/ IsMajority(some, conf.outgoing)

-----------------------------------------------------------------------------
(* Messages. Each one says up to which index of the log it promises something. *)

Asks(i, n)        == [kind |-> "RequestVote", from |-> i, term |-> n.term,
                      last |-> Last(n.log), match |-> 0]
Vote(i, j, t)     == [kind |-> "Vote", from |-> i, to |-> j, term |-> t, match |-> 0]
Ack(i, t, n)      == [kind |-> "Ack", from |-> i, term |-> t, match |-> n]
AsksFirst(i, n)   == [kind |-> "PreVote", from |-> i, term |-> n.term + 1,
                      last |-> Last(n.log), match |-> 0]
WouldVote(i, j, t) == [kind |-> "WouldVote", from |-> i, to |-> j, term |-> t, match |-> 0]
HandsOver(j, t)   == [kind |-> "TimeoutNow", to |-> j, term |-> t, match |-> 0]

Of(kind) == {m \in msgs : m.kind = kind}

(* The messages after sending some more. Only the highest acknowledgement of a server in a term       *)
(* matters.                                                                                           *)
Sent(more) ==
    LET all == msgs \cup more
    IN  {m \in all : m.kind # "Ack" \/ ~\E a \in all :
            a.kind = "Ack" /\ a.from = m.from /\ a.term = m.term /\ a.match > m.match}

(* The terms that a server can have heard of. Every answer names its sender's term, once that is      *)
(* durable.                                                                                           *)
TermsHeardOf == {m.term : m \in Of("RequestVote")} \cup {disk[j].term : j \in Server}

-----------------------------------------------------------------------------
(* Durability is data (§3.8, §10.2.1, Persistence). Each change in memory is also written to the      *)
(* disk. A message that promises the change waits for this write. Nothing else waits.                 *)

Image(n) == [term |-> n.term, vote |-> n.vote, log |-> n.log]

Holds(log, prefix) == IsPrefix(prefix, log)

IsBacked(image, n, message) ==
    /\ image.term = n.term
    /\ image.vote = n.vote
    /\ Holds(image.log, Prefix(n.log, message.match))

NeedsDisk(message) ==
    CASE message.kind \in {"Vote", "RequestVote"} -> Keeps("a vote waits for the disk")
      [] message.kind = "Ack" -> Keeps("an acknowledgement waits for the disk")
      [] OTHER -> TRUE

(* Server i changes its memory to n and makes these promises. *)
Becomes(i, n, promises) ==
    LET queue    == writes[i]
        newest   == IF queue = <<>> THEN disk[i] ELSE queue[Len(queue)].image
        changed  == Image(n) # newest
        now      == {m \in promises : ~NeedsDisk(m) \/ (~changed /\ IsBacked(disk[i], n, m))}
        later    == promises \ now
    IN  /\ node' = [node EXCEPT ![i] = n]
        /\ IF InstantDisk THEN
              /\ disk' = [disk EXCEPT ![i] = Image(n)]
              /\ msgs' = Sent(promises)
              /\ UNCHANGED writes
           ELSE
              /\ msgs' = Sent(now)
              /\ writes' = [writes EXCEPT ![i] =
                    IF changed THEN Append(queue, [image |-> Image(n), send |-> later])
                    ELSE IF later = {} THEN queue
                    ELSE [queue EXCEPT ![Len(queue)].send = @ \cup later]]
              /\ UNCHANGED disk

(* The first k writes become durable with one sync. Then their messages are sent (§10.2.2,            *)
(* LogWriteWorker).                                                                                        *)
Land(i, k) ==
    /\ k \in 1..Len(writes[i])
    /\ disk' = [disk EXCEPT ![i] = writes[i][k].image]
    /\ msgs' = Sent(UNION {writes[i][w].send : w \in 1..k})
    /\ writes' = [writes EXCEPT ![i] = SubSeq(@, k + 1, Len(@))]
    /\ UNCHANGED <<node, led>>

(* The index up to which the log in memory is on the disk. *)
DurableIndex(i) ==
    LET log == node[i].log
        both == {n \in 0..Min(Len(log), Len(disk[i].log)) : Prefix(log, n) = Prefix(disk[i].log, n)}
    IN  CHOOSE n \in both : \A m \in both : m <= n

(* A server crashes and starts again with the data on its disk (E17). The disk may contain a hint     *)
(* that some entries are committed (HardState).                                                       *)
Committed ==
    LET all == {Prefix(led[t].log, led[t].commit) : t \in DOMAIN led} \cup {<<>>}
    IN  CHOOSE log \in all : \A other \in all : Len(other) <= Len(log)

Crash(i, hint) ==
    /\ Holds(Committed, Prefix(disk[i].log, hint))
    /\ node' = [node EXCEPT ![i] = [role |-> "follower", term |-> disk[i].term,
           vote |-> disk[i].vote, log |-> disk[i].log, commit |-> hint]]
    /\ writes' = [writes EXCEPT ![i] = <<>>]
    /\ UNCHANGED <<disk, msgs, led>>

-----------------------------------------------------------------------------
(* Elections (§3.4, §3.6.1, Election) *)

(* The state of a server after it has adopted a later term. *)
InTerm(i, t) ==
    IF t > node[i].term
    THEN [node[i] EXCEPT !.role = "follower", !.term = t, !.vote = Nobody]
    ELSE node[i]

(* A voter of the newest configuration that it knows to be committed may campaign too. Its log may be *)
(* the only one that a quorum votes for (§4.2.2).                                                     *)
HasMandate(i) ==
    LET log == node[i].log
        committed == IF Keeps("a removal proves the commit of the change before")
                     THEN Max(node[i].commit + 1, ConfIndex(log)) - 1 ELSE node[i].commit
    IN  \/ i \in Voters(ConfOf(log))
        \/ /\ i \in Voters(ConfOf(Prefix(log, committed)))
           /\ Keeps("a removed voter campaigns until the commit")

MayCampaign(i) == node[i].role # "leader" /\ HasMandate(i)

(* Pre-Vote (§9.6): a server asks whether it could win, and stays in its term. *)
AskForPreVotes(i) ==
    /\ UsePreVote
    /\ MayCampaign(i)
    /\ Becomes(i, [node[i] EXCEPT !.role = "pre-candidate"], {AsksFirst(i, node[i])})
    /\ UNCHANGED led

(* A pre-vote changes nothing on the server that answers (P1). A server that keeps to a live leader   *)
(* does not answer (§4.2.3).                                                                          *)
CouldVoteFor(j, m) ==
    /\ m.kind = "PreVote"
    /\ m.from # j
    /\ \/ m.term > node[j].term
       \/ m.term = node[j].term /\ node[j].vote = Nobody
    /\ AtLeastAsUpToDate(m.last, Last(node[j].log))

AnswerPreVote(j, m) ==
    /\ CouldVoteFor(j, m)
    /\ Becomes(j, node[j], {WouldVote(j, m.from, m.term)})
    /\ UNCHANGED led

WonPreVotes(i) ==
    /\ node[i].role = "pre-candidate"
    /\ IsQuorum({i} \cup {m.from : m \in {v \in Of("WouldVote") :
                                          v.to = i /\ v.term = node[i].term + 1}},
                ConfOf(node[i].log))

(* The leader hands over to j, which may campaign without pre-votes (§3.10, LeadershipTransfer). *)
HandOver(i, j) ==
    /\ node[i].role = "leader"
    /\ msgs' = Sent({HandsOver(j, node[i].term)})
    /\ UNCHANGED <<node, disk, writes, led>>

IsHandedOverTo(i) == HandsOver(i, node[i].term) \in msgs

Campaign(i) ==
    /\ MayCampaign(i)
    /\ UsePreVote => WonPreVotes(i) \/ IsHandedOverTo(i)
    /\ LET n == [node[i] EXCEPT !.role = "candidate", !.term = @ + 1, !.vote = i]
       IN  Becomes(i, n, {Asks(i, n)})
    /\ UNCHANGED led

(* A server votes once in a term, and only for a log that is at least as up to date (§3.6.1). *)
GrantVote(i, m) ==
    /\ m.kind = "RequestVote"
    /\ m.from # i
    /\ m.term >= node[i].term
    /\ LET n == InTerm(i, m.term)
       IN  /\ n.vote \in {Nobody, m.from} \/ ~Keeps("one vote a term")
           /\ \/ AtLeastAsUpToDate(m.last, Last(n.log))
              \/ ~Keeps("a vote only for an up-to-date log")
           /\ Becomes(i, [n EXCEPT !.vote = m.from,
                                   !.role = IF @ = "pre-candidate" THEN "follower" ELSE @],
                      {Vote(i, m.from, m.term)})
    /\ UNCHANGED led

(* A server adopts a later term from any message (figure 2 of the paper, "All Servers";               *)
(* RaftCore.receive).                                                                                 *)
AdoptTerm(i, t) ==
    /\ t \in TermsHeardOf
    /\ t > node[i].term
    /\ Becomes(i, InTerm(i, t), {})
    /\ UNCHANGED led

(* A candidate's own vote counts like any other: when it is on the disk (E19). *)
Votes(i) ==
    {m.from : m \in {v \in Of("Vote") : v.to = i /\ v.term = node[i].term}}
        \cup (IF disk[i].term = node[i].term /\ disk[i].vote = i THEN {i} ELSE {})

(* A new leader immediately appends a no-op of its term (§6.4, LeaderLog.takeOffice).   *)
BecomeLeader(i) ==
    /\ node[i].role = "candidate"
    /\ IsQuorum(Votes(i), ConfOf(node[i].log))
    /\ LET t == node[i].term
           log == Append(node[i].log, Entry(t))
           earlier == IF t \in DOMAIN led THEN led[t].by ELSE {}
       IN  /\ Becomes(i, [node[i] EXCEPT !.role = "leader", !.log = log], {})
           /\ led' = [u \in DOMAIN led \cup {t} |->
                 IF u = t THEN [by |-> earlier \cup {i}, log |-> log, commit |-> node[i].commit]
                 ELSE led[u]]

(* A leader steps down without a quorum, on request, or when it is no longer a voter (§6.2). A        *)
(* candidate also does so after a lost election.                                                      *)
StepDown(i) ==
    /\ node[i].role # "follower"
    /\ Becomes(i, [node[i] EXCEPT !.role = "follower"], {})
    /\ UNCHANGED led

-----------------------------------------------------------------------------
(* Replication (§3.5, §10.2.1). The leader sends entries without waiting for its own disk. *)

LeaderAppends(i, entry) ==
    LET t == node[i].term
        log == Append(node[i].log, entry)
    IN  /\ node[i].role = "leader"
        /\ Becomes(i, [node[i] EXCEPT !.log = log], {})
        /\ led' = [led EXCEPT ![t].log = log]

Propose(i) == LeaderAppends(i, Entry(node[i].term))

(* Whether an AppendEntries of term t can carry these entries after the index previous, and commit    *)
(* index c.                                                                                           *)
IsSlice(t, previous, count, c) ==
    /\ t \in DOMAIN led
    /\ previous + count <= Len(led[t].log)
    /\ c <= led[t].commit

(* Whether the leader of term t sends entry n to server i (SendLimits). A server that cannot campaign *)
(* must never have a better log than all that can (M41).                                              *)
WithinSendLimits(i, t, n) ==
    LET log == led[t].log
        at == ConfIndex(log)
    IN  \/ i \in Voters(ConfOf(log))
        \/ /\ \/ TermAt(log, led[t].commit) = t
              \/ ~Keeps("a learner gets entries after a commit in the term")
           /\ at <= led[t].commit \/ n < at \/ i \notin Voters(ConfOf(Prefix(log, at - 1)))

(* Safety must not depend on these limits, because the leaders of earlier releases lack some. So only *)
(* the checks of Electable replace this operator by WithinSendLimits.                                 *)
Sends(i, t, n) == TRUE

(* A follower receives entries (Appending). It refuses them if its log lacks the previous entry. A    *)
(* refusal needs no message here, because the leader can send any part of its log anyway.             *)
TakeEntries(i, t, previous, count, c) ==
    /\ IsSlice(t, previous, count, c)
    /\ count = 0 \/ Sends(i, t, previous + count)
    /\ i \notin led[t].by
    /\ t >= node[i].term
    /\ LET n        == [InTerm(i, t) EXCEPT !.role = "follower"]
           verified == previous + count
           sent     == Prefix(led[t].log, verified)
           fits     == /\ previous <= Len(n.log)
                       /\ TermAt(n.log, previous) = TermAt(sent, previous)
           conflict == \E k \in previous + 1 .. Min(verified, Len(n.log)) :
                          n.log[k].term # sent[k].term
           taken    == Prefix(n.log, previous) \o SubSeq(sent, previous + 1, verified)
           log      == IF conflict \/ verified > Len(n.log) \/ ~Keeps("only a conflict truncates")
                       THEN taken ELSE n.log
           known    == IF Keeps("commit reaches only what the request verified")
                       THEN Min(c, verified) ELSE Min(c, Len(log))
           covered  == IF Keeps("an acknowledgement covers its request")
                       THEN verified ELSE Len(log)
       IN  IF fits
           THEN Becomes(i, [n EXCEPT !.log = log, !.commit = Max(@, known)],
                        IF covered = 0 THEN {} ELSE {Ack(i, t, covered)})
           ELSE Becomes(i, n, {})
    /\ UNCHANGED led

(* The index up to which server j durably has the log of leader i (Progress). The leader's own disk   *)
(* is one more member of the quorum.                                                                  *)
MatchIndex(i, j) ==
    IF j = i
    THEN IF Keeps("the own log counts when it is durable") THEN DurableIndex(i) ELSE Len(node[i].log)
    ELSE LET acks == {m.match : m \in {a \in Of("Ack") : a.from = j /\ a.term = node[i].term}}
         IN  IF acks = {} THEN 0 ELSE CHOOSE n \in acks : \A m \in acks : m <= n

(* §3.6.2, CommitRule *)
AdvanceCommit(i, n) ==
    /\ node[i].role = "leader"
    /\ n \in node[i].commit + 1 .. Len(node[i].log)
    /\ \/ node[i].log[n].term = node[i].term
       \/ ~Keeps("only entries of the own term commit by counting")
    /\ LET conf == ConfOf(node[i].log)
       IN  IsQuorum({j \in Voters(conf) : MatchIndex(i, j) >= n}, conf)
    /\ node' = [node EXCEPT ![i].commit = n]
    /\ led' = [led EXCEPT ![node[i].term].commit = n]
    /\ UNCHANGED <<disk, writes, msgs>>

-----------------------------------------------------------------------------
(* Changes of the configuration (§4, Membership, Reconfiguration) *)

MayChange(i) ==
    LET n == node[i]
    IN  /\ \/ TermAt(n.log, n.commit) = n.term
           \/ ~Keeps("a commit in the own term before a change")
        /\ \/ ConfIndex(n.log) <= n.commit
           \/ ~Keeps("one change at a time")

Differences(a, b) == Cardinality((a \ b) \cup (b \ a))

(* A simple change: at most one voter more or less (§4.1). *)
ChangeSimply(i, voters) ==
    LET conf == ConfOf(node[i].log)
    IN  /\ MayChange(i)
        /\ ~IsJoint(conf)
        /\ Differences(conf.voters, voters) <= 1 \/ ~Keeps("one voter at a time")
        /\ LeaderAppends(i, ConfEntry(node[i].term, [voters |-> voters, outgoing |-> {}]))

(* A joint change: any other voters (§4.3). *)
ChangeJointly(i, voters) ==
    LET conf == ConfOf(node[i].log)
    IN  /\ MayChange(i)
        /\ ~IsJoint(conf)
        /\ LeaderAppends(i, ConfEntry(node[i].term, [voters |-> voters, outgoing |-> conf.voters]))

(* When the joint configuration is committed, any leader can leave it, automatically or on request.   *)
LeaveJoint(i) ==
    LET conf == ConfOf(node[i].log)
    IN  /\ MayChange(i) \/ ~Keeps("a joint configuration commits before it is left")
        /\ IsJoint(conf)
        /\ LeaderAppends(i, ConfEntry(node[i].term, [voters |-> conf.voters, outgoing |-> {}]))

-----------------------------------------------------------------------------
Init ==
    /\ node = [i \in Server |-> [role |-> "follower", term |-> 0, vote |-> Nobody,
                                 log |-> <<>>, commit |-> 0]]
    /\ disk = [i \in Server |-> [term |-> 0, vote |-> Nobody, log |-> <<>>]]
    /\ writes = [i \in Server |-> <<>>]
    /\ msgs = {}
    /\ led = [t \in {} |-> 0]

Elect(i) ==
    \/ AskForPreVotes(i)
    \/ \E m \in Of("PreVote") : AnswerPreVote(i, m)
    \/ \E j \in Server \ {i} : UsePreVote /\ HandOver(i, j)
    \/ Campaign(i)
    \/ \E m \in Of("RequestVote") : GrantVote(i, m)
    \/ \E t \in TermsHeardOf : AdoptTerm(i, t)
    \/ BecomeLeader(i)
    \/ node[i].role = "leader" /\ StepDown(i)   \* for other roles this allows nothing new

(* These steps are enough. A longer AppendEntries has the same effect as several with one entry each. *)
(* A commit index in between is reached by those that end there.                                      *)
Replicate(i) ==
    \/ Propose(i)
    \/ \E t \in DOMAIN led : \E c \in {0, led[t].commit} :
           \/ TakeEntries(i, t, 0, 0, c)
           \/ \E previous \in 0..Len(led[t].log) : TakeEntries(i, t, previous, 1, c)
    \/ \E n \in 1..Len(node[i].log) : AdvanceCommit(i, n)

Reconfigure(i) ==
    \/ \E voters \in SUBSET Server \ {{}} : ChangeSimply(i, voters) \/ ChangeJointly(i, voters)
    \/ LeaveJoint(i)

Write(i) == \E k \in 1..Len(writes[i]) : Land(i, k)

Step == \E i \in Server : Elect(i) \/ Replicate(i) \/ Reconfigure(i) \/ Write(i)

Next == Step \/ \E i \in Server : \E hint \in 0..Len(disk[i].log) : Crash(i, hint)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

Logs == {node[i].log : i \in Server} \cup {disk[i].log : i \in Server}
            \cup {led[t].log : t \in DOMAIN led}

(* Each term has at most one leader (§3.4). *)
ElectionSafety == \A t \in DOMAIN led : Cardinality(led[t].by) = 1

(* Logs that agree at an index agree up to there (§3.5). Up to each of its entries, a log equals the  *)
(* log of the leader that created the entry.                                                          *)
LogMatching ==
    \A log \in Logs : \A n \in 1..Len(log) :
        /\ log[n].term \in DOMAIN led
        /\ IsPrefix(Prefix(log, n), led[log[n].term].log)

(* Every later leader has all entries that a leader committed (§3.6.3). *)
LeaderCompleteness ==
    \A t, u \in DOMAIN led : t < u => IsPrefix(Prefix(led[t].log, led[t].commit), led[u].log)

(* Two servers never commit different entries at the same index (§3.6.3). *)
StateMachineSafety ==
    /\ \A i \in Server : node[i].commit <= Len(node[i].log)
    /\ \A i \in Server : IsPrefix(Prefix(node[i].log, node[i].commit), Committed)
    /\ \A t \in DOMAIN led : IsPrefix(Prefix(led[t].log, led[t].commit), Committed)

(* After a crash of all servers, no server without all committed entries could win. These entries are *)
(* durable on a quorum of every configuration in which a server could win.                            *)
CommittedSurvives ==
    \A i \in Server :
        LET log == disk[i].log
            voters == {j \in Server : AtLeastAsUpToDate(Last(log), Last(disk[j].log))}
        IN  IsPrefix(Committed, log) \/ ~IsQuorum(voters, ConfOf(log))

(* A server votes once in a term, and every vote that was sent is on its disk (§3.8). *)
OneVoteATerm ==
    \A v \in Of("Vote") :
        /\ \A w \in Of("Vote") : v.from = w.from /\ v.term = w.term => v.to = w.to
        /\ \/ disk[v.from].term > v.term
           \/ disk[v.from].term = v.term /\ disk[v.from].vote = v.to

(* An acknowledged entry stays on the disk until a later leader removes it. *)
AcksAreBacked ==
    \A a \in Of("Ack") :
        \/ disk[a.from].term > a.term
        \/ disk[a.from].term = a.term /\ Holds(disk[a.from].log, Prefix(led[a.term].log, a.match))

(* All configurations in a log are committed, except the newest (§4.1). *)
OneChangeAtATime ==
    \A log \in Logs : \A n \in 1..Len(log) :
        log[n].conf # NoConf /\ n < ConfIndex(log) => n <= Len(Committed)

(* Any servers that are a quorum of the committed configuration, and of each change that they could   *)
(* still commit, contain one that may campaign and would get their votes (M41). Timers decide when it *)
(* does.                                                                                              *)
Electable ==
    \A up \in SUBSET Server :
        LET complete == {i \in up : Holds(node[i].log, Committed)}
            needed   == {ConfOf(Committed)} \cup {ConfOf(node[i].log) : i \in complete}
            For(i)   == {j \in up : AtLeastAsUpToDate(Last(node[i].log), Last(node[j].log))}
        IN  (\A conf \in needed : IsQuorum(up, conf))
                => \E i \in up : HasMandate(i) /\ IsQuorum(For(i), ConfOf(node[i].log))
=============================================================================
