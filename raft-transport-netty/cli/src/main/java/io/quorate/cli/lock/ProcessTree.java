// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.concurrent.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A program and its descendants. The tree remembers them before each signal, because the children
 * of a process that has ended are no descendants any more. On Linux, it finds such orphans by a
 * variable that they have inherited.
 */
final class ProcessTree implements AutoCloseable {
  private final Process program;
  private final String marker;
  private boolean isStopping;
  private boolean sparesDaemons;
  private @Nullable CompletableFuture<List<ProcessHandle>> search;
  private long searchedAt;

  /** Parents come first, so that a shell gets its signal before it can start the next command. */
  private final Set<ProcessHandle> known = new LinkedHashSet<>();

  private ProcessTree(Process program, String marker) {
    this.program = program;
    this.marker = marker;
    known.add(program.toHandle());
  }

  static ProcessTree start(List<String> command, long fence, Signals stops, SignalShell shell)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put("QUORATE_FENCING_TOKEN", Long.toString(fence));
    // The name is what is unique, so that a nested run adds its marker and keeps this one.
    String marker = "QUORATE_RUN_" + UUID.randomUUID().toString().replace("-", "");
    builder.environment().put(marker, "1");
    // The start would wait for ever if Ctrl-Z stopped the child before it has become the program.
    // That can happen with Java's default launch mechanism, in an application that calls
    // Quorate.run.
    List<ProcessHandle> others = ProcessHandle.current().children().toList();
    AtomicBoolean hasStarted = new AtomicBoolean();
    CompletableFuture<?> waker = stops.firstExitCode.thenRun(() -> {
      // The supervisor stops the program through this shell, so it cannot do so in between.
      synchronized (shell) {
        ProcessHandle.current()
            .children()
            .filter(child -> !hasStarted.get() && !others.contains(child))
            .forEach(child -> shell.run("send CONT" + idOf(child) + "; echo"));
      }
    });
    Process program = builder.start();
    waker.cancel(false);
    hasStarted.set(true);
    return new ProcessTree(program, marker);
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
    boolean isSearching = isStopping && searchOrphans();
    known.removeIf(process -> sparesDaemons && isDaemon(process.pid()));
    return isSearching || !known.isEmpty();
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
    return (stat(process.pid(), 3) + stat(process.pid(), 20)).equals("Z1") || !process.isAlive();
  }

  /** Recognises the work of {@code setsid} and {@code nohup}. SIGHUP is the mask's lowest bit. */
  private static boolean isDaemon(long pid) {
    return !stat(pid, 6).equals(stat("self", 6))
        || (stat(pid, 33).matches(".*[13579]") && stat("self", 33).matches(".*[02468]"));
  }

  /**
   * Returns a field of a process, or nothing if the process is gone or this is not Linux. In
   * proc(5), 3 is the state, 5 the group, 6 the session, 20 the number of threads, 22 the start
   * time, and 33 the mask of ignored signals.
   */
  private static String stat(Object pid, int field) {
    try {
      String all = Files.readString(Path.of("/proc/" + pid + "/stat"), ISO_8859_1);
      return all.substring(all.lastIndexOf(')') + 2).split(" ", -1)[field - 3];
    } catch (IOException | IndexOutOfBoundsException _) {
      return "";
    }
  }

  /** Sends a signal to the program, unless it has got that as a member of this process group. */
  void forward(String name, boolean hasReachedGroup, SignalShell shell) {
    String group = stat(program.pid(), 5);
    boolean hasGotIt = hasReachedGroup && !group.isEmpty() && group.equals(stat("self", 5));
    boolean isTimeout = program.info().command().orElse("").endsWith("/timeout");
    String command = name.equals("INT") && isTimeout && group.equals("" + program.pid())
        ? "interrupt " + group
        : "send " + name + idOf(program.toHandle());
    if (remember() && !hasGotIt && isRunning() && !shell.run(command + "; echo")) {
      program.toHandle().destroy();
    }
  }

  /**
   * Sends SIGSTOP until no new process turns up, and returns them all for the shell, with the
   * children first. Otherwise a resumed parent would see its child stopped, and the kernel would
   * resume a stopped group whose leader has been killed.
   */
  String suspendAll(SignalShell shell) {
    StringBuilder all = new StringBuilder();
    Set<ProcessHandle> stopped = new LinkedHashSet<>();
    boolean mayFindMore = true;
    // The limit is for a process of another user, which can go on forking.
    for (int i = 0; i < 100 && mayFindMore; i++) {
      mayFindMore = searchOrphans();
      mayFindMore |= remember() && !stopped.containsAll(known);
      for (ProcessHandle process : known.stream().filter(stopped::add).toList()) {
        all.insert(0, idOf(process));
        shell.run("stop" + idOf(process) + "; echo");
      }
    }
    return all.toString();
  }

  /** Returns a process as the shell takes it, or nothing if it has ended. */
  private static String idOf(ProcessHandle process) {
    String start = stat(process.pid(), 22);
    return process.isAlive() ? " " + process.pid() + ":" + start : "";
  }

  /** Sends SIGTERM. If it spares the daemons, {@link #killAll} spares them too. */
  void terminateAll(boolean sparesDaemons) {
    this.sparesDaemons = sparesDaemons;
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
      var _ = Waits.join(program.onExit());
    }
  }
}
