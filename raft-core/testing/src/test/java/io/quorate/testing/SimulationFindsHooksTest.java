// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation finds a fault in each optional method of a state machine. */
@Tag("slow")
final class SimulationFindsHooksTest {
  /** A short run that begins at version 1, raises it, and restores snapshots of both versions. */
  static final long SEED = 4;

  /** Returns the failure of a run, without the search for a smaller plan. */
  static <S extends StateMachine<Long, Long>> String failureOf(Workload<Long, Long, S> workload) {
    return new PlanRunner<Long, Long, S>(_ -> workload)
        .play(PlanGenerator.generate(SEED, 3), new Tally(), new Trace())
        .map(PlanRunner.Failure::what)
        .orElse("nothing found");
  }

  private static String failureOf(Supplier<Ledger> ledgers) {
    return failureOf(new Ledger.Clients(ledgers));
  }

  @Test
  @DisplayName("a field that only the snapshots of version 2 have, and that restore loses")
  void digestAfterRestore() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public void restore(InputStream in, StatePosition position) throws IOException {
            super.restore(in, position);
            fees = 0;
          }
        }))
        .contains("digest() is wrong after restore at index", "after it restored a snapshot");
  }

  @Test
  @DisplayName("a field that restore loses in a database, and that only digest() covers")
  void digestOfDatabase() {
    assertThat(failureOf(new Ledger.FileClients(directory -> new Ledger.InFile(directory) {
          @Override
          public void restore(InputStream in, StatePosition position) throws IOException {
            super.restore(in, position);
            fees = 0;
          }
        })))
        .contains("digest() is wrong after restore at index");
  }

  @Test
  @DisplayName("replicas that differ, although the workload has no digest")
  void digestIsTheComparison() {
    AtomicLong clock = new AtomicLong();
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public Long apply(Entry<Long> entry) {
            balance += clock.incrementAndGet();
            return super.apply(entry);
          }
        }))
        .contains("digest() differs at index");
  }

  @Test
  @DisplayName("a digest that throws")
  void digestThrows() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public long digest() {
            return balance / index;
          }
        }))
        .contains("digest() threw java.lang.ArithmeticException");
  }

  @Test
  @DisplayName("a version that depends on the state, and one with which no node starts")
  void version() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public int version() {
            return index == 0 ? 2 : 3;
          }
        }))
        .contains("version() returns 3, but it has returned 2 before");
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public int version() {
            return 0;
          }
        }))
        .contains("version() returns 0");
  }

  @Test
  @DisplayName("a validate that changes the state")
  void validateChangesState() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public void validate(Long amount) {
            super.validate(amount);
            balance++;
          }
        }))
        .contains("digest() differs at index");
  }

  @Test
  @DisplayName("a validate that refuses every command")
  void validateRefusesAll() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public void validate(Long amount) {
            throw new AssertionError("never");
          }
        }))
        .contains("commands in a row were refused: validate() threw", "never");
  }

  @Test
  @DisplayName("a lastApplied that is ahead of the state")
  void lastAppliedAhead() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public long lastApplied() {
            return index == 0 ? 0 : index + 1;
          }
        }))
        .contains("lastApplied() returns", "after apply", "A restart would skip commands");
  }

  @Test
  @DisplayName("a lastApplied that restore does not set")
  void lastAppliedAfterRestore() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public void restore(InputStream in, StatePosition position) throws IOException {
            super.restore(in, position);
            index = 0;
          }
        }))
        .contains("lastApplied() returns 0 after restore, but the state contains index");
  }

  @Test
  @DisplayName("a lastApplied that takes an empty state for one in memory")
  void lastAppliedOfEmptyState() {
    assertThat(failureOf(() -> new Ledger() {
          @Override
          public long lastApplied() {
            return index == 0 ? NOT_DURABLE : index;
          }
        }))
        .contains("An empty state on disk must return 0");
  }
}
