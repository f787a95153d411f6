// SPDX-License-Identifier: Apache-2.0
package io.quorate.browser;

import io.quorate.cli.Quorate;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Servers under a light load, and the tool that shows them. */
final class ShownCluster implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Path directory;
  private final int groups;
  private final List<String> ids;
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, ChildProcess> processes = new HashMap<>();

  ShownCluster(Path directory, int groups) throws IOException {
    this(directory, groups, IDS);
  }

  ShownCluster(Path directory, int groups, List<String> ids) throws IOException {
    this.ids = ids;
    this.directory = directory;
    this.groups = groups;
    ids.forEach(id -> addresses.put(id, LoopbackPorts.reserveAddress()));
    for (String id : ids) {
      start(id);
    }
  }

  void start(String id) throws IOException {
    String seeds =
        ids.stream().map(seed -> seed + "=" + addresses.get(seed)).collect(Collectors.joining(","));
    Jvm jvm = Jvm.quick(
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
        "-Dorg.slf4j.simpleLogger.log.io.quorate.runtime.EventLog=info");
    run(id, jvm.running(ServerMain.class, id, seeds, directory.resolve(id), groups));
  }

  /** Runs a command of the tool, which knows only the address of the first server. */
  ChildProcess tool(Jvm jvm, String command, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(
        command, "--cluster=orders", "--timeout=50", "--server=" + addresses.get(ids.get(0))));
    words.addAll(List.of(options));
    return run(command, jvm.running(Quorate.class, words.toArray()));
  }

  private ChildProcess run(String name, ProcessBuilder command) throws IOException {
    ChildProcess process =
        ChildProcess.start(command, Files.createTempFile(directory, name + "-", ".log"));
    processes.put(name, process);
    return process;
  }

  /** Returns a server by its id, or the tool by its command. */
  ChildProcess process(String name) {
    return processes.get(name);
  }

  /** Sends a signal such as STOP or CONT to a process. */
  void signal(String name, String signal) throws IOException, InterruptedException {
    ChildProcess.run(
        new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process(name).pid()), Await.LIMIT);
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::close);
  }
}
