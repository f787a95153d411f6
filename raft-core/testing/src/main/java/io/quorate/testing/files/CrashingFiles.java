// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.files;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.testing.StateOpener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The files of one state machine through all its crashes. A copy of the files is made at each sync,
 * and replaced at later steps so that all steps are equally likely. A crash leaves that copy, as a
 * power failure could, or the present files, as the end of a process does.
 */
public final class CrashingFiles {
  private final Path live;
  private final Path copy;
  private final RandomGenerator random;
  private @Nullable SteppedState<?, ?, ?> state;

  /** Number of steps since the last sync, including that. */
  private int steps;

  /** Creates files in a directory, and deletes what an earlier test has left there. */
  public CrashingFiles(Path root, RandomGenerator random) {
    this.live = root.resolve("state");
    this.copy = root.resolve("after-power-failure");
    this.random = random;
    FileTrees.delete(live);
    try {
      Files.createDirectories(live);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens the state machine, which must be a durable one. The last one crashes if it is open. */
  public <C, R, S extends StateMachine<C, R>> SteppedState<C, R, S> open(StateOpener<S> opener) {
    crash();
    S machine;
    try {
      machine = opener.open(live);
    } catch (Exception e) {
      throw new IllegalStateException("the state machine cannot open " + live + ": " + e, e);
    }
    SteppedState<C, R, S> opened =
        SteppedState.of(machine, (DurableStateMachine<C, R>) machine, this);
    state = opened;
    onSynced();
    return opened;
  }

  void onSynced() {
    steps = 0;
    onStep();
  }

  void onStep() {
    if (random.nextInt(++steps) == 0) {
      FileTrees.copy(live, copy);
    }
  }

  /** Ends the state machine, if there is one, and undoes whatever it writes when it is closed. */
  public void crash() {
    if (state != null) {
      if (random.nextBoolean()) {
        FileTrees.copy(live, copy);
      }
      close();
      FileTrees.copy(copy, live);
    }
  }

  /** Closes the state machine and its captures, unless its node has done that. */
  public void close() {
    SteppedState<?, ?, ?> open = state;
    state = null;
    if (open != null) {
      open.release();
    }
  }
}
