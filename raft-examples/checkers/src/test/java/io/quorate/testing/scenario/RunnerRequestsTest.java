// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests membership changes, transfers, snapshots, recovery and reads in a scenario. */
final class RunnerRequestsTest {
  @Test
  @DisplayName("a change is done when it is committed and the joint configuration has been left")
  void changes() {
    Scenarios.passes("""
        cluster n1 n2 n3
        node n4 n5
        elect n1
        change n1 add-voter=n4
        expect change pending
        expect config n1 voters=n1,n2,n3,n4
        expect config n2 voters=n1,n2,n3
        deliver
        expect change done
        expect config n4 voters=n1,n2,n3,n4
        change n1 add-voter=n5 remove=n4
        expect config n1 voters=n1,n2,n3,n5 outgoing=n1,n2,n3,n4
        deliver
        expect change done
        expect config n1 voters=n1,n2,n3,n5
        change n1 demote=n5 joint=on
        expect config n1 voters=n1,n2,n3 outgoing=n1,n2,n3,n5 next-learners=n5
        deliver
        expect config n5 voters=n1,n2,n3 learners=n5
        """);
    Scenarios.passes("""
        cluster n1 n2 n3 autoleave=off
        node n4 n5
        elect n1
        change n1 add-voter=n4,n5
        deliver
        expect change done
        expect config * voters=n1,n2,n3,n4,n5 outgoing=n1,n2,n3
        change n1 leave
        deliver
        expect change done
        expect config * voters=n1,n2,n3,n4,n5
        change n1 remove=n5 joint=on
        run 500ms
        expect config n1 voters=n1,n2,n3,n4 outgoing=n1,n2,n3,n4,n5
        """);
    Scenarios.passes("""
        cluster n1 n2 n3
        node n4 n5
        elect n1
        change n1 add-voter=n4,n5 joint=off
        expect change rejected
        expect error /use a joint configuration/
        change n1 leave
        expect error /no joint configuration/
        change n2 remove=n3
        expect change rejected
        expect error /n1 is/
        crash n2
        change n2 remove=n3
        expect error /n2 is down/
        """);
    Scenarios.fails("cluster n1 n2\nelect n1\nchange n1 add-voter=n9", "no node n9 is declared");
  }

  @Test
  @DisplayName("if the leader of a change crashes, the other logs decide the outcome")
  void changeOfLostLeader() {
    String asked = """
        cluster n1 n2 n3
        node n4 n5
        elect n1
        change n1 add-voter=n4,n5
        """;
    Scenarios.passes(asked + """
        deliver n1->*
        crash n1
        drop *->*
        expect change pending
        await 10s leader * term=2
        expect config leader voters=n1,n2,n3,n4,n5 outgoing=n1,n2,n3
        expect change pending
        await 10s change done
        expect config * voters=n1,n2,n3,n4,n5
        """);
    Scenarios.passes(asked + """
        crash n1
        drop *->*
        expect change pending
        await 10s leader * term=2
        run 200ms
        expect change rejected
        """);
  }

  @Test
  @DisplayName("a transfer is done when its target is known to lead")
  void transfers() {
    Scenarios.passes("""
        cluster n1 n2 n3
        elect n1
        transfer n1->n2
        expect transfer pending
        expect inflight n1->n2 type=TimeoutNow
        deliver
        expect leader n2
        expect transfer done
        transfer n2->n3
        hold n2->n3 type=TimeoutNow
        run 1100ms
        expect transfer failed
        expect leader n2
        transfer n1->n3
        expect transfer failed
        expect error /does not lead/
        crash n2
        transfer n2->n3
        expect error /is down/
        """);
  }

  @Test
  @DisplayName("a snapshot contains the applied entries, and only these can leave the log")
  void snapshots() {
    Scenarios.passes("""
        cluster n1 n2 n3
        snapshot n1
        expect error /has applied nothing/
        elect n1
        propose n1 "a" count=3
        deliver
        compact n1 upto=1
        expect error /newest snapshot is none/
        snapshot n1
        compact n1 upto=5
        expect error /newest snapshot is 4.1/
        compact n1 upto=2
        expect log n1 terms=1,1 first=3
        propose n1 "b"
        deliver
        crash n1
        expect state n1 "a-1" "a-2" "a-3"
        expect applied n1 4
        snapshot n1
        expect error /n1 is down/
        compact n1 upto=4
        expect error /n1 is down/
        restart n1
        expect log n1 terms=1,1,1 first=3
        run 3s
        expect state n1 "a-1" "a-2" "a-3" "b"
        """);
  }

  private static final String NEEDS_SNAPSHOT = """
      cluster n1 n2 n3
      elect n1
      crash n3
      propose n1 "a" count=3
      deliver
      snapshot n1
      compact n1 upto=4
      restart n3
      hold n1->n3 type=InstallSnapshot
      run 300ms
      expect inflight n1->n3 type=InstallSnapshot index=4 count=1
      expect progress n1->n3 snapshot paused
      """;

  @Test
  @DisplayName("a snapshot message transfers the state, and one write makes it durable")
  void snapshotArrives() {
    Scenarios.passes(NEEDS_SNAPSHOT + """
        disk n3 hold
        deliver n1->n3 type=InstallSnapshot
        expect last n3 4/1
        expect disk n3 last=1/1
        expect state n3
        crash n3
        expect last n3 1/1
        expect state n3
        restart n3
        run 300ms
        deliver n1->n3 type=InstallSnapshot
        apply n3 hold
        disk n3 auto
        expect disk n3 last=4/1
        expect state n3
        expect inflight n3->n1 type=InstallSnapshotResponse ok match=4
        apply n3 release count=1
        expect state n3 "a-1" "a-2" "a-3"
        crash n3
        expect state n3 "a-1" "a-2" "a-3"
        """);
  }

  @Test
  @DisplayName("the sender of a snapshot learns about every kind of loss")
  void snapshotLost() {
    for (String loss : List.of(
        "drop n1->n3",
        "deliver n1->n3 type=InstallSnapshot\ndrop n3->n1",
        "disk n3 hold\ndeliver n1->n3 type=InstallSnapshot\ncrash n3",
        "block n1->n3",
        "crash n3\ndeliver n1->n3 type=InstallSnapshot",
        "duplicate n1->n3\ndrop n1->n3 count=1\nexpect progress n1->n3 snapshot\ndrop n1->n3")) {
      Scenarios.passes(NEEDS_SNAPSHOT + loss + "\nexpect progress n1->n3 probe");
    }
    Scenarios.passes(NEEDS_SNAPSHOT + "crash n1\ndrop n1->n3\nrestart n1\nexpect term n1 1");
    Scenarios.passes(
        NEEDS_SNAPSHOT + "step-down n1\nexpect not inflight n1->n3 type=InstallSnapshot");
  }

  @Test
  @DisplayName("an injected snapshot is installed like any other")
  void injectedSnapshot() {
    Scenarios.passes("""
        cluster n1 n2 n3
        ghost n2
        inject n2->n1 InstallSnapshot term=8 last=3/5 voters=n1,n2,n4 outgoing=n1,n2,n3 learners=n5
        expect state n1 "1" "2" "3"
        expect last n1 3/5
        expect config n1 voters=n1,n2,n4 outgoing=n1,n2,n3 learners=n5
        expect inflight n1->n2 type=InstallSnapshotResponse match=3
        inject n2->n1 InstallSnapshot term=7 last=9/6 voters=n1
        expect inflight n1->n2 type=InstallSnapshotResponse refused
        pause n1
        inject n2->n1 InstallSnapshot term=8 last=4/6 voters=n1,n2,n3
        expect last n1 3/5
        resume n1
        deliver
        expect state n1 "1" "2" "3" "4"
        inject n2->n1 PreVote term=9 last=9/8 transfer
        expect inflight n1->n2 type=PreVoteResponse
        inject n2->n1 TimeoutNow term=8
        expect role n1 candidate
        """);
  }

  @Test
  @DisplayName("the leader notices that a node has a new disk")
  void diskIds() {
    Scenarios.passes("""
        cluster n1 n2 n3
        elect n1
        wipe n3
        restart n3
        run 500ms
        expect same-log *
        block n1->n2
        propose n1 "x"
        run 300ms
        expect last n3 2/1
        expect proposal "x" pending
        heal
        change n1 remove=n3
        run 300ms
        change n1 add-voter=n3
        run 300ms
        block n1->n2
        propose n1 "y"
        run 300ms
        expect proposal "y" committed
        """);
    Scenarios.passes("cluster n1 n2 n3\nelect n1\nrun 1s\nexpect last * 1/1");
  }

  @Test
  @DisplayName("a node restarts with the configuration that an operator forced on it")
  void resetConfiguration() {
    Scenarios.passes("""
        cluster n1 n2 n3
        elect n1
        crash n2 n3
        propose n1 "x"
        reset-config n1 voters=n1
        expect log n1 terms=1,1,2
        expect term n1 2
        expect vote n1 none
        expect config n1 voters=n1
        elect n1
        expect state n1 "x"
        """);
    Scenarios.passes("""
        cluster n1 n2 n3
        elect n1
        block n1->n3
        propose n1 "x"
        deliver
        expect state n2 "x"
        crash n1 n2
        reset-config n3 voters=n3
        elect n3
        propose n3 "y"
        expect state n3 "y"
        """);
  }

  @Test
  @DisplayName("a lease answers reads without messages, but not after it has expired")
  void leases() {
    Scenarios.passes("""
        cluster n1 n2 n3 lease=on
        elect n1
        run 200ms
        mark
        read n1 r1 lease
        expect read r1 ready
        expect not sent *->*
        read n1 r2
        expect read r2 pending
        deliver
        expect read r2 ready
        apply n1 hold
        propose n1 "x"
        deliver
        read n1 r3 lease
        expect read r3 pending
        run 500ms
        advance n1 950ms
        apply n1 auto
        expect read r3 pending
        deliver
        expect read r3 ready index=2
        forget-leader n2
        expect error /keeps to its leader n1/
        """);
    Scenarios.passes("""
        cluster n1 n2 n3
        elect n1
        forget-leader n2
        expect knows-leader n2 none
        forget-leader n1
        expect error /n1 leads/
        crash n3
        forget-leader n3
        expect error /n3 is down/
        step-down n3
        expect error /n3 is down/
        step-down n1
        expect no-leader
        campaign n2
        deliver
        expect leader n2
        """);
    Scenarios.fails("cluster n1 lease=on checkquorum=off\nstart", "lease reads need checkQuorum");
  }
}
