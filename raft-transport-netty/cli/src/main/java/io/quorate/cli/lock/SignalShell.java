// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A shell that sends the signals which Java cannot send, and witnesses those that go to this whole
 * process group, as Ctrl-C does.
 *
 * <p>Java tells neither whether the program has got a signal too, nor whether a handler has yet to
 * run. But the kernel signals all members of a group before any of them can be seen to end, and a
 * shell runs its traps between two commands. So each answer includes all earlier such signals.
 */
final class SignalShell implements AutoCloseable {
  /**
   * Defines the shell's functions. A process comes with its start time, as in {@code 4711:90210},
   * because a stranger can get the id of one that has ended.
   *
   * <ul>
   *   <li>{@code send SIGNAL PROCESS...}
   *   <li>{@code stop PROCESS} sends SIGSTOP. A process that handles SIGTSTP, such as an editor,
   *       first gets the remaining {@code $steps} to stop itself, or it would do so after
   *       {@code fg}.
   *   <li>{@code pause SIGNAL SECONDS PROCESS...} sends this JVM the signal, and kills the
   *       processes unless {@link #endPause} comes in time.
   *   <li>{@code interrupt ID} gives the group of a {@code timeout} one SIGINT. That utility passes
   *       the first one on twice, to its child and to its group, then sends SIGCONT, and ignores
   *       all later ones. A stopped process takes both copies as one.
   * </ul>
   */
  private static final String SETUP = """
      exec 2> /dev/null; set +eu; PATH=/usr/bin:/bin:$PATH; trap '' QUIT TSTP TTIN TTOU
      for name in TERM INT HUP USR1 USR2 ALRM; do trap "echo $name" $name; done
      send() { name=$1; shift; for p; do stat=; read -r stat < /proc/${p%:*}/stat
        case $stat in *"${p#*:}"*) kill -s $name ${p%:*} ;; esac; done; }
      stop() { file=/proc/${1%:*}/status; while grep -q '^SigCgt:.*[89a-f]....$' $file &&
        ! grep -q '^State:.T' $file && [ $((steps -= 1)) -ge 0 ]; do sleep 0.05; done; send STOP $1; }
      pause() { sleep $2 & kill -s $1 $PPID; echo; shift 2; wait $! && send KILL "$@"; }
      interrupt() { grep -q '^SigIgn:.*[2367abef]$' /proc/$1/status && kill -INT -$1 && return
        kill -STOP -$1; sleep 0.05; kill -INT $1; kill -CONT $1; sleep 0.1; kill -CONT -$1; }
      """;

  private final Set<String> witnessed = new HashSet<>();
  private @Nullable Process shell;

  /** Adds the witnessed signals to a set, and returns whether a SIGINT is new since last time. */
  synchronized boolean report(Set<String> seen) {
    run(":; echo");
    seen.addAll(witnessed);
    return witnessed.remove("INT");
  }

  /** Waits until a command prints an empty line. Returns false if this system has no shell. */
  synchronized boolean run(String command) {
    try {
      if (shell == null || !shell.isAlive()) {
        shell = new ProcessBuilder("/bin/sh").start();
        shell.outputWriter().write(SETUP);
      }
      shell.outputWriter().append(command + "\n").flush();
      shell.inputReader().lines().takeWhile(line -> !line.isEmpty()).forEach(witnessed::add);
      return true;
    } catch (IOException noShell) {
      return false;
    }
  }

  /** Takes no lock, because another thread may hold it while it waits for the paused shell. */
  void endPause() {
    if (shell != null) {
      shell.children().forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Override
  public void close() {
    run("exit");
  }
}
