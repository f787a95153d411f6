// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entriesToApply;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.options;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.storedLog;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.Server.Command;
import io.quorate.core.Server.Read;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Refusal;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Exact effects, and inputs that no correct server sends. Scenarios cannot easily test these. */
class RaftCoreTest {

  @Nested
  @DisplayName("the order of effects")
  class Order {
    @Test
    @DisplayName("D3: a leader sends new entries before it writes them, in the same flush")
    void sendsBeforePersist() {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 1);
      server.receiveAccepted(C, 1);
      server.flush();

      server.propose("x", "y");
      List<Effect> effects = server.flush();

      assertThat(effects).hasSize(3);
      assertThat(effects.get(0)).isInstanceOf(Effect.Send.class);
      assertThat(effects.get(1))
          .isEqualTo(new Effect.ProposalsAppended(
              List.of(new Command("x"), new Command("y")), new EntryId(2, 1)));
      assertThat(effects.get(2)).isInstanceOf(Effect.Persist.class);
      assertThat(sent(effects))
          .hasSize(2)
          .allSatisfy(message -> assertThat(((AppendEntries) message).entries()).hasSize(2));
      assertThat(sentAfterWrite(effects)).isEmpty();
    }

    @Test
    @DisplayName("D1: a candidate asks for votes after its term and its vote are on the disk")
    void voteRequest() {
      Server server = new Server();
      server.step(new Input.ElectionTimeout());
      List<Effect> effects = server.flush();

      assertThat(sent(effects)).isEmpty();
      assertThat(sentAfterWrite(effects)).extracting(Message::to).containsExactly(B, C);
      assertThat(only(Effect.Persist.class, effects).get(0).hardState())
          .isEqualTo(new HardState(1, A, 0));
    }

    @Test
    @DisplayName("D2, D4: a follower acknowledges entries after all earlier writes have ended")
    void acknowledgement() {
      Server server = new Server();
      server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1));
      List<Effect> first = server.flush();
      assertThat(sent(first)).isEmpty();
      assertThat(sentAfterWrite(first)).hasSize(1);

      // The same request arrives again. Its entries are still being written.
      server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1));
      List<Effect> second = server.flush();
      assertThat(sent(second)).isEmpty();
      assertThat(only(Effect.Persist.class, second)).singleElement().satisfies(persist -> {
        assertThat(persist.isBarrier()).isTrue();
        assertThat(persist.thenSend()).hasSize(1);
      });

      server.completeWrites();
      server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1));
      assertThat(sent(server.flush())).hasSize(1);
    }

    @Test
    @DisplayName("the writes are numbered from 1 without gaps")
    void numbersOfWrites() {
      Server server = new Server();
      long expected = 1;
      for (int term = 1; term <= 5; term++) {
        server.receiveVoteRequest(B, term, EntryId.NONE);
        for (Effect.Persist persist : only(Effect.Persist.class, server.flush())) {
          assertThat(persist.sequence()).isEqualTo(expected);
          expected++;
        }
        assertThat(server.flush()).isEmpty();
      }
      assertThat(expected).isEqualTo(6);
    }
  }

  @Nested
  @DisplayName("applying")
  class Applying {
    /**
     * Returns a follower with this number of committed entries. Each of them counts as 42 bytes.
     */
    private static Server follower(CoreOptions options, int entries) {
      Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
      for (int index = 1; index <= entries; index++) {
        EntryId previous = index == 1 ? EntryId.NONE : new EntryId(index - 1, 1);
        server.receiveAppend(B, 1, previous, index, entry(index, 1, "0123456789"));
      }
      return server;
    }

    @Test
    @DisplayName("C7, C13: the state machine receives each entry once, in batches of limited size")
    void batches() {
      Server server = follower(options(220, 1 << 20), 5);

      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(1L, 2L);
      assertThat(entriesToApply(server.flush()))
          .as("before the first batch is applied")
          .isEmpty();
      server.step(new Input.Applied(1));
      assertThat(entriesToApply(server.flush()))
          .as("before the whole batch is applied")
          .isEmpty();
      server.step(new Input.Applied(2));
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(3L, 4L);
      server.step(new Input.Applied(4));
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(5L);
      server.step(new Input.Applied(5));
      assertThat(entriesToApply(server.flush())).isEmpty();
      assertThat(server.core.status().lastApplied()).isEqualTo(5);
    }

    @Test
    @DisplayName("the state machine receives an entry alone if it exceeds the size limit")
    void largeEntry() {
      Server server = follower(options(1, 1 << 20), 2);

      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(1L);
      server.step(new Input.Applied(1));
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(2L);
    }

    @Test
    @DisplayName("the size limit applies to all entries that the state machine is still applying")
    void limitHoldsAcrossFlushes() {
      Server server = follower(options(220, 1 << 20), 1);
      assertThat(entriesToApply(server.flush())).hasSize(1);
      for (int index = 2; index <= 4; index++) {
        server.receiveAppend(B, 1, new EntryId(index - 1, 1), index, entry(index, 1, "0123456789"));
        server.flush();
      }
      server.receiveAppend(B, 1, new EntryId(4, 1), 5, entry(5, 1, "0123456789"));
      server.flush();

      server.step(new Input.Applied(1));
      assertThat(server.core.status().lastApplied()).isEqualTo(1);
      server.step(new Input.Applied(2));
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(3L, 4L);
    }

    @Test
    @DisplayName("C7, C13: a server loads committed entries that are not in memory any more")
    void loadsOlderEntries() {
      Server server = new Server(options(), storedLog(new HardState(1, null, 4), 1, 1, 1, 1, 1));

      List<Effect> first = server.flush();
      assertThat(only(Effect.LoadEntries.class, first))
          .containsExactly(new Effect.LoadEntries(1, 1, 4, 1 << 20, false));
      assertThat(only(Effect.LoadEntries.class, server.flush()))
          .as("a second request for the same entries")
          .isEmpty();

      server.step(new Input.EntriesLoaded(1, List.of(entry(1, 1), entry(2, 1))));
      List<Effect> second = server.flush();
      assertThat(entriesToApply(second)).extracting("index").containsExactly(1L, 2L);
      assertThat(only(Effect.LoadEntries.class, second))
          .containsExactly(new Effect.LoadEntries(2, 3, 4, (1 << 20) - 198, false));

      server.step(new Input.EntriesLoaded(1, List.of(entry(1, 1), entry(2, 1))));
      assertThat(entriesToApply(server.flush()))
          .as("after the answer to an earlier request")
          .isEmpty();
      server.step(new Input.EntriesLoaded(99, List.of(entry(3, 1))));
      assertThat(entriesToApply(server.flush()))
          .as("after an answer without a request")
          .isEmpty();

      server.step(new Input.EntriesLoaded(2, List.of(entry(3, 1), entry(4, 1))));
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(3L, 4L);
    }

    @Test
    @DisplayName("a server stops if the state machine reports an entry that it has not received")
    void appliedTooMuch() {
      Server server = follower(options(), 2);
      server.flush();
      server.step(new Input.Applied(3));

      assertThat(server.stopReason()).contains("3").contains("has not received it");
    }
  }

  @Nested
  @DisplayName("older entries for a follower")
  class OlderEntriesForFollowers {
    /**
     * Returns the leader of term 2. It has five older entries on its disk and none of them in
     * memory. Follower b needs the entries from index 3 on.
     */
    private static Server loadingForB() {
      Server server = new Server(options(), storedLog(new HardState(1, null, 0), 1, 1, 1, 1, 1));
      server.becomeLeader();
      server.receiveAnswer(B, 1, new Refused(new EntryId(5, 1), new EntryId(2, 1)));
      return server;
    }

    private static List<AppendEntries> appendsToB(List<Effect> effects) {
      return sent(effects).stream()
          .filter(message -> message.to().equals(B))
          .map(AppendEntries.class::cast)
          .toList();
    }

    @Test
    @DisplayName("a leader loads the entries that the follower lacks, and sends them once")
    void loadedAndSent() {
      Server server = loadingForB();
      assertThat(only(Effect.LoadEntries.class, server.flush()))
          .containsExactly(new Effect.LoadEntries(1, 3, 6, 1 << 20, true));

      server.step(new Input.EntriesLoaded(1, List.of(entry(3, 1), entry(4, 1))));
      assertThat(appendsToB(server.flush())).singleElement().satisfies(append -> {
        assertThat(append.previous()).isEqualTo(new EntryId(2, 1));
        assertThat(append.entries()).extracting("index").containsExactly(3L, 4L);
      });
      assertThat(appendsToB(server.flush())).isEmpty();
    }

    @Test
    @DisplayName("a leader discards loaded entries that the follower does not need any more")
    void staleAfterProgress() {
      Server server = loadingForB();
      server.flush();
      // The late answer to the first probe shows that the follower has all entries.
      server.receiveAccepted(B, 6);
      server.flush();
      server.step(new Input.EntriesLoaded(1, List.of(entry(3, 1), entry(4, 1))));

      assertThat(appendsToB(server.flush())).isEmpty();
      server.propose("x");
      assertThat(appendsToB(server.flush()))
          .singleElement()
          .satisfies(append -> assertThat(append.previous()).isEqualTo(new EntryId(6, 2)));
    }

    @Test
    @DisplayName("a leader ignores entries that it requested in an earlier term")
    void staleAfterStepDown() {
      Server server = loadingForB();
      server.flush();
      server.step(new Input.StepDown());
      server.flush();
      server.becomeLeader();
      server.step(new Input.EntriesLoaded(1, List.of(entry(3, 1), entry(4, 1))));

      assertThat(appendsToB(server.flush())).isEmpty();
      assertThat(server.stopReason()).isNull();
    }

    @Test
    @DisplayName("R18: a server stops if entries are missing on its disk and it still needs them")
    void missingEntries() {
      Server asking = loadingForB();
      asking.flush();
      asking.step(new Input.EntriesMissing(99, "gone"));
      assertThat(asking.stopReason()).isNull();
      asking.step(new Input.EntriesMissing(1, "gone"));
      assertThat(asking.stopReason()).isEqualTo("gone");

      Server deposed = loadingForB();
      deposed.flush();
      deposed.step(new Input.StepDown());
      deposed.step(new Input.EntriesMissing(1, "gone"));
      assertThat(deposed.stopReason()).isNull();

      Server applying = new Server(options(), storedLog(new HardState(1, null, 1), 1));
      applying.flush();
      applying.step(new Input.EntriesMissing(1, "gone"));
      assertThat(applying.stopReason()).isEqualTo("gone");
    }

    @Test
    @DisplayName("R23: a leader sends heartbeats while it loads entries")
    void heartbeatsWhileLoading() {
      Server server = loadingForB();
      server.flush();
      server.now += Server.T / 10;
      server.step(new Input.TimePassed());

      assertThat(appendsToB(server.flush()))
          .singleElement()
          .satisfies(append -> assertThat(append.entries()).isEmpty());
    }
  }

  @Nested
  @DisplayName("a stopped server")
  class StoppedCore {
    @Test
    @DisplayName("A5: a stopped server refuses each proposal and read once, and does nothing else")
    void refusesRequests() {
      Server server = new Server().becomeLeader();
      assertThat(server.core.remedy()).isEqualTo(Remedy.NONE);
      server.step(new Input.Failed("disk"));
      assertThat(server.core.remedy()).isEqualTo(Remedy.RESTART);
      server.flush();

      server.propose("x", "y");
      server.read("r");
      server.receiveVoteRequest(B, 9, new EntryId(9, 8));
      server.receiveAppend(B, 9, EntryId.NONE, 0);
      server.step(new Input.Persisted(99));
      server.step(new Input.Applied(99));
      server.step(new Input.EntriesLoaded(1, List.of(entry(1, 1))));
      server.step(new Input.ElectionTimeout());
      server.step(new Input.StepDown());
      server.step(new Input.Failed("again"));
      server.now += 100 * Server.T;
      server.step(new Input.TimePassed());

      assertThat(server.flush())
          .containsExactly(
              new Effect.ProposalsRefused(
                  List.of(new Command("x"), new Command("y")), Refusal.STOPPED),
              new Effect.ReadsFailed(List.of(new Read("r")), Refusal.STOPPED, null));
      assertThat(server.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
      assertThat(server.stopReason()).isEqualTo("disk");
      assertThat(server.core.status().term()).isEqualTo(1);
    }

    @Test
    @DisplayName("A5, R21: a server ends all open requests before it reports that it has stopped")
    void endsOpenRequests() {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 1);
      server.flush();
      server.propose("x");
      server.read("r");
      server.flush();
      server.step(new Input.Failed("disk"));

      assertThat(server.flush())
          .containsExactly(
              new Effect.ProposalsUnknown(1),
              new Effect.ReadsFailed(List.of(new Read("r")), Refusal.STOPPED, null),
              new Effect.Stopped("disk"),
              new Effect.RoleChanged(RaftRole.STOPPED, 1, null));
      assertThat(server.flush()).isEmpty();
    }

    @Test
    @DisplayName("F1: a stopped server neither writes nor acknowledges the entries it received")
    void acknowledgesNothing() {
      Server server = new Server();
      server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
      server.step(new Input.Failed("disk"));

      List<Effect> effects = server.flush();
      assertThat(sent(effects)).isEmpty();
      assertThat(only(Effect.Persist.class, effects)).isEmpty();
    }
  }

  @Nested
  @DisplayName("violations of the protocol")
  class Violations {
    @Test
    @DisplayName("E10: a leader stops if it hears another leader of its term")
    void leaderHearsAnotherLeader() {
      Server server = new Server().becomeLeader();
      server.receiveAppend(B, 1, EntryId.NONE, 0);

      assertThat(server.stopReason()).isEqualTo("b and a both lead term 1");
    }

    @Test
    @DisplayName("E10: a follower stops if it hears two leaders of one term")
    void followerHearsTwoLeaders() {
      Server server = new Server();
      server.receiveAppend(B, 1, EntryId.NONE, 0);
      server.receiveAppend(C, 1, EntryId.NONE, 0);

      assertThat(server.stopReason()).isEqualTo("c and b both lead term 1");
    }

    @Test
    @DisplayName("R3: a server stops if a received entry conflicts with a committed one")
    void conflictWithCommitted() {
      Server server = new Server();
      server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
      server.flush();
      server.receiveAppend(C, 2, new EntryId(1, 1), 1, entry(2, 2));

      assertThat(server.stopReason()).contains("2/2").contains("2/1").contains("committed");
      assertThat(only(Effect.Persist.class, server.flush())).isEmpty();
      assertThat(server.core.termAt(2)).isEqualTo(1);
    }

    @Test
    @DisplayName("a server stops if it receives a message for another server or another group")
    void messageForAnotherServer() {
      Server one = new Server();
      one.receive(new RequestVote(LogId.FIRST, B, C, 1, EntryId.NONE, false));
      assertThat(one.stopReason()).contains("a message for another server");

      Server other = new Server();
      other.receive(
          new RequestVote(new LogId(new GroupId(5), Fork.NONE), B, A, 1, EntryId.NONE, false));
      assertThat(other.stopReason()).contains("a message for another server");
    }
  }

  @Nested
  @DisplayName("restarts")
  class Restarts {
    private static void assertRefused(HardState hardState, long... terms) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new Server(options(), storedLog(hardState, terms)))
          .withMessageContaining("does not fit");
    }

    @Test
    @DisplayName("D9: a server does not start with a commit index beyond its log")
    void commitBeyondLog() {
      assertRefused(new HardState(1, null, 3), 1, 1);
      assertRefused(new HardState(1, null, 1));
    }

    @Test
    @DisplayName("F5: a server does not start with a term below the term of its last entry")
    void termBelowLog() {
      assertRefused(new HardState(1, B, 0), 1, 2);
      assertRefused(HardState.INITIAL, 1);
    }

    @Test
    @DisplayName("E17, C9: a restarted server is a follower and applies its committed entries")
    void beginsAsFollower() {
      Server server = new Server(options(), storedLog(new HardState(3, A, 1), 1, 3));

      assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
      assertThat(server.core.status().term()).isEqualTo(3);
      assertThat(server.core.status().votedFor()).isEqualTo(A);
      assertThat(server.core.status().durableIndex()).isEqualTo(2);
      assertThat(server.core.status().commitIndex()).isEqualTo(1);
      assertThat(only(Effect.LoadEntries.class, server.flush()))
          .containsExactly(new Effect.LoadEntries(1, 1, 1, 1 << 20, false));
    }

    @Test
    @DisplayName("E1, E5: a restarted server still knows its vote")
    void voteIsRemembered() {
      Server server = new Server(options(), storedLog(new HardState(3, B, 0)));
      server.receiveVoteRequest(C, 3, new EntryId(9, 2));

      assertThat(sent(server.flush()))
          .containsExactly(new RequestVoteResponse(LogId.FIRST, A, C, 3, false, 0));
    }
  }

  @Nested
  @DisplayName("commit")
  class Commit {
    @Test
    @DisplayName("D3, C8: a leader's own copy counts only after it is on the leader's disk")
    void ownCopyMustBeDurable() {
      Server server = new Server().becomeLeader();
      server.propose("x");
      server.flush();
      server.receiveAccepted(B, 1);
      server.flush();
      assertThat(server.core.status().commitIndex()).isEqualTo(1);

      server.completeWrites();
      server.flush();
      assertThat(server.core.status().commitIndex())
          .as("with only the leader's copy")
          .isEqualTo(1);
      server.receiveAccepted(C, 2);
      server.flush();
      assertThat(server.core.status().commitIndex()).isEqualTo(2);
    }

    @Test
    @DisplayName("D3: the copies of two followers commit an entry before the leader's write ends")
    void beforeTheOwnWriteEnds() {
      Server server = new Server().becomeLeader();
      server.propose("x");
      server.flush();
      server.receiveAccepted(B, 2);
      server.receiveAccepted(C, 2);
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(1L, 2L);
      assertThat(server.core.status().durableIndex()).isEqualTo(1);
    }

    @Test
    @DisplayName("C8: a single voter commits an entry only after the entry is on its disk")
    void singleVoter() {
      Server server = new Server(options(), RecoveredLog.bootstrap(voters(A))).becomeLeader();
      server.propose("x");
      assertThat(entriesToApply(server.flush())).isEmpty();
      server.completeWrites();
      assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(2L);
    }

    @Test
    @DisplayName("C3, C15: a follower commits only verified entries, also those of earlier terms")
    void followersCommit() {
      Server server = new Server(options(), storedLog(new HardState(1, null, 0), 1, 1, 1));
      server.receiveAppend(B, 2, new EntryId(1, 1), 3);
      server.flush();
      assertThat(server.core.status().commitIndex())
          .as("only entry 1 is verified")
          .isEqualTo(1);
      server.receiveAppend(B, 2, new EntryId(3, 1), 2);
      server.flush();
      assertThat(server.core.status().commitIndex()).isEqualTo(2);
      server.receiveAppend(B, 2, new EntryId(1, 1), 1);
      server.flush();
      assertThat(server.core.status().commitIndex())
          .as("C4: the commit index never decreases")
          .isEqualTo(2);
    }

    @Test
    @DisplayName("a leader ignores an acknowledgement of entries that it does not have")
    void acknowledgedTooMuch() {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 7);
      server.receiveAccepted(C, 7);
      server.flush();

      assertThat(server.core.status().commitIndex()).isZero();
      assertThat(server.stopReason()).isNull();
    }
  }

  @Nested
  @DisplayName("determinism")
  class Determinism {
    @Test
    @DisplayName("A1: the same inputs and the same seed produce the same effects")
    void sameInputsSameEffects() {
      String first = transcript();
      assertThat(transcript()).isEqualTo(first);
      assertThat(first).hasSizeGreaterThan(1_000);
    }

    private static String transcript() {
      Server server = new Server();
      StringBuilder text = new StringBuilder();
      NodeId[] others = {B, C};
      for (int i = 0; i < 300; i++) {
        server.now += 37;
        NodeId other = others[i % 2];
        long term = server.core.status().term();
        EntryId last = server.core.status().last();
        switch (i * 7 % 11) {
          case 0, 5 -> server.step(new Input.TimePassed());
          case 1 -> server.receive(new RequestVoteResponse(LogId.FIRST, other, A, term, true, 0));
          case 2 -> server.propose("x" + i);
          case 3 -> server.read("r" + i);
          case 4 -> server.receiveAccepted(other, last.index(), i);
          case 6 -> server.receiveVoteRequest(other, term + i % 2, last);
          case 7 -> {
            if (server.core.status().role() != RaftRole.LEADER) {
              server.receiveAppend(
                  other, term + 1, last, last.index(), entry(last.index() + 1, term + 1));
            }
          }
          case 8 -> server.step(new Input.ElectionTimeout());
          default -> server.completeWrites();
        }
        text.append(server.flush()).append(server.core.nextDeadline());
        text.append(server.core.status()).append('\n');
      }
      return text.toString();
    }
  }
}
