// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import org.jspecify.annotations.Nullable;

/**
 * The base of a state machine that is part of Quorate. This is a class, so that its methods need
 * not be public in an exported type.
 */
public abstract class StateMachineHooks {
  /** Creates the base of a state machine, which has the current rules until it is told otherwise. */
  protected StateMachineHooks() {}

  /**
   * Sets the rules for the entries that follow. The state machine then has an empty state, so call
   * this before the first entry, or directly before a restore.
   */
  protected void useRules(Rules rules) {}

  /**
   * Throws if a new command needs a later version than the cluster has. Any thread calls it, beside
   * {@code validate}.
   */
  protected void requireVersion(Object command, int version) {}

  /** Returns whether the last command, which has this result, was refused and has had no effect. */
  protected boolean isRefusal(@Nullable Object result) {
    return false;
  }

  /** Returns the {@code TypedProbe} of {@code raft-testing}, or null if there is none. */
  protected @Nullable Object testProbe() {
    return null;
  }

  /** Calls {@link #useRules(Rules)} if a state machine has it. */
  public static void useRules(Object machine, Rules rules) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useRules(rules);
    }
  }

  /** Calls {@link #requireVersion(Object, int)} if a state machine has it. */
  public static void requireVersion(Object machine, Object command, int version) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.requireVersion(command, version);
    }
  }

  /** Calls {@link #isRefusal(Object)} if a state machine has it. */
  public static boolean isRefusal(Object machine, @Nullable Object result) {
    return machine instanceof StateMachineHooks hooks && hooks.isRefusal(result);
  }

  /** Calls {@link #testProbe()} if a state machine has it. */
  public static @Nullable Object testProbe(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.testProbe() : null;
  }
}
