// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stops processes with SIGSTOP until it is closed. A shell sends the signals. It continues the
 * processes when its input ends, so they do not stay stopped even if this JVM is killed.
 */
final class Pause implements AutoCloseable {
  private static final String SCRIPT =
      "trap '' HUP INT TERM; kill -STOP \"$@\" && echo; read end; kill -CONT \"$@\" 2>/dev/null";

  private final Process shell;

  Pause(List<Long> pids) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "pause"));
    pids.forEach(pid -> command.add(pid.toString()));
    shell = new ProcessBuilder(command).redirectErrorStream(true).start();
    String error = shell.inputReader().readLine();
    if (!"".equals(error)) {
      close();
      throw new IOException("cannot pause the processes " + pids + ": " + error);
    }
  }

  @Override
  public void close() throws IOException {
    shell.getOutputStream().close();
    shell.onExit().join();
  }
}
