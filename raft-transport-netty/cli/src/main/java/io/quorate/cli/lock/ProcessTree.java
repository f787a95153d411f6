// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.concurrent.Waits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A program and its descendants. The tree remembers them before each signal, because the children
 * of a process that has ended are no descendants any more. On Linux, it finds such orphans by a
 * variable that they have inherited.
 */
final class ProcessTree implements AutoCloseable {
  /**
   * Sends the signal $0 to the process $1. The program can end while the shell starts, and another
   * process can get its id, so the shell checks that $1 is still a child of this JVM.
   */
  private static final String KILL_CHILD = """
      if [ -e /proc/self/stat ]; then
        read -r stat < /proc/$1/stat
        case ${stat##*) } in ?" $PPID "*) ;; *) exit ;; esac
      fi
      kill -s $0 $1
      """;

  private final Process program;
  private final String marker;
  private @Nullable Process sender;
  private boolean isStopping;
  private @Nullable CompletableFuture<List<ProcessHandle>> search;
  private long searchedAt;

  /** Parents come first, so that a shell gets its signal before it can start the next command. */
  private final Set<ProcessHandle> known = new LinkedHashSet<>();

  private ProcessTree(Process program, String marker) {
    this.program = program;
    this.marker = marker;
    known.add(program.toHandle());
  }

  static ProcessTree start(List<String> command, long fence) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put("QUORATE_FENCING_TOKEN", Long.toString(fence));
    // The name is what is unique, so that a nested run adds its marker and keeps this one.
    String marker = "QUORATE_RUN_" + UUID.randomUUID().toString().replace("-", "");
    builder.environment().put(marker, "1");
    return new ProcessTree(builder.start(), marker);
  }

  boolean isRunning() {
    return program.isAlive();
  }

  int exitCode() throws InterruptedException {
    return program.waitFor();
  }

  /** Notes the present descendants, and returns whether any process of the tree still runs. */
  boolean remember() {
    known.removeIf(ProcessTree::hasEnded);
    for (ProcessHandle process : List.copyOf(known)) {
      if (process.parent().filter(known::contains).isEmpty()) {
        List<ProcessHandle> descendants = process.descendants().toList();
        // Java searches by the id alone, which a stranger may have once the process has ended.
        if (process.isAlive()) {
          descendants.stream().filter(found -> !hasEnded(found)).forEach(known::add);
        }
      }
    }
    return (isStopping && searchOrphans()) || !known.isEmpty();
  }

  /**
   * Notes the processes with the marker, and returns whether that search is still worth a wait. It
   * has its own thread, because a stranger that hangs in the kernel must not delay a signal.
   */
  private boolean searchOrphans() {
    if (search == null) {
      searchedAt = System.nanoTime();
      search = CompletableFuture.supplyAsync(
          () -> ProcessHandle.allProcesses().filter(this::hasMarker).toList());
    }
    if (!Waits.awaitUninterruptibly(search, TimeUnit.MILLISECONDS.toNanos(100))) {
      return System.nanoTime() - searchedAt < TimeUnit.SECONDS.toNanos(10);
    }
    known.addAll(Waits.join(search));
    search = null;
    return false;
  }

  private boolean hasMarker(ProcessHandle process) {
    try {
      String all = Files.readString(Path.of("/proc/" + process.pid() + "/environ"), ISO_8859_1);
      // A handle knows its start time, so the second check fails if the id has been reused.
      return ("\0" + all).contains("\0" + marker + "=1\0") && process.isAlive();
    } catch (IOException goneOrForeign) {
      return false;
    }
  }

  /** Java counts a zombie as alive, and in a container without init, nobody ever collects it. */
  private static boolean hasEnded(ProcessHandle process) {
    try {
      String status = Files.readString(Path.of("/proc/" + process.pid() + "/status"), ISO_8859_1);
      return (status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n"))
          || !process.isAlive();
    } catch (IOException e) {
      return !process.isAlive();
    }
  }

  /** Sends a signal to the program alone. Java itself can send only SIGTERM and SIGKILL. */
  void signal(String name) {
    if (!remember() || !isRunning()) {
      return;
    }
    try {
      if (name.equals("TERM")) {
        program.toHandle().destroy();
      } else {
        sender = new ProcessBuilder("/bin/sh", "-c", KILL_CHILD, name, "" + program.pid())
            .redirectError(Redirect.DISCARD)
            .start();
      }
    } catch (IOException noShell) {
      program.toHandle().destroy();
    }
  }

  /** Returns whether the last signal is on its way. The next one must wait, to keep the order. */
  boolean isSignaling() {
    return sender != null && sender.isAlive();
  }

  void terminateAll() {
    isStopping = true;
    remember();
    known.forEach(ProcessHandle::destroy);
  }

  /** Returns whether there was a process to kill, or may still be one. */
  boolean killAll() {
    isStopping = true;
    boolean isAnyLeft = remember();
    known.forEach(ProcessHandle::destroyForcibly);
    return isAnyLeft;
  }

  /** Kills a program whose supervisor has failed, because its lock is released next. */
  @Override
  public void close() {
    if (isRunning()) {
      killAll();
      Process unused = Waits.join(program.onExit());
    }
  }
}
