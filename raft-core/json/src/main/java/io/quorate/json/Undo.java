// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.StateMachine;
import io.quorate.json.format.Footprint;
import io.quorate.json.format.StoredState;
import io.quorate.json.format.typed.FormatLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Takes back what a command has changed before it threw, because a replay leaves that command out,
 * and a follower that has forwarded it may never run it.
 *
 * <p>A rebuilt copy replaces the state only if it has the same digest, or gets that digest by the
 * same command. Without {@link TypedService#withSetup}, a copy lacks the transient fields, so a
 * state that the command has not changed stays.
 *
 * <p>Design: {@code docs/design/typed-commands.md}.
 *
 * @param <S> type of the state
 */
final class Undo<S> {
  private final TypedService<S> service;
  private final UndoJournal<S> journal;
  private final StoredState<S> stored;
  private final TrustedLines lines = new TrustedLines();

  Undo(TypedService<S> service, UndoJournal<S> journal, StoredState<S> stored) {
    this.stored = stored;
    this.service = service;
    this.journal = journal;
  }

  /** Returns the state as it was before the last command, which has thrown. */
  S after(Exception failure, Class<?> command, long index, S state) {
    if (journal.size() == 0) {
      FormatLog.onNotUndone(command, index, journal.whyEmpty(), null);
      return state;
    }
    UndoJournal.Call failed = journal.removeLast();
    int line = TrustedLines.lineOf(command, failed.command(), failure);
    if (lines.trusts(line, failed, journal.size())) {
      FormatLog.onNotUndone(command, index, TrustedLines.REASON, null);
      return state;
    }
    boolean isUndone = false;
    try {
      boolean hasChanged = hasChanged(state, failed);
      S before = hasChanged || service.settings.hasSetup ? replacement(state, failed) : state;
      isUndone = hasChanged;
      if (isUndone) {
        FormatLog.onUndone(command, index);
      }
      return before;
    } catch (Exception | Error e) {
      journal.clear();
      FormatLog.onNotUndone(command, index, "the state could not be rebuilt", e);
      return state;
    } finally {
      lines.onExamined(line, isUndone);
    }
  }

  /**
   * Returns whether a call has changed the state, and leaves the journal at the state before it.
   *
   * <p>A digest shows neither an order, nor whether a list is null or empty. The JSON does, but two
   * equal {@code HashMap}s can have different JSON. So the call runs on the copy, whose JSON is
   * then compared with itself.
   */
  private boolean hasChanged(S state, UndoJournal.Call failed) throws IOException {
    S copy = journal.rebuild(state);
    byte[] before = service.state.write(copy);
    journal.restart(before);
    long present = digestOf(state);
    if (service.state.digest(copy) != present) {
      if (!throwsAgain(failed, copy) || digestOf(copy) != present) {
        throw new IllegalStateException("a copy of the state behaves differently. The commands"
            + " must be deterministic, and withSetup must rebuild each transient field they read.");
      }
      return true;
    }
    // The setup takes a change of an index back in any case, but its line must not be trusted.
    boolean watchesIndexes = service.settings.hasSetup && before.length >= TrustedLines.SMALL_BYTES;
    if (!watchesIndexes && Arrays.equals(before, jsonOf(state))) {
      return false;
    }
    long footprint = watchesIndexes ? Footprint.of(copy) : 0;
    return throwsAgain(failed, copy)
        && (!Arrays.equals(before, jsonOf(copy))
            || (watchesIndexes && Footprint.of(copy) != footprint));
  }

  /**
   * Returns a copy of the state before a call, unless it lacks what no digest shows, such as a
   * comparator. What a snapshot would lose of the state must therefore come from that call alone.
   */
  private S replacement(S state, UndoJournal.Call failed) throws IOException {
    String loss = lossOf(state);
    if (!loss.isEmpty()) {
      S copy = journal.rebuild(state);
      if (!throwsAgain(failed, copy) || !loss.equals(lossOf(copy))) {
        throw new IllegalStateException(loss);
      }
    }
    return journal.rebuild(state);
  }

  private String lossOf(S state) {
    try (var capture = stored.captureWithDigest(state, json -> {})) {
      capture.writeTo(OutputStream.nullOutputStream());
      return "";
    } catch (IOException | RuntimeException e) {
      return e.toString();
    }
  }

  private boolean throwsAgain(UndoJournal.Call failed, S copy) {
    try {
      journal.repeat(failed, copy);
      return false;
    } catch (Exception expected) {
      return true;
    }
  }

  /** Half a command can leave a cycle. */
  private long digestOf(S state) {
    try {
      return service.state.digest(state);
    } catch (RuntimeException e) {
      return StateMachine.NO_DIGEST;
    }
  }

  /** Half a command can leave a key that is null. */
  private byte @Nullable [] jsonOf(S state) {
    try {
      return service.state.write(state);
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }
}
