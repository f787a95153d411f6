// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.OutcomeUnknownException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that an oracle knows about a {@link ContentionPlan}: the outcomes of commands, and the
 * backlog in the public status. Times are nanoseconds since the beginning of the run.
 *
 * @param end time at which the cause ended
 * @param hasTransferred whether a planned transfer has succeeded
 */
record Contention(
    ContentionPlan plan,
    long end,
    boolean hasTransferred,
    List<Command> commands,
    List<Backlog> backlogs) {
  /** The part that a command has in a run. */
  enum Role {
    /** Shows how fast the bystander is before the cause begins. */
    BEFORE,
    CAUSE,
    BYSTANDER,
    /** Belongs to one of the busy groups. */
    BUSY,
    /** Begins at least half a second after the backlog of a burst was worked off. */
    AFTER
  }

  /** A command that has ended, and how long it took. */
  record Command(Role role, long at, long nanos, @Nullable Throwable failure) {
    boolean hasSucceeded() {
      return failure == null;
    }

    boolean isUnknown() {
      return failure instanceof OutcomeUnknownException;
    }

    @Override
    public String toString() {
      return role + (failure == null ? " succeeded" : " failed") + " after "
          + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms"
          + (failure == null ? "" : " with " + failure);
    }
  }

  /** The largest number of entries that a server has appended and not applied. */
  record Backlog(long at, long entries) {}

  Stream<Command> of(Role role) {
    return commands.stream().filter(command -> command.role == role);
  }
}
