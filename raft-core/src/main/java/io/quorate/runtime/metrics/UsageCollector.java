// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.RaftUsage;
import io.quorate.StateMachine;
import io.quorate.client.BuiltInMachine;
import io.quorate.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@link RaftUsage} of one or more groups. */
public final class UsageCollector {
  private record Sum(int connectedClients, long heldLocks, Map<String, Limit> limits)
      implements RaftUsage {}

  private UsageCollector() {}

  /** Measures without waiting for a state machine. Any thread may call it. */
  public static RaftUsage of(Transport transport, List<? extends StateMachine<?, ?>> machines) {
    long heldLocks = 0;
    Map<String, RaftUsage.Limit> limits = new HashMap<>();
    for (StateMachine<?, ?> machine : machines) {
      if (machine instanceof BuiltInMachine builtIn) {
        heldLocks += builtIn.heldLocks();
        builtIn
            .limits()
            .forEach((name, limit) -> limits.merge(name, limit, UsageCollector::fuller));
      }
    }
    return new Sum(transport.connectedClients(), heldLocks, Map.copyOf(limits));
  }

  private static RaftUsage.Limit fuller(RaftUsage.Limit one, RaftUsage.Limit other) {
    return share(other) > share(one) ? other : one;
  }

  private static double share(RaftUsage.Limit limit) {
    return (double) limit.used() / Math.max(1, limit.max());
  }
}
