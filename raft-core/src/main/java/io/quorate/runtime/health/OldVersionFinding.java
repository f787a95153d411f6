// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.StateMachine;
import io.quorate.client.BuiltInMachine;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.text.FindingKind;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The finding that a group of the structures does not use the latest version of this release. */
public final class OldVersionFinding {
  static final String KIND = FindingKind.OLD_VERSION.id();

  /** Time in which a leader raises the version by itself after a bootstrap. */
  private static final long BOOTSTRAP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final @Nullable BuiltInMachine machine;
  private final int latest;
  private final long silentUntil;

  public OldVersionFinding(StateMachine<?, ?> stateMachine, boolean isBootstrap, long now) {
    machine = stateMachine instanceof BuiltInMachine builtIn ? builtIn : null;
    latest = machine == null ? 1 : stateMachine.version();
    silentUntil = isBootstrap ? now + BOOTSTRAP_NANOS : now;
  }

  /** Returns the finding of a leader, or null. */
  @Nullable
  Finding find(GroupId group, CoreStatus status, long now) {
    int version = status.configuration().version();
    if (machine == null
        || version >= latest
        || machine.limitsOf(version) == null
        || now - silentUntil < 0) {
      return null;
    }
    // The lowest version that ends the finding keeps the rollback to most releases.
    int enough = version + 1;
    while (enough < latest && machine.limitsOf(enough) != null) {
      enough++;
    }
    return new Finding(
        KIND,
        status.self(),
        "The structures use version " + version + ", so " + machine.limitsOf(version) + ".",
        "When all servers are upgraded and you need no rollback, run quorate version " + enough
            + " --group " + group.value() + ".");
  }
}
