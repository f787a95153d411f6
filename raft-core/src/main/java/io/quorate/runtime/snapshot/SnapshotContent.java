// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.durable.AppliedPositions;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.worker.LargeStack;
import io.quorate.session.LogRules;
import io.quorate.session.SessionTable;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.FileDescriptors;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.InflaterInputStream;

/** Reads the stored snapshots of one group. */
public record SnapshotContent(SnapshotStore store, GroupId group) {
  /** A snapshot could not be opened for lack of file descriptors. The state is untouched. */
  public static final class NotOpenedException extends IOException {
    private static final long serialVersionUID = 1;

    NotOpenedException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Returns the sessions in a snapshot, without reading the state. */
  public SessionTable sessions(SnapshotMetadata snapshot) throws IOException {
    try (InputStream content = open(snapshot, /* needsState= */ false)) {
      return StoredSessions.read(content);
    }
  }

  /**
   * Replaces the state of a state machine with that of a snapshot, and verifies the snapshot.
   * Returns the sessions in the snapshot.
   */
  public SessionTable restore(StateMachine<?, ?> stateMachine, SnapshotMetadata snapshot)
      throws IOException {
    StatePosition position = AppliedPositions.of(group, snapshot);
    LargeStack.Read<SessionTable> read = () -> {
      try (InputStream content = open(snapshot, /* needsState= */ true)) {
        SessionTable stored = StoredSessions.read(content);
        SnapshotInput in = new SnapshotInput(content);
        StateMachineHooks.useRulesOfLog(stateMachine, stored.rules().secret());
        stateMachine.restore(in, position);
        in.finish();
        return stored;
      }
    };
    // On another thread, a synchronized restore would wait for this one for ever.
    SessionTable sessions =
        Thread.holdsLock(stateMachine) ? read.run() : LargeStack.repeatOnOverflow(read);
    // The copy may lack the position, or have that of the cluster from which a backup comes.
    if (stateMachine instanceof DurableStateMachine<?, ?> durable) {
      StateBatch.storePosition(durable, position);
      try {
        durable.sync();
      } catch (Exception e) {
        throw new IOException("the restored state cannot be synced: " + Failures.describe(e), e);
      }
    }
    return sessions;
  }

  /** Lets a state machine begin the current rules, with the state that the log has for that. */
  public static void beginRules(
      StateMachine<?, ?> stateMachine, LogRules rules, StatePosition position) throws IOException {
    Bytes state = rules.state();
    LargeStack.Read<Boolean> read = () -> {
      StateMachineHooks.useRulesOfLog(stateMachine, rules.secret());
      if (!state.isEmpty()) {
        try (InputStream in = new BufferedInputStream(
            new InflaterInputStream(new ByteArrayInputStream(state.toByteArray())), 1 << 16)) {
          stateMachine.restore(in, position);
        }
      }
      return true;
    };
    LargeStack.repeatOnOverflow(read);
  }

  private InputStream open(SnapshotMetadata snapshot, boolean needsState) throws IOException {
    try {
      return find(snapshot, needsState);
    } catch (IOException e) {
      throw FileDescriptors.isLack(e) ? new NotOpenedException(e) : e;
    }
  }

  private InputStream find(SnapshotMetadata snapshot, boolean needsState) throws IOException {
    for (StoredSnapshot stored : store.list(group)) {
      if (stored.metadata().lastIncluded().equals(snapshot.lastIncluded())
          && !(needsState && StoredSessions.isLight(store, group, stored))) {
        return new BufferedInputStream(store.open(group, stored), 1 << 16);
      }
    }
    throw new FileNotFoundException("there is no snapshot of " + snapshot.lastIncluded());
  }
}
