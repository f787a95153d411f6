// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.files;

import io.quorate.model.Bytes;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The base of a wrapper, which passes the rules and the refusals of a state machine through. */
public abstract class WrappedHooks extends StateMachineHooks {
  private Bytes secret = Bytes.EMPTY;

  /** Creates the base of a wrapper. */
  protected WrappedHooks() {}

  /** Returns the state machine, or null if it must keep the current rules. */
  protected abstract @Nullable Object wrapped();

  @Override
  protected boolean hasRules() {
    return wrapped() instanceof StateMachineHooks hooks && hasRules(hooks);
  }

  @Override
  protected @Nullable String timeZone() {
    return wrapped() instanceof StateMachineHooks hooks ? timeZone(hooks) : null;
  }

  @Override
  protected void useZoneDifference(Supplier<@Nullable String> difference) {
    if (wrapped() instanceof StateMachineHooks hooks) {
      useZoneDifference(hooks, difference);
    }
  }

  @Override
  protected StrictChecks strictChecks() {
    return wrapped() instanceof StateMachineHooks hooks
        ? strictChecks(hooks)
        : super.strictChecks();
  }

  @Override
  protected void useSecret(Bytes next) {
    secret = next;
  }

  @Override
  protected void useRules(Rules rules) {
    if (wrapped() instanceof StateMachineHooks hooks) {
      useRulesOfLog(hooks, rules == Rules.CURRENT ? secret : Bytes.EMPTY);
    }
  }

  @Override
  protected boolean isRefusal(@Nullable Object result) {
    return wrapped() instanceof StateMachineHooks hooks && isRefusal(hooks, result);
  }
}
