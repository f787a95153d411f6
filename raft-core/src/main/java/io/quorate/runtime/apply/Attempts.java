// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.Attempt;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import io.quorate.runtime.read.Watches;
import io.quorate.runtime.worker.LargeStack;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the timers and the command of an entry as leniently as its {@link Attempt} says, and judges
 * what they throw.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class Attempts {
  /**
   * A cold JVM needs about three times the stack of a warm one. So each stack leaves room for all
   * that any server has applied on the one before.
   */
  private static final int GROWTH = 16;

  /**
   * The JDK's texts for an array or a string that no heap can hold. Nothing else tells them from a
   * full heap. An unknown text stops the server, which loses nothing.
   */
  private static final Pattern BEYOND_ANY_HEAP =
      Pattern.compile("Requ(ested|ired) (array|string|length) ");

  private final Object stateMachine;
  private final StrictChecks strict;
  private Attempt attempt = Attempt.FIRST;

  Attempts(Object stateMachine) {
    this.stateMachine = stateMachine;
    this.strict = StateMachineHooks.strictChecks(stateMachine);
  }

  /** Returns whether the input can cause this error, so that it proves no fault of the server. */
  public static boolean isOfInput(Throwable error) {
    if (error instanceof OutOfMemoryError) {
      return BEYOND_ANY_HEAP.matcher(String.valueOf(error.getMessage())).lookingAt();
    }
    return error instanceof StackOverflowError
        || !(error instanceof VirtualMachineError || error instanceof LinkageError);
  }

  /** Returns whether the state machine has undone the call that threw this, and can go on. */
  boolean isUndone(Throwable failure) {
    return StateMachineHooks.isTransactional(stateMachine) && isOfInput(failure);
  }

  /** Sets the attempt for the calls that follow. */
  void use(Attempt next) {
    attempt = next;
    strict.setOn(next == Attempt.FIRST);
  }

  void beginEntry() {
    strict.beginAttempt();
  }

  boolean isFirst() {
    return attempt == Attempt.FIRST;
  }

  /**
   * Runs a call of a further attempt. It gets the largest stack only at need, because a small
   * machine may lack the memory for it.
   */
  <T extends @Nullable Object> T run(Supplier<T> call) {
    int largest = attempt == Attempt.LENIENT ? GROWTH : GROWTH * GROWTH;
    for (int factor = 1; ; factor *= GROWTH) {
      strict.beginAttempt();
      try {
        return factor == 1 ? call.get() : onLargeStack(factor, call);
      } catch (Throwable e) {
        if (factor == largest || !isOverflow(e)) {
          throw e;
        }
      }
    }
  }

  private static <T extends @Nullable Object> T onLargeStack(int factor, Supplier<T> call) {
    Watches watches = Watches.setCurrent(null);
    try {
      return LargeStack.call(factor, () -> {
        Watches.setCurrent(watches);
        return call.get();
      });
    } finally {
      Watches.setCurrent(watches);
    }
  }

  private boolean isOverflow(Throwable failure) {
    return isUndone(failure) && LargeStack.isOverflow(failure);
  }

  /** Returns the next attempt if it might not throw what the last call has thrown, or else null. */
  @Nullable
  Attempt after(Throwable failure) {
    if (attempt == Attempt.LAST || (strict.failure() == null && !isOverflow(failure))) {
      return null;
    }
    return isFirst() ? Attempt.LENIENT : Attempt.LAST;
  }
}
