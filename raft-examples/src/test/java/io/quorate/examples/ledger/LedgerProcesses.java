// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Servers of the ledger in real processes. None of them may ever stop or diverge. */
final class LedgerProcesses implements AutoCloseable {
  private final Path home;
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, ChildProcess> servers = new TreeMap<>();

  /** Starts a new cluster, and waits until it is ready. */
  LedgerProcesses(Path home, List<String> ids, String classPath) throws IOException {
    this.home = home;
    ids.forEach(id -> addresses.put(id, LoopbackPorts.reserveAddress()));
    try {
      for (String id : ids) {
        launch(id, classPath);
      }
      ids.forEach(this::awaitReady);
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  String[] addresses() {
    return addresses.values().toArray(String[]::new);
  }

  String address(String id) {
    return requireNonNull(addresses.get(id));
  }

  void launch(String id, String classPath) throws IOException {
    String seeds = addresses.entrySet().stream().map(Object::toString).collect(joining(","));
    ProcessBuilder command = Jvm.quick("-Xmx192m")
        .classPath(classPath)
        .running(LedgerServer.class, id, seeds, home.resolve(id));
    servers.put(id, ChildProcess.start(command, Files.createTempFile(home, id, ".log")));
  }

  void awaitReady(String id) {
    ChildProcess server = server(id);
    Await.until(server::output, () -> server.output().contains("READY"));
  }

  void kill(String id) throws Exception {
    ChildProcess server = server(id);
    server.kill();
    server.awaitExit(Await.LIMIT);
    assertSound(id);
  }

  void restart(String id, String classPath) throws Exception {
    kill(id);
    launch(id, classPath);
    awaitReady(id);
  }

  void assertSound(String id) {
    assertThat(server(id).output()).doesNotContain("differ", "has stopped");
  }

  private ChildProcess server(String id) {
    return requireNonNull(servers.get(id));
  }

  @Override
  public void close() {
    servers.values().forEach(ChildProcess::close);
  }
}
