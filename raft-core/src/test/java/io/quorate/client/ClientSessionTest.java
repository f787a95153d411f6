// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.UnavailableException;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.RetryState.Next;
import io.quorate.model.Bytes;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientSessionTest {
  private static final SessionLimits LIMITS = new SessionLimits(false, 1, 4096);
  private static final SessionId FIRST = new SessionId(1, 1);
  private static final SessionId SECOND = new SessionId(2, 2);

  /** What the session has asked of its owner. */
  private final List<String> actions = new ArrayList<>();

  private final ClientSession<Call> session =
      new ClientSession<>(LIMITS, new ClientSession.Owner<>() {
        @Override
        public void open() {
          actions.add("open");
        }

        @Override
        public void send(Call call) {
          SessionCommand sent = call.command.action().command();
          call.retries.onSent();
          actions.add(call.name + " as " + sent.session().index() + "/" + sent.sequence());
        }

        @Override
        public long now() {
          return 0;
        }

        @Override
        public void giveUp(Call call) {
          call.isAbandoned = true;
          session.end(call);
          actions.add("give up " + call.name);
        }
      });

  private static final class Call implements ClientSession.Call {
    final String name;
    final RetryState retries = new RetryState();
    final RetriedCommand command;
    boolean isAbandoned;

    Call(String name) {
      this.name = name;
      this.command = new RetriedCommand(Bytes.utf8(name), retries);
    }

    @Override
    public RetriedCommand command() {
      return command;
    }

    @Override
    public long deadline() {
      return 1;
    }

    @Override
    public boolean isAbandoned() {
      return isAbandoned;
    }
  }

  private Call add(String name) {
    Call call = new Call(name);
    session.add(call);
    return call;
  }

  private void expire(Call call) {
    assertThat(call.retries.onAnswer(Outcome.SESSION_ENDED)).isEqualTo(Next.LEAVE_SESSION);
    session.onExpired(call);
  }

  @Test
  @DisplayName("a command that has waited until its deadline is not sent any more")
  void overdue() {
    add("late").isAbandoned = true;
    add("x");
    session.onOpened(FIRST);
    assertThat(actions).containsExactly("open", "x as 1/1");
  }

  @Test
  @DisplayName("a command waits until the lowest one in a full window has ended")
  void fullWindow() {
    List<Call> calls = new ArrayList<>();
    for (int i = 0; i < LIMITS.window(); i++) {
      calls.add(add("x"));
    }
    session.onOpened(FIRST);
    actions.clear();
    add("y");
    session.end(calls.get(1));
    session.sendWaiting();
    assertThat(actions).isEmpty();
    session.end(calls.get(0));
    session.sendWaiting();
    assertThat(actions).containsExactly("y as 1/" + (LIMITS.window() + 1));
  }

  @Test
  @DisplayName("only commands that were certainly not applied move to the next session")
  void expiry() {
    Call x = add("x");
    Call y = add("y");
    Call z = add("z");
    session.onOpened(FIRST);
    actions.clear();
    y.retries.onLost();
    expire(x);
    expire(y);
    session.onOpened(SECOND);
    // This late answer about the first session must not end the second one.
    expire(z);
    assertThat(actions).containsExactly("open", "give up y", "x as 2/1", "z as 2/2");
  }

  @Test
  @DisplayName("a client asks for a session again after its pause, until a server refuses it")
  void failedOpening() {
    add("x");
    session.onNotOpened(null);
    add("y");
    assertThat(actions).containsExactly("open");
    session.openAgain();
    session.onNotOpened(ClientResponse.of(Outcome.REFUSED, "no clients"));
    session.openAgain();
    assertThat(actions).containsExactly("open", "open", "give up x", "give up y");
  }

  @Test
  @DisplayName(
      "the outcome is unknown while an attempt is under way, and for ever after a lost one")
  void unknownOutcome() {
    Call call = new Call("x");
    RetryState retries = call.retries;
    ClientResponse refusal = ClientResponse.of(Outcome.REFUSED, "no");
    retries.onSent();
    assertThat(retries.failureOfWrite("")).isInstanceOf(OutcomeUnknownException.class);
    retries.onUndelivered();
    retries.onSent();
    assertThat(retries.onAnswer(Outcome.OVERLOADED)).isEqualTo(Next.BACK_OFF);
    assertThat(retries.failureOfWrite("")).isInstanceOf(UnavailableException.class);
    assertThat(call.command.failure(refusal)).isInstanceOf(CommandFailedException.class);

    retries.onSent();
    assertThat(retries.onAnswer(Outcome.UNKNOWN)).isEqualTo(Next.RETRY);
    retries.onSent();
    assertThat(retries.onAnswer(Outcome.TRY_AGAIN)).isEqualTo(Next.RETRY);
    assertThat(retries.failureOfWrite("")).isInstanceOf(OutcomeUnknownException.class);
    assertThat(call.command.failure(refusal)).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a session has a backlog while a further command would wait for earlier ones")
  void backlog() {
    List<Call> calls = new ArrayList<>();
    for (int i = 0; i < LIMITS.window(); i++) {
      assertThat(session.isBacklogged()).isFalse();
      calls.add(new Call("c" + i));
      session.add(calls.get(i));
    }
    assertThat(session.isBacklogged()).isTrue();
    session.onOpened(FIRST);
    calls.subList(1, calls.size()).forEach(session::end);
    assertThat(session.isBacklogged()).as("while the oldest command is open").isTrue();
    session.end(calls.get(0));
    assertThat(session.isBacklogged()).isFalse();
  }
}
