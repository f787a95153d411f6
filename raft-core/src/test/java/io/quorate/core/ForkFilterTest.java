// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sentAfterWrite;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages from a server on which an operator has forced a configuration. */
class ForkFilterTest {
  /**
   * The highest possible term, which a faulty server may have spread. No election can follow it.
   */
  private static final long EXTREME_TERM = Message.MAX_COUNT;

  private static final Fork FORK = Fork.NONE.next(new EntryId(5, 3), new SplittableRandom(1));
  private static final LogId FORKED = new LogId(GroupId.FIRST, FORK);

  /** A server with six entries of term 1, of which two are committed. */
  private final Server server = new Server(
      Server.options(), Server.storedLog(new HardState(EXTREME_TERM, C, 2), 1, 1, 1, 1, 1, 1));

  private void waitWithoutLeader() {
    server.now += 3 * T;
    server.step(new Input.TimePassed());
    server.flush();
  }

  private List<Effect> askForVote(LogId log) {
    server.receive(new RequestVote(log, B, A, 4, new EntryId(5, 3), false));
    return server.flush();
  }

  private static List<Boolean> votes(List<Effect> effects) {
    return sentAfterWrite(effects).stream()
        .filter(RequestVoteResponse.class::isInstance)
        .map(message -> ((RequestVoteResponse) message).granted())
        .toList();
  }

  @Test
  @DisplayName("a server that hears no leader follows the fork")
  void follows() {
    waitWithoutLeader();
    List<Effect> effects = askForVote(FORKED);

    assertThat(votes(effects)).containsExactly(true);
    assertThat(only(Effect.ForkFollowed.class, effects)).hasSize(1);
    Effect.Persist persist = only(Effect.Persist.class, effects).get(0);
    assertThat(persist.truncateFrom()).isEqualTo(5);
    assertThat(persist.hardState()).satisfies(state -> {
      assertThat(state.term()).isEqualTo(4);
      assertThat(state.fork()).isEqualTo(FORK);
    });
  }

  @Test
  @DisplayName("a server that may still hear a leader ignores the fork")
  void hearsLeader() {
    List<Effect> effects = askForVote(FORKED);

    assertThat(sentAfterWrite(effects)).isEmpty();
    assertThat(only(Effect.MessageIgnored.class, effects)).hasSize(1);
  }

  @Test
  @DisplayName("a server ignores a fork that may lack committed entries of its own log")
  void lacksCommitted() {
    Server ahead =
        new Server(Server.options(), Server.storedLog(new HardState(4, null, 2), 1, 1, 2, 2, 4));
    ahead.now += 3 * T;
    ahead.step(new Input.TimePassed());
    ahead.flush();
    ahead.receive(new RequestVote(FORKED, B, A, 4, new EntryId(5, 3), false));

    assertThat(only(Effect.MessageIgnored.class, ahead.flush()))
        .singleElement()
        .satisfies(ignored -> assertThat(ignored.reason()).contains("lacks entries"));
  }

  @Test
  @DisplayName("an empty server follows the fork of a leader, but not that of a candidate")
  void emptyServer() {
    Server empty = new Server(Server.options(), RecoveredLog.bootstrap(ClusterConfiguration.EMPTY));
    empty.receive(new RequestVote(FORKED, B, A, 4, new EntryId(5, 3), false));
    assertThat(only(Effect.MessageIgnored.class, empty.flush())).hasSize(1);

    empty.receive(new AppendEntries(FORKED, B, A, 4, 1, EntryId.NONE, List.of(), 0, 0));
    assertThat(only(Effect.ForkFollowed.class, empty.flush())).hasSize(1);
  }

  @Test
  @DisplayName("a server on a fork ignores messages from the original log and from other forks")
  void ignoresOtherLogs() {
    waitWithoutLeader();
    askForVote(FORKED);
    server.completeWrites();

    Fork other = Fork.NONE.next(new EntryId(6, 9), new SplittableRandom(2));
    for (LogId log : List.of(LogId.FIRST, new LogId(GroupId.FIRST, other))) {
      waitWithoutLeader();
      server.receive(new AppendEntries(log, C, A, 9, 1, EntryId.NONE, List.of(), 0, 0));
      assertThat(only(Effect.MessageIgnored.class, server.flush())).hasSize(1);
    }
  }

  @Test
  @DisplayName("a server campaigns only after it has received the forced configuration")
  void campaignsLater() {
    waitWithoutLeader();
    askForVote(FORKED);
    server.completeWrites();
    server.flush();
    waitWithoutLeader();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);

    LogEntry forced = entry(5, 3);
    server.receive(new AppendEntries(FORKED, B, A, 4, 1, new EntryId(4, 1), List.of(forced), 0, 0));
    server.flush();
    server.completeWrites();
    waitWithoutLeader();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.CANDIDATE);
  }
}
