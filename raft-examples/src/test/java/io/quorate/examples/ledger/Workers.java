// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Instant;
import java.util.Set;
import java.util.TreeMap;

/** The guide's recipe for heartbeats that outlast an outage. */
final class Workers {
  static final TypedService<Workers> SERVICE = TypedService.of(
          Workers::new, Command.class, Question.class)
      .withTimers(workers -> workers.nextSweep, Workers::sweep);

  TreeMap<String, Integer> missed = new TreeMap<>(); // sweeps since each worker's last heartbeat
  Instant nextSweep;

  record Heartbeat(String worker) implements Command<Void> {
    @Override
    public Void apply(Workers workers, CommandContext context) {
      workers.missed.put(worker, 0);
      if (workers.nextSweep == null) {
        workers.nextSweep = context.time().plusSeconds(10);
      }
      return null;
    }
  }

  void sweep(Instant now) {
    missed.replaceAll((worker, count) -> count + 1);
    missed.values().removeIf(count -> count > 12); // about two minutes of service
    nextSweep = missed.isEmpty() ? null : now.plusSeconds(10); // from now, so none is made up for
  }

  sealed interface Command<R> extends TypedCommand<Workers, R> {}

  sealed interface Question<R> extends TypedQuery<Workers, R> {}

  record Alive() implements Question<Set<String>> {
    @Override
    public Set<String> answer(Workers workers) {
      return workers.missed.keySet();
    }
  }
}
