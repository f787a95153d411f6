// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.log.FailedCommandList;
import io.quorate.core.log.FailedCommandOutcomes.Decided;
import io.quorate.model.SnapshotMetadata;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The failed commands that the state of this server's state machine does not contain. A command is
 * forgotten once the log no longer contains its outcome.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class FailedCommandsLeftOut {
  private final NodeState state;
  private final TreeSet<Long> commands = new TreeSet<>();

  /** The same commands in the form for the hard state. */
  private FailedCommandList list;

  FailedCommandsLeftOut(NodeState state) {
    this.state = state;
    if (state.durableState) {
      commands.addAll(
          FailedCommandList.whole(state.persistence.durablyLeftOut(), state.log.outcomes()));
    } else if (state.snapshot.metadata() != null) {
      commands.addAll(state.snapshot.metadata().leftOut());
    }
    list = new FailedCommandList(state.log.outcomes(), commands);
  }

  /**
   * Returns the first command up to this index that a later entry counts as failed, and that is not
   * left out; or 0.
   */
  long firstMissing(long index) {
    for (long command : state.log.outcomes().failedAcross(index)) {
      if (!commands.contains(command)) {
        return command;
      }
    }
    return 0;
  }

  boolean contains(long command) {
    return commands.contains(command);
  }

  /**
   * Notes that the state will not contain this failed command. Returns false if a durable state
   * needs this note on disk first; the caller must then wait. After a crash, only the disk could
   * tell whether the state contains the command.
   */
  boolean add(Decided failed) {
    if (commands.add(failed.outcome().index()) && state.durableState) {
      list.add(failed.outcome().index());
      abbreviate();
      write();
    }
    return !state.durableState
        || FailedCommandList.contains(
            state.persistence.durablyLeftOut(), failed, state.log.outcomes());
  }

  /** Takes over the commands of a snapshot that replaces the state. */
  void replaceBy(SnapshotMetadata snapshot) {
    commands.clear();
    commands.addAll(snapshot.leftOut());
    listAnew();
  }

  /** Shortens the list in the hard state as far as the committed outcomes allow. */
  void flush() {
    if (state.durableState && abbreviate()) {
      write();
    }
  }

  private boolean abbreviate() {
    return commands.size() > state.options.maxListedFailures()
        && list.advance(state.commitIndex, state.lastApplied);
  }

  /** Drops the mark. The flush before the next write sets a new one. */
  private void listAnew() {
    list = new FailedCommandList(state.log.outcomes(), commands);
    write();
  }

  private void write() {
    if (state.durableState) {
      state.persistence.leaveOut(list.stored());
    }
  }

  /**
   * Returns whether the disk knows which failed commands a durable state does not contain. After a
   * crash, there is no other way to know.
   */
  boolean isDurable() {
    return !state.durableState || state.persistence.durablyLeftOut().equals(list.stored());
  }

  /**
   * Returns the description of a snapshot at this index. Returns null if the log does not contain
   * the index, or if the state contains a command that counts as failed.
   */
  @Nullable
  SnapshotMetadata snapshotAt(long index) {
    SnapshotMetadata snapshot = state.log.snapshotAt(index);
    return snapshot == null || firstMissing(index) > 0
        ? null
        : snapshot
            .at(state.clocks.entryTime())
            .leavingOut(commands.headSet(index, true).stream()
                .filter(command -> !isOutcomeWithin(command, index))
                .toList());
  }

  /** Forgets the commands whose outcomes the log is about to lose. */
  void compact(long index) {
    if (commands.removeIf(command -> isOutcomeWithin(command, index))) {
      listAnew();
    }
  }

  private boolean isOutcomeWithin(long command, long index) {
    Decided decided = state.log.outcomes().of(command);
    return decided != null && decided.at() <= index;
  }
}
