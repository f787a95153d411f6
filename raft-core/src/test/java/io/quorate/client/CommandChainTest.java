// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.text.FailureReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The attempts of a client. "y-1" is one of y that names the number before its own. */
class CommandChainTest implements ClientSession.Owner<CommandChainTest.Call> {
  private static final ClientResponse OPENED = new ClientResponse(Outcome.DONE, 1, 1, Bytes.EMPTY);
  private static final ClientResponse EARLY = PredecessorField.missing(Outcome.OVERLOADED);
  private static final ClientResponse TRY_AGAIN = ClientResponse.of(Outcome.TRY_AGAIN, "");

  private static final ClientResponse KEYS_OFF =
      ReasonField.refusal(Outcome.TRY_AGAIN, FailureReason.KEYS_OFF, "");
  private static final ClientResponse NO_ROOM =
      ReasonField.refusal(Outcome.OVERLOADED, FailureReason.NO_ROOM_FOR_SIZE, "");

  record Call(String name, RetriedCommand command, long deadline, AtomicLong visits)
      implements ClientSession.Call {
    @Override
    public RetriedCommand command() {
      visits.incrementAndGet();
      return command;
    }

    @Override
    public boolean isAbandoned() {
      return name.endsWith("cancelled");
    }
  }

  private final ClientSession<Call> session = new ClientSession<>(SessionLimits.CLIENTS, this);
  private final List<String> sent = new ArrayList<>();
  private final AtomicLong visits = new AtomicLong();
  private String server = "a";
  private long now;

  @BeforeEach
  void openSession() {
    session.onOpened(OPENED, 1);
  }

  @Override
  public void open() {
    session.onOpened(new SessionId(2, 2));
  }

  @Override
  public void send(Call call) {
    if (session.begin(call, server)) {
      call.command.retries.onSent();
      int distance = PredecessorField.distanceIn(
          new ClientRequest(new GroupId(0), 1, call.command.action(), call.command.fields()));
      sent.add(call.name + (distance == 0 ? "" : "-" + distance));
      session.sendWaiting();
    }
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public void giveUp(Call call) {
    end(call);
  }

  private void succeed(Call call) {
    session.onResult(call);
    end(call);
  }

  private void end(Call call) {
    session.end(call);
    session.sendWaiting();
  }

  private Call addOnOtherThread(String name) {
    return addOnOtherThread(name, 10_000);
  }

  private Call addOnOtherThread(String name, long timeoutMillis) {
    return CompletableFuture.supplyAsync(
            () -> add(name, timeoutMillis), task -> new Thread(task).start())
        .join();
  }

  private void pass(long millis) {
    now += millis * 1_000_000;
    session.tick();
  }

  private Call add(String name) {
    return add(name, 10_000);
  }

  private Call add(String name, long timeoutMillis) {
    Bytes bytes = name.startsWith("keyed") ? KeyedCommand.of("k", Bytes.EMPTY) : Bytes.EMPTY;
    Call call = new Call(
        name, new RetriedCommand(bytes, new RetryState()), now + timeoutMillis * 1_000_000, visits);
    if (name.equals("urgent")) {
      call.command.markUrgent();
    }
    session.add(call);
    return call;
  }

  private boolean pausesAfter(Call call, ClientResponse response) {
    call.command.retries.onAnswer(response.outcome());
    return session.onRetry(call, response);
  }

  private void expect(String... attempts) {
    assertThat(sent).containsExactly(attempts);
    sent.clear();
  }

  @Test
  @DisplayName("a client resends from its oldest command, and only urgent ones pass meanwhile")
  void resends() {
    Call x = add("x");
    Call y = add("y");
    assertThat(pausesAfter(x, TRY_AGAIN)).isTrue();
    add("urgent");
    add("z");
    assertThat(pausesAfter(y, EARLY)).isFalse();
    expect("x", "y-1", "urgent");
    send(x);
    expect("x", "y-1", "z-2");
  }

  @Test
  @DisplayName("a command goes to another server only after its predecessor")
  void otherServer() {
    Call x = add("x");
    server = "b";
    add("y");
    expect("x");
    end(x);
    expect("y");
  }

  @Test
  @DisplayName("commands keep their order in the next session, in whatever order they learn of it")
  void nextSession() {
    Call x = add("x");
    Call y = add("y");
    session.onExpired(y);
    add("z");
    add("urgent");
    expect("x", "y-1", "urgent");
    session.onExpired(x);
    expect("x", "y-1", "z-1");
  }

  @Test
  @DisplayName("an overloaded server gets few commands again, and more after four windows")
  void overload() {
    Call first = add("first");
    List<Call> rest =
        List.of(add("s"), add("t"), add("u"), add("v"), add("w"), add("x"), add("y"), add("z"));
    sent.clear();
    rest.forEach(call -> pausesAfter(call, ClientResponse.of(Outcome.OVERLOADED, "")));
    expect();
    succeed(first);
    rest.subList(0, 3).forEach(this::succeed);
    expect("s", "t", "u", "v");
    succeed(rest.get(3));
    expect("w", "x-1");
    succeed(rest.get(4));
    expect("y-1", "z-1");
  }

  @Test
  @DisplayName("the end of a blocked command costs no pass over all the others")
  void longLine() {
    pausesAfter(add("large"), NO_ROOM);
    List<Call> line = Stream.generate(() -> add("large")).limit(2_000).toList();
    line.forEach(this::end);
    assertThat(visits).hasValueLessThan(100L * line.size());
  }

  @Test
  @DisplayName(
      "a command without room holds back its own thread, and not the window of the session")
  void largeCommand() {
    Call large = addOnOtherThread("large");
    pausesAfter(large, NO_ROOM);
    sent.clear();
    for (int i = 0; i <= SessionLimits.CLIENTS.window(); i++) {
      succeed(add("small"));
      expect("small");
    }
    Call small = add("small");
    pass(100);
    expect("small");
    succeed(small);
    expect("large");
  }

  @Test
  @DisplayName("commands with keys travel together at once")
  void keysTogether() {
    List.of("keyed 1", "keyed 2", "x").forEach(this::add);
    expect("keyed 1", "keyed 2-1", "x-1");
  }

  @Test
  @DisplayName("a server whose keys are off causes an ordinary retry")
  void keysOff() {
    Call keyed = add("keyed");
    Call x = add("x");
    assertThat(pausesAfter(keyed, KEYS_OFF)).isTrue();
    pausesAfter(x, EARLY);
    send(keyed);
    expect("keyed", "x-1", "keyed", "x-1");
  }

  @Test
  @DisplayName("a long latency alone does not slow down a burst")
  void longLatency() {
    for (int i = 0; i < 2; i++) {
      Call slow = add("slow");
      pass(6_000);
      succeed(slow);
    }
    List.of("x", "y", "z").forEach(this::add);
    expect("slow", "slow", "x", "y-1", "z-1");
  }

  @Test
  @DisplayName("a late command fails unsent only after one with such a timeout has queued in vain")
  void shedding() {
    for (int i = 0; i < 2; i++) {
      Call slow = add("slow");
      pass(3_000);
      succeed(slow);
    }
    Call first = add("first");
    server = "b";
    Call hasty = add("hasty", 100);
    Call late = add("late");
    pass(100);
    end(hasty);
    pass(8_900);
    end(first);
    expect("slow", "slow", "first", "late");

    server = "a";
    add("shed", 2_000);
    add("long timeout", 60_000);
    pass(1_000);
    end(late);
    expect("long timeout");

    List.of("x", "y", "z").forEach(this::add); // The latency is too old to judge new commands.
    expect("x-1", "y-1", "z-1");
  }

  @Test
  @DisplayName("the shedding ends when a new command succeeds quickly")
  void endOfShedding() {
    Call first = add("first");
    server = "b";
    Call missed = add("missed");
    pass(10_000);
    List.of(missed, first).forEach(this::end);
    for (int i = 0; i < 2; i++) {
      Call quick = add("quick");
      pass(300);
      succeed(quick);
    }
    Call ahead = add("ahead");
    server = "a";
    add("queued", 1_000);
    pass(600);
    end(ahead);
    expect("first", "quick", "quick", "ahead", "queued");
  }

  /** Lets a single command take this time, and then one of a full window 8 s. */
  private List<Call> fillSlowServer(long firstMillis) {
    Call alone = add("alone");
    pass(firstMillis);
    succeed(alone);
    List<Call> calls = Stream.generate(() -> add("early"))
        .limit(SessionLimits.CLIENTS.window())
        .toList();
    add("late");
    sent.clear();
    pass(8_000);
    succeed(calls.get(80));
    end(calls.get(0));
    return calls;
  }

  @Test
  @DisplayName("a command that would come too late waits, and goes if the server becomes faster")
  void postponed() {
    List<Call> early = fillSlowServer(100);
    end(early.get(1));
    add("urgent");
    expect("urgent");
    early.subList(2, 80).forEach(this::end);
    early.subList(81, 230).forEach(this::succeed);
    expect("late-1");
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 6_000})
  @DisplayName("no command is postponed for the backlog of other callers, whenever that has begun")
  void backlogOfOthers(long firstMillis) {
    fillSlowServer(firstMillis);
    expect("late-1");
  }

  @Test
  @DisplayName("commands do not wait while the client searches for a lost result")
  void lostResult() {
    Call x = add("x");
    x.command.retries.onAnswer(Outcome.RESULT_LOST);
    session.onApplied(x);
    add("y");
    expect("x", "y");
  }
}
