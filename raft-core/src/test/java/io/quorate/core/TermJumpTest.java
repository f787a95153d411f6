// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.ForceRequest;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The first election after a forced configuration. Server {@code a} is under test. */
class TermJumpTest {
  private static final long CLOCK = 1_800_000_000_000L;

  /** Returns a server whose log ends with a forced configuration, and then with these terms. */
  private static Server forked(long term, long... later) {
    long[] terms = new long[2 + later.length];
    terms[0] = term - 1;
    terms[1] = term;
    System.arraycopy(later, 0, terms, 2, later.length);
    HardState state = new HardState(0, null, 0).following(new Fork(5, new EntryId(2, term)));
    HardState current = new HardState(
        terms[terms.length - 1], null, 0, 0, 0, 0, List.of(), state.cluster(), state.fork(), 0);
    return new Server(
        Server.options().with(options -> options.preVote = true), Server.storedLog(current, terms));
  }

  /** Lets b grant its pre-vote, while c is silent. Returns the term afterwards. */
  private static long elect(Server server, long clock) {
    server.step(new Input.ClockRead(clock));
    server.step(new Input.ElectionTimeout());
    for (Message message : Server.sent(server.settle())) {
      if (message instanceof PreVote asked && asked.to().equals(B)) {
        server.receive(new PreVoteResponse(asked.log(), asked.to(), A, asked.term(), true, 0, 0));
      }
    }
    return server.core.status().term();
  }

  private static long termAfter(Server server, long term) {
    LogId log = new LogId(GroupId.FIRST, server.core.status().log().fork());
    server.receive(new RequestVote(log, B, A, term, new EntryId(9, 9), false));
    return server.core.status().term();
  }

  @Test
  @DisplayName("the first election takes its term from the clock, and later ones count on")
  void clock() {
    Server server = forked(2);
    assertThat(elect(server, CLOCK)).isEqualTo(CLOCK);
    server.settle();
    assertThat(elect(server, 2 * CLOCK)).isEqualTo(CLOCK + 1);
  }

  @Test
  @DisplayName("a server that does not know its clock counts on")
  void withoutClock() {
    assertThat(elect(forked(2), 0)).isEqualTo(3);
  }

  @Test
  @DisplayName("a wrong clock neither lowers the terms nor uses them up")
  void wrongClocks() {
    assertThat(elect(forked(CLOCK), 1000)).isEqualTo(CLOCK + ForkTermJump.SHORT_JUMP);
    assertThat(elect(forked(2), Message.MAX_COUNT)).isEqualTo(ForceRequest.MAX_TERM);
  }

  @Test
  @DisplayName("a voter follows a jump only at the beginning of a fork, and not to any term")
  void follows() {
    assertThat(termAfter(forked(2), CLOCK)).isEqualTo(CLOCK);
    assertThat(termAfter(forked(2), Message.MAX_COUNT)).isEqualTo(2);
    assertThat(termAfter(forked(2, 3), CLOCK)).isEqualTo(3);
  }
}
