// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import io.quorate.concurrent.Waits;
import io.quorate.rehearsal.driver.FileTrees;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The owner of the temporary files and the processes of a rehearsal, also if this JVM is ended. */
public final class Workspace implements AutoCloseable {
  /** Work that creates directories or processes. */
  interface Step<T> {
    T run() throws IOException;
  }

  private static final int KILL_SECONDS = 10;

  private final Path directory;
  private final List<Process> processes = new ArrayList<>();
  private final Thread hook = new Thread(this::clean, "rehearsal-cleanup");
  private boolean isClosed;

  public Workspace() throws IOException {
    directory = Files.createTempDirectory("rehearsal").toAbsolutePath();
    Runtime.getRuntime().addShutdownHook(hook);
  }

  public Path directory() {
    return directory;
  }

  /** Runs a step that must not overlap with the cleanup. */
  synchronized <T> T whileOpen(Step<T> step) throws IOException {
    if (isClosed) {
      throw new InterruptedIOException("the rehearsal was ended");
    }
    return step.run();
  }

  synchronized Process start(ProcessBuilder builder) throws IOException {
    Process process = whileOpen(builder::start);
    processes.add(process);
    return process;
  }

  /** Ends a process and the processes that it has started. */
  static void kill(Process process) {
    List<ProcessHandle> descendants = process.descendants().toList();
    // Unlike the process, its handle leaves the output open for the reader.
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  private synchronized void clean() {
    isClosed = true;
    processes.stream().filter(Process::isAlive).forEach(Workspace::kill);
    for (Process process : processes) {
      // Unlike waitFor, this also waits on an interrupted thread.
      Waits.join(process.onExit().completeOnTimeout(process, KILL_SECONDS, TimeUnit.SECONDS));
    }
    // During a shutdown, the thread of the rehearsal may create one more file.
    for (int attempt = 0; attempt < 3 && Files.exists(directory); attempt++) {
      FileTrees.delete(directory);
    }
  }

  @Override
  public void close() {
    clean();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is shutting down.
    }
  }
}
