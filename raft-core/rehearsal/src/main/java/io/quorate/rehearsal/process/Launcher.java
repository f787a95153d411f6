// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import io.quorate.rehearsal.data.History;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts the JVMs of the two releases, and closes those that are left at the end. */
public final class Launcher implements AutoCloseable {
  /** Each JVM draws that many more identity hashes than the one before, so that theirs differ. */
  private static final int MORE_HASHES = 1009;

  private final LaunchOptions old;
  private final LaunchOptions next;
  private final History history;
  private final Duration stallTimeout;
  private final Workspace workspace;
  private final List<RunningRelease> started = new ArrayList<>();

  public Launcher(
      LaunchOptions old,
      LaunchOptions next,
      History history,
      Duration stallTimeout,
      Workspace workspace) {
    this.old = old;
    this.next = next;
    this.history = history;
    this.stallTimeout = stallTimeout;
    this.workspace = workspace;
  }

  /** Returns whether both are the same release. */
  public boolean isTwice() {
    return old.equals(next);
  }

  public RunningRelease startOld() throws IOException {
    return start(isTwice() ? "the first run" : "the old release", old);
  }

  public RunningRelease startNew() throws IOException {
    return start(isTwice() ? "the second run" : "the new release", next);
  }

  /** Starts the new release once more, to compare it with itself. */
  public RunningRelease startNewAgain() throws IOException {
    return start("another run of the new release", next);
  }

  private RunningRelease start(String name, LaunchOptions launch) throws IOException {
    int hashes = 1 + started.size() * MORE_HASHES;
    RunningRelease release =
        RunningRelease.start(name, launch, hashes, history, stallTimeout, workspace);
    started.add(release);
    return release;
  }

  @Override
  public void close() throws IOException {
    for (RunningRelease release : started) {
      release.close();
    }
  }
}
