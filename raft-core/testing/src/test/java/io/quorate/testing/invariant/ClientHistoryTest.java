// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.EntryId;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.testing.history.Action;
import io.quorate.testing.history.SequentialModel;
import io.quorate.testing.invariant.ClientHistory.Checked;
import io.quorate.testing.invariant.ClientHistory.Request;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Histories of counters. The number of each command is also its index in the log. */
final class ClientHistoryTest {
  private final ExactlyOnce commands = new ExactlyOnce();
  private final FailedCommands failures = new FailedCommands();
  private final ClientHistory history = new ClientHistory(commands, failures);
  private long now;

  private Request apply(long number, String key, long delta) {
    commands.applied(number, number);
    return history.command(++now, number, key, new Action.Add(delta));
  }

  private void add(long number, String key, long delta, long answer) {
    Request command = apply(number, key, delta);
    history.ok(++now, command, answer);
  }

  private void read(String key, long index, long answer, Long... newCommands) {
    Request read = history.read(++now, 0, key, new Action.Read());
    read.readAt(index, 0, Set.of(newCommands));
    history.ok(++now, read, answer);
  }

  /** Acknowledges the first command, which adds 1 to x, and lets a later leader undo it. */
  private void addAndUndo() {
    add(1, "x", 1, 1);
    failures.applied(1, new EntryId(1, 1));
    failures.acknowledged(1);
    failures.decided(new CommandOutcome(1, true, "too hard"));
  }

  /** Proposes 40 commands whose outcomes stay unknown, and returns the sum of the applied ones. */
  private long addManyUnknown() {
    long sum = 0;
    for (int number = 1; number <= 40; number++) {
      if (number % 3 == 0) {
        history.command(++now, number, "x", new Action.Add(1L << number));
      } else {
        apply(number, "x", 1L << number);
        sum += 1L << number;
      }
    }
    return sum;
  }

  private Checked check() {
    return history.check(SequentialModel.counter());
  }

  private void assertViolation(String text) {
    assertThatThrownBy(this::check)
        .isInstanceOfSatisfying(
            InvariantViolation.class,
            violation -> assertThat(violation.property()).isEqualTo(Property.READS))
        .hasMessageContaining(text);
  }

  @Test
  @DisplayName("the order of the log proves a history that is too hard for the search")
  void manyUnknown() {
    read("x", 40, addManyUnknown());

    assertThat(check()).isEqualTo(new Checked(41, 0));
  }

  @Test
  @DisplayName("a history that neither the log nor the search explains is a violation")
  void undecided() {
    read("x", 40, addManyUnknown() + 1);

    assertViolation("no possible order for key x within 100000 steps");
  }

  @Test
  @DisplayName("a stale read is a violation, although its answer fits its place in the log")
  void staleRead() {
    add(1, "x", 1, 1);
    read("x", 0, 0);

    assertViolation("not linearizable: key x");
  }

  @Test
  @DisplayName("a log that contradicts the order of the clients is a violation")
  void overtaken() {
    add(2, "x", 1, 2);
    add(1, "x", 1, 1);

    assertViolation("not linearizable: key x");
  }

  @Test
  @DisplayName("a wrong answer to a command is a violation")
  void wrongAnswer() {
    add(1, "x", 1, 2);

    assertViolation("not linearizable: key x");
  }

  @Test
  @DisplayName("a history passes if another order than that of the log explains it")
  void otherOrder() {
    apply(1, "x", 1);
    read("x", 1, 0);

    assertThat(check()).isEqualTo(new Checked(2, 0));
  }

  @Test
  @DisplayName("an undone command and the answers that depend on it are left out and counted")
  void undone() {
    addAndUndo();
    read("x", 1, 1, 1L);
    failures.appliedAfter(2, Set.of(1L));
    add(2, "x", 10, 11);
    read("x", 2, 10);

    assertThat(check()).isEqualTo(new Checked(4, 3));
    assertThat(failures.isAnyAcknowledgedUndone()).isTrue();
  }

  @Test
  @DisplayName("a command whose answer is left out must still take effect")
  void lostAfterUndone() {
    addAndUndo();
    failures.appliedAfter(2, Set.of(1L));
    add(2, "x", 10, 11);
    read("x", 2, 0);

    assertViolation("not linearizable: key x");
  }

  @Test
  @DisplayName("a read that saw an undone command of another key may precede one that did not")
  void readBehindUndone() {
    long sum = addManyUnknown();
    apply(41, "y", 1);
    failures.applied(41, new EntryId(41, 1));
    failures.decided(new CommandOutcome(41, true, "too hard"));
    read("x", 41, sum, 41L);
    read("x", 40, sum);

    assertThat(check()).isEqualTo(new Checked(43, 0));
  }

  @Test
  @DisplayName("an undone command excuses no answer about another key")
  void otherKey() {
    addAndUndo();
    read("y", 1, 1, 1L);

    assertViolation("not linearizable: key y");
  }
}
