// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.testing.history.Operation;
import io.quorate.testing.history.Outcome;
import io.quorate.testing.history.SequentialModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The order in which the servers ran the operations of a history: commands by their index, and each
 * read behind the last command and timer that it saw.
 *
 * <p>To find an order that explains a history is NP-complete, but to verify one takes one step for
 * each operation. The verification does not trust the servers. It compares their order with the
 * clients' times and with the model, so a wrong order can only fail to prove a history.
 */
final class LogOrder {
  private record Placed(long index, boolean isRead, int firings, Operation operation) {}

  private final List<Placed> placed = new ArrayList<>();

  /** Adds a command that was applied at this index, or that no server applied if the index is 0. */
  void command(long index, Operation operation) {
    if (index > 0 || !(operation.outcome() instanceof Outcome.Unknown)) {
      placed.add(new Placed(index, false, 0, operation));
    }
  }

  /** Adds a read from a state whose last command has this index, and these timers since. */
  void read(long index, int firings, Operation operation) {
    placed.add(new Placed(index, true, firings, operation));
  }

  /**
   * Returns the first operation that is impossible in this order. If there is none, the history is
   * linearizable.
   */
  <S> Optional<Operation> firstImpossible(SequentialModel<S> model) {
    placed.sort(Comparator.comparingLong(Placed::index)
        .thenComparing(Placed::isRead)
        .thenComparingInt(Placed::firings)
        .thenComparingLong(next -> next.operation.invoked()));
    Map<Object, S> states = new HashMap<>();
    long latestCall = Long.MIN_VALUE;
    for (Placed next : placed) {
      Operation operation = next.operation;
      S state = states.computeIfAbsent(operation.key(), key -> model.initialState());
      Optional<S> after = model.step(state, operation.input(), operation.outcome());
      if (after.isEmpty() && operation.outcome() instanceof Outcome.Unknown) {
        continue; // It need not have taken effect.
      }
      if (after.isEmpty() || operation.returned() < latestCall) {
        return Optional.of(operation);
      }
      states.put(operation.key(), after.get());
      latestCall = Math.max(latestCall, operation.invoked());
    }
    return Optional.empty();
  }
}
